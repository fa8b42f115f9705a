package dev.torc.acceptance.partitions;

import static dev.torc.acceptance.partitions.ClusterFault.BLACK_HOLE;
import static dev.torc.acceptance.partitions.ClusterFault.BLIND_MANAGER;
import static dev.torc.acceptance.partitions.ClusterFault.FLAPPING;
import static dev.torc.acceptance.partitions.ClusterFault.ONE_WAY;
import static dev.torc.acceptance.partitions.ClusterFault.PARTIAL;
import static dev.torc.acceptance.partitions.ClusterFault.PRIMARY_CUT_OFF;
import static dev.torc.acceptance.partitions.ClusterFault.REPLICA_CUT_FROM_PRIMARY;
import static dev.torc.acceptance.partitions.ClusterFault.REPLICA_CUT_OFF;
import static dev.torc.acceptance.partitions.ClusterFault.SUCCESSOR_CUT_OFF;
import static dev.torc.acceptance.partitions.ClusterFault.SUCCESSOR_OUT_OF_SYNC;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.partitions.ClusterFault.Scene;
import dev.torc.acceptance.partitions.ClusterFault.Service;
import dev.torc.client.Torc;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Plays rounds of faults on a cluster. In a round, clients begin, faults come, the network heals, and service returns.
 */
final class ClusterRun {
    /** How long service may take to return on a quiet machine. TCP's backoff after the black hole is longer. */
    private static final Duration RETURN = Duration.ofSeconds(10);

    /** How long a quiet machine may take to go on around a fault. Managers may have to change places first. */
    private static final Duration DETOUR = Duration.ofSeconds(15);

    /**
     * Faults that happen together. They are aimed at the shards in turn.
     *
     * @param isStrict whether {@code min-replicas-to-ack} is set; otherwise all settings have their defaults
     */
    private record Round(boolean isStrict, List<ClusterFault> faults) {}

    private static final List<Round> SHORT = List.of(
            new Round(false, List.of(REPLICA_CUT_FROM_PRIMARY, SUCCESSOR_CUT_OFF)),
            new Round(false, List.of(BLIND_MANAGER, REPLICA_CUT_OFF)),
            new Round(false, List.of(ONE_WAY, PARTIAL, FLAPPING)),
            new Round(false, List.of(BLACK_HOLE)),
            new Round(true, List.of(PRIMARY_CUT_OFF, REPLICA_CUT_FROM_PRIMARY)),
            new Round(false, List.of(SUCCESSOR_OUT_OF_SYNC)));

    private final Random random;
    private final SplitCluster cluster;
    private final Clients.Caches caches;
    private final ClusterFigures figures = new ClusterFigures();
    private final List<String> broken = new ArrayList<>();
    private int number;

    private ClusterRun(Path home, long seed) throws Exception {
        random = new Random(seed);
        cluster = new SplitCluster(home);
        caches = new Clients.Caches(Torc.connect(SplitCluster.NODES.stream()
                .map(node -> "redis://" + cluster.hosts.endpoint(node))
                .toArray(String[]::new)));
    }

    /** @param args the directory, the seed, and the number of random rounds or 0 for the short form */
    public static void main(String[] args) {
        Path home = Path.of(args[0]);
        Sandbox.enter(home, () -> new ClusterRun(home, Long.parseLong(args[1])).play(Integer.parseInt(args[2])));
    }

    private String play(int randomRounds) throws Exception {
        try {
            for (Round round : randomRounds == 0 ? SHORT : eachAndRandom(randomRounds)) {
                play(round);
            }
        } finally {
            System.out.println(figures.tables());
        }
        assertThat(broken).isEmpty();
        return figures.tables();
    }

    /** Returns each fault alone, and then random pairs. */
    private List<Round> eachAndRandom(int pairs) {
        List<ClusterFault> faults = new ArrayList<>(List.of(ClusterFault.values()));
        List<Round> rounds = new ArrayList<>();
        faults.forEach(fault -> rounds.add(new Round(false, List.of(fault))));
        for (int i = 0; i < pairs; i++) {
            Collections.shuffle(faults, random);
            List<ClusterFault> pair = List.copyOf(faults.subList(0, SplitCluster.SHARDS));
            rounds.add(new Round(random.nextInt(4) == 0, pair));
        }
        return rounds;
    }

    private void play(Round round) throws Exception {
        number++;
        cluster.setAcks(round.isStrict ? 1 : 0);
        Time.tell("round %d: %s, min-replicas-to-ack %d, shards %s and %s"
                .formatted(number, round.faults, round.isStrict ? 1 : 0, cluster.members(0), cluster.members(1)));
        Clients clients = new Clients(cluster, caches, number, new Random(random.nextLong()));
        awaitService(clients, Time.PATIENCE, "before the faults");
        double slowness = Time.slowness();

        playTogether(round.faults);
        if (round.faults.stream().allMatch(fault -> fault.service == Service.GOES_ON)) {
            awaitService(clients, DETOUR, "while the faults last");
        }
        slowness = Math.max(slowness, Time.slowness());

        cluster.hosts.heal();
        long healedNs = Time.nowNs();
        Time.tell("the network is whole");
        if (!awaitService(clients, RETURN, "after the faults")) {
            cluster.hosts.await("service returns", () -> isServed(clients, healedNs));
        }
        long returnNs = Progress.untilWritesReturnedNs(clients.history, healedNs);
        round.faults.forEach(fault -> figures.returned(fault, returnNs));
        Time.tell("writes returned after " + Time.seconds(returnNs));

        cluster.awaitWhole(_ -> true);
        clients.stop();
        new Judge(clients.history, round.isStrict, clients.survivors(), figures)
                .verdict(Math.max(slowness, Time.slowness()))
                .forEach(this::fail);
    }

    private void playTogether(List<ClusterFault> faults) throws Exception {
        int first = random.nextInt(SplitCluster.SHARDS);
        List<Future<?>> playing = new ArrayList<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (ClusterFault fault : faults) {
                int shard = (first + playing.size()) % SplitCluster.SHARDS;
                Scene scene = new Scene(cluster, shard, new Random(random.nextLong()));
                playing.add(threads.submit(() -> {
                    fault.play(scene);
                    return null;
                }));
            }
            for (Future<?> fault : playing) {
                fault.get();
            }
        }
    }

    /** Returns whether all kinds of clients succeed from now on. If not, a promise is broken. */
    private boolean awaitService(Clients clients, Duration limit, String when) throws InterruptedException {
        long sinceNs = Time.nowNs();
        if (Time.within(limit, () -> isServed(clients, sinceNs))) {
            return true;
        }
        fail("for %s %s there were no %s"
                .formatted(Time.seconds(Time.nowNs() - sinceNs), when, Progress.unserved(clients.history, sinceNs)));
        return false;
    }

    private static boolean isServed(Clients clients, long sinceNs) {
        clients.check();
        return Progress.unserved(clients.history, sinceNs).isEmpty();
    }

    private void fail(String promise) {
        Time.tell("BROKEN: " + promise);
        broken.add("round " + number + ": " + promise);
    }
}
