package dev.torc.search.index;

import static dev.torc.search.index.IndexedStore.blob;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.NativeBuffer;
import dev.torc.search.schema.Deadline;
import dev.torc.store.CountedHeap;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.SecondaryIndexes;
import dev.torc.store.eviction.EvictionPolicy;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class IndexesTest {
    private static final String INDEX =
            "i PREFIX 1 doc: SCHEMA colour TAG v VECTOR FLAT 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2";

    private final ManualUpkeep upkeep = new ManualUpkeep();
    private final IndexedStore store = new IndexedStore(1, upkeep, 64 << 20);
    private long nanoTime;
    private int written;

    @AfterEach
    void close() {
        store.close();
    }

    private void fill(int documents) {
        for (int i = 0; i < documents; i++) {
            store.hash("doc:" + i, "colour", "red", "v", blob(i));
        }
    }

    private void fillAndIndex(int documents) {
        fill(documents);
        store.define(INDEX);
        upkeep.settle();
    }

    private SecondaryIndexes hook() {
        return Objects.requireNonNull(store.keyspace.indexes());
    }

    private boolean delays(String key) {
        try (NativeBuffer bytes = NativeBuffer.copyOf(key)) {
            return hook().delays(bytes.address(), key.length());
        }
    }

    @Test
    void schedulesNothingForKeysOutsideItsPrefixes() {
        fillAndIndex(3);
        store.hash("other:1", "colour", "red");
        store.hash("doc", "colour", "red");
        store.hash(1, "doc:9", Record.HASH, "colour", "red");
        assertThat(store.count("i", "*")).isEqualTo(3);
        assertThat(upkeep.isIdle()).isTrue();

        store.define();
        assertThat(store.keyspace.indexes()).isNull();
    }

    @Test
    void findsTheOwnersOfAKeyAmongNestedPrefixes() {
        Random random = new Random(1);
        List<List<String>> owners = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            owners.add(List.of(word(random, 1), word(random, 1), "owner " + i));
        }
        Prefixes<List<String>> prefixes = new Prefixes<>(owners, each -> each);
        for (int i = 0; i < 200; i++) {
            String key = word(random, 0);
            try (NativeBuffer bytes = NativeBuffer.copyOf(key + "a")) {
                assertThat(prefixes.ownersOf(bytes.address(), key.length()))
                        .containsExactlyInAnyOrderElementsOf(owners.stream()
                                .filter(each -> each.stream().anyMatch(key::startsWith))
                                .toList());
            }
        }
    }

    private static String word(Random random, int lengthMin) {
        StringBuilder word = new StringBuilder();
        for (int i = random.nextInt(lengthMin, 5); i > 0; i--) {
            word.append("abÿ".charAt(random.nextInt(3)));
        }
        return word.toString();
    }

    @Test
    void notesAKeyWithoutAllocating() {
        fillAndIndex(1);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long[] bytes = new long[1];
        for (int round = 0; round < 2; round++) {
            store.locked("doc:0", (partition, key) -> {
                hook().changed(partition, key.address(), key.length(), false); // schedules the upkeep
                long before = threads.getCurrentThreadAllocatedBytes();
                for (int i = 0; i < 20; i++) {
                    hook().changed(partition, key.address(), key.length(), false);
                }
                bytes[0] = threads.getCurrentThreadAllocatedBytes() - before;
            });
            upkeep.settle();
        }
        assertThat(bytes[0]).isZero();
    }

    @Test
    void theFirstSearchOfATinyIndexAnswersOnAMachineThatStalls() {
        fill(3);
        store.define(INDEX);
        Scope late = new Scope(null, null, new Deadline(() -> 0, 500, 2_000_000_000L));
        long found = store.index("i").search(store.parse("i", "*"), late, Matches::skipRest);
        assertThat(found).isEqualTo(3);
    }

    @Test
    void tellsHowFarTheBuildHasComeWhenTheTimeIsOver() {
        fill(300);
        store.define(INDEX);
        AtomicLong looks = new AtomicLong();
        Scope scope = new Scope(null, null, new Deadline(() -> looks.getAndIncrement() * 1_000_000, 200));
        assertThatThrownBy(() -> store.index("i").search(store.parse("i", "*"), scope, Matches::skipRest))
                .hasMessageMatching("ERR the index i is being built, [1-9][0-9] % are done: try again later");
        assertThat(store.count("i", "*")).isEqualTo(300);
        assertThat(store.index("i").figures().builtShare()).isEqualTo(1);
    }

    @Test
    void buildsOnlyWhenALoadHasEnded() {
        store.keyspace.hold(Keyspace.Hold.LOADING, true);
        store.define(INDEX);
        fill(20);
        upkeep.run(50);
        assertThat(store.index("i").figures().documents()).isZero();

        store.keyspace.hold(Keyspace.Hold.LOADING, false);
        upkeep.settle();
        assertThat(store.index("i").figures().documents()).isEqualTo(20);
    }

    @Test
    void givesAsManyNeighboursAsAskedForWhenSomeEndDuringTheSearch() {
        fillAndIndex(10);
        store.tag("doc:1", "source");
        List<String> read = store.search("i", store.parse("i", "@colour:{red}=>[KNN 4 @v $v]", 0), matches -> {
            List<String> keys = new ArrayList<>();
            while (matches.next()) {
                if (keys.isEmpty()) {
                    store.invalidate("source");
                    store.delete("doc:2");
                    store.hash("doc:3", "colour", "blue", "v", blob(3));
                    store.hash("doc:4", "colour", "red", "v", blob(99));
                }
                if (matches.read(_ -> true) != null) {
                    keys.add(matches.key());
                }
            }
            return keys;
        });
        assertThat(read).containsExactly("doc:0", "doc:5", "doc:6", "doc:7");
    }

    @Test
    void doesNotTakeAnEntryThatIsDeletedDuringTheSearchForOneThatFailsACondition() {
        fillAndIndex(3);
        Scope deletesWhatItSees = new Scope(
                key -> {
                    store.delete(key);
                    return true;
                },
                null,
                Deadline.never());
        List<String> keys = store.index("i")
                .search(store.parse("i", "-@v:[VECTOR_RANGE 100 $v]", 0), deletesWhatItSees, IndexedStore::keysOf);
        assertThat(keys).isEmpty();
    }

    @Test
    void findsOnlyTheKeysAndSlotsOfItsScope() {
        fillAndIndex(10);
        int[] slot = new int[1];
        store.locked("doc:1", (_, key) -> slot[0] = key.slot());
        Scope scope = new Scope(key -> !key.equals("doc:0"), (each, _) -> each != slot[0], Deadline.never());
        SearchIndex index = store.index("i");
        assertThat(index.search(store.parse("i", "*"), scope, Matches::skipRest))
                .isEqualTo(8);
        assertThat(index.search(store.parse("i", "*=>[KNN 2 @v $v]", 0), scope, IndexedStore::keysOf))
                .containsExactly("doc:2", "doc:3");
    }

    @Test
    void countsEntriesWithoutTagsWhileTheirPartitionsAreLocked() {
        fillAndIndex(50);
        store.expire("doc:1", store.nowMs + 5);
        upkeep.settle();
        store.nowMs += 6;
        store.withAllLocked(() -> assertThat(store.count("i", "@colour:{red}")).isEqualTo(49));
        assertThat(store.index("i").figures(Deadline.never()).documents()).isEqualTo(49);
    }

    @Test
    void countsNoHitForItsLookUps() {
        fillAndIndex(10);
        store.keys("i", "*=>[KNN 5 @v $v]", 0);
        store.indexes.touch(List.of("doc:1", "doc:missing"));
        for (int i = 0; i < store.keyspace.partitions(); i++) {
            Partition partition = store.keyspace.partition(i);
            assertThat(partition.stats().hits() + partition.stats().misses()).isZero();
        }
    }

    @Test
    void keepsTermsWhenNothingIndexedHasChanged() {
        fillAndIndex(100);
        long terms = store.index("i").figures().terms();
        store.expire("doc:1", store.nowMs + 1_000);
        store.edit("doc:2", hash -> IndexedStore.put(hash, "hits", "1", 0));
        store.edit("doc:3", hash -> IndexedStore.put(hash, "v", blob(-5), 0));
        assertThat(store.keys("i", "*=>[KNN 1 @v $v]", -4)).containsExactly("doc:3");
        assertThat(store.index("i").figures().terms()).isEqualTo(terms);
    }

    @Test
    void scansAPartitionAgainWhoseQueueWasFull() {
        store.limit(32 << 20, EvictionPolicy.NOEVICTION);
        fillAndIndex(100);
        long terms = store.index("i").figures().terms();
        String neighbour = "doc:{doc:7}" + "x".repeat(100_000);
        for (int i = 0; i < 100; i++) {
            store.string(neighbour, "v");
            assertThat(store.index("i").figures().bytes()).isLessThan(3 << 20);
        }
        store.delete("doc:7");
        assertThat(store.keys("i", "*")).hasSize(99).doesNotContain("doc:7");
        assertThat(store.index("i").figures().terms()).isEqualTo(terms);
    }

    @Test
    void delaysWritersOfItsKeysWhileItIsFarBehind() {
        fillAndIndex(1);
        AtomicInteger releases = new AtomicInteger();
        assertThat(hook().whenCaughtUp(releases::incrementAndGet)).isFalse();
        fill(1_000);
        assertThat(hook().areBehind()).isTrue();
        assertThat(delays("doc:new")).isTrue();
        assertThat(delays("other")).isFalse();

        upkeep.settle();
        assertThat(hook().areBehind()).isFalse();
        assertThat(releases).hasValue(1);
    }

    /** Reports changes of one key until writers must wait. */
    private void writeUntilDelayed() {
        store.locked("doc:0", (partition, key) -> {
            for (; !hook().areBehind(); written++) {
                hook().changed(partition, key.address(), key.length(), false);
            }
        });
    }

    /** Runs a search that holds the lock for so many milliseconds, and runs a task in each. */
    private void searchFor(int ms, Runnable task) {
        Deadline deadline = new Deadline(() -> nanoTime, ms);
        store.index("i").search(store.parse("i", "*"), new Scope(null, null, deadline), matches -> {
            for (int i = 0; i < ms; i++) {
                nanoTime += 1_000_000;
                deadline.check();
                task.run();
            }
            return matches.skipRest();
        });
    }

    @Test
    void aLongSearchStopsNoWriterThatIsSlowerThanHalfTheIndex() {
        fillAndIndex(1);
        searchFor(500, () -> {
            for (int i = 0; i < 8; i++) {
                assertThat(hook().areBehind()).isFalse();
                store.hash("doc:new:" + written++, "colour", "blue", "v", blob(i));
            }
        });
        assertThat(store.count("i", "@colour:{blue}")).isEqualTo(4_000);
    }

    @Test
    void aFastWriterIsSlowedDuringALongSearchAndAfterIt() {
        fillAndIndex(1);
        searchFor(1_000, this::writeUntilDelayed);
        assertThat(written).as("half of a new index's 512 keys, every 25 ms").isBetween(10_000, 11_000);

        while (hook().areBehind()) {
            upkeep.run(1);
        }
        assertThat(waitingKeys()).as("when the writer goes on").isGreaterThan(9_000);

        for (int slice = 0; slice < 800; slice++) {
            upkeep.run(1);
            writeUntilDelayed();
        }
        assertThat(waitingKeys()).as("the usual limit has grown to 8,192").isLessThan(9_000);
    }

    private long waitingKeys() {
        return store.index("i").figures().waitingKeys();
    }

    @Test
    void aQueueThatALongSearchFillsStopsNoWriterAndLosesNoKey() {
        store.limit(32 << 20, EvictionPolicy.NOEVICTION);
        fillAndIndex(1);
        String name = "doc:" + "x".repeat(5_000);
        searchFor(1_000, () -> {
            assertThat(hook().areBehind()).isFalse();
            store.hash(name + written++, "colour", "blue", "v", blob(0));
            assertThat(store.index("i").figures().bytes()).isLessThan(3 << 20);
        });
        assertThat(store.count("i", "@colour:{blue}")).isEqualTo(1_000);
    }

    @Test
    void aLongSearchExcusesNoMoreVectorsThanMayWaitToBeLinked() {
        String graph = " VECTOR HNSW 6 TYPE FLOAT32 DIM 1 DISTANCE_METRIC L2";
        store.define("i PREFIX 1 doc: SCHEMA v" + graph + " w" + graph);
        upkeep.settle();
        searchFor(6_000, this::writeUntilDelayed);
        assertThat(written).isBetween(50_000, 51_000);
    }

    @Test
    void releasesWritersWhenItIsDropped() {
        fillAndIndex(1);
        fill(1_000);
        AtomicInteger releases = new AtomicInteger();
        assertThat(hook().whenCaughtUp(releases::incrementAndGet)).isTrue();
        store.define();
        assertThat(releases).hasValue(1);
    }

    @Test
    void stopsCountingAtOnceWhenDroppedAndLetsARunningSearchFinish() {
        fill(200);
        long withoutIndex = store.usedBytes();
        store.define(INDEX);
        SearchIndex index = store.index("i");
        var all = store.parse("i", "*");
        List<String> keys = store.search("i", all, matches -> {
            assertThat(store.usedBytes()).isGreaterThan(withoutIndex);
            store.define();
            assertThat(store.usedBytes()).isEqualTo(withoutIndex);
            upkeep.run(20);
            return IndexedStore.keysOf(matches);
        });
        assertThat(keys).hasSize(200).allMatch(key -> key.startsWith("doc:"));

        long held = store.pages.heldBytes();
        upkeep.settle();
        assertThat(store.pages.heldBytes()).isLessThan(held);
        assertThatThrownBy(() -> index.search(all, new Scope(null, null, Deadline.never()), Matches::skipRest))
                .hasMessage("i: no such index");
    }

    @Test
    void refusesSearchesAfterAFailureUntilItIsBuiltAnew() {
        fillAndIndex(1);
        fill(2_000);
        try (CountedHeap greedy = store.keyspace.memory().newHeap()) {
            assertThatThrownBy(() -> {
                        while (true) {
                            greedy.allocate(65 << 10);
                        }
                    })
                    .isInstanceOf(MemoryExhaustedException.class);
            for (int i = 0; i < 2; i++) {
                assertThatThrownBy(() -> store.count("i", "*"))
                        .hasMessageStartingWith("ERR the index i has failed and is being rebuilt");
            }
        }
        upkeep.settle();
        assertThat(store.count("i", "*")).isEqualTo(2_000);
    }

    @Test
    void tellsTheHitCurveWhatAnEntryCostsInTheIndex() {
        fillAndIndex(1_000);
        try (NativeBuffer key = NativeBuffer.copyOf("doc:1")) {
            assertThat(hook().bytesFor(key.address(), 5))
                    .isPositive()
                    .isEqualTo(store.index("i").figures().bytes() / 1_000);
            assertThat(hook().bytesFor(key.address(), 3)).isZero();
        }
    }

    @Test
    void reportsEntriesWithWrongValues() {
        fillAndIndex(2);
        store.hash("doc:1", "colour", "red", "v", "too long for one number");
        SearchIndex.Figures figures = store.index("i").figures(Deadline.never());
        assertThat(figures.documents()).isEqualTo(1);
        assertThat(figures.failures()).isEqualTo(1);
        assertThat(figures.lastFailedKey()).isEqualTo("doc:1");
    }
}
