package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.peers.Large;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import java.lang.foreign.Arena;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MaxmemoryTest {
    private static final long NOW_MS = 1_700_000_000_000L;

    private static void evictAllkeys(Keyspace keyspace, long limit) {
        keyspace.memory().maxmemory(limit);
        keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_TINYLFU, 5, 10, 1, NOW_MS);
    }

    @Test
    void loweredLimitIsReachedInSlices() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1)) {
            Keyspace keyspace = store.keyspace;
            for (int i = 0; i < 20_000; i++) {
                store.set(0, StoreFixture.bytes("key:" + i), new byte[100], Record.NEVER, NOW_MS);
            }
            keyspace.check();
            evictAllkeys(keyspace, keyspace.memory().usedBytes() / 2);
            assertThat(keyspace.memory().makeRoom(100, NOW_MS, random::nextLong))
                    .isTrue();
            assertThat(keyspace.size(0)).as("after one command").isBetween(18_900L, 19_100L);
            long before = keyspace.size(0);
            while (keyspace.memory().evictSome(100, NOW_MS, random::nextLong)) {
                assertThat(before - keyspace.size(0)).as("evicted in a slice").isEqualTo(100);
                before = keyspace.size(0);
            }
            assertThat(keyspace.memory().usedBytes())
                    .isLessThanOrEqualTo(keyspace.memory().maxmemory());
            assertThat(keyspace.size(0)).isGreaterThan(8_000);
        }
    }

    @Large
    @Test
    void noCommandEvictsForOthersNotEvenTheFirst() {
        SplittableRandom random = new SplittableRandom(1);
        long limit = 16 << 20;
        try (StoreFixture store = new StoreFixture(1)) {
            Keyspace keyspace = store.keyspace;
            evictAllkeys(keyspace, limit);
            long mostEvicted = 0;
            long mostUsed = 0;
            for (int i = 0; i < 200_000; i++) {
                Partition tidied = keyspace.partition(i % keyspace.partitions());
                tidied.lock();
                keyspace.memory().prepareEviction(tidied);
                tidied.unlock();
                long before = keyspace.size(0);
                keyspace.memory().makeRoom(174, NOW_MS, random::nextLong);
                mostEvicted = Math.max(mostEvicted, before - keyspace.size(0));
                store.set(0, StoreFixture.bytes("key:" + i), new byte[100], Record.NEVER, NOW_MS);
                mostUsed = Math.max(mostUsed, keyspace.memory().usedBytesNow());
            }
            assertThat(mostEvicted).isBetween(1L, 3L);
            assertThat(mostUsed).isLessThan(limit + limit / 200);
        }
    }

    @Test
    void setsIntoAFullCacheSeldomWriteTheTotalOrEvictElsewhere() {
        SplittableRandom random = new SplittableRandom(1);
        long limit = 8 << 20;
        try (StoreFixture store = new StoreFixture(1)) {
            Keyspace keyspace = store.keyspace;
            evictAllkeys(keyspace, limit);
            names("old:", 0, 70_000).forEach(name -> setAsACommand(store, name, NOW_MS, random));
            int totalWritten = 0;
            long evictedElsewhere = 0;
            for (String name : names("new:", 0, 20_000)) {
                long total = keyspace.memory().usedBytes();
                Partition own = keyspace.partitionOf(store.key(StoreFixture.bytes(name)));
                long keysElsewhere = keyspace.size(0) - own.size(0);
                setAsACommand(store, name, NOW_MS, random);
                totalWritten += keyspace.memory().usedBytes() == total ? 0 : 1;
                evictedElsewhere += keysElsewhere - (keyspace.size(0) - own.size(0));
                assertThat(keyspace.memory().usedBytesNow()).isBetween(limit - limit / 200, limit + limit / 200);
            }
            assertThat(totalWritten).isLessThan(1_000);
            assertThat(evictedElsewhere).isBetween(500L, 3_000L);
            keyspace.check();
        }
    }

    @Test
    void newKeysWithOneHashTagDisplaceOldKeysOfOtherPartitions() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1)) {
            store.keyspace.memory().maxmemory(2 << 20);
            store.keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW_MS);
            names("old:", 0, 20_000).forEach(name -> setAsACommand(store, name, NOW_MS, random));
            List<String> tagged = names("{app}:", 0, 3_000);

            tagged.forEach(name -> setAsACommand(store, name, NOW_MS + 5_000, random));

            assertThat(missing(store, 0, tagged).size())
                    .as("lost, of three times what their partition held")
                    .isLessThan(tagged.size() / 5);
        }
    }

    /** Each visit of a partition costs cache misses, the more the more partitions there are. */
    @Large
    @ParameterizedTest
    @CsvSource({"16, 400", "256, 25"})
    void oneCommandMakesRoomForSeveral(int partitions, int unusedOneIn) {
        SplittableRandom random = new SplittableRandom(1);
        long limit = 16 << 20;
        try (StoreFixture store = new StoreFixture(1, 16, 4L << 30, partitions)) {
            evictAllkeys(store.keyspace, limit);
            names("old:", 0, 140_000).forEach(name -> setAsACommand(store, name, NOW_MS, random));
            int evicting = 0;
            for (String name : names("new:", 0, 5_000)) {
                long before = store.keyspace.size(0);
                setAsACommand(store, name, NOW_MS, random);
                evicting += store.keyspace.size(0) > before ? 0 : 1;
            }

            assertThat(evicting).isBetween(5_000 / VictimSearch.IN_A_ROW_MAX, 5_000 / 5);
            assertThat(store.keyspace.memory().usedBytesNow())
                    .isBetween(limit - limit / unusedOneIn, limit + limit / 400);

            store.keyspace.memory().evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, NOW_MS);
            assertThat(store.keyspace.memory().usedBytes()
                            - store.keyspace.memory().usedBytesNow())
                    .as("the total's error when it can refuse writes")
                    .isLessThan(limit / 400);
        }
    }

    private static void setAsACommand(StoreFixture store, String name, long nowMs, SplittableRandom random) {
        Partition own = store.keyspace.partitionOf(store.key(StoreFixture.bytes(name)));
        assertThat(store.keyspace.memory().makeRoom(174, own, nowMs, random::nextLong))
                .isTrue();
        set(store, 0, name, nowMs);
    }

    @Test
    void nothingToEvictIsOutOfMemory() {
        try (StoreFixture store = new StoreFixture(1)) {
            store.set(0, StoreFixture.bytes("key"), new byte[5_000], Record.NEVER, NOW_MS);
            store.keyspace.check();
            store.keyspace.memory().maxmemory(4_000);
            store.keyspace.memory().evictionPolicy(EvictionPolicy.VOLATILE_LRU, 5, 10, 1, NOW_MS);
            assertThat(store.keyspace.memory().makeRoom(1, NOW_MS, () -> 7)).isFalse();
            assertThat(store.keyspace.memory().evictSome(100, NOW_MS, () -> 7)).isFalse();
            store.keyspace.memory().evictionPolicy(EvictionPolicy.NOEVICTION, 5, 10, 1, NOW_MS);
            assertThat(store.keyspace.memory().makeRoom(1, NOW_MS, () -> 7)).isFalse();
        }
    }

    @Test
    void oneByteTooManyIsOutOfMemoryIfNothingMayGo() {
        try (StoreFixture store = new StoreFixture(1)) {
            store.set(0, StoreFixture.bytes("key"), new byte[5_000], Record.NEVER, NOW_MS);
            KeyspaceMemory memory = store.keyspace.memory();
            memory.evictionPolicy(EvictionPolicy.VOLATILE_LRU, 5, 10, 1, NOW_MS);
            memory.maxmemory(memory.usedBytesNow() - 1);
            assertThat(memory.makeRoom(0, NOW_MS, () -> 7)).isFalse();
        }
    }

    /** Each thread asks for room before it takes a lock: without reserving, both would be given the same megabyte. */
    @Test
    void largeValuesOfSeveralThreadsStayWithinTheLimit() throws InterruptedException, ExecutionException {
        long limit = 24 << 20;
        try (StoreFixture store = new StoreFixture(1);
                ExecutorService threads = Executors.newFixedThreadPool(3)) {
            evictAllkeys(store.keyspace, limit);
            List<Future<Long>> most = new ArrayList<>();
            for (int i = 0; i < 3; i++) {
                int number = i;
                most.add(threads.submit(() -> mostUsedWhileStoring(store.keyspace, number)));
            }
            for (Future<Long> used : most) {
                assertThat(used.get()).isBetween(limit * 8 / 10, limit + limit / 100);
            }
            store.keyspace.check();
        }
    }

    private static long mostUsedWhileStoring(Keyspace keyspace, int thread) {
        SplittableRandom random = new SplittableRandom(thread);
        long most = 0;
        try (Arena arena = Arena.ofConfined()) {
            long keyAddress = arena.allocate(8).address();
            int length = 1 << 20;
            long value = arena.allocate(length).address();
            Key key = new Key();
            for (int i = 0; i < 400; i++) {
                Memory.putLong(keyAddress, random.nextLong());
                key.set(keyAddress, 8, keyspace.hasher());
                assertThat(keyspace.memory().isReservable(length)).isTrue();
                assertThat(keyspace.memory().reserveRoom(length + 100L, NOW_MS, random::nextLong))
                        .isTrue();
                Partition partition = keyspace.partitionOf(key);
                partition.lock();
                try {
                    partition.set(0, key, Record.STRING, 0, value, length, Record.NEVER, NOW_MS);
                    most = Math.max(most, keyspace.memory().usedBytes());
                } finally {
                    partition.unlock();
                    keyspace.memory().releaseRoom(length + 100L);
                }
            }
        }
        return most;
    }

    @Test
    void evictsKeysThatAllHaveOneHashTag() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1)) {
            KeyspaceMemory memory = store.keyspace.memory();
            memory.maxmemory(256 << 10);
            memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW_MS);
            for (int i = 0; i < 5_000; i++) {
                assertThat(memory.makeRoom(100, NOW_MS, random::nextLong))
                        .as("room for key %d", i)
                        .isTrue();
                store.set(0, StoreFixture.bytes("{app}:" + i), new byte[100], Record.NEVER, NOW_MS);
            }
            assertThat(store.keyspace.size(0)).isBetween(1_500L, 2_500L);
            assertThat(missing(store, 0, names("{app}:", 4_500, 5_000))).isEmpty();
        }
    }

    @Test
    void oldKeysWithOneHashTagGoBeforeNewKeysOfTheirPartition() {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1)) {
            Keyspace keyspace = store.keyspace;
            keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, NOW_MS);
            names("{app}:", 0, 3_000).forEach(name -> set(store, 0, name, NOW_MS));
            Partition crowded = keyspace.partitionOf(store.key(StoreFixture.bytes("app")));
            List<String> others = names("key:", 0, 3_000).stream()
                    .filter(name -> keyspace.partitionOf(store.key(StoreFixture.bytes(name))) == crowded)
                    .toList();
            long laterMs = NOW_MS + 5_000;
            others.forEach(name -> set(store, 0, name, laterMs));

            keyspace.memory().maxmemory(keyspace.memory().usedBytesNow() * 3 / 4);
            while (keyspace.memory().evictSome(100, laterMs, random::nextLong)) {}

            assertThat(keyspace.size(0)).isLessThan(2_500);
            assertThat(missing(store, 0, others).size()).isLessThan(others.size() / 20);
            keyspace.check();
        }
    }

    @Test
    void tinyLfuEvictsTheSameKeysInEveryDatabase() {
        assertThat(evictedFrom(17)).isNotEmpty().isEqualTo(evictedFrom(0));
    }

    private static List<String> evictedFrom(int db) {
        SplittableRandom random = new SplittableRandom(1);
        try (StoreFixture store = new StoreFixture(1, 32)) {
            evictAllkeys(store.keyspace, 128 << 10);
            List<String> names = names("key:", 0, 1_500);
            for (String name : names) {
                store.keyspace.memory().makeRoom(100, NOW_MS, random::nextLong);
                set(store, db, name, NOW_MS);
            }
            return missing(store, db, names);
        }
    }

    @Test
    void deletesWithoutRoomForASmallerSegment() {
        try (StoreFixture store = new StoreFixture(1, 1, 4 << 20)) {
            List<String> names = names("{app}:", 0, 300);
            names.forEach(name -> set(store, 0, name, NOW_MS));
            Heap heap = store.keyspace.partitionOf(store.key(StoreFixture.bytes("app"))).heap;
            for (String name : names) {
                assertThatThrownBy(() -> {
                            while (true) {
                                heap.allocate(1_100, Heap.OTHER);
                            }
                        })
                        .isInstanceOf(MemoryExhaustedException.class);
                assertThat(store.delete(0, StoreFixture.bytes(name))).isTrue();
            }

            assertThat(store.keyspace.size(0)).isZero();
            store.keyspace.check();
        }
    }

    private static List<String> names(String prefix, int from, int to) {
        return IntStream.range(from, to).mapToObj(i -> prefix + i).toList();
    }

    private static void set(StoreFixture store, int db, String name, long nowMs) {
        store.set(db, StoreFixture.bytes(name), new byte[100], Record.NEVER, nowMs);
    }

    private static List<String> missing(StoreFixture store, int db, List<String> names) {
        return names.stream()
                .filter(name -> store.get(db, StoreFixture.bytes(name), NOW_MS) == null)
                .toList();
    }
}
