package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.server.RandomLives;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica has exactly its primary's keys, however they die during its copy or have died before it. */
@Large
class DeadKeysCopyTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Test
    void randomLivesAreTheSameOnAReplicaAfterCopiesReloadsAndRestarts() throws IOException {
        long seed = Long.getLong("torc.seed", 1);
        RandomLives lives = new RandomLives(new Random(seed), 2);
        try (Node primary = new Node(directory, "primary", "appendonly yes", "dbfilename dump.rdb");
                Node replica = new Node(directory, "replica", "appendonly yes");
                TestClient client = primary.connect()) {
            client.ask("debug populate 20000");
            lives.write(client, 1_000);
            replica.follow(primary);
            int rounds = Integer.getInteger("torc.restarts", 2);
            for (int round = 0; round < rounds; round++) {
                long copies = round + 1;
                await().atMost(PATIENCE).pollInterval(Duration.ofMillis(1)).until(() -> {
                    lives.write(client, 100);
                    return Long.parseLong(primary.info("sync_full")) >= copies && replica.isLinked();
                });
                replica.ask("bgrewriteaof");
                lives.write(client, 600);
                lives.settle(client);
                isSame(lives, client, replica, seed);
                await().atMost(PATIENCE)
                        .until(() -> replica.info("aof_rewrite_in_progress").equals("0"));
                replica.stop();
                replica.start("replicaof 127.0.0.1 " + primary.port);
                lives.write(client, 300);
                lives.settle(client);
                isSame(lives, client, replica, seed);
                assertThat(primary.info("sync_full"))
                        .as("no change has failed to fit, seed " + seed)
                        .isEqualTo(Long.toString(copies));
                assertThat(client.ask("debug reload")).isEqualTo("+OK");
            }
        }
    }

    private static void isSame(RandomLives lives, TestClient primary, Node replica, long seed) throws IOException {
        String expected = lives.everything(primary);
        String mark = Long.toString(System.nanoTime());
        primary.ask("set mark " + mark);
        await().atMost(PATIENCE).until(() -> replica.ask("get mark").equals(mark));
        try (TestClient client = replica.connect()) {
            lives.assertHas(client, expected, seed);
        }
    }

    @Test
    void invalidationsFromBeforeACopyDoNotEndThePrimarysKeys() throws IOException {
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica")) {
            primary.ask("sadd set a b");
            primary.ask("tag set t");
            replica.ask("invalidate tag t");
            replica.follow(primary);
            await().atMost(PATIENCE).until(replica::isLinked);
            primary.ask("sadd set c");
            await().atMost(PATIENCE).until(() -> replica.ask("sismember set c").equals(":1"));

            assertThat(replica.ask("scard set")).isEqualTo(":3");
        }
    }
}
