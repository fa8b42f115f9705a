package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.peers.Large;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.Kind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Collections of many nodes: how they go, and how a snapshot reads them while they change. */
@Large
class LargeCollectionsTest {
    private static final long NOW = 1_700_000_000_000L;

    /** Nodes that a slice of freeing may free: what it is asked for, and an inner node with its children. */
    private static final int SLICE_MAX = 64 + 125;

    private final StoreFixture store = new StoreFixture(5);
    private final CollectionEditor editor = new CollectionEditor(store.keyspace);
    private final CollectionView view = new CollectionView();

    @AfterEach
    void free() {
        editor.free();
        store.close();
    }

    private interface Edit {
        void on(Collection collection);
    }

    private void edit(String name, int type, Edit edit) {
        store.locked(StoreFixture.bytes(name), (partition, key) -> {
            long record = partition.find(0, key, NOW, Partition.Access.WRITE);
            if (record != 0 && Record.type(record) != type) {
                partition.delete(0, key);
                record = 0;
            }
            try (editor) {
                edit.on(editor.open(0, key, type, record, NOW));
            }
            return key;
        });
    }

    private void add(Collection to, int number) {
        byte[] text = StoreFixture.bytes("element " + number);
        long at = store.put(text);
        switch (to.kind()) {
            case SET -> to.add(at, text.length);
            case HASH -> to.put(at, text.length, at, 7 + number % 3);
            case SORTED_SET -> to.put(at, text.length, number % 1000);
            case LIST -> to.insert(number % (to.count() + 1), at, text.length);
        }
    }

    private void fill(String name, int type, int entries) {
        edit(name, type, to -> {
            for (int i = 0; i < entries; i++) {
                add(to, i);
            }
        });
    }

    // ---- how they go

    enum End {
        DELETED,
        OVERWRITTEN,
        EXPIRED,
        FLUSHED,
        EVICTED,
        TRIMMED
    }

    @ParameterizedTest
    @EnumSource(End.class)
    void memoryIsFreeAtOnceAndFreedInSlices(End end) {
        byte[] name = StoreFixture.bytes("zset");
        Partition partition = store.keyspace.partitionOf(store.key(name));
        fill("zset", Record.SORTED_SET, 50_000);
        int nodes = partition.collections.nodes().count();
        long before = partition.memory().usedBytes();
        assertThat(nodes).isGreaterThan(2_000);

        end(end, name);

        assertThat(partition.memory().usedBytes()).isLessThan(before / 20);
        partition.lock();
        try {
            boolean more = true;
            int left = partition.collections.nodes().count();
            assertThat(left).isGreaterThan(nodes - SLICE_MAX);
            while (more) {
                more = partition.freeDiscarded(1);
                int now = partition.collections.nodes().count();
                assertThat(left - now).isLessThanOrEqualTo(SLICE_MAX);
                left = now;
            }
            assertThat(left).isZero();
            assertThat(partition.heap.usedBytes(Heap.STRUCTURES)).isZero();
        } finally {
            partition.unlock();
        }
        store.keyspace.check();
    }

    private void end(End end, byte[] name) {
        switch (end) {
            case DELETED -> store.delete(0, name);
            case OVERWRITTEN -> store.set(0, name, name, Record.NEVER, NOW);
            case EXPIRED -> {
                store.locked(name, (p, k) -> p.setExpiry(0, k, p.find(0, k, NOW, Partition.Access.PEEK), NOW + 1));
                assertThat(store.get(0, name, NOW + 2)).isNull();
            }
            case FLUSHED -> {
                store.keyspace.lockAll();
                store.keyspace.flush(0);
                store.keyspace.unlockAll();
            }
            case EVICTED -> {
                store.keyspace.memory().evictionPolicy(EvictionPolicy.ALLKEYS_RANDOM, 5, 10, 1, NOW);
                store.keyspace.memory().maxmemory(100 << 10);
                assertThat(store.keyspace.memory().makeRoom(0, NOW, new SplittableRandom(1)::nextLong))
                        .isTrue();
            }
            case TRIMMED -> edit("zset", Record.SORTED_SET, of -> of.cut(0, of.count()));
        }
    }

    // ---- how they get another key

    @ParameterizedTest
    @ValueSource(ints = {Record.LIST, Record.SET, Record.SORTED_SET, Record.HASH})
    void aNewNameInThePartitionTouchesNoNode(int type) {
        byte[] from = StoreFixture.bytes("from");
        Partition partition = store.keyspace.partitionOf(store.key(from));
        byte[] to = neighbour(partition);
        fill("from", type, 20_000);
        fill(new String(to, StandardCharsets.US_ASCII), Record.SET, 5_000);
        List<String> expected = texts(view.open(partition, record(from)));
        long replaced = LargeCollections.nodeBytes(record(to));
        long record = record(from);
        partition.lock();
        while (partition.freeDiscarded(100)) {}
        long nodes = partition.heap.usedBytes(Heap.STRUCTURES);
        Key target = new Key().set(store.put(to), to.length, store.keyspace.hasher());
        EntryMoves.move(partition, 0, store.key(from), record, 0, target, NOW);
        partition.unlock();

        assertThat(partition.heap.usedBytes(Heap.STRUCTURES)).isEqualTo(nodes);
        assertThat(partition.collections.nodes().heldBytes()).isEqualTo(replaced);
        assertThat(record(from)).isZero();
        assertThat(texts(view.open(partition, record(to)))).isEqualTo(expected);
        edit(new String(to, StandardCharsets.US_ASCII), type, of -> add(of, 1_000_000));
        store.keyspace.check();
    }

    @ParameterizedTest
    @ValueSource(ints = {Record.LIST, Record.SET, Record.SORTED_SET, Record.HASH})
    void aCopyHasNodesOfItsOwn(int type) {
        fill("from", type, 20_000);
        List<String> expected = texts(view.open(partition("from"), record(StoreFixture.bytes("from"))));
        for (String to : List.of("one", "two", "three", "four")) {
            long record = record(StoreFixture.bytes("from"));
            store.keyspace.lockAll();
            Collection value = new CollectionView().open(partition("from"), record);
            byte[] name = StoreFixture.bytes(to);
            partition(to).setCollection(0, store.key(name), type, Record.LARGE, value, Record.NEVER, 0, NOW);
            store.keyspace.unlockAll();
        }
        edit("one", type, of -> add(of, 1_000_000));
        edit("from", type, of -> add(of, 2_000_000));
        assertThat(texts(view.open(partition("two"), record(StoreFixture.bytes("two")))))
                .isEqualTo(expected);
        assertThat(texts(view.open(partition("one"), record(StoreFixture.bytes("one")))))
                .hasSize(expected.size() + 1);
        store.keyspace.check();
        store.delete(0, StoreFixture.bytes("two"));
        store.keyspace.check();
    }

    private Partition partition(String name) {
        return store.keyspace.partitionOf(store.key(StoreFixture.bytes(name)));
    }

    private long record(byte[] name) {
        return store.locked(name, (partition, key) -> partition.find(0, key, NOW, Partition.Access.PEEK));
    }

    /** The name of another key of this partition. */
    private byte[] neighbour(Partition of) {
        for (int i = 0; ; i++) {
            byte[] name = StoreFixture.bytes("neighbour " + i);
            if (store.keyspace.partitionOf(store.key(name)).number() == of.number()) {
                return name;
            }
        }
    }

    // ---- snapshots

    @Test
    void theFirstWriteDuringASnapshotCopiesOnlyWhatItTouches() {
        fill("hash", Record.HASH, 50_000);
        Partition partition = store.keyspace.partitionOf(store.key(StoreFixture.bytes("hash")));
        store.keyspace.lockAll();
        Cut cut = new Cut(store.keyspace);
        store.keyspace.unlockAll();
        long before = partition.heap.usedBytes();
        edit("hash", Record.HASH, to -> add(to, 1_000_000));
        assertThat(partition.heap.usedBytes() - before).isBetween(1L, 16L << 10);
        cut.abandon();
        store.keyspace.check();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aSnapshotHasCollectionsAsTheyWere(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        for (int key = 0; key < 12; key++) {
            fill("key " + key, Record.LIST + key % 4, 1 + random.nextInt(6_000));
        }
        Map<String, List<String>> expected = contents();
        store.keyspace.lockAll();
        Cut cut = new Cut(store.keyspace);
        store.keyspace.unlockAll();

        Map<String, List<String>> saved = new TreeMap<>();
        for (int p = 0; p < store.keyspace.partitions(); p++) {
            Partition partition = store.keyspace.partition(p);
            Cut.Step step = Cut.Step.MORE;
            while (step != Cut.Step.DONE) {
                change(random);
                partition.lock();
                step = cut.step(p, 4 << 10, (of, db, record, state) -> {
                    saved.put(StoreFixture.name(record), texts(view.open(of, record)));
                    return true;
                });
                partition.unlock();
                Cut.Large large = cut.large(p);
                if (step == Cut.Step.LARGE && large != null) {
                    saved.put(StoreFixture.name(large.record()), readInPieces(large, random));
                    partition.lock();
                    cut.settle(p);
                    partition.unlock();
                }
            }
        }
        assertThat(saved).as("seed %d", seed).isEqualTo(expected);
        assertThat(cut.heldBytes()).isZero();
        store.keyspace.check();
        store.keyspace.lockAll();
        store.keyspace.freeDiscarded();
        store.keyspace.unlockAll();
        for (int p = 0; p < store.keyspace.partitions(); p++) {
            assertThat(store.keyspace.partition(p).collections.nodes().heldBytes())
                    .isZero();
        }
    }

    private List<String> readInPieces(Cut.Large large, SplittableRandom random) {
        List<String> texts = new ArrayList<>();
        boolean backwards = random.nextBoolean();
        try (FrozenCollection pieces = FrozenCollection.of(large, backwards, store.pages)) {
            int count = pieces.count();
            for (Collection piece = pieces.next(); piece != null; piece = pieces.next()) {
                texts.addAll(backwards ? 0 : texts.size(), texts(piece));
                change(random);
            }
            assertThat(texts).hasSize(count);
        }
        if (large.record() != 0 && Record.type(large.record()) != Record.LIST) {
            Collections.sort(texts);
        }
        return texts;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPartOfACollectionIsReadAsItWas(boolean backwards) {
        SplittableRandom random = new SplittableRandom(7);
        for (int key = 0; key < 4; key++) {
            fill("key " + key, Record.LIST + key, 9_000);
        }
        for (int round = 0; round < 20; round++) {
            byte[] name = StoreFixture.bytes("key " + random.nextInt(4));
            int from = random.nextInt(3_000);
            int to = from + 1 + random.nextInt(3_000);
            List<String> expected = new ArrayList<>();
            FrozenCollection frozen = store.locked(name, (partition, key) -> {
                Collection all = view.open(partition, partition.find(0, key, NOW, Partition.Access.PEEK));
                for (int i = from; i < to; i++) {
                    expected.add(text(all, all.entry(i)));
                }
                return new FrozenCollection(partition, all, from, to, backwards, store.pages);
            });
            List<String> found = new ArrayList<>();
            try (frozen) {
                for (Collection piece = frozen.next(); piece != null; piece = frozen.next()) {
                    // What was copied under the lock: a piece, and the rest of a leaf.
                    assertThat(piece.space().length()).isLessThan(FrozenCollection.PIECE + (2 << 10));
                    List<String> texts = new ArrayList<>();
                    int first = frozen.first();
                    for (int i = Math.max(first, from); i < Math.min(first + piece.count(), to); i++) {
                        texts.add(text(piece, piece.entry(i - first)));
                    }
                    found.addAll(backwards ? 0 : found.size(), texts);
                    change(random);
                }
            }
            assertThat(found).isEqualTo(expected);
        }
    }

    private static String text(Collection of, long entry) {
        return Memory.toLatin1(of.name(entry), of.nameLength(entry));
    }

    private void change(SplittableRandom random) {
        int key = random.nextInt(12);
        String name = "key " + key;
        int type = Record.LIST + (random.nextInt(20) == 0 ? random.nextInt(4) : key % 4);
        if (random.nextInt(20) == 0) {
            store.delete(0, StoreFixture.bytes(name));
        }
        edit(name, type, of -> {
            for (int i = 0; i < 20; i++) {
                if (of.count() > 0 && random.nextInt(3) == 0) {
                    if (of.kind() == Kind.LIST) {
                        of.cut(random.nextInt(of.count()), 1);
                    } else {
                        long entry = of.random(random::nextLong);
                        of.remove(of.name(entry), of.nameLength(entry));
                    }
                } else {
                    add(of, random.nextInt(8_000));
                }
            }
        });
        store.locked(StoreFixture.bytes(name), (p, k) -> p.freeDiscarded(1));
    }

    private Map<String, List<String>> contents() {
        Map<String, List<String>> contents = new TreeMap<>();
        for (int p = 0; p < store.keyspace.partitions(); p++) {
            Partition partition = store.keyspace.partition(p);
            store.keyspace
                    .walks()
                    .forEach(
                            partition,
                            0,
                            NOW,
                            record -> contents.put(StoreFixture.name(record), texts(view.open(partition, record))));
        }
        return contents;
    }

    /** What a collection holds; only of a list the order counts. */
    private static List<String> texts(Collection of) {
        List<String> texts = new ArrayList<>();
        for (int i = of.next(0); i >= 0; i = of.next(i + 1)) {
            long entry = of.entry(i);
            String text = Memory.toLatin1(of.name(entry), of.nameLength(entry));
            texts.add(
                    switch (of.kind()) {
                        case HASH, STREAM, EXPIRING_HASH ->
                            text + "=" + Memory.toLatin1(of.value(entry), of.valueLength(entry));
                        case SORTED_SET -> text + " " + of.score(entry);
                        case LIST, SET -> text;
                    });
        }
        if (of.kind() != Kind.LIST) {
            Collections.sort(texts);
        }
        return texts;
    }

    /** The head names the root, which a longer element may replace by one that the snapshot cannot see. */
    @Test
    void replacingAnElementLeavesASnapshotItsHeadOfTheList() {
        fill("list", Record.LIST, 1_000);
        byte[] name = StoreFixture.bytes("list");
        long record = store.locked(name, (p, k) -> p.findDeadOrAlive(0, k));
        byte[] head = Record.valueToArray(record);
        store.keyspace.lockAll();
        Cut cut = new Cut(store.keyspace);
        store.keyspace.unlockAll();

        edit("list", Record.LIST, list -> list.replace(500, store.put(new byte[2_000]), 2_000));

        assertThat(Record.valueToArray(record)).isEqualTo(head);
        cut.abandon();
        store.keyspace.check();
    }
}
