package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A replica never shows part of a transaction or of other changes that belong together. Changes of roles end the waits
 * of blocked clients.
 */
class WholeGroupsTest {
    private static final int TRANSACTIONS = Integer.getInteger("torc.replication.transactions", 200);

    /** Commands about the server that stand between the writes of a transaction. */
    private static final List<String> BETWEEN = List.of("CLIENT SETNAME x", "INFO", "CONFIG SET hz 10", "PING");

    @TempDir
    Path directory;

    @Large
    @Test
    void replicasNeverShowPartOfATransaction() throws Exception {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient mover = primary.connect();
                TestClient reader = replica.connect();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            replica.follow(primary);
            FollowTest.awaitTrue(replica::isLinked);
            CountDownLatch seen = new CountDownLatch(1);
            Future<?> writes = threads.submit(() -> write(primary, seen));
            Future<?> moves = threads.submit(() -> {
                for (int i = 0; i < TRANSACTIONS; i++) {
                    assertThat(mover.ask("BLMOVE from to LEFT RIGHT 0")).isEqualTo(Integer.toString(i));
                }
                return null;
            });

            while (!writes.isDone() || !moves.isDone()) {
                assertThat(reader.ask("MGET a b c")).isEqualTo("*3");
                String a = reader.reply();
                assertThat(List.of(reader.reply(), reader.reply())).containsOnly(a);
                assertThat(reader.ask("LLEN from")).isEqualTo(":0");
                if (!a.equals("$-1")) {
                    seen.countDown();
                }
            }
            writes.get();
            moves.get();

            FollowTest.awaitTrue(() -> replica.digest() == primary.digest());
            assertThat(replica.ask("LLEN to")).isEqualTo(":" + TRANSACTIONS);
        }
    }

    @Test
    void aPositionInATransactionIsBehindItsWrites() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica");
                TestClient client = primary.connect()) {
            replica.follow(primary);
            FollowTest.awaitTrue(replica::isLinked);
            client.send("MULTI\r\nSET a 1\r\nTORC POSITION\r\nSET b 1\r\nEXEC\r\n");
            for (int line = 0; line < 6; line++) {
                client.reply();
            }
            String position = client.reply();
            assertThat(client.reply()).isEqualTo("+OK");
            assertThat(position).isEqualTo(client.ask("TORC POSITION")).isNotEqualTo("0-0");
        }
    }

    /**
     * Pushes an element only if a client waits. Otherwise the element could be seen.
     *
     * @param seen the second half of the writes waits until the reader has seen one
     */
    private static Object write(Node primary, CountDownLatch seen) throws IOException, InterruptedException {
        try (TestClient client = primary.connect()) {
            for (int i = 0; i < TRANSACTIONS; i++) {
                if (i == TRANSACTIONS / 2) {
                    assertThat(seen.await(1, TimeUnit.MINUTES)).isTrue();
                }
                List<String> queued = List.of(
                        "SET a " + i, BETWEEN.get(i % BETWEEN.size()), "SET b " + i, "DEBUG SLEEP 0.001", "SET c " + i);
                client.send("MULTI\r\n" + String.join("\r\n", queued) + "\r\nEXEC\r\n");
                for (int line = 0; line < 2 * queued.size() + 2; line++) {
                    client.reply();
                }
                while (!client.info("blocked_clients").equals("1")) {
                    Thread.onSpinWait();
                }
                assertThat(client.ask("RPUSH from " + i)).isEqualTo(":1");
            }
        }
        return "done";
    }

    @Test
    void blockedClientsAreUnblockedWhenTheServerBecomesAReplica() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node other = new Node(directory, "other");
                TestClient waiting = other.connect()) {
            waiting.send("BLPOP k 0\r\n");
            FollowTest.awaitTrue(() -> other.info("blocked_clients").equals("1"));
            other.follow(primary);
            assertThat(waiting.reply())
                    .isEqualTo("-UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
                            + " replica?)");
            assertThat(waiting.bytesToTheEnd()).isZero();
            assertThat(other.info("blocked_clients")).isEqualTo("0");
        }
    }
}
