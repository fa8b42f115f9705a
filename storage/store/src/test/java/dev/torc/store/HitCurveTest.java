package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.torc.peers.Large;
import dev.torc.store.curve.HitCurve;
import dev.torc.store.curve.HitCurve.Status;
import dev.torc.store.curve.MissCause;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The curve of hits by memory, against real stores of those sizes. */
class HitCurveTest {
    private static final long MB = 1 << 20;

    /**
     * Plays skewed reads of values of many sizes. Half of the keys expire, some are deleted, and one key in ten
     * requests is the same: present or, in another tenth, always missing.
     */
    static void mixedLoad(CacheUser user) {
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < 200_000; i++) {
            int key = (int) (40_000 * Math.pow(random.nextDouble(), 3));
            switch (random.nextInt(10)) {
                case 0 -> user.fetch(0, 100, 0);
                case 1 -> user.read(-1);
                default -> user.fetch(key, 100 + key % 7 * 100, key % 2 * 1_500);
            }
            if (i % 20 == 0) {
                user.delete(random.nextInt(40_000));
            }
            user.pass(i % 50 == 0 ? 1 : 0);
        }
    }

    private static double at(HitCurve curve, int percent) {
        assertThat(curve.status()).isEqualTo(Status.OK);
        return curve.points().stream()
                .filter(point -> point.percent() == percent)
                .findFirst()
                .orElseThrow()
                .hitRatio();
    }

    private static HitCurve curveOf(EvictionPolicy policy, long maxmemory, Consumer<CacheUser> load) {
        try (CacheUser user = new CacheUser(policy, maxmemory)) {
            load.accept(user);
            return user.curve();
        }
    }

    @Large
    @ParameterizedTest
    @EnumSource(names = {"ALLKEYS_TINYLFU", "ALLKEYS_LRU", "ALLKEYS_LRM"})
    void isWithinTwoPointsOfAStoreOfThatSize(EvictionPolicy policy) {
        HitCurve curve = curveOf(policy, 2 * MB, HitCurveTest::mixedLoad);
        assertThat(curve.oneKeyIn()).isGreaterThan(1);
        assertThat(at(curve, 400) - at(curve, 25)).isGreaterThan(0.2);
        for (int percent : new int[] {25, 200, 400}) {
            try (CacheUser real = new CacheUser(policy, 2 * MB * percent / 100)) {
                real.keyspace.curve().turn(false);
                mixedLoad(real);
                assertThat(at(curve, percent)).as("at %d %%", percent).isCloseTo(real.hitRatio(), within(0.02));
            }
        }
    }

    @Test
    void missesHaveTheirCauses() {
        HitCurve curve = curveOf(EvictionPolicy.ALLKEYS_LRU, 4 * MB, user -> {
            user.slowly(0, 100, key -> user.set(key, 100, 0, 0)); // evicted
            user.slowly(100, 110, key -> user.set(key, 100, 0, 7)); // evicted, then its tag is invalidated
            user.slowly(110, 130, key -> user.set(key, 100, 0, 0)); // evicted, then deleted
            user.slowly(130, 160, key -> user.set(key, 100, 5_000, 0)); // evicted, but would have expired
            user.keyspace.memory().maxmemory(1);
            user.keyspace.memory().evictSome(1_000, user.nowMs, new SplittableRandom(1)::nextLong);
            user.keyspace.memory().maxmemory(4 * MB);
            user.slowly(200, 400, key -> user.set(key, 100, 50, 0)); // expires
            user.slowly(400, 440, key -> user.set(key, 100, 0, 7)); // its tag is invalidated
            user.slowly(440, 520, key -> user.set(key, 100, 0, 0)); // deleted
            user.slowly(110, 130, user::delete);
            user.slowly(440, 520, user::delete);
            user.invalidate(7);
            user.pass(5_000);
            for (int key = 0; key < 1_100; key++) {
                user.read(key);
            }
        });
        assertThat(curve.misses())
                .isEqualTo(Map.of(
                        MissCause.EVICTED, 100L,
                        MissCause.EXPIRED, 230L,
                        MissCause.INVALIDATED, 150L,
                        MissCause.FIRST_USE, 620L));
    }

    @Test
    void followsALoadThatChanges() {
        try (CacheUser user = new CacheUser(EvictionPolicy.ALLKEYS_LRU, MB)) {
            for (int round = 0; round < 10; round++) {
                user.slowly(0, 1_500, key -> user.fetch(key, 1_000, 0));
            }
            assertThat(at(user.curve(), 100)).isLessThan(0.3);
            assertThat(at(user.curve(), 200)).isCloseTo(0.9, within(0.02));

            for (int seconds = 0; seconds < 1_200; seconds += 10) {
                user.slowly(0, 100, key -> user.fetch(key, 1_000, 0));
                user.pass(9_900);
            }
            assertThat(at(user.curve(), 25)).as("twenty minutes later").isGreaterThan(0.8);
        }
    }

    @Test
    void followsTheLimitAndThePolicy() {
        try (CacheUser user = new CacheUser(EvictionPolicy.ALLKEYS_LRU, 4 * MB)) {
            user.slowly(0, 1_500, key -> user.fetch(key, 1_000, 0));
            user.keyspace.memory().maxmemory(MB);
            user.keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_LFU, 5, 10, 1, user.nowMs);
            assertThat(user.curve().status()).isEqualTo(Status.FEW_READS);

            user.keyspace.memory().evictSome(10_000, user.nowMs, new SplittableRandom(1)::nextLong);
            user.slowly(0, 3_000, key -> user.fetch(key % 1_500, 1_000, 0));
            assertThat(user.curve().policy()).isEqualTo(EvictionPolicy.ALLKEYS_LFU);
            assertThat(at(user.curve(), 100)).isLessThan(0.7);
            assertThat(at(user.curve(), 200)).isGreaterThan(0.9);
        }
    }

    @Test
    void withoutALimitItShowsWhatLessMemoryWouldCost() {
        HitCurve curve = curveOf(EvictionPolicy.NOEVICTION, 0, user -> {
            SplittableRandom random = new SplittableRandom(1);
            user.slowly(0, 2_000, key -> user.set(key, 1_000, 0, 0));
            user.slowly(0, 10_000, _ -> user.fetch(random.nextInt(2_000), 1_000, 0));
        });
        assertThat(at(curve, 50)).isCloseTo(0.5, within(0.05));
        assertThat(at(curve, 400)).isEqualTo(1);
    }

    @Test
    void saysWhenItKnowsTooLittle() {
        try (CacheUser user = new CacheUser(EvictionPolicy.ALLKEYS_LRU, 4 * MB)) {
            user.keyspace.curve().turn(false);
            user.slowly(0, 1_000, key -> user.set(key, 100, 0, 0));
            assertThat(user.curve().status()).isEqualTo(Status.OFF);
            user.keyspace.curve().turn(true);
            assertThat(user.curve().status()).isEqualTo(Status.FEW_READS);
            user.slowly(0, 1_100, user::read);
            assertThat(user.curve().status()).isEqualTo(Status.LEARNING);
            assertThat(user.curve().points()).isEmpty();
        }
    }

    @Test
    void aSampleThatABurstHasThinnedBeginsAnew() {
        try (CacheUser user = new CacheUser(EvictionPolicy.ALLKEYS_LRU, 64 * MB)) {
            for (int i = 0; i < 100_000; i++) {
                user.fetch(i % 200, 100, 0);
            }
            assertThat(user.curve().status()).isEqualTo(Status.FEW_KEYS);

            for (int seconds = 0; seconds < 150; seconds++) {
                user.slowly(0, 100, user::read);
                user.pass(900);
            }
            assertThat(user.curve().oneKeyIn()).isEqualTo(1);
            assertThat(user.curve().status()).isEqualTo(Status.OK);
        }
    }

    @Large
    @Test
    void memoryIsBoundedAndFlushingFreesIt() {
        try (CacheUser user = new CacheUser(EvictionPolicy.ALLKEYS_TINYLFU, MB / 4)) {
            assertThat(user.curve().sampleBytes()).isZero();
            user.slowly(0, 100_000, key -> user.set(key, 100, 0, 0));
            assertThat(user.curve().sampledKeys()).as("gone keys are forgotten").isBetween(20_000, 29_000);
            user.keyspace.memory().maxmemory(0);
            user.slowly(100_000, 200_000, key -> user.set(key, 10, 0, 0));
            assertThat(user.curve().oneKeyIn()).isGreaterThan(4);
            assertThat(user.curve().sampleBytes()).isLessThan(4 * MB);

            user.keyspace.lockAll();
            user.keyspace.flush(0);
            user.keyspace.unlockAll();
            assertThat(user.curve().sampleBytes()).isZero();
        }
    }

    @Test
    void aReplicaKnowsWhatItsPrimaryHasEvicted() {
        try (CacheUser primary = new CacheUser(EvictionPolicy.ALLKEYS_LRU, MB);
                CacheUser replica = new CacheUser(EvictionPolicy.ALLKEYS_LRU, MB)) {
            primary.keyspace.sink(replica::repeat);
            primary.slowly(0, 2_000, key -> {
                primary.set(key, 1_000, 0, 0);
                replica.pass(1);
            });
            replica.slowly(0, 2_000, replica::read);
            assertThat(replica.curve().misses()).containsEntry(MissCause.INVALIDATED, 0L);
            assertThat(at(replica.curve(), 100)).isLessThan(0.55);
            assertThat(at(replica.curve(), 400)).isGreaterThan(0.95);
        }
    }
}
