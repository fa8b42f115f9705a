package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The event loop sends to a replica that keeps up, and the replica's thread does the rest. */
class LoopSendsTest {
    @TempDir
    Path directory;

    @Large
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

    /** A message may cost a few objects, whatever it carries. The smallest object has 16 bytes. */
    @Test
    void aChangeIsSentAndAppliedWithoutAllocation() throws IOException {
        int changes = 20_000;
        try (Node primary = new Node(directory, "primary", "event-loops 1");
                Node replica = new Node(directory, "replica");
                TestClient client = primary.connect()) {
            replica.follow(primary);
            awaitTrue(replica::isLinked);
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 30 && least >= 4L * changes; round++) { // the compiler needs some rounds
                long before = allocatedByLoopsAndLink();
                for (int i = 0; i < changes / 500; i++) {
                    client.send("incr counter\r\n".repeat(500));
                    for (int reply = 0; reply < 500; reply++) {
                        client.reply();
                    }
                }
                assertThat(client.ask("wait 1 20000")).isEqualTo(":1");
                least = Math.min(least, allocatedByLoopsAndLink() - before);
            }
            assertThat(least).as("bytes for %d changes", changes).isBetween(1L, 4L * changes);
        }
    }

    private static long allocatedByLoopsAndLink() {
        com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory.getThreadMXBean();
        List<Thread> measured = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().matches("torc-(loop|replica|primary)-.*"))
                .toList();
        assertThat(measured).hasSizeGreaterThan(3);
        return measured.stream()
                .mapToLong(thread -> threads.getThreadAllocatedBytes(thread.threadId()))
                .sum();
    }

    private static long sleepsOfSender(Node replica) {
        return Arrays.stream(ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, 0))
                .filter(thread -> thread.getThreadName().equals("torc-replica-127.0.0.1:" + replica.port))
                .findAny()
                .orElseThrow()
                .getWaitedCount();
    }
}
