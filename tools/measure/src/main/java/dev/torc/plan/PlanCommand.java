package dev.torc.plan;

import dev.torc.plan.ClusterPlan.Resource;
import dev.torc.store.compression.StoredForm;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.terminal.TerminalCommand;
import dev.torc.terminal.TextTable;
import dev.torc.text.Plural;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Option;

/** {@code torc plan}: computes how large a cluster has to be. */
@Command(
        name = "plan",
        description = "Size a cluster for a workload, and find its bottleneck.",
        footer = {
            "",
            "Examples:",
            "  torc plan --reads 200k --writes 20k --keys 50m --value-size 500",
            "  torc plan --reads 5m --writes 500k --data 10tb --value-size 1kb --replicas 2 --memory 512gb",
            "  torc plan --data 10tb --value-size 4kb --ssd 2tb    most values on local SSDs",
            "  torc plan --machines 4 --reads 90k --writes 10k     the capacity of four machines for this mix",
            "",
            "CPU costs were measured with GET and SET on one kind of machine, and yours may differ",
            "by a factor of two. bench/capacity in a source tree measures your own.",
            "A shard has a ceiling that more cores do not raise. It is computed from the work that event loops do not",
            "share (bench/cores serial), and was not measured on a large machine."
        })
public final class PlanCommand extends TerminalCommand {
    @Option(
            names = "--reads",
            paramLabel = "N",
            converter = Quantity.Count.class,
            description = "reads per second (default: 100k)")
    private double reads = 100_000;

    @Option(
            names = "--writes",
            paramLabel = "N",
            converter = Quantity.Count.class,
            description = "writes per second (default: 10k)")
    private double writes = 10_000;

    @Option(
            names = "--keys",
            paramLabel = "N",
            converter = Quantity.Count.class,
            description = "number of keys (default: 10m)")
    private double keys = 10_000_000;

    @Option(
            names = "--data",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "total size of keys and values, without replicas; instead of --keys")
    private double data;

    @Option(
            names = "--key-size",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "average key size (default: 30)")
    private double keyBytes = 30;

    @Option(
            names = "--value-size",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "average value size (default: 500)")
    private double valueBytes = 500;

    @Option(
            names = "--compression",
            paramLabel = "RATIO",
            description = "compression ratio, from 'torc compression' (default: 1, which is off)")
    private double compression = 1;

    @Option(names = "--replicas", paramLabel = "N", description = "replicas per shard (default: ${DEFAULT-VALUE})")
    private int replicas = 1;

    @Option(names = "--pipeline", paramLabel = "N", description = "pipeline depth (default: 1)")
    private double pipeline = 1;

    @Option(names = "--cores", paramLabel = "N", description = "cores per machine (default: ${DEFAULT-VALUE})")
    private int cores = 16;

    @Option(
            names = "--memory",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "RAM per machine, of which 20%% is reserved (default: 128gb)")
    private double memory = 128L << 30;

    @Option(
            names = "--network",
            paramLabel = "BITS",
            converter = Quantity.Count.class,
            description = "bandwidth per machine (default: 10gbit)")
    private double network = 10e9;

    @Option(
            names = "--headroom",
            paramLabel = "PERCENT",
            description = "share of CPU and network reserved for peaks and failovers (default: ${DEFAULT-VALUE})")
    private int headroom = 40;

    @Option(
            names = "--ssd",
            paramLabel = "SIZE",
            converter = Quantity.Bytes.class,
            description = "SSD capacity per machine (default: none)")
    private double ssd;

    @Option(
            names = "--ssd-iops",
            paramLabel = "N",
            converter = Quantity.Count.class,
            description = "SSD reads per second, per machine (default: 100k)")
    private double ssdIops = 100_000;

    @Option(
            names = "--ssd-values",
            paramLabel = "PERCENT",
            description = "share of values that are only on the SSD (default: ${DEFAULT-VALUE})")
    private int ssdValues = 90;

    @Option(
            names = "--ssd-reads",
            paramLabel = "PERCENT",
            description = "share of reads that need the SSD; torc replay --ssd predicts it (default: 20)")
    private double ssdReads = 20;

    @Option(names = "--machines", paramLabel = "N", description = "compute the capacity of this many machines")
    private int machines;

    @Option(
            names = "--primaries",
            paramLabel = "N",
            description = "primaries per machine (default: the fewest that allow for a failover and a shard's ceiling)")
    private int primaries;

    @Option(names = "--json", description = "for programs")
    private boolean json;

    @Override
    protected int work() {
        check("--reads plus --writes", reads + writes, 1, 1e12);
        check("--key-size", keyBytes, 1, 512 << 20);
        check("--value-size", valueBytes, 0, 512 << 20);
        check("--compression", compression, 1, 100);
        if (compression > 1) {
            check("--value-size with --compression", valueBytes, StoredForm.MIN_LENGTH, StoredForm.MAX_LENGTH);
        }
        check("--replicas", replicas, 0, 10);
        check("--pipeline", pipeline, 1, 10_000);
        check("--cores", cores, 1, 4_096);
        if (memory < 1L << 30 || memory > 1L << 50) {
            throw terminal.wrongOption("--memory is " + bytes(memory) + " (expected: 1gb to 1pb)");
        }
        check("--network", network, 1e6, 1e13);
        check("--headroom", headroom, 1, 90);
        check("--machines", machines, 0, 100_000);
        check("--primaries", primaries, 0, 64);
        double count = data > 0 ? data / (keyBytes + valueBytes) : keys;
        check("--keys", count, 1, 1e15);
        Demand demand =
                new Demand(reads, writes, count, (int) keyBytes, (int) valueBytes, replicas, pipeline, compression);
        Machine machine = new Machine(cores, memory, network, headroom / 100.0, tiering());
        Costs costs = Costs.measured();
        ClusterPlan plan = machines > 0
                ? ClusterPlan.of(demand, machine, costs, primaries, machines)
                : ClusterPlan.of(demand, machine, costs, primaries);
        if (json) {
            terminal.out().println(Json.indented(data(plan)));
        } else {
            print(plan, terminal.out());
        }

        return ExitCode.OK;
    }

    private Tiering tiering() {
        if (ssd == 0) {
            return Tiering.NONE;
        }
        if (ssd < 1L << 30 || ssd > 1L << 50) {
            throw terminal.wrongOption("--ssd is " + bytes(ssd) + " (expected: 1gb to 1pb)");
        }
        check("--value-size with --ssd", valueBytes, Tiering.VALUE_BYTES_MIN, Tiering.VALUE_BYTES_MAX);
        check("--ssd-iops", ssdIops, 1, 1e9);
        check("--ssd-values", ssdValues, 1, 100);
        check("--ssd-reads", ssdReads, 0, 100);
        return new Tiering(ssd, ssdIops, ssdValues / 100.0, ssdReads / 100);
    }

    private void check(String option, double value, double min, double max) {
        if (!(value >= min && value <= max)) {
            throw terminal.wrongOption(
                    String.format(Locale.ROOT, "%s is %,.0f (expected: %,.0f to %,.0f)", option, value, min, max));
        }
    }

    private static String rounded(double count, String noun) {
        return Plural.grouped(Math.round(count), noun);
    }

    private static double roughly(double number) {
        return new BigDecimal(number, new MathContext(2)).doubleValue();
    }

    private static void print(ClusterPlan plan, PrintWriter out) {
        Demand demand = plan.demand();
        Machine machine = plan.machine();
        out.printf(
                Locale.ROOT,
                "%s and %s per second; %s with values of %s (%s); %s of each.%n%n",
                rounded(demand.reads(), "read"),
                rounded(demand.writes(), "write"),
                rounded(demand.keys(), "key"),
                Plural.grouped(demand.valueBytes(), "byte"),
                bytes(demand.dataBytes())
                        + (demand.compression() > 1 ? ", compressed " + demand.compression() + ":1" : ""),
                Plural.of(demand.replicas(), "replica"));
        out.printf(
                Locale.ROOT,
                "%s of %s, %s and %s/s%n",
                Plural.grouped(plan.machines(), "machine"),
                rounded(machine.cores(), "core"),
                bytes(machine.memoryBytes())
                        + (machine.ssd().isOn() ? ", " + bytes(machine.ssd().bytes()) + " of SSD" : ""),
                bits(machine.bitsPerSecond()));
        out.printf(
                Locale.ROOT,
                "%s: on each machine %d primary and %s, each with maxmemory %s%n%n",
                Plural.grouped(plan.shards(), "shard"),
                plan.primaries(),
                Plural.of(plan.nodesEach() - plan.primaries(), "replica node"),
                bytes(Math.max(0, plan.maxMemory()))
                        + (machine.ssd().isOn() ? " and ssd-size " + bytes(plan.ssdSize()) : ""));
        TextTable table = TextTable.ofWords().row("", "in all", "on each", "machines for it", "");
        for (Resource resource : Resource.of(plan.machine())) {
            table.row(
                    resource.title(),
                    amount(plan, resource, 1),
                    amount(plan, resource, plan.machines()),
                    String.format(Locale.ROOT, "%,.1f", plan.machinesFor(resource)),
                    resource == plan.limit() ? "the limit" : "");
        }
        table.lines().forEach(out::println);
        Demand most = demand.times(plan.reserve());
        out.printf(
                Locale.ROOT,
                "%nThe capacity of these machines for this mix: %s and %s per second, and %s.%n",
                rounded(most.reads(), "read"),
                rounded(most.writes(), "write"),
                rounded(most.keys(), "key"));
        if (plan.demand().replicas() > 0 && plan.afterLoss() * plan.reserve() > 1) {
            out.println("At that load they could not survive the loss of one machine.");
        }
        out.printf(
                Locale.ROOT,
                "One shard serves at most %s per second, however many cores it has. That is computed,"
                        + " not measured.%n",
                rounded(roughly(plan.shardCeiling()), "request"));
        plan.warnings().forEach(warning -> out.println("WARNING: " + warning));
    }

    private static String amount(ClusterPlan plan, Resource resource, int machines) {
        Needs needs = plan.needs();
        return switch (resource) {
            case MEMORY -> bytes(needs.memoryBytes() / machines);
            case PROCESSOR -> String.format(Locale.ROOT, "%,.1f cores", needs.cores() / machines);
            case NETWORK -> bits(needs.bitsPerSecond() / machines) + "/s";
            case SERIAL_PARTS -> String.format(Locale.ROOT, "%,.2f shards", needs.shards() / machines);
            case SSD_SPACE -> bytes(plan.machine().ssd().neededBytes(plan.demand()) / machines);
            case SSD_READS ->
                String.format(
                        Locale.ROOT, "%,.0f/s", plan.machine().ssd().neededReadsPerSecond(plan.demand()) / machines);
        };
    }

    private static String bytes(double number) {
        return Quantity.written(number, 1_024, "B");
    }

    private static String bits(double number) {
        return Quantity.written(number, 1_000, "bit");
    }

    private static Json data(ClusterPlan plan) {
        Json each = new Json();
        Resource.of(plan.machine()).forEach(resource -> each.put(resource.name(), plan.machinesFor(resource)));
        Demand most = plan.demand().times(plan.reserve());
        return new Json()
                .put("machines", plan.machines())
                .put("shards", plan.shards())
                .put("primariesOnEachMachine", plan.primaries())
                .put("nodesOnEachMachine", plan.nodesEach())
                .put("maxmemoryBytes", Math.round(Math.max(0, plan.maxMemory())))
                .put("ssdSizeBytes", Math.round(plan.ssdSize()))
                .put("limit", plan.limit().name())
                .put("memoryBytes", Math.round(plan.needs().memoryBytes()))
                .put("busyCores", plan.needs().cores())
                .put("networkBitsPerSecond", Math.round(plan.needs().bitsPerSecond()))
                .put("machinesFor", each)
                .put("readsPerSecondMost", Math.round(most.reads()))
                .put("writesPerSecondMost", Math.round(most.writes()))
                .put("keysMost", Math.round(most.keys()))
                .put("shardCeilingPerSecond", Math.round(plan.shardCeiling()))
                .put("warnings", plan.warnings());
    }
}
