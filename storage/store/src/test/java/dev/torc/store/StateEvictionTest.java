package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.tier.MemoryDrive;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** How {@link EvictionPolicy#VOLATILE_CACHE} finds cache entries among state. */
class StateEvictionTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    private final StoreFixture store = new StoreFixture(1);
    private final KeyspaceMemory memory = store.keyspace.memory();
    private final SplittableRandom random = new SplittableRandom(2);

    StateEvictionTest() {
        memory.evictionPolicy(EvictionPolicy.VOLATILE_CACHE, 5, 10, 1, NOW_MS);
    }

    @AfterEach
    void check() {
        try (store) {
            store.keyspace.check();
        }
    }

    private void push(int db, String list, int length) {
        store.locked(StoreFixture.bytes(list), (partition, key) -> {
            long record = partition.find(db, key, NOW_MS, Partition.Access.WRITE);
            try (CollectionEditor editor = store.editor) {
                editor.open(db, key, Record.LIST, record, NOW_MS).insert(0, store.put(new byte[length]), length);
            }
            return record;
        });
    }

    private void fill(String name, int length) {
        Key key = store.key(StoreFixture.bytes(name));
        assertThat(memory.makeRoom(length + 50, store.keyspace.partitionOf(key), NOW_MS, random::nextLong))
                .as("room for %s", name)
                .isTrue();
        store.set(0, StoreFixture.bytes(name), new byte[length], Record.NEVER, NOW_MS);
    }

    private long keys(KeyClass keyClass) {
        return new ClassUsage(store.keyspace).keys(keyClass);
    }

    /** Reading a record costs a cache miss. Classifying one asks the filter of spared keys, which counts them here. */
    @Test
    void evictionReadsNoRecordOfStateAndStillKeepsPopularEntries() {
        IntStream.range(0, 38_000).forEach(i -> push(0, "list:" + i, 10));
        memory.maxmemory(memory.usedBytesNow() + 2_000 * 140);
        AtomicLong classified = new AtomicLong();
        memory.spare((_, _) -> classified.incrementAndGet() < 0);
        classified.set(0);

        int popularMisses = 0;
        for (int i = 0; i < 20_000; i++) {
            fill("once:" + i, 100);
            String popular = "popular:" + i % 500;
            if (store.get(0, StoreFixture.bytes(popular), NOW_MS) == null) {
                popularMisses++;
                fill(popular, 100);
            }
        }

        assertThat(keys(KeyClass.STATE)).isEqualTo(38_000);
        assertThat(keys(KeyClass.CACHE_ENTRY)).isBetween(1_500L, 2_300L);
        assertThat(popularMisses).isLessThan(1_000);
        assertThat(classified.get() / 20_000).as("records classified per write").isLessThan(8);
    }

    @Test
    void theLastCacheEntriesAreFoundAmongStateInAnyDatabase() {
        IntStream.range(0, 60_000).forEach(i -> push(i % 2, "{one}:" + i, 1));
        memory.maxmemory(memory.usedBytesNow() + 100_000);

        IntStream.range(0, 50).forEach(i -> fill("{one}:page:" + i, 60_000));

        assertThat(keys(KeyClass.CACHE_ENTRY)).isEqualTo(1);
        assertThat(memory.makeRoom(200_000, NOW_MS, random::nextLong)).isFalse();
        assertThat(keys(KeyClass.STATE)).isEqualTo(60_000);
    }

    @Test
    void aBacklogDoesNotEmptyTheCacheOfItsPartition() {
        memory.maxmemory(4 << 20);
        IntStream.range(0, 2_500).forEach(_ -> push(0, "backlog", 1_000));

        IntStream.range(0, 60_000).forEach(i -> fill("page:" + i, 100));

        long average = store.keyspace.size(0) / store.keyspace.partitions();
        for (int i = 0; i < store.keyspace.partitions(); i++) {
            assertThat(store.keyspace.partition(i).size(0)).isBetween(average * 3 / 4, average * 5 / 4);
        }
    }

    @Test
    void stateStaysInMemoryWhileCacheEntriesOverflowTheSsd() {
        SsdTier tier = store.addSsd(new MemoryDrive(4 << 20, random), 64 << 10, () -> NOW_MS);
        memory.maxmemory(2 << 20);
        memory.spare((_, length) -> length == "spared:100".length());
        IntStream.range(100, 200).forEach(i -> fill("spared:" + i, 1_000));
        IntStream.range(0, 100).forEach(i -> push(0, "list:" + i, 1_000));

        for (int i = 0; i < 12_000; i++) {
            fill("cached-page:" + i, 1_000);
            while (tier.work()) {}
        }

        assertThat(tier.keys()).isGreaterThan(1_000);
        assertThat(keys(KeyClass.CACHE_ENTRY)).isLessThan(7_000);
        assertThat(keys(KeyClass.STATE)).isEqualTo(200);
        assertThat(IntStream.range(100, 200))
                .noneMatch(i -> store.locked(
                        StoreFixture.bytes("spared:" + i),
                        (partition, key) -> Record.isOnSsd(partition.findDeadOrAlive(0, key))));
    }
}
