package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.WholeDatabases;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlotSetTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "16383", "0-16383", "0-99,200,16000-16383"})
    void textIsReadBack(String text) {
        assertThat(SlotSet.parse(text)).hasToString(text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"16384", "-1", "5-4", "1-2-3", "x", ",", "1,", "0-16384"})
    void nonsenseIsRefused(String text) {
        assertThatThrownBy(() -> SlotSet.parse(text)).hasMessageContaining("expected: like 0-99,200");
    }

    @Test
    void setsAreJoinedAndTakenApart() {
        SlotSet some = SlotSet.parse("0-99,200");
        assertThat(some.with(SlotSet.range(90, 199))).isEqualTo(SlotSet.range(0, 200));
        assertThat(some.without(SlotSet.range(10, 200))).isEqualTo(SlotSet.range(0, 9));
        assertThat(some.contains(200)).isTrue();
        assertThat(some.contains(199)).isFalse();
        assertThat(some.count()).isEqualTo(101);
        assertThat(some.without(some)).isEqualTo(SlotSet.NONE);
    }

    @Test
    void hashesOfASlotAreOrderedUnsigned() {
        assertThat(SlotSet.firstHash(0)).isZero();
        assertThat(SlotSet.lastHash(0) + 1).isEqualTo(SlotSet.firstHash(1));
        assertThat(SlotSet.lastHash(16383)).isEqualTo(-1);
    }

    @Test
    void keysOfKeptSlotsNeitherExpireNorAreEvicted() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1)) {
            Keyspace keyspace = store.keyspace;
            SlotSet kept = SlotSet.range(0, 8191);
            keyspace.keepSlots(kept);
            int keptKeys = 0;
            for (int i = 0; i < 2_000; i++) {
                byte[] name = StoreFixture.bytes("key:" + i);
                store.set(0, name, new byte[100], i % 2 == 0 ? Record.NEVER : NOW_MS, NOW_MS);
                keptKeys += kept.contains(Hasher.slot(store.key(name).hash())) ? 1 : 0;
            }
            long later = NOW_MS + 10;
            for (int p = 0; p < keyspace.partitions(); p++) {
                assertThat(keyspace.expireSome(p, later, 100_000)).isFalse();
            }
            assertThat(keyspace.size(0)).isBetween(keptKeys + 1L, 1_999L);

            keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_RANDOM, 5, 10, 1, later);
            keyspace.memory().maxmemory(1);
            while (keyspace.memory().evictSome(100, later, random::nextLong)) {
                assertThat(keyspace.size(0)).isGreaterThanOrEqualTo(keptKeys);
            }
            assertThat(keyspace.size(0)).isEqualTo(keptKeys);

            keyspace.keepSlots(SlotSet.NONE);
            for (int p = 0; p < keyspace.partitions(); p++) {
                keyspace.expireSome(p, later + 200, 100_000);
            }
            assertThat(keyspace.size(0)).as("they expire now").isLessThan(keptKeys);
            keyspace.check();
        }
    }

    @Test
    void aWholeDatabaseIsKeptByItsHomeSlot() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1, 17)) {
            Keyspace keyspace = store.keyspace;
            keyspace.homes(Homes.of(new WholeDatabases(1), ""));
            keyspace.keepSlots(SlotSet.range(WholeDatabases.homeOf(16), WholeDatabases.homeOf(16)));
            for (int i = 0; i < 200; i++) {
                store.set(
                        i % 2 * 16,
                        StoreFixture.bytes("key:" + i),
                        new byte[100],
                        i % 4 < 2 ? Record.NEVER : NOW_MS,
                        NOW_MS);
            }
            long later = NOW_MS + 10;
            for (int p = 0; p < keyspace.partitions(); p++) {
                keyspace.expireSome(p, later, 100_000);
            }
            keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_RANDOM, 5, 10, 1, later);
            keyspace.memory().maxmemory(1);
            keyspace.memory().evictSome(200, later, random::nextLong);

            assertThat(keyspace.size(0)).isLessThan(50);
            assertThat(keyspace.size(16)).isEqualTo(100);
        }
    }
}
