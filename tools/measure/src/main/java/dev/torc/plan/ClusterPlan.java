package dev.torc.plan;

import dev.torc.text.Plural;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * A cluster that serves a demand. Each machine has the same number of primaries. The replicas of a machine's primaries
 * are spread over the other machines. So all machines have the same load, and if one is lost, several others share its
 * work.
 *
 * @param machines number of machines
 * @param primaries on each machine
 */
record ClusterPlan(Demand demand, Machine machine, Costs costs, Needs needs, int machines, int primaries) {
    /** Most bytes of a node's data. Its addresses have 37 bits, in units of 4 bytes. */
    private static final double NODE_BYTES_MAX = (double) (1L << 39);

    private static final int SHARDS_MAX = 1_000;
    private static final int MACHINES_MAX = 100_000;

    /** Most primaries on a machine that a plan chooses by itself. */
    private static final int PRIMARIES_MAX = 16;

    /** The resources that can run out, in the order of the printed table. */
    enum Resource {
        MEMORY,
        PROCESSOR,
        NETWORK,
        SERIAL_PARTS,
        SSD_SPACE,
        SSD_READS;

        /** Returns the resources that a machine has. */
        static List<Resource> of(Machine machine) {
            return machine.ssd().isOn() ? List.of(values()) : List.of(MEMORY, PROCESSOR, NETWORK, SERIAL_PARTS);
        }

        String title() {
            return name().toLowerCase(Locale.ROOT)
                    .replace('_', ' ')
                    .replace("ssd", "SSD")
                    .replace("processor", "CPU");
        }
    }

    /**
     * @param primaries on each machine; 0 for the least number with which the cluster survives the loss of a machine,
     *     and the shards' ceilings are not the limit
     */
    static ClusterPlan of(Demand demand, Machine machine, Costs costs, int primaries) {
        ClusterPlan one = of(demand, machine, costs, primaries, 1);
        int most = 1 + demand.replicas(); // copies of a key must be on different machines
        for (Resource resource : Resource.of(machine)) {
            most = (int) Math.clamp(Math.ceil(one.machinesFor(resource)), most, MACHINES_MAX);
        }
        return of(demand, machine, costs, primaries, most);
    }

    static ClusterPlan of(Demand demand, Machine machine, Costs costs, int primaries, int machines) {
        Needs needs = Needs.of(demand, costs, machine.ssd());
        int each = primaries > 0
                ? primaries
                : new ClusterPlan(demand, machine, costs, needs, machines, fewest(demand, machine))
                        .primariesForCeilings();
        return new ClusterPlan(demand, machine, costs, needs, machines, each);
    }

    /**
     * Returns the least number of primaries on each machine with which the machines that take over for a lost one stay
     * below their limit.
     */
    private static int fewest(Demand demand, Machine machine) {
        int forLoss =
                demand.replicas() == 0 ? 1 : (int) Math.ceil((1 - machine.headroom()) / machine.headroom() - 1e-9);
        int forMemory =
                (int) Math.ceil(machine.memoryBytes() * Machine.MEMORY_USED / (1 + demand.replicas()) / NODE_BYTES_MAX);
        return Math.clamp(Math.max(forLoss, forMemory), 1, PRIMARIES_MAX);
    }

    /** Returns the least number of primaries on each machine with which another resource runs out before they do. */
    private int primariesForCeilings() {
        double forOthers = Resource.of(machine).stream()
                .filter(resource -> resource != Resource.SERIAL_PARTS)
                .mapToDouble(this::machinesFor)
                .max()
                .orElseThrow();
        double wanted = Math.ceil(primaries * machinesFor(Resource.SERIAL_PARTS) / forOthers);
        return (int) Math.clamp(wanted, primaries, PRIMARIES_MAX);
    }

    /** Returns the machines that a resource requires, not rounded. */
    double machinesFor(Resource resource) {
        return switch (resource) {
            case MEMORY -> usableBytes() <= 0 ? MACHINES_MAX : needs.memoryBytes() / usableBytes();
            case PROCESSOR -> needs.cores() / (machine.cores() * (1 - machine.headroom()));
            case NETWORK -> needs.bitsPerSecond() / (machine.bitsPerSecond() * (1 - machine.headroom()));
            case SERIAL_PARTS -> needs.shards() / (primaries * (1 - machine.headroom()));
            case SSD_SPACE -> machine.ssd().neededBytes(demand) / machine.ssd().bytes();
            case SSD_READS ->
                machine.ssd().neededReadsPerSecond(demand)
                        / (machine.ssd().readsPerSecond() * (1 - machine.headroom()));
        };
    }

    /** Returns the resource that runs out first. */
    Resource limit() {
        return Resource.of(machine).stream()
                .max(Comparator.comparingDouble(this::machinesFor))
                .orElseThrow();
    }

    /** Returns how many times the demand the machines can serve. */
    double reserve() {
        return machines / machinesFor(limit());
    }

    int shards() {
        return machines * primaries;
    }

    /** Returns the most requests a second of the demand's kind that one shard serves, with any number of cores. */
    double shardCeiling() {
        return (demand.reads() + demand.writes()) / needs.shards();
    }

    int nodesEach() {
        return primaries * (1 + demand.replicas());
    }

    /** Returns the memory for each node's data in bytes. */
    double maxMemory() {
        return usableBytes() / nodesEach();
    }

    private double usableBytes() {
        return machine.memoryBytes() * Machine.MEMORY_USED
                - nodesEach() * machine.ssd().processBytes(costs);
    }

    /** Returns the part of a machine's SSD that each node has, in bytes. */
    double ssdSize() {
        return machine.ssd().bytes() / nodesEach();
    }

    /** Returns the load of a machine that took over a lost machine's primary. 1 is its limit. */
    double afterLoss() {
        double busiest = Math.max(
                needs.cores() / machines / machine.cores(), needs.bitsPerSecond() / machines / machine.bitsPerSecond());
        return busiest * (1 + 1.0 / Math.min(primaries, Math.max(1, machines - 1)));
    }

    /** Returns warnings for whoever builds this cluster. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        if (demand.replicas() == 0) {
            warnings.add("Without replicas, the keys of a lost machine are gone. --replicas 1 keeps them.");
        } else if (machines <= demand.replicas()) {
            warnings.add(Plural.of(machines, "machine") + " cannot keep "
                    + Plural.of(1 + demand.replicas(), "copy", "copies") + " of each key apart. Use "
                    + (1 + demand.replicas()) + " at least.");
        } else if (afterLoss() > 1) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "This cluster cannot lose a machine under full load: those that take over would need %.0f %% of what they"
                            + " have. Use more machines, or a greater --headroom.",
                    100 * afterLoss()));
        }
        if (reserve() < 0.999) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "%s %.0f %% of this. The limit is the %s.",
                    Plural.of(machines, "machine is too few: it serves", "machines are too few: they serve"),
                    100 * reserve(),
                    limit().title()));
        }
        if (limit() == Resource.SERIAL_PARTS) {
            warnings.add("The shards reach their ceiling while cores are free. Use more primaries on each machine.");
        }
        if (shards() > SHARDS_MAX) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "A cluster has %,d shards at most, not %,d. Use larger machines, or several clusters.",
                    SHARDS_MAX,
                    shards()));
        }
        if (maxMemory() > NODE_BYTES_MAX) {
            warnings.add("A node keeps 512 GB at most. Use more primaries on each machine.");
        }
        double driveWrites = machine.ssd().isOn()
                ? machine.ssd().dailyBytes(demand) / machines / machine.ssd().bytes()
                : 0;
        if (driveWrites > 1) {
            warnings.add(String.format(
                    Locale.ROOT,
                    "Each SSD is overwritten up to %,.1f times a day. If it is made for less, set ssd-daily-writes.",
                    driveWrites));
        }
        return warnings;
    }
}
