package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays random writes, expiries, evictions, broken links, restarts and changes of roles. When they stop, all servers
 * have the same data and expiry times. {@code -Dtorc.replication.runs=100} plays more runs, and {@code -Dtorc.seed=N}
 * repeats one.
 */
@Large
class RandomReplicationTest {
    private static final int RUNS = Integer.getInteger("torc.replication.runs", 1);
    private static final int ROUNDS = 8;
    private static final int NODES = 3;

    @TempDir
    Path directory;

    private final List<Node> nodes = new ArrayList<>();
    private int primary;

    @Test
    void allServersAgreeInTheEnd() throws Exception {
        for (int run = 0; run < RUNS; run++) {
            long seed = Long.getLong("torc.seed", run + 1);
            System.out.println("RandomReplicationTest: -Dtorc.seed=" + seed);
            try {
                run(new Random(seed), directory.resolve("run" + run));
            } catch (Throwable t) {
                throw new AssertionError("-Dtorc.seed=" + seed, t);
            } finally {
                for (Node node : nodes) {
                    node.close();
                }
                nodes.clear();
            }
        }
    }

    private void run(Random random, Path home) throws Exception {
        String journal = random.nextBoolean() ? "appendonly yes" : "appendonly no";
        for (int i = 0; i < NODES; i++) {
            String compression = i == 1 ? "compression forced" : "compression no";
            nodes.add(new Node(home, "node" + i, journal, compression, RandomWrites.SMALL_BACKLOG));
        }
        primary = 0;
        followPrimary();
        RandomWrites writes = new RandomWrites(random);
        for (int round = 0; round < ROUNDS; round++) {
            int leader = primary;
            try (TestClient client = nodes.get(leader).connect()) {
                int parts = 1 + random.nextInt(3);
                for (int part = 0; part < parts; part++) {
                    writes.write(client, random.nextInt(1500));
                    disturb(random, journal);
                    if (primary != leader) {
                        break;
                    }
                }
            }
            awaitSame("round " + round);
        }
    }

    private void followPrimary() throws IOException {
        for (int i = 0; i < NODES; i++) {
            if (i != primary) {
                nodes.get(i).follow(nodes.get(primary));
            }
        }
    }

    private Node someReplica(Random random) {
        return nodes.get((primary + 1 + random.nextInt(NODES - 1)) % NODES);
    }

    private void disturb(Random random, String journal) throws IOException {
        Node leader = nodes.get(primary);
        switch (random.nextInt(7)) {
            case 0 -> leader.ask("client kill type replica");
            case 1 -> {
                Node replica = someReplica(random);
                replica.stop();
                replica.start("replicaof 127.0.0.1 " + leader.port);
            }
            case 2 -> {
                awaitTrue(() -> !leader.info("connected_slaves").equals("0"));
                leader.ask("failover timeout 20000");
                awaitTrue(() -> leader.info("master_failover_state").equals("no-failover"));
                if (leader.info("role").equals("slave")) {
                    primary = portIndex(Integer.parseInt(leader.info("master_port")));
                    followPrimary();
                }
            }
            case 3 -> {
                // This is like a crash of the primary, but the old one keeps the writes that the new one lacks.
                Node next = someReplica(random);
                awaitTrue(next::isLinked);
                next.ask("replicaof no one");
                new RandomWrites(random).write(next.connect(), 20);
                leader.ask("set onlyhere " + random.nextInt());
                primary = nodes.indexOf(next);
                followPrimary();
            }
            case 4 -> {
                leader.ask("config set maxmemory-policy allkeys-random");
                leader.ask("config set maxmemory 300000");
                leader.ask("config set maxmemory 0");
            }
            default -> {}
        }
    }

    private int portIndex(int port) {
        for (int i = 0; i < NODES; i++) {
            if (nodes.get(i).port == port) {
                return i;
            }
        }
        throw new AssertionError("port " + port);
    }

    private void awaitSame(String when) throws IOException {
        Node leader = nodes.get(primary);
        for (Node node : nodes) {
            if (node != leader) {
                awaitTrue(node::isLinked);
            }
        }
        try {
            awaitTrue(() -> {
                long digest = leader.digest();
                return nodes.stream().allMatch(node -> node.digest() == digest);
            });
        } catch (org.awaitility.core.ConditionTimeoutException e) {
            StringBuilder all = new StringBuilder(when);
            for (Node node : nodes) {
                all.append("\n")
                        .append(node.port)
                        .append(": ")
                        .append(node.digest())
                        .append(' ')
                        .append(node.ask("info replication"))
                        .append(node.ask("info keyspace"));
            }
            throw new AssertionError(all.toString(), e);
        }
        for (Node node : nodes) {
            node.server().state().keyspace().check();
        }
        assertThat(leader.info("role")).isEqualTo("master");
    }
}
