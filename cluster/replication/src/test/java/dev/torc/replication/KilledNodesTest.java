package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Kills the primary or the replica under load. Soon after the restart both have the same data, including all data of
 * the survivor. {@code -Dtorc.kills=100} sets the number of kills.
 */
@Large
class KilledNodesTest {
    private static final int KILLS = Integer.getInteger("torc.kills", 2);

    @TempDir
    Path directory;

    static List<String> persistence() {
        return Effort.of(List.of("appendonly yes"), List.of("appendonly no", "appendonly yes"));
    }

    @ParameterizedTest
    @MethodSource("persistence")
    void primaryAndReplicaAgreeAfterAKill(String journal) throws Exception {
        long seed = Long.getLong("torc.seed", 1);
        System.out.println("KilledNodesTest: -Dtorc.seed=" + seed);
        Random random = new Random(seed);
        try (NodeProcess primary = new NodeProcess(directory, "primary", journal);
                NodeProcess replica =
                        new NodeProcess(directory, "replica", journal, "replicaof 127.0.0.1 " + primary.port)) {
            awaitTrue(() -> replica.info("master_link_status").equals("up"));
            awaitTrue(() -> primary.info("connected_slaves").equals("1"));
            awaitTrue(primary::hasStoredItsReplicas);
            for (int kill = 0; kill < KILLS; kill++) {
                boolean killsPrimary = kill % 2 == 0;
                long survived = killUnderLoad(primary, replica, killsPrimary, random);
                (killsPrimary ? primary : replica).start();
                awaitTrue(() -> primary.ask("set awake 1").equals("+OK"));
                awaitTrue(() -> replica.info("master_link_status").equals("up"));
                assertThat(Long.parseLong(primary.ask("get counter")))
                        .as("increments after kill " + kill + ", seed " + seed + "\n" + primary.log())
                        .isGreaterThanOrEqualTo(survived);
                awaitTrue(() -> primary.ask("debug digest").equals(replica.ask("debug digest")));
            }
        }
    }

    /** The journal still has the position at which the replica stopped, but no longer the value behind it. */
    @Test
    void aReplicaComesBackAfterAValueThatIsLargerThanTheBacklog() throws Exception {
        try (NodeProcess primary = new NodeProcess(directory, "primary", "repl-backlog-size 1mb");
                NodeProcess replica = new NodeProcess(directory, "replica", "replicaof 127.0.0.1 " + primary.port);
                TestClient client = primary.newClient()) {
            awaitTrue(() -> replica.info("master_link_status").equals("up"));
            client.ask("set small 1");
            replica.pause();
            client.ask("client kill type replica");
            client.ask("setrange large 3000000 end");
            assertThat(client.ask("copy large copy")).isEqualTo(":1");
            replica.resume();
            awaitTrue(() -> replica.info("master_link_status").equals("up")
                    && primary.ask("debug digest").equals(replica.ask("debug digest")));
        }
    }

    /** While the replica is stopped, clients write more than the primary keeps for it. */
    @Nightly
    @Test
    void aStoppedReplicaCostsThePrimaryNextToNothing() throws Exception {
        try (NodeProcess primary = new NodeProcess(directory, "primary", "repl-backlog-size 4mb", "repl-timeout 3");
                NodeProcess replica = new NodeProcess(directory, "replica", "replicaof 127.0.0.1 " + primary.port);
                TestClient client = primary.newClient()) {
            awaitTrue(() -> replica.info("master_link_status").equals("up"));
            replica.pause();
            String value = "v".repeat(1000);
            long most = 0;
            for (int i = 0; i < 100_000; i += 1000) {
                client.send(("set k" + i % 5000 + " " + value + "\r\n").repeat(1000));
                for (int reply = 0; reply < 1000; reply++) {
                    assertThat(client.reply()).isEqualTo("+OK");
                }
                most = Math.max(most, Long.parseLong(client.info("mem_clients_normal")));
            }
            assertThat(most).as("bytes of clients' buffers").isLessThan(8 << 20);
            awaitTrue(() -> client.info("connected_slaves").equals("0"));

            replica.resume();
            awaitTrue(() -> replica.info("master_link_status").equals("up")
                    && primary.ask("debug digest").equals(replica.ask("debug digest")));
        }
    }

    /**
     * Kills one of the two while a client increments counters. Returns the number of increments that the survivor has.
     */
    private static long killUnderLoad(NodeProcess primary, NodeProcess replica, boolean killsPrimary, Random random)
            throws Exception {
        AtomicBoolean ends = new AtomicBoolean();
        long loadSeed = random.nextLong();
        Thread load = Thread.ofPlatform().start(() -> {
            Random keys = new Random(loadSeed);
            try (TestClient client = primary.newClient()) {
                while (!ends.get()) {
                    client.ask("incr counter");
                    client.ask("mset a" + keys.nextInt(1000) + " 1 b" + keys.nextInt(1000) + " 2");
                    client.ask("set e" + keys.nextInt(1000) + " 1 px " + (1 + keys.nextInt(5000)));
                    client.ask("append c" + keys.nextInt(100) + " more");
                }
            } catch (IOException e) {
                ends.set(true); // the server was killed
            }
        });
        Thread.sleep(200 + random.nextInt(1000));
        (killsPrimary ? primary : replica).kill();
        ends.set(true);
        load.join();
        NodeProcess survivor = killsPrimary ? replica : primary;
        String counter = survivor.ask("get counter");
        return counter.equals("$-1") ? 0 : Long.parseLong(counter);
    }
}
