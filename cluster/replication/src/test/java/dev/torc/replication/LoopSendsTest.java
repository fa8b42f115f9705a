package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The event loop sends to a replica that keeps up, and the replica's thread does the rest. */
class LoopSendsTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void smallWritesWakeNoThreadAlsoAfterLargeOnes(String transport) throws IOException {
        try (Node primary = new Node(directory, "primary", "transport " + transport);
                Node replica = new Node(directory, "replica")) {
            replica.follow(primary);
            awaitTrue(replica::isLinked);
            for (int i = 0; i < 100; i++) {
                primary.ask("append log " + "x".repeat(i % 5 == 0 ? 40_000 : 1) + i);
            }
            assertThat(primary.ask("wait 1 20000")).isEqualTo(":1");

            long startNs = System.nanoTime();
            long before = sleepsOfSender(replica);
            for (int i = 0; i < 300; i++) {
                primary.ask("incr counter");
                assertThat(primary.ask("wait 1 20000")).isEqualTo(":1");
            }

            long sleeps = sleepsOfSender(replica) - before;
            long forHeartbeats = (System.nanoTime() - startNs) / 40_000_000;
            assertThat(sleeps).isLessThan(20 + forHeartbeats);
            assertThat(replica.digest()).isEqualTo(primary.digest());
            assertThat(primary.info("sync_partial_ok")).as("links that broke").isEqualTo("0");
        }
    }

    private static long sleepsOfSender(Node replica) {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().equals("torc-replica-127.0.0.1:" + replica.port))
                .findAny()
                .orElseThrow()
                .getWaitedCount();
    }
}
