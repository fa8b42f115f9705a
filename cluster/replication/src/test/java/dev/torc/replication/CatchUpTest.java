package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica that is behind applies in parallel, and its readers cannot tell. */
@Large
class CatchUpTest {
    private static final int ROUNDS = 20_000;
    private static final int AT_ONCE = 100;

    @TempDir
    Path directory;

    private static boolean hasLanes(Node primary) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().startsWith("torc-lane-127.0.0.1:" + primary.port + "-"));
    }

    @Test
    void readersSeeOnlyWhatThePrimaryHadAtOneMoment() throws IOException {
        assumeTrue(Runtime.getRuntime().availableProcessors() > 1, "one core has no lanes");
        BreakingNetwork network = new BreakingNetwork(50_000);
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", network);
                Node chained = new Node(directory, "chained", "event-loops 1");
                TestClient writer = primary.connect();
                TestClient reader = replica.connect()) {
            primary.ask("MSET a 0 b 0 c 0 first 0 second 0");
            replica.follow(primary);
            FollowTest.awaitTrue(replica::isLinked);
            chained.follow(replica);
            FollowTest.awaitTrue(chained::isLinked);
            assertThat(hasLanes(primary)).as("lanes of a replica that keeps up").isFalse();
            writeInOrder(writer);
            FollowTest.awaitTrue(network::isWaiting);

            network.breakLink();
            long endNs = System.nanoTime() + 60_000_000_000L;
            for (int second = 0; second < ROUNDS; ) {
                assertThat(System.nanoTime() - endNs).as("time to catch up").isNegative();
                assertThat(reader.ask("MGET a b c first second")).isEqualTo("*5");
                String a = reader.reply();
                assertThat(List.of(reader.reply(), reader.reply())).containsOnly(a);
                int first = Integer.parseInt(reader.reply());
                second = Integer.parseInt(reader.reply());
                assertThat(first).isBetween(second, Integer.parseInt(a));
                assertThat(Integer.parseInt(a)).isLessThanOrEqualTo(second + 1);
            }
            assertThat(hasLanes(primary)).isTrue();

            new RandomWrites(new Random(1)).write(writer, 300);
            assertThat(primary.ask("SET last 1")).isEqualTo("+OK");
            assertThat(primary.ask("WAIT 1 60000")).isEqualTo(":1");
            FollowTest.awaitTrue(() -> replica.digest() == primary.digest() && chained.digest() == primary.digest());
            assertThat(primary.info("sync_full")).isEqualTo("1");
            assertThat(hasLanes(replica)).as("lanes with one event loop").isFalse();
            assertThat(replica.ask("REPLICAOF NO ONE")).isEqualTo("+OK");
            FollowTest.awaitTrue(() -> !hasLanes(primary));
        }
    }

    private static void writeInOrder(TestClient writer) throws IOException {
        for (int done = 0; done < ROUNDS; done += AT_ONCE) {
            StringBuilder commands = new StringBuilder();
            for (int i = done + 1; i <= done + AT_ONCE; i++) {
                commands.append(
                        "MSET a # b # c #\r\nSET first #\r\nSET second #\r\n".replace("#", Integer.toString(i)));
            }
            writer.send(commands.toString());
            for (int i = 0; i < 3 * AT_ONCE; i++) {
                assertThat(writer.reply()).isEqualTo("+OK");
            }
        }
    }
}
