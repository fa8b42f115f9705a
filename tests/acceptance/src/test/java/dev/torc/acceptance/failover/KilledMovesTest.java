package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.failover.TestCluster.Shape;
import dev.torc.peers.Nightly;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Slots move, and a process is killed between two steps of it: the move goes on or begins again by itself, and clients
 * find every value.
 *
 * <p>A few cases in a random order; {@code -Dtorc.steps=.*} plays all whose name matches, {@code "source killed at
 * target-safe"} for example.
 */
@Nightly
class KilledMovesTest {
    private static final int SOME = 2;
    private static final int SLOTS = 700;
    private static final @Nullable String WANTED = System.getProperty("torc.steps");
    private static final long SEED = Long.getLong("torc.seed", 1);

    private static final List<String> AT_SOURCE = List.of(
            "source-slice",
            "source-copied",
            "source-held",
            "source-told",
            "source-sealed",
            "topology-commit",
            "topology-sent",
            "topology-committed",
            "slots-known",
            "source-released",
            "source-cleaned");
    private static final List<String> AT_TARGET = List.of(
            "slots-known",
            "target-begun",
            "target-slice",
            "target-copied",
            "target-held",
            "target-safe",
            "target-confirmed");
    private static final List<String> AT_MANAGER = List.of("topology-commit", "topology-sent", "topology-committed");

    private enum Party {
        SOURCE,
        TARGET,
        MANAGER;

        @Override
        public String toString() {
            return name().toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** @param at whose step it is */
    private record Case(Party victim, Party at, String step) {
        @Override
        public String toString() {
            return victim + " killed at " + step + (step.startsWith(at.toString()) ? "" : " of " + at);
        }
    }

    private final Random random = new Random(SEED);

    private static List<Case> all() {
        List<Case> all = new ArrayList<>();
        for (Party victim : Party.values()) {
            AT_SOURCE.forEach(step -> all.add(new Case(victim, Party.SOURCE, step)));
            AT_TARGET.forEach(step -> all.add(new Case(victim, Party.TARGET, step)));
            AT_MANAGER.forEach(step -> all.add(new Case(victim, Party.MANAGER, step)));
        }
        return all;
    }

    @Test
    void aMoveSurvivesKilledProcessesBetweenAnyTwoOfItsSteps(@TempDir Path home) throws Exception {
        System.out.println("Killed moves with -Dtorc.seed=" + SEED);
        List<Case> cases = all();
        Collections.shuffle(cases, random);
        cases = WANTED == null
                ? cases.subList(0, SOME)
                : cases.stream().filter(one -> one.toString().matches(WANTED)).toList();
        assertThat(cases).isNotEmpty();
        // With two replicas a shard goes on without waiting for the process that was killed.
        Shape shape = new Shape(Integer.getInteger("torc.managers", 1), 2, WANTED == null ? 1 : 2, false, false);
        try (TestCluster cluster = new TestCluster(home, shape, "--min-replicas-to-ack", "1");
                PatientClient first = new PatientClient(cluster.clientPorts(), SEED);
                PatientClient second = new PatientClient(cluster.clientPorts(), ~SEED)) {
            for (int i = 0; i < cases.size(); i++) {
                play(cluster, cases.get(i), List.of(first, second), i);
            }
        }
    }

    private void play(TestCluster cluster, Case played, List<PatientClient> clients, int round) throws Exception {
        long startNs = System.nanoTime();
        List<ClusterWriter> writers = new ArrayList<>();
        for (int i = 0; i < clients.size(); i++) {
            writers.add(new ClusterWriter(
                    "c" + i + "r" + round, clients.get(i), new ReentrantReadWriteLock(), random.nextLong()));
        }
        try {
            awaitWrites(writers);
            int from = round % 2;
            List<Path> orders = arm(cluster, played, from);
            cluster.move(from, 1 - from, SLOTS);
            TestCluster.await(played.toString()).until(() -> orders.stream().anyMatch(Files::notExists));
            for (Path order : orders) {
                Files.deleteIfExists(order);
            }
            TestCluster.await("a process has ended").until(() -> !cluster.isRunning());
            cluster.startMissing();
            cluster.awaitBalance();
            awaitWrites(writers);
        } finally {
            for (ClusterWriter writer : writers) {
                writer.stop();
            }
        }
        System.out.printf(
                "  %s: %.1f s, longest waits %s ms, errors %s%n",
                played,
                (System.nanoTime() - startNs) / 1e9,
                clients.stream().map(PatientClient::longestMs).toList(),
                clients.stream().map(PatientClient::errors).toList());
        for (ClusterWriter writer : writers) {
            assertThat(writer.errors()).as(played.toString()).isEmpty();
            assertThat(writer.findWrong()).as(played.toString()).isEmpty();
        }
        cluster.awaitEqualData();
        size += writers.stream().mapToLong(ClusterWriter::size).sum();
        // Shards delete what has left them in the background.
        TestCluster.await(played + ": " + size + " keys, and nothing that came back")
                .until(cluster::size, found -> found == size);
    }

    /** Only one of the managers is active, and comes to a step: each of them would end itself there. */
    private List<Path> arm(TestCluster cluster, Case played, int from) throws Exception {
        int source = cluster.members(from).getFirst();
        int target = cluster.members(1 - from).getFirst();
        int managers = cluster.shape().managers();
        int times = played.step.equals("slots-known") || played.step.endsWith("-slice") ? 1 + random.nextInt(2) : 1;
        List<Path> orders = new ArrayList<>();
        for (int i = 0; i < (played.at == Party.MANAGER ? managers : 1); i++) {
            String place = switch (played.at) {
                case SOURCE -> TestCluster.nodeName(source);
                case TARGET -> TestCluster.nodeName(target);
                case MANAGER -> TestCluster.managerName(i);
            };
            TorcProcess victim = switch (played.victim) {
                case SOURCE -> cluster.node(source);
                case TARGET -> cluster.node(target);
                case MANAGER -> cluster.manager(played.at == Party.MANAGER ? i : random.nextInt(managers));
            };
            orders.add(cluster.killAt(place, played.step, times, victim));
        }
        return orders;
    }

    private long size;

    private static void awaitWrites(List<ClusterWriter> writers) {
        int[] before = writers.stream().mapToInt(ClusterWriter::writes).toArray();
        TestCluster.await("writes").until(() -> {
            for (int i = 0; i < before.length; i++) {
                if (writers.get(i).writes() < before[i] + 300) {
                    return false;
                }
            }
            return true;
        });
    }
}
