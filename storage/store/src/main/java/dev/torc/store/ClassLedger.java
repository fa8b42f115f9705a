package dev.torc.store;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.Memory;
import dev.torc.store.KeyspaceMemory.KeyFilter;
import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.eviction.Evictor;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts a partition's keys and bytes by {@link KeyClass}, exactly, for {@link EvictionPolicy#VOLATILE_CACHE}. Spared
 * keys count as state. Under that policy the ledger also keeps each slot's {@link Evictor#VOLATILE_BIT} set for cache
 * entries only, so that eviction finds them without reading other records.
 *
 * <p>Under other policies nothing is counted, except in checked mode, where every test verifies the counts. The
 * {@link LargestKeys} are tracked under every policy.
 *
 * <p>Guarded by the partition's lock. Other threads may read {@link #total} and get slightly stale values.
 */
final class ClassLedger {
    /** An entry's average share of the index, which is about 80% full. */
    static final int INDEX_BYTES = 10;

    final ClassCounts total = new ClassCounts();
    final LargestKeys largest = new LargestKeys();

    private final Partition partition;
    private boolean keepsState;
    private boolean isCounting = CheckedMode.ON;

    /** The filter that the counts are based on. The keyspace's own changes without this partition's lock. */
    private @Nullable KeyFilter spared;

    private long publishedShortLivedBytes;
    private long publishedStateBytes;

    ClassLedger(Partition partition) {
        this.partition = partition;
    }

    /** Follows a change of the policy or the spared keys. If classes or slot bits change, visits every entry. */
    void configure(boolean nowKeepsState, @Nullable KeyFilter nowSpared) {
        boolean isAffected = nowKeepsState != keepsState || isCounting && !Objects.equals(nowSpared, spared);
        keepsState = nowKeepsState;
        isCounting = keepsState || CheckedMode.ON;
        spared = nowSpared;
        if (!isAffected) {
            return;
        }
        total.clear();
        for (int db = 0; db < partition.keyspace.hidden(); db++) {
            if (partition.index(db) instanceof Index index) {
                recount(db, index);
            }
        }
    }

    private void recount(int db, Index index) {
        index.classes.clear();
        index.forEachSegment(segment -> {
            index.readAhead(segment);
            Segment.forEachSlot(segment, slot -> {
                long record = Index.recordAt(slot);
                KeyClass keyClass = of(db, record);
                if (keyClass != null) {
                    count(db, keyClass, 1, bytes(record));
                }
                mark(slot, keyClass);
            });
        });
    }

    /** Returns the class that a record counts in, or null if it is not counted. */
    @Nullable KeyClass of(int db, long record) {
        if (!isCounting || db == partition.keyspace.hidden()) {
            return null;
        }
        if (spared != null) {
            long layout = Record.layout(record);
            if (spared.has(Record.keyAddress(record, layout), Record.keyLength(layout))) {
                return KeyClass.STATE;
            }
        }
        return KeyClass.of(record);
    }

    /** Returns the value of {@link Evictor#VOLATILE_BIT} for a record and the result of {@link #of}. */
    boolean isVolatile(long record, @Nullable KeyClass keyClass) {
        return keepsState ? keyClass == KeyClass.CACHE_ENTRY : Record.hasExpiry(record);
    }

    /** Sets a slot's {@link Evictor#VOLATILE_BIT}, given the result of {@link #of} for its record. */
    void mark(long slot, @Nullable KeyClass keyClass) {
        long value = Memory.getLong(slot);
        boolean isVolatile = isVolatile(Index.record(value), keyClass);
        Index.setState(slot, value, Evictor.withVolatile(Index.state(value), isVolatile));
    }

    /** Returns the bytes that an entry counts with. */
    long bytes(long record) {
        return recordBytes(record) + LargeCollections.nodeBytes(record);
    }

    private long recordBytes(long record) {
        return partition.heap.capacity(record) + INDEX_BYTES;
    }

    /** Whether a record is far too short for the {@link LargestKeys}. Unlike its capacity, that is in its header. */
    private static boolean isShort(long record) {
        return Record.size(Record.layout(record)) < LargestKeys.MIN_BYTES / 4;
    }

    // ---- changes

    /** Counts a new record, whose value need not be written yet. Its nodes follow with {@link #resized}. */
    void added(int db, long record, @Nullable KeyClass keyClass) {
        if (keyClass == null && isShort(record)) {
            return;
        }
        long bytes = recordBytes(record);
        if (keyClass != null) {
            count(db, keyClass, 1, bytes);
        }
        noteSize(db, record, bytes);
    }

    /** Subtracts an entry, with its nodes, before it is removed or overwritten. */
    void removing(int db, long record) {
        KeyClass keyClass = of(db, record);
        if (keyClass == null && isShort(record) && !LargeCollections.isLarge(record)) {
            return;
        }
        long bytes = bytes(record);
        if (keyClass != null) {
            count(db, keyClass, -1, -bytes);
        }
        if (bytes >= LargestKeys.MIN_BYTES) {
            largest.note(db, partition.hashOf(record), 0);
        }
    }

    /** Counts a change in the size of an entry's nodes or chunk. */
    void resized(int db, long record, long moreBytes) {
        if (moreBytes != 0) {
            if (of(db, record) instanceof KeyClass keyClass) {
                count(db, keyClass, 0, moreBytes);
            }
            noteSize(db, record, bytes(record));
        }
    }

    /**
     * Makes a slot point to another record of the same key, and releases the old one. The new record takes over the
     * nodes, unless it is compressed.
     */
    void replace(int db, long slot, long by) {
        long old = Index.recordAt(slot);
        KeyClass before = of(db, old);
        if (before != null) {
            long oldBytes = Record.isCompressed(by) ? bytes(old) : recordBytes(old);
            count(db, before, 0, recordBytes(by) - oldBytes);
        }
        if (!LargeCollections.isLarge(old)) {
            noteSize(db, by, recordBytes(by));
        }
        partition.databases.indexForWriting(db).replaceRecord(slot, by);
        reclassify(db, by, before);
    }

    /**
     * Follows a change of a record's expiry time or extension.
     *
     * @param before the result of {@link #of} before the change
     */
    void reclassify(int db, long record, @Nullable KeyClass before) {
        if (before != null && of(db, record) instanceof KeyClass after && after != before) {
            long bytes = bytes(record);
            count(db, before, -1, -bytes);
            count(db, after, 1, bytes);
            mark(partition.databases.indexForWriting(db).locateRecord(partition.hashOf(record), record), after);
            partition.memory().publish();
        }
    }

    /** Subtracts a database that was emptied. */
    void discarded(int db, Index index) {
        total.add(index.classes, -1);
        largest.discard(db);
    }

    private void count(int db, KeyClass keyClass, int keys, long bytes) {
        partition.databases.indexForWriting(db).classes.add(keyClass, keys, bytes);
        total.add(keyClass, keys, bytes);
    }

    private void noteSize(int db, long record, long bytes) {
        if (bytes >= LargestKeys.MIN_BYTES && db != partition.keyspace.hidden()) {
            largest.note(db, partition.hashOf(record), bytes);
        }
    }

    // ---- the keyspace's totals

    boolean keepsState() {
        return keepsState;
    }

    /** Returns the number of keys that the policy keeps as state. TinyLFU's tables and clocks do not count them. */
    long keptKeys() {
        return keepsState ? total.keys(KeyClass.STATE) : 0;
    }

    /** Whether so many bytes have moved between classes since {@link #published}, perhaps at a constant sum. */
    boolean hasShifted(long bytes) {
        return keepsState
                && Math.abs(total.bytes(KeyClass.SHORT_LIVED) - publishedShortLivedBytes)
                                + Math.abs(total.bytes(KeyClass.STATE) - publishedStateBytes)
                        > bytes;
    }

    void published() {
        publishedShortLivedBytes = total.bytes(KeyClass.SHORT_LIVED);
        publishedStateBytes = total.bytes(KeyClass.STATE);
    }

    /** Compares the counts and slot bits with the records. Throws AssertionError if they differ. */
    void check() {
        ClassCounts sum = new ClassCounts();
        for (int db = 0; db < partition.keyspace.hidden(); db++) {
            if (partition.index(db) instanceof Index index) {
                index.classes.check(walk(db, index));
                sum.add(index.classes, 1);
            }
        }
        total.check(sum);
    }

    private ClassCounts walk(int db, Index index) {
        ClassCounts found = new ClassCounts();
        index.forEachSlot(slot -> {
            long record = Index.recordAt(slot);
            KeyClass keyClass = of(db, record);
            if (keyClass != null) {
                found.add(keyClass, 1, bytes(record));
            }
            if (Evictor.isVolatile(Index.state(Memory.getLong(slot))) != isVolatile(record, keyClass)) {
                throw new AssertionError("wrong volatile bit for a key of class " + keyClass + " in db " + db);
            }
        });
        return found;
    }
}
