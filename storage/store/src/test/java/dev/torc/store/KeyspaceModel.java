package dev.torc.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.Memory;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.hashing.Key;
import dev.torc.tier.MemoryDrive;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A keyspace beside plain Java maps, and a second keyspace that only hears the first one's changes. Operations are
 * drawn from a source of numbers, so the same ones serve random runs and fuzzing. {@link #compare} checks all three
 * against each other, and their whole structure.
 */
final class KeyspaceModel implements AutoCloseable {
    /** Where the operations and their arguments come from. */
    interface Choice {
        /** A number from 0 to {@code bound - 1}. */
        int below(int bound);
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Entry(byte[] value, @Nullable CollectionModel elements, long expireAtMs) {
        Entry(byte[] value, long expireAtMs) {
            this(value, null, expireAtMs);
        }

        boolean isCollection() {
            return elements != null;
        }
    }

    static final int DATABASES = 3;
    private static final long START_MS = 1_700_000_000_000L;
    private static final int SEGMENT = 32 << 10;

    private final StoreFixture store = new StoreFixture(1);
    private final StoreFixture copy = new StoreFixture(2);
    private final List<Map<String, Entry>> maps = new ArrayList<>();
    private final Choice choice;
    private final SplittableRandom random = new SplittableRandom(3);
    private final int keys;
    private long now = START_MS;
    private long evicted;
    private long expired;
    private long scansCompleted;
    private final List<SsdTier> ssds = new ArrayList<>();

    // One SCAN that goes on while the rest happens: what must be met, and what was.
    private int scanDb;
    private long scanCursor;
    private final Set<String> staying = new HashSet<>();
    private final Set<String> met = new HashSet<>();

    /** @param keys names to choose from */
    KeyspaceModel(Choice choice, int keys) {
        this(choice, keys, false);
    }

    /** @param hasSsd whether values leave for an SSD, in both keyspaces */
    KeyspaceModel(Choice choice, int keys, boolean hasSsd) {
        if (hasSsd) {
            ssds.add(store.addSsd(new MemoryDrive(12 * SEGMENT, random), SEGMENT, () -> now));
            ssds.add(copy.addSsd(new MemoryDrive(8 << 20, random), SEGMENT, () -> now));
            copy.keyspace.hold(Keyspace.Hold.REPLICA, true);
        }
        this.choice = choice;
        this.keys = keys;
        for (int db = 0; db < DATABASES; db++) {
            maps.add(new HashMap<>());
        }
        store.keyspace.sink(this::changed);
    }

    /** Compresses all strings of both keyspaces, and lets the first one train. Returns how many it holds compressed. */
    long compress() {
        for (StoreFixture each : List.of(store, copy)) {
            if (each.keyspace.compression() == null) {
                each.keyspace.compressionStarter().prepare().mode(Compression.Mode.FORCED);
            }
        }
        Compression compression = store.keyspace.compressionStarter().prepare();
        while (compression.work(random::nextLong)) {
            compression.dictionaries().freeUnused();
        }
        return compression.stats().keys();
    }

    private void changed(Change change) {
        ChangeReplay.apply(copy.keyspace, change, new Key(), 0);
        switch (change.effect()) {
            case FLUSH, SWAP -> abandonScan();
            case DELETE -> deleted(change);
            case SET, EXPIRE_AT, SET_RANGE, EDIT -> {}
        }
    }

    private void deleted(Change change) {
        String name = Memory.toLatin1(change.key(), change.keyLength());
        if (change.db() == scanDb) {
            staying.remove(name);
        }
        if (change.cause() == Change.Cause.COMMAND) {
            return;
        }
        Entry entry = maps.get(change.db()).remove(name);
        if (change.cause() == Change.Cause.EXPIRED) {
            expired++;
            assertThat(entry == null || isDead(entry)).as("%s expired", name).isTrue();
        } else {
            evicted++;
            EvictionPolicy policy = store.keyspace.memory().evictionPolicy();
            assertThat(policy.evicts()).isTrue();
            assertThat(entry == null || !policy.volatileOnly() || entry.expireAtMs != Record.NEVER)
                    .as("%s evicted by %s", name, policy)
                    .isTrue();
        }
    }

    long evicted() {
        return evicted;
    }

    long expired() {
        return expired;
    }

    long scansCompleted() {
        return scansCompleted;
    }

    // ---- operations

    /** One operation, on the keyspace and on the maps. */
    void step() {
        now += choice.below(3);
        int db = choice.below(DATABASES);
        switch (choice.below(28)) {
            case 0, 1, 2, 3, 4, 5 -> set(db, keyName());
            case 6, 7, 8 -> get(db, keyName());
            case 9, 10, 11 -> delete(db, keyName());
            case 12, 13 -> setExpiry(db, keyName());
            case 14, 15, 16 -> setRange(db, keyName());
            case 17 -> setValue(db, keyName());
            case 18 -> copyTo(db, keyName());
            case 19, 20 -> scanOn();
            case 21 -> background();
            case 22 -> evict();
            case 23, 24, 25, 26 -> edit(db, keyName());
            default -> wholeDatabases(db);
        }
    }

    private void set(int db, String name) {
        byte[] value = value();
        long expiry = choice.below(3) == 0 ? now + choice.below(20_000) : Record.NEVER;
        store.set(db, StoreFixture.bytes(name), value, expiry, now);
        maps.get(db).put(name, new Entry(value, expiry));
    }

    private void get(int db, String name) {
        Entry known = live(db, name);
        store.locked(StoreFixture.bytes(name), (p, k) -> {
            long record = store.whole(p, db, k, p.find(db, k, now, Partition.Access.READ));
            assertThat(record != 0).as(name).isEqualTo(known != null);
            if (known != null) {
                assertSame(store, db, k, record, known);
            }
            return record;
        });
    }

    /** Whether a record has what an entry has. */
    private static void assertSame(StoreFixture fixture, int db, Key key, long record, Entry entry) {
        CollectionModel elements = entry.elements;
        if (elements == null) {
            assertThat(Record.type(record)).isEqualTo(Record.STRING);
            assertThat(fixture.string(db, key, record)).isEqualTo(entry.value);
        } else {
            assertThat(Record.type(record)).isEqualTo(elements.type);
            elements.assertEquals(new CollectionView().open(fixture.keyspace.partitionOf(key), record));
        }
    }

    /** A few changes to a collection, or very many. */
    private void edit(int db, String name) {
        Entry known = live(db, name);
        if (known != null && !known.isCollection()) {
            return;
        }
        CollectionModel elements =
                known == null || known.elements == null ? new CollectionModel(choice) : known.elements;
        int changes = choice.below(100) == 0 ? 1_000 : 1 + choice.below(5);
        store.locked(StoreFixture.bytes(name), (p, k) -> {
            long record = p.find(db, k, now, Partition.Access.WRITE);
            try (CollectionEditor editor = store.editor) {
                Collection real = editor.open(db, k, elements.type, record, now);
                for (int i = 0; i < changes; i++) {
                    elements.change(store, choice, real);
                }
            }
            return record;
        });
        if (elements.isEmpty()) {
            maps.get(db).remove(name);
            if (db == scanDb) {
                staying.remove(name); // the change that took the last element says that the key is gone
            }
        } else {
            maps.get(db).put(name, new Entry(new byte[0], elements, known == null ? Record.NEVER : known.expireAtMs));
        }
    }

    private void delete(int db, String name) {
        get(db, name); // so that a dead key counts as absent on both sides
        Entry known = maps.get(db).remove(name);
        assertThat(store.delete(db, StoreFixture.bytes(name))).isEqualTo(known != null);
    }

    private void setExpiry(int db, String name) {
        long expiry = choice.below(4) == 0 ? Record.NEVER : now - 5 + choice.below(50_000);
        Entry known = live(db, name);
        store.locked(StoreFixture.bytes(name), (p, k) -> {
            long record = p.find(db, k, now, Partition.Access.WRITE);
            assertThat(record != 0).isEqualTo(known != null);
            return record == 0 ? 0 : p.setExpiry(db, k, record, expiry);
        });
        if (known != null) {
            maps.get(db).put(name, new Entry(known.value, known.elements, expiry));
        }
    }

    private void setRange(int db, String name) {
        Entry known = live(db, name);
        if (known != null && known.isCollection()) {
            return;
        }
        byte[] old = known == null ? new byte[0] : known.value;
        byte[] piece = content(1 + choice.below(60));
        int offset = choice.below(2) == 0 ? old.length : choice.below(old.length + 100);
        store.locked(StoreFixture.bytes(name), (p, k) -> {
            long record = store.whole(p, db, k, p.find(db, k, now, Partition.Access.WRITE));
            return p.strings().setRange(db, k, record, offset, store.put(piece), piece.length, now);
        });
        byte[] value = Arrays.copyOf(old, Math.max(old.length, offset + piece.length));
        System.arraycopy(piece, 0, value, offset, piece.length);
        maps.get(db).put(name, new Entry(value, known == null ? Record.NEVER : known.expireAtMs));
    }

    /** As INCR does: another value, the same expiry. */
    private void setValue(int db, String name) {
        Entry known = live(db, name);
        if (known != null && known.isCollection()) {
            return;
        }
        byte[] value = content(choice.below(40));
        store.locked(StoreFixture.bytes(name), (p, k) -> {
            long record = store.whole(p, db, k, p.find(db, k, now, Partition.Access.WRITE));
            return record == 0 ? 0 : p.strings().setValue(db, k, record, Record.RAW, store.put(value), value.length);
        });
        if (known != null) {
            maps.get(db).put(name, new Entry(value, known.expireAtMs));
        }
    }

    /** As MOVE and COPY do: the value stands in another record of the same partition. */
    private void copyTo(int db, String name) {
        Entry known = live(db, name);
        if (known != null && known.isCollection()) {
            return;
        }
        int target = (db + 1) % DATABASES;
        store.locked(StoreFixture.bytes(name), (p, k) -> {
            long record = store.whole(p, db, k, p.find(db, k, now, Partition.Access.READ));
            if (record == 0) {
                return 0L;
            }
            if (Record.isCompressed(record)) {
                EntryMoves.copy(p, record, target, k, now);
                return record;
            }
            long layout = Record.layout(record);
            long value = Record.valueAddress(record, layout);
            long expireAtMs = Record.expireAtMs(record, layout);
            return p.set(target, k, Record.STRING, Record.RAW, value, Record.valueLength(layout), expireAtMs, now);
        });
        if (known != null) {
            maps.get(target).put(name, known);
        }
    }

    private void background() {
        int number = choice.below(16);
        int budget = 1 + choice.below(500);
        for (SsdTier tier : ssds) {
            for (int i = 0; i < 50 && tier.work(); i++) {}
        }
        store.keyspace.expireSome(number, now, budget);
        Partition partition = store.keyspace.partition(number);
        partition.lock();
        try {
            partition.memory().compact(budget);
            partition.freeDiscarded(1);
            partition.sweepAges(2, now);
        } finally {
            partition.unlock();
        }
    }

    /** Another limit and policy for a moment, and room made under them. */
    private void evict() {
        Keyspace keyspace = store.keyspace;
        EvictionPolicy[] policies = EvictionPolicy.values();
        keyspace.memory().evictionPolicy(policies[choice.below(policies.length)], 1 + choice.below(10), 10, 1, now);
        for (int p = 0; p < keyspace.partitions(); p++) {
            keyspace.partition(p).memory().publishNow(); // there are no other threads
        }
        keyspace.memory().maxmemory(Math.max(1, keyspace.memory().usedBytes() * (90 + choice.below(15)) / 100));
        int wanted = choice.below(2_000);
        long gone = evicted;
        boolean room = keyspace.memory().makeRoom(wanted, now, random::nextLong);
        keyspace.forEachPartition(partition -> partition.memory().publishNow());
        assertThat(!room
                        || evicted - gone >= 1_000
                        || !ssds.isEmpty()
                        || !keyspace.memory().isShortOf(wanted))
                .as("room for %d bytes", wanted)
                .isTrue();
        while (keyspace.memory().evictSome(500, now, random::nextLong)) {
            assertThat(keyspace.memory().isShortOf(0)).isTrue();
        }
        assertThat(!room || !keyspace.memory().isShortOf(0))
                .as("under the limit")
                .isTrue();
        keyspace.memory().maxmemory(0);
        if (!ssds.isEmpty()) {
            shrinkCopy();
        }
    }

    /** Lets the copy move values to its SSD. It may delete nothing by itself. */
    private void shrinkCopy() {
        KeyspaceMemory memory = copy.keyspace.memory();
        memory.evictionPolicy(EvictionPolicy.ALLKEYS_LRU, 5, 10, 1, now);
        memory.maxmemory(Math.max(1, memory.usedBytesNow() * 3 / 4));
        while (memory.evictSome(500, now, random::nextLong)) {}
        memory.maxmemory(0);
    }

    /** Returns how many values are on the SSDs only. */
    long offloaded() {
        return ssds.stream().mapToLong(SsdTier::keys).sum();
    }

    private void wholeDatabases(int db) {
        int draw = choice.below(256);
        if (draw == 0) {
            store.keyspace.lockAll();
            store.keyspace.flush(db);
            store.keyspace.unlockAll();
            maps.get(db).clear();
        } else if (draw < 3) {
            int other = choice.below(DATABASES);
            store.keyspace.lockAll();
            store.keyspace.swap(db, other);
            store.keyspace.unlockAll();
            Map<String, Entry> map = maps.get(db);
            maps.set(db, maps.get(other));
            maps.set(other, map);
        }
    }

    private void scanOn() {
        if (scanCursor == 0) {
            abandonScan();
            scanDb = choice.below(DATABASES);
            staying.addAll(maps.get(scanDb).keySet());
        }
        scanCursor = store.keyspace.walks().scan(scanDb, scanCursor, 1 + choice.below(keys / 8 + 1), now, record -> {
            String name = StoreFixture.name(record);
            assertThat(met.add(name) || !staying.contains(name))
                    .as("%s met twice", name)
                    .isTrue();
        });
        if (scanCursor == 0) {
            scansCompleted++;
            assertThat(met).containsAll(staying);
        }
    }

    private void abandonScan() {
        scanCursor = 0;
        staying.clear();
        met.clear();
    }

    // ---- arguments

    private boolean isDead(Entry entry) {
        return entry.expireAtMs != Record.NEVER && now > entry.expireAtMs;
    }

    private @Nullable Entry live(int db, String name) {
        Entry entry = maps.get(db).get(name);
        return entry == null || isDead(entry) ? null : entry;
    }

    private String keyName() {
        int n = choice.below(keys);
        return switch (n % 5) {
            case 0 -> "{one}" + n;
            case 1 -> "key:" + n;
            case 2 -> n + "a key that is longer than sixteen bytes";
            case 3 -> "x".repeat(n % 300) + n;
            default -> Integer.toString(n);
        };
    }

    private byte[] value() {
        int kind = choice.below(100);
        return content(choice.below(kind == 0 ? 70_000 : kind < 10 ? 3_000 : 150));
    }

    private byte[] content(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    // ---- comparison

    /** Checks the keyspaces' structure, and that they hold what the maps hold. */
    void compare() {
        store.keyspace.check();
        for (int db = 0; db < DATABASES; db++) {
            maps.get(db).values().removeIf(this::isDead);
            assertHolds(store, db, now);
        }
        for (int p = 0; p < store.keyspace.partitions(); p++) {
            store.keyspace.expireSome(p, now, Integer.MAX_VALUE);
        }
        copy.keyspace.check();
        for (int db = 0; db < DATABASES; db++) {
            assertThat(store.keyspace.size(db)).isEqualTo(maps.get(db).size());
            assertThat(copy.keyspace.size(db)).isEqualTo(maps.get(db).size());
            assertHolds(copy, db, Long.MIN_VALUE); // nothing expires there by itself
        }
    }

    private void assertHolds(StoreFixture fixture, int db, long nowMs) {
        Map<String, Entry> map = maps.get(db);
        Set<String> seen = new HashSet<>();
        long cursor = 0;
        do {
            cursor = fixture.keyspace.walks().scan(db, cursor, 7, nowMs, record -> {
                String name = StoreFixture.name(record);
                assertThat(seen.add(name)).as("%s twice", name).isTrue();
                Entry entry = map.get(name);
                assertThat(entry).as("%s", name).isNotNull();
                if (entry != null) {
                    Key key = fixture.key(StoreFixture.bytes(name));
                    assertSame(fixture, db, key, record, entry);
                    assertThat(Record.expireAtMs(record, Record.layout(record))).isEqualTo(entry.expireAtMs);
                }
            });
        } while (cursor != 0);
        assertThat(seen).hasSameSizeAs(map.keySet());
    }

    @Override
    public void close() {
        copy.close();
        store.close();
    }
}
