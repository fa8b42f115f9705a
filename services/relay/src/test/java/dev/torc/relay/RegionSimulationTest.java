package dev.torc.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.relay.rule.OneRule;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The {@link OneRule one rule} of invalidation holds in many random lives of simulated regions. More lives:
 * {@code -Dtorc.seeds=2000}.
 */
class RegionSimulationTest {
    private static final int SEEDS = Integer.getInteger("torc.seeds", 40);

    /** The quick run plays the first seeds. Each fourth life has three regions. */
    private static final int FIRST_SEEDS = Math.min(SEEDS, 4);

    /** Lives with gaps take longer, so there are fewer. */
    private static final int GAP_SEEDS = Math.ceilDiv(SEEDS, 2);

    private static final int ROUNDS = 4;
    private static final int STEPS = 100;

    /** After this many steps without faults, all regions must vouch. */
    private static final int CALM_STEPS = 1_500;

    private long afterOthers;
    private long promised;
    private long fromSsd;

    @Large
    @Test
    void noOldValueIsServedAndNewOnesLive() throws IOException {
        playAllFaults(0, FIRST_SEEDS);
    }

    @Nightly
    @Test
    void noOldValueIsServedInMoreLives() throws IOException {
        playAllFaults(FIRST_SEEDS, SEEDS - FIRST_SEEDS);
    }

    @Large
    @Test
    void aGapEndsTheReplicatedValuesThatWereInvalidatedAndNoOthers() throws IOException {
        playGaps(0, 1);
    }

    @Nightly
    @Test
    void aGapEndsTheRightValuesInMoreLives() throws IOException {
        playGaps(1, GAP_SEEDS - 1);
    }

    @Large
    @Test
    void regionsMayHaveDifferentPlacementRules() throws IOException {
        playRules(0, 1);
    }

    @Nightly
    @Test
    void regionsMayHaveDifferentPlacementRulesInMoreLives() throws IOException {
        playRules(1, GAP_SEEDS - 1);
    }

    /** Each shard gives a pattern its own time, which other regions must apply to that shard's keys alone. */
    @Large
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void valuesWrittenAfterAPatternStayUnderPlacementRules(boolean changeBeforeItIsPublished) throws IOException {
        SplittableRandom random = new SplittableRandom(1);
        try (SimulatedRegions regions = new SimulatedRegions(List.of("eu", "us"), random)) {
            SimulatedCluster eu = regions.clusters.get("eu");
            eu.toggleRule("r:a");
            eu.toggleRule("r:b");
            assertThat(eu.shardOf("r:a")).isNotEqualTo(eu.shardOf("r:b"));
            eu.betweenShards = regions::pause;
            List<String> keys = List.of("r:a1", "r:a2", "r:b1", "r:b2", "r:c1", "r:c2", "r:c3", "r:c4");
            Life life = new Life(regions, random, 1);
            life.calmDown();
            keys.forEach(key -> run(regions, "eu", key, "HSET", key, "old", "1"));
            life.calmDown();

            run(regions, "eu", "r:a1", "INVALIDATE", "MATCH", "r:[abc]*");
            regions.pause();
            keys.forEach(key -> run(regions, "eu", key, "HSET", key, "new", "1"));
            if (changeBeforeItIsPublished) {
                for (SimulatedServer primary : eu.primaries) {
                    while (primary.keyspace.notes().hasPatterns()) {
                        PatternInvalidations.of(primary.commands.server()).run(regions.nowMs());
                    }
                }
                eu.toggleRule("r:c");
            }
            life.calmDown();
            life.calmDown();
            for (String region : regions.names()) {
                assertThat(keys)
                        .allSatisfy(key -> assertThat(run(regions, region, key, "HKEYS", key))
                                .as("%s in %s", key, region)
                                .isEqualTo("*1\r\n$3\r\nnew\r\n"));
            }
        }
    }

    private static String run(SimulatedRegions regions, String region, String key, String... command) {
        return regions.call(region, key, false, List.of(List.of(command)))
                .getFirst()
                .wire();
    }

    private void playRules(int skipped, int seeds) throws IOException {
        play(skipped, seeds, _ -> 2, life -> life.withRules().withAllFaults());
        play(skipped, seeds, _ -> 3, life -> life.withRules().withGaps());
        assertThat(afterOthers).as("reads after another region's change").isGreaterThan(100L * seeds);
        assertThat(promised).as("reads of values that had to be there").isGreaterThan(50L * seeds);
    }

    private void playAllFaults(int skipped, int seeds) throws IOException {
        play(skipped, seeds, random -> 1 + random.nextInt(2), Life::withAllFaults);

        assertThat(afterOthers).as("reads after another region's change").isGreaterThan(50L * seeds);
        assertThat(promised).as("reads of values that had to be there").isGreaterThan(10L * seeds);
        assertThat(fromSsd).as("values that came back from an SSD").isGreaterThanOrEqualTo(seeds);
    }

    private void playGaps(int skipped, int seeds) throws IOException {
        play(skipped, seeds, _ -> 3, Life::withGaps);

        assertThat(afterOthers).as("reads after another region's change").isGreaterThan(50L * seeds);
        assertThat(promised).as("reads of values that had to be there").isGreaterThan(50L * seeds);
    }

    /** @param numbers chooses how many keys there are of each form */
    private void play(int skipped, int seeds, ToIntFunction<SplittableRandom> numbers, Consumer<Life> how)
            throws IOException {
        assumeTrue(seeds > 0, "the short form has played all seeds");
        long first = Long.getLong("torc.seed", 1) + skipped;
        List<AssertionError> failures = new ArrayList<>();
        for (long seed = first; seed < first + seeds; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<String> names = List.of("eu", "us", "ap").subList(0, seed % 4 == 0 ? 3 : 2);
            try (SimulatedRegions regions = new SimulatedRegions(names, random)) {
                Life life = new Life(regions, random, numbers.applyAsInt(random));
                how.accept(life);
                fromSsd += regions.clusters.values().stream()
                        .flatMap(SimulatedCluster::servers)
                        .mapToLong(server -> server.ssd.tier.threadReads() + server.ssd.tier.blockingReads())
                        .sum();
                afterOthers += life.rule.checks().afterOthers();
                promised += life.rule.checks().promised();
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
    }

    private enum Gap {
        JOURNAL_OVERFLOWS,
        KAFKA_DROPS_EVENTS,
        /** The snapshot has all data, but neither the journal nor the invalidations of tags. */
        START_FROM_SNAPSHOT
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

        private boolean mayLose;
        private boolean hasGaps;
        private boolean hasFaults;
        private boolean hasRules;

        Life(SimulatedRegions regions, SplittableRandom random, int numbers) {
            this.regions = regions;
            this.random = random;
            this.rule = new OneRule(regions, random, numbers);
        }

        /** Gives each region placement rules of its own, and changes them among the faults. */
        Life withRules() {
            hasRules = true;
            regions.clusters.values().forEach(cluster -> {
                toggleRule(cluster);
                toggleRule(cluster);
                toggleRule(cluster);
            });
            return this;
        }

        /** The prefixes match the keys' hash tags. */
        private void toggleRule(SimulatedCluster cluster) {
            List<String> prefixes = List.of("TAGGED", "S", "HASH", "COUNTER", "LIST");
            String prefix = prefixes.get(random.nextInt(prefixes.size()));
            rule.note(cluster.name + " adds or removes the rule for " + prefix);
            snapshots.removeIf(snapshot -> snapshot.cluster == cluster);
            cluster.toggleRule(prefix);
        }

        void withAllFaults() {
            begin();
            for (int round = 0; round < ROUNDS; round++) {
                mayLose = random.nextBoolean();
                hasGaps = random.nextInt(4) == 0;
                steps(STEPS);
                calmDown();
            }
        }

        /** Cuts regions off for longer than they remember. Further faults meet the repair. */
        void withGaps() {
            begin();
            hasGaps = true;
            for (int round = 0; round < ROUNDS; round++) {
                rule.fill(anyRegion());
                calmDown();
                List<String> cutOff = random.nextBoolean() ? regions.names() : List.of(anyRegion());
                rule.note(cutOff + " cannot reach Kafka");
                rule.eventsMayGo();
                cutOff.forEach(region -> regions.topics.get(region).isDown = true);
                regions.names().forEach(_ -> work(12)); // a relay keeps the changes that it has read, and reads no more
                for (int i = 0; i < 6; i++) {
                    rule.change(anyRegion());
                    work(6);
                }
                for (int i = random.nextInt(3); i > 0; i--) {
                    rule.invalidate(anyRegion());
                    rule.fill(anyRegion());
                }
                cutOff.forEach(this::comeBack);
                steps(STEPS / 10);
                calmDown();
            }
        }

        private void comeBack(String region) {
            SimulatedCluster cluster = regions.clusters.get(region);
            for (int shard = 0; shard < SimulatedCluster.SHARDS; shard++) {
                loseEvents(random.nextInt(4) == 0 ? Gap.START_FROM_SNAPSHOT : Gap.JOURNAL_OVERFLOWS, cluster, shard);
            }
            regions.topics.get(region).isDown = false;
            if (random.nextInt(3) == 0) {
                work(30);
                loseEvents(Gap.KAFKA_DROPS_EVENTS, cluster, 0);
            }
        }

        private void begin() {
            calmDown();
            regions.clusters.values().forEach(cluster -> cluster.meanwhile = this::meanwhile);
        }

        private void steps(int count) {
            hasFaults = true;
            for (int step = 0; step < count; step++) {
                rule.step();
                mayFail();
                work(random.nextInt(6));
            }
            hasFaults = false;
        }

        private void work(int times) {
            for (int i = 0; i < times; i++) {
                work();
            }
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
                } else if (choice >= 12 && choice < 12 + Gap.values().length && hasGaps) {
                    loseEvents(Gap.values()[choice - 12], cluster, shard);
                } else if (choice >= 20 && choice < 23 && hasRules) {
                    toggleRule(cluster);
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

        /** Makes a gap in what other regions hear. No region loses a write by that. */
        private void loseEvents(Gap gap, SimulatedCluster cluster, int shard) {
            rule.eventsMayGo();
            rule.note(gap + " at " + cluster.name + "'s shard " + shard);
            SimulatedTopic topic = regions.topics.get(cluster.name);
            switch (gap) {
                case JOURNAL_OVERFLOWS -> cluster.primaries.get(shard).overflowJournal();
                case KAFKA_DROPS_EVENTS -> topic.drop(random.nextInt(topic.partitions()));
                case START_FROM_SNAPSHOT -> {
                    rule.becomesCopy(cluster.name);
                    try {
                        cluster.restart(
                                shard, cluster.primaries.get(shard).history.size());
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                    cluster.primaries.get(shard).overflowJournal();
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
            long calmMs = regions.nowMs();
            for (int step = 0; step % 10 != 0 || !regions.doAllVouch(regions.names(), calmMs); step++) {
                if (step == CALM_STEPS) {
                    throw rule.stuck("the regions do not catch up at " + regions.nowMs() + ": " + regions.relays);
                }
                work();
            }
            rule.valuesStay();
            rule.readAll();
        }
    }
}
