package dev.torc.acceptance.partitions;

import dev.torc.acceptance.failover.Report;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import java.nio.file.Path;
import java.time.LocalDate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * The promises hold while a real network splits. The suite plays the same few faults each time.
 * {@code -Dtorc.partitions=30} plays each fault alone and then as many random rounds, and writes
 * docs/reliability/REPORT.md. {@code -Dtorc.seed=N} chooses other hosts, times and faults.
 */
@Large
class PartitionsTest {
    private static final int ROUNDS = Integer.getInteger("torc.partitions", 0);
    private static final long SEED = Long.getLong("torc.seed", 1);

    private static final String COMMAND = """
            Generated, as root, on %s, with seed %d:

            ```
            ./torc test PartitionsTest -Dtorc.partitions=%d
            ```

            """;

    private static final String CLUSTER = """
            Three managers, two shards with two replicas each, a proxy and an application with the Java client each have a
            network namespace. A firewall silently drops their packets. Each fault is injected alone, and then in
            random pairs. Most last about ten seconds, the black hole 29. All settings have their defaults, except that
            every fourth pair has `min-replicas-to-ack 1`.

            Clients write, invalidate, lock and read at every node, on both sides of each cut. The test fails if:

            - a value is older than its bound, counted from the acknowledgement of the next write or invalidation;
            - a primary acknowledges a write after its successor has;
            - two clients hold a lock at the same time;
            - an acknowledged write other than a fill is lost;
            - with `min-replicas-to-ack 1`, a fill is lost, or the primaries' replies are not linearizable;
            - a kind of client is not served 10 seconds after the network has healed.

            """;

    private static final String REGIONS = """
            Two regions of one server, their relays and Kafka each have a network namespace. A firewall drops the packets of
            the relays. A client changes rows in both regions, and updates the caches with writes, DEL, tags and patterns. The
            test fails if a value is older than a change in its own region, or than one for which `REGION FRESH` vouches.
            It also fails if a region vouches for its data and lacks a replicated value.

            """;

    @BeforeAll
    static void requireNamespaces() throws Exception {
        Sandbox.require();
    }

    @Test
    void aClusterKeepsItsPromises(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        report("Partitions in a cluster", CLUSTER + Sandbox.run(ClusterRun.class, home, SEED, ROUNDS));
    }

    @Nightly
    @Test
    void regionsKeepTheirPromises(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home) throws Exception {
        report("Partitions between regions", REGIONS + Sandbox.run(RegionRun.class, home, SEED, ROUNDS));
    }

    private static void report(String title, String text) throws Exception {
        if (ROUNDS > 0) {
            Report.write(title, COMMAND.formatted(LocalDate.now(), SEED, ROUNDS) + text);
        }
    }
}
