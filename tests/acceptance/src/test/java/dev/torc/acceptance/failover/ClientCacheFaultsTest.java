package dev.torc.acceptance.failover;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.client.Cache;
import dev.torc.client.StaleReads;
import dev.torc.client.Torc;
import dev.torc.peers.Nightly;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Java client's near cache in a cluster whose primaries change, die and hang, and whose slots move.
 * {@code -Dtorc.client.faults=50} has more of them.
 *
 * <p>Replies wait for a replica, so that no confirmed write is lost: an old value could otherwise be right.
 */
@Nightly
class ClientCacheFaultsTest {
    private static final int FAULTS = Integer.getInteger("torc.client.faults", 2);
    private static final long SEED = Long.getLong("torc.seed", 1);
    private static final Duration BOUND = ofSeconds(3);

    @Test
    void noReadIsOlderThanTheBoundWhateverHappensToItsPrimary(@TempDir Path home) throws Exception {
        System.out.println("ClientCacheFaultsTest: -Dtorc.seed=" + SEED);
        Random random = new Random(SEED);
        try (TestCluster cluster =
                        new TestCluster(home, new Shape(1, 2, 1, false, false), "--min-replicas-to-ack", "1");
                Torc writing = connect(cluster);
                Torc reading = connect(cluster)) {
            Cache<String, String> reader =
                    reading.cache("c", String.class).nearCache(1_000).build();
            StaleReads reads = new StaleReads(writing.cache("c", String.class).build(), reader, BOUND, SEED);
            awaitWrites(reads);
            for (int i = 0; i < FAULTS; i++) {
                // The short form has the two that differ most.
                happen(cluster, FAULTS <= 2 ? i : random.nextInt(4), random);
                cluster.awaitComplete();
                awaitWrites(reads);
            }
            assertThat(reads.finish()).isEmpty();
            assertThat(reader.statistics().nearHits()).as("reads from memory").isGreaterThan(1_000);
        }
    }

    private static Torc connect(TestCluster cluster) {
        return Torc.builder(
                        "redis://127.0.0.1:" + cluster.clientPorts().get(0),
                        "redis://127.0.0.1:" + cluster.clientPorts().get(1))
                .nearStaleness(BOUND)
                .timeout(ofSeconds(2))
                .connect();
    }

    private static void awaitWrites(StaleReads reads) {
        int before = reads.writes();
        TestCluster.await("writes go on").until(() -> reads.writes() > before + 200);
    }

    private static void happen(TestCluster cluster, int what, Random random) throws Exception {
        int primary = cluster.primary();
        switch (what) {
            case 0 -> {
                cluster.node(primary).kill();
                TestCluster.await("another primary").ignoreExceptions().until(() -> cluster.primary() != primary);
                cluster.startNode(primary);
            }
            case 1 -> cluster.weigh(random.nextInt(2), 1 + random.nextInt(3));
            case 2 -> {
                cluster.node(primary).pause();
                TestCluster.await("another primary").ignoreExceptions().until(() -> cluster.primary() != primary);
                cluster.node(primary).resume();
            }
            default -> cluster.failOver();
        }
    }
}
