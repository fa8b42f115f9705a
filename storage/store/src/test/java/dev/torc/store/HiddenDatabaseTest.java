package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HiddenDatabaseTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    @ParameterizedTest
    @EnumSource(EvictionPolicy.class)
    void nothingIsEvictedFromIt(EvictionPolicy policy) {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1)) {
            int hidden = store.keyspace.hidden();
            for (int i = 0; i < 3_000; i++) {
                byte[] name = StoreFixture.bytes("key:" + i);
                store.set(0, name, new byte[50], NOW_MS + 10_000, NOW_MS);
                store.set(hidden, name, new byte[50], NOW_MS + 10_000, NOW_MS);
            }
            store.keyspace.memory().evictionPolicy(policy, 5, 10, 1, NOW_MS);
            store.keyspace.memory().maxmemory(1);
            while (store.keyspace.memory().evictSome(100, NOW_MS, random::nextLong)) {
                assertThat(store.keyspace.size(hidden)).isEqualTo(3_000);
            }
            assertThat(store.keyspace.size(0)).isEqualTo(policy.evicts() ? 0 : 3_000);
            assertThat(store.keyspace.size(hidden)).isEqualTo(3_000);
            store.keyspace.check();
            store.keyspace.expireSome(0, NOW_MS + 20_000, 100_000);
            assertThat(store.keyspace.size(hidden)).as("but entries expire").isLessThan(3_000);
        }
    }

    @Test
    void anotherServerFindsItWhateverTheNumberOfItsDatabases() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1);
                PageHeap pages = new PageHeap(1L << 30)) {
            Keyspace other = new Keyspace(16, 20, pages, random::nextLong, NOW_MS);
            Key key = new Key();
            store.keyspace.sink(change -> ChangeReplay.apply(other, change, key, NOW_MS));
            store.set(store.keyspace.hidden(), StoreFixture.bytes("k"), new byte[5], Record.NEVER, NOW_MS);
            store.set(2, StoreFixture.bytes("k"), new byte[5], Record.NEVER, NOW_MS);
            assertThat(other.size(other.hidden())).isEqualTo(1);
            assertThat(other.size(2)).isEqualTo(1);
            store.keyspace.lockAll();
            store.keyspace.clear();
            store.keyspace.unlockAll();
            assertThat(other.size(other.hidden()) + other.size(2)).isZero();
        }
    }
}
