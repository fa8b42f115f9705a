package dev.torc.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.torc.plan.Ceilings.Writes;
import dev.torc.plan.ClusterPlan.Resource;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class ClusterPlanTest {
    private static final double GB = 1L << 30;

    /** A shard takes four million writes per second of any size, and a replica applies one million. */
    private static final Ceilings CEILINGS = new Ceilings(1e8, new Writes(4e6, 4e6), new Writes(1e6, 1e6));

    /** Ten µs a packet and one a request; nothing else costs. */
    private static final Costs COSTS = new Costs(10, 1, 1, 0, 1, 1, 1, 0, 0, CEILINGS);

    private static final Machine MACHINE = new Machine(10, 100 * GB, 10e9, 0.5, Tiering.NONE);

    private static final Machine MANY_CORES = new Machine(128, 100 * GB, 1e12, 0.5, Tiering.NONE);

    private static Demand demand(double reads, double writes, double keys, int replicas) {
        return new Demand(reads, writes, keys, 24, 1_000, replicas, 1, 1);
    }

    @Test
    void theProcessorIsTheLimitOfManySmallRequests() {
        ClusterPlan plan = ClusterPlan.of(demand(1_000_000, 0, 1_000, 1), MACHINE, COSTS, 0);
        assertThat(plan.needs().cores()).isCloseTo(11, within(0.01));
        assertThat(plan.limit()).isEqualTo(Resource.PROCESSOR);
        assertThat(plan.machines()).isEqualTo(3); // 11 cores, and five of each machine may be busy
        assertThat(plan.primaries()).isEqualTo(1);
        assertThat(plan.warnings()).isEmpty();
    }

    @Test
    void replicasCostMemoryAndTheirShareOfEachWrite() {
        ClusterPlan plan = ClusterPlan.of(demand(0, 1_000, 1 << 30, 2), MACHINE, COSTS, 0);
        assertThat(plan.needs().memoryBytes()).isEqualTo(3 * 1_024 * GB);
        assertThat(plan.needs().cores()).isCloseTo((11 + 2 * 2) / 1_000.0, within(1e-9));
        assertThat(plan.limit()).isEqualTo(Resource.MEMORY);
        assertThat(plan.machines()).isEqualTo(39); // 80 GB of each may be used
        assertThat(plan.maxMemory()).isCloseTo(80 * GB / 3, within(1.0));
    }

    @Test
    void theNetworkIsTheLimitOfLargeValues() {
        Demand large = new Demand(100_000, 0, 1_000, 24, 100_000, 1, 1, 1);
        ClusterPlan plan = ClusterPlan.of(large, MACHINE, COSTS, 0);
        assertThat(plan.limit()).isEqualTo(Resource.NETWORK);
        assertThat(plan.needs().bitsPerSecond()).isBetween(80e9, 90e9);
    }

    @Test
    void moreCoresDoNotRaiseWhatAReplicaApplies() {
        ClusterPlan plan = ClusterPlan.of(new Demand(0, 10_000_000, 1_000, 24, 100, 1, 100, 1), MANY_CORES, COSTS, 2);
        assertThat(plan.shardCeiling()).isCloseTo(1e6, within(1.0));
        assertThat(plan.limit()).isEqualTo(Resource.SERIAL_PARTS);
        assertThat(plan.shards()).isEqualTo(20); // each at half of its ceiling; the cores of one machine would do
        assertThat(plan.warnings()).singleElement().asString().contains("Use more primaries on each machine");
    }

    @Test
    void largeMachinesGetEnoughPrimariesToUseTheirCores() {
        ClusterPlan plan = ClusterPlan.of(new Demand(0, 10_000_000, 1_000, 24, 100, 0, 1, 1), MANY_CORES, COSTS, 0);
        assertThat(plan.primaries()).isEqualTo(3); // a machine's cores take 11.6 million writes, a shard 4
        assertThat(plan.limit()).isEqualTo(Resource.PROCESSOR);
        assertThat(plan.machines()).isEqualTo(2);
    }

    @Test
    void warnsOfAClusterThatCannotLoseAMachine() {
        assertThat(ClusterPlan.of(demand(1_000, 0, 1_000, 0), MACHINE, COSTS, 0).warnings())
                .singleElement()
                .asString()
                .contains("keys of a lost machine are gone");
        assertThat(ClusterPlan.of(demand(1_000, 0, 1_000, 2), MACHINE, COSTS, 0, 2)
                        .warnings())
                .singleElement()
                .asString()
                .contains("cannot keep 3 copies of each key apart");
        Machine busy = new Machine(10, 100 * GB, 10e9, 0.1, Tiering.NONE);
        assertThat(ClusterPlan.of(demand(10_000_000, 0, 1_000, 1), busy, COSTS, 1)
                        .warnings())
                .singleElement()
                .asString()
                .contains("cannot lose a machine under full load");
    }

    @Test
    void saysWhatMachinesServe() {
        ClusterPlan plan = ClusterPlan.of(demand(90, 10, 1_000, 1), MACHINE, COSTS, 0, 4);
        Demand most = plan.demand().times(plan.reserve());
        assertThat(Needs.of(most, COSTS, Tiering.NONE).cores()).isCloseTo(4 * 5, within(0.01));
        assertThat(most.reads() / most.writes()).isCloseTo(9, within(1e-9));
    }

    @Test
    void ssdsSaveMachinesUntilTheirSpaceOrReadsAreTheLimit() {
        Machine machine = new Machine(10, 100 * GB, 10e9, 0.5, new Tiering(500 * GB, 10_000, 0.9, 0.5));
        ClusterPlan plan = ClusterPlan.of(demand(0, 1_000, 1 << 30, 2), machine, COSTS, 0);
        assertThat(plan.needs().memoryBytes() / GB).isCloseTo(3 * (24 + 12 + 100), within(0.01));
        assertThat(plan.limit()).isEqualTo(Resource.SSD_SPACE);
        assertThat(plan.machines()).isEqualTo(9);
        assertThat(plan.warnings()).isEmpty();

        ClusterPlan busy = ClusterPlan.of(demand(200_000, 100_000, 1 << 30, 2), machine, COSTS, 0);
        assertThat(busy.limit()).isEqualTo(Resource.SSD_READS);
        assertThat(busy.machines()).isEqualTo(20);
        assertThat(busy.warnings()).singleElement().asString().contains("3.0 times a day");
        assertThat(run("--value-size", "4kb", "--ssd", "2tb")).contains("ssd-size 512 GB", "SSD space");
    }

    @Test
    void theCommandUsesTheMeasuredCosts() {
        assertThat(run("--reads", "5m", "--writes", "500k", "--data", "10tb", "--value-size", "1kb", "--replicas", "2"))
                .contains("5,000,000 reads and 500,000 writes per second")
                .contains("(10 TB); 2 replicas of each")
                .contains("the limit")
                .contains("That is computed, not measured.");
        assertThat(run("--json")).contains("\"limit\": \"").contains("\"warnings\": []");
        assertThat(new CommandLine(new PlanCommand())
                        .setErr(new PrintWriter(new StringWriter()))
                        .execute("--keys", "many"))
                .isEqualTo(CommandLine.ExitCode.USAGE);
    }

    private static String run(String... arguments) {
        StringWriter out = new StringWriter();
        assertThat(new CommandLine(new PlanCommand())
                        .setOut(new PrintWriter(out))
                        .execute(arguments))
                .isZero();
        return out.toString();
    }

    @Test
    void compressionTradesCpuTimeForMemory() {
        Needs plain = Needs.of(new Demand(5e6, 5e5, 1e10, 24, 1_000, 2, 1, 1), COSTS, Tiering.NONE);
        Needs compressed = Needs.of(new Demand(5e6, 5e5, 1e10, 24, 1_000, 2, 1, 3), COSTS, Tiering.NONE);
        assertThat(plain.memoryBytes() / compressed.memoryBytes()).isBetween(2.5, 2.9);
        assertThat(compressed.cores()).isGreaterThan(plain.cores());
        assertThat(compressed.bitsPerSecond()).isEqualTo(plain.bitsPerSecond());
    }
}
