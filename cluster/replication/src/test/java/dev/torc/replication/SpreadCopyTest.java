package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A large copy jumps between the slots, and workers store it. */
@Large
class SpreadCopyTest {
    private static final int KEYS = 30_000;
    private static final long BYTES = KEYS * 1_000L;

    /** Random writes empty the first three databases at times. */
    private static final String DATABASE = "select 5";

    @TempDir
    Path directory;

    private static void fill(Node primary) throws IOException {
        primary.ask(DATABASE);
        primary.ask("debug populate " + KEYS + " key 1000");
    }

    @Test
    void aBrokenCopyTellsItsProgressAndGoesOnWhileClientsWrite() throws IOException {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("SpreadCopyTest: -Dtorc.seed=" + seed);
        Random random = new Random(seed);
        RandomWrites writes = new RandomWrites(random);
        BreakingNetwork network = new BreakingNetwork(BYTES / 4);
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", network, "event-loops 2");
                TestClient client = primary.connect()) {
            fill(primary);
            replica.follow(primary);
            awaitTrue(network::isWaiting);
            // Another thread reads ahead, so the link's thread may still be at work.
            awaitTrue(() -> figure(replica, "read") >= BYTES * 22 / 100);
            assertThat(Double.parseDouble(replica.info("master_sync_perc"))).isBetween(20.0, 26.0);
            long total = figure(replica, "total");
            long read = figure(replica, "read");
            assertThat(total).isBetween(BYTES, BYTES * 11 / 10);
            assertThat(read).isBetween(BYTES / 5, BYTES / 4);
            awaitTrue(() -> figure(replica, "left") == figure(replica, "total") - figure(replica, "read"));
            assertThat(Long.parseLong(replica.info("master_sync_eta_seconds"))).isPositive();
            if (Runtime.getRuntime().availableProcessors() > 1) {
                assertThat(Thread.getAllStackTraces().keySet())
                        .anyMatch(thread -> thread.getName().startsWith("torc-lane-127.0.0.1:" + primary.port + "-"));
            }

            appendToSome(primary, random);
            network.breakLink();
            do {
                appendToSome(primary, random);
                writes.write(client, 20);
            } while (!replica.isLinked());
            awaitTrue(() -> replica.digest() == primary.digest());
            assertThat(primary.info("sync_full")).as("copies begun").isEqualTo("1");
            replica.server().state().keyspace().check();
        }
    }

    private static long figure(Node replica, String bytes) throws IOException {
        return Long.parseLong(replica.info("master_sync_" + bytes + "_bytes"));
    }

    /** An APPEND shows if a replica makes it twice, too early or never. */
    private static void appendToSome(Node primary, Random random) throws IOException {
        for (int i = 0; i < 50; i++) {
            assertThat(primary.ask("append key:" + random.nextInt(KEYS) + " +")).startsWith(":10");
        }
    }
}
