package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.relay.rule.OneRule;
import dev.torc.store.Slots;
import dev.torc.store.eviction.EvictionPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * The {@link OneRule one rule} of invalidation holds in many random lives of simulated regions. More lives:
 * {@code -Dtorc.seeds=2000}.
 */
class RegionSimulationTest {
    private static final int SEEDS = Integer.getInteger("torc.seeds", 16);
    private static final int ROUNDS = 4;
    private static final int STEPS = 100;

    /** After this many steps without faults, all regions must vouch. */
    private static final int CALM_STEPS = 1_500;

    @Test
    void noOldValueIsServedAndNewOnesLive() throws IOException {
        long first = Long.getLong("torc.seed", 1);
        long afterOthers = 0;
        long promised = 0;
        long fromSsd = 0;
        List<AssertionError> failures = new ArrayList<>();
        for (long seed = first; seed < first + SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> names = List.of("eu", "us", "ap").subList(0, seed % 4 == 0 ? 3 : 2);
            try (SimulatedRegions regions = new SimulatedRegions(names, random)) {
                OneRule.Checks checks = new Life(regions, random).play();
                fromSsd += regions.clusters.values().stream()
                        .flatMap(SimulatedCluster::servers)
                        .mapToLong(server -> server.ssd.tier.threadReads() + server.ssd.tier.blockingReads())
                        .sum();
                afterOthers += checks.afterOthers();
                promised += checks.promised();
            } catch (AssertionError | RuntimeException e) {
                failures.add(new AssertionError("-Dtorc.seed=" + seed + " -Dtorc.seeds=1: " + e.getMessage(), e));
            }
        }
        if (!failures.isEmpty()) {
            List<String> heads = failures.stream()
                    .map(failure -> failure.getMessage().lines().findFirst().orElse(""))
                    .toList();
            throw new AssertionError(String.join("\n", heads), failures.getFirst());
        }
        assertThat(afterOthers).as("reads after another region's change").isGreaterThan(50L * SEEDS);
        assertThat(promised).as("reads of values that had to be there").isGreaterThan(10L * SEEDS);
        assertThat(fromSsd).as("values that came back from an SSD").isGreaterThanOrEqualTo(SEEDS);
    }

    /** One life: rounds of steps with faults, and calm after each. */
    private static final class Life {
        /** A point of a shard's history that it may go back to. */
        private record Snapshot(SimulatedCluster cluster, int shard, SimulatedServer of, int steps, long timeMs) {}

        private final SimulatedRegions regions;
        private final SplittableRandom random;
        private final OneRule rule;
        private final List<Snapshot> snapshots = new ArrayList<>();

        /** Relays that end after their present step. */
        private final List<String> killed = new ArrayList<>();

        private long calmMs;
        private boolean mayLose;
        private boolean hasFaults;

        Life(SimulatedRegions regions, SplittableRandom random) {
            this.regions = regions;
            this.random = random;
            this.rule = new OneRule(regions, random, 1 + random.nextInt(2));
        }

        OneRule.Checks play() {
            calmDown();
            regions.clusters.values().forEach(cluster -> cluster.meanwhile = this::meanwhile);
            for (int round = 0; round < ROUNDS; round++) {
                mayLose = random.nextBoolean();
                hasFaults = true;
                for (int step = 0; step < STEPS; step++) {
                    rule.step();
                    mayFail();
                    for (int work = random.nextInt(6); work > 0; work--) {
                        work();
                    }
                }
                hasFaults = false;
                calmDown();
            }
            return rule.checks();
        }

        private void meanwhile() {
            if (hasFaults && random.nextInt(10) == 0) {
                rule.step();
                mayFail();
            }
        }

        private void work() {
            killed.forEach(region -> regions.relays.get(region).restart(random.nextBoolean()));
            killed.clear();
            regions.advance(random.nextInt(40));
            String region = anyRegion();
            regions.relays.get(region).step(random);
            SimulatedCluster cluster = regions.clusters.get(region);
            int shard = random.nextInt(SimulatedCluster.SHARDS);
            cluster.primaries.get(shard).tidy();
            if (random.nextInt(4) == 0) {
                cluster.replicate(shard);
            }
        }

        private String anyRegion() {
            return regions.names().get(random.nextInt(regions.names().size()));
        }

        private void mayFail() {
            try {
                int choice = random.nextInt(120);
                SimulatedCluster cluster = regions.clusters.get(anyRegion());
                int shard = random.nextInt(SimulatedCluster.SHARDS);
                if (choice < 5 || choice < 12 && mayLose) {
                    fail(choice, cluster, shard);
                } else if (choice >= 110) {
                    rule.note("values of " + cluster.name + "'s shard " + shard + " go to the SSD");
                    cluster.primaries.get(shard).ssd.takeValues();
                    cluster.replicas.get(shard).ssd.takeValues();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        private void fail(int choice, SimulatedCluster cluster, int shard) throws IOException {
            SimulatedServer primary = cluster.primaries.get(shard);
            SimulatedTopic topic = regions.topics.get(cluster.name);
            String where = cluster.name + "'s shard " + shard;
            if (choice >= 5) {
                rule.valuesMayGo();
            } else if ((choice == 2 || choice == 3) && random.nextInt(4) == 0) {
                rule.matchAndFill(cluster.name); // the keys change their server during the pattern's walk
            }
            switch (choice) {
                case 0 -> {
                    primary.isBusy = !primary.isBusy;
                    rule.note(where + (primary.isBusy ? " is busy" : " is not busy"));
                }
                case 1 -> {
                    topic.isDown = !topic.isDown;
                    rule.note(cluster.name + "'s topic is " + (topic.isDown ? "down" : "back"));
                }
                case 2 -> {
                    int first = random.nextInt(Slots.COUNT / 2);
                    rule.note("slots from " + first + " on leave " + where);
                    snapshots.removeIf(snapshot -> snapshot.cluster == cluster);
                    cluster.move(shard, first, first + Slots.COUNT / 2);
                }
                case 3 -> {
                    rule.note(where + " is handed over");
                    cluster.replicate(shard);
                    cluster.failOver(shard);
                }
                case 4 -> snapshots.add(new Snapshot(cluster, shard, primary, primary.history.size(), regions.nowMs()));
                case 5 -> {
                    rule.note(where + " fails over");
                    List<SimulatedServer.Step> lost = primary.history.subList(
                            cluster.replicas.get(shard).history.size(), primary.history.size());
                    rule.failedOver(
                            cluster.name,
                            lost.isEmpty() ? Long.MAX_VALUE : lost.getFirst().timeMs());
                    cluster.failOver(shard);
                }
                case 6 -> restart();
                case 7 -> {
                    rule.note(cluster.name + "'s relay is killed");
                    killed.add(cluster.name);
                }
                case 8 -> {
                    rule.note(where + " is full");
                    primary.limitMemory(1, EvictionPolicy.NOEVICTION);
                }
                case 10 -> {
                    rule.note(where + " evicts");
                    primary.limitMemory(1, EvictionPolicy.ALLKEYS_LRU);
                    primary.keyspace.memory().evictSome(random.nextInt(20), regions.nowMs(), random::nextLong);
                    primary.limitMemory(0, EvictionPolicy.ALLKEYS_LRU);
                }
                case 9 -> {
                    rule.note(cluster.name + "'s relay loses replies");
                    cluster.losses = 10;
                }
                default -> {
                    rule.note(cluster.name + "'s topic gets another partition");
                    topic.growTo(topic.partitions() + 1);
                }
            }
        }

        private void restart() throws IOException {
            snapshots.removeIf(snapshot -> !snapshot.cluster.primaries.contains(snapshot.of));
            if (!snapshots.isEmpty()) {
                Snapshot from = snapshots.get(random.nextInt(snapshots.size()));
                rule.note(from.cluster.name + "'s shard " + from.shard + " starts with its data of " + from.timeMs);
                rule.mayHaveLost(from.cluster.name, from.timeMs);
                from.cluster.restart(from.shard, from.steps);
            }
        }

        /** Ends all faults, waits until every node vouches for all that has happened, and reads every key. */
        private void calmDown() {
            regions.topics.values().forEach(topic -> topic.isDown = false);
            for (SimulatedCluster cluster : regions.clusters.values()) {
                cluster.losses = 0;
                cluster.servers().forEach(server -> {
                    server.isBusy = false;
                    server.limitMemory(0, EvictionPolicy.ALLKEYS_LRU);
                });
            }
            regions.pause();
            calmMs = regions.nowMs();
            for (int step = 0; step % 10 != 0 || !doAllVouch(); step++) {
                if (step == CALM_STEPS) {
                    throw rule.stuck("the regions do not catch up at " + regions.nowMs() + ": " + regions.relays);
                }
                work();
            }
            rule.valuesStay();
            rule.readAll();
        }

        private boolean doAllVouch() {
            String age = Long.toString(regions.nowMs() - calmMs);
            for (SimulatedCluster cluster : regions.clusters.values()) {
                for (String other : regions.names()) {
                    if (!other.equals(cluster.name)
                            && !cluster.servers()
                                    .allMatch(server -> server.run(server.peer, "REGION", "FRESH", age, other)
                                            .startsWith("+"))) {
                        return false;
                    }
                }
            }
            return true;
        }
    }
}
