package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.hashing.Key;
import dev.torc.values.Nodes;
import dev.torc.values.Space;
import org.jspecify.annotations.Nullable;

/**
 * The memory of a collection that is a key's value: the key's record, which is created with the first entry. If a
 * snapshot still has to save the record, it stays unchanged and the key gets another one.
 *
 * <p>The partition's lock guards this object from {@link #open} on.
 */
final class RecordSpace extends Space {
    /** Growing values of at least this many bytes get an eighth more room than they need. */
    private static final int ROOM_FROM = 512;

    /** A set that grows by a number gets up to so many bytes of room. Else every other number would move it. */
    private static final int ROOM_FOR_NUMBERS = 32;

    private final Key key;
    private Partition partition;
    private int db;
    private int type;
    private long nowMs;
    private long record;
    private boolean owned;
    private long fresh;

    /** Holds the collection's bytes while its record is compressed. */
    private @Nullable HashDraft draft;

    /** @param key the key whose record this object uses; it is set before {@link #open} */
    RecordSpace(Key key, Partition any) {
        this.key = key;
        this.partition = any;
    }

    /** @param found result of {@link Partition#find}, or 0 if there is no record */
    void open(Partition of, int inDb, int ofType, long found, long now) {
        partition = of;
        db = inDb;
        type = ofType;
        nowMs = now;
        record = found;
        owned = false;
        draft = null;
        base = 0;
        length = 0;
        if (record != 0) {
            point();
        }
    }

    /** Lets edits of the compressed record go to a copy of its plain bytes, until {@link #commit}. */
    void useDraft(HashDraft to, long plain) {
        base = to.open(record, plain);
        length = Record.stringLength(record);
        draft = to;
        owned = true;
    }

    /** Brings the record up to date with the edits of a draft. */
    void commit(boolean mayInflate) {
        if (draft != null) {
            record = draft.commit(
                    partition, partition.databases.indexForWriting(db), db, key, record, length, mayInflate);
        }
    }

    /** Ends the use of the record. */
    void close() {
        record = 0;
        length = 0;
    }

    private void point() {
        long layout = Record.layout(record);
        base = Record.valueAddress(record, layout);
        length = Record.valueLength(layout);
    }

    /** Returns the key's current record, or 0 if there is none. */
    long record() {
        return record;
    }

    @Override
    protected Nodes nodes() {
        return partition.collections.nodes();
    }

    private boolean isOwed() {
        return !owned && partition.databases.indexForWriting(db).isOwed(key.hash(), record);
    }

    @Override
    protected void own() {
        if (record != 0 && isOwed()) {
            long to = renew(length);
            Memory.copy(base, to, length);
            settle();
        }
        owned = true;
    }

    @Override
    protected boolean resizeInPlace(int newLength) {
        if (draft != null) {
            length = Math.min(length, newLength);
            return length == newLength;
        }
        if (record == 0 || isOwed()) {
            return false;
        }
        owned = true;
        long layout = Record.layout(record);
        long size = Record.footprint(record, layout) - length + newLength;
        long capacity = partition.heap.capacity(record);
        boolean wastes = capacity > 2 * size + ROOM_FROM;
        if (size > capacity || wastes || !Record.setValueLengthInPlace(record, layout, newLength)) {
            return false;
        }
        length = newLength;
        return true;
    }

    @Override
    protected void shorten(int newLength) {
        try {
            super.shorten(newLength);
        } catch (MemoryExhaustedException e) {
            Record.shortenValue(record, newLength); // the record keeps a chunk that is larger than it needs
            point();
        }
    }

    @Override
    protected long renew(long newLength) {
        if (newLength > Record.VALUE_MAX) {
            throw new MemoryExhaustedException(
                    "collection of " + newLength + " bytes (expected: at most " + Record.VALUE_MAX + ")");
        }
        int valueLength = (int) newLength;
        if (record == 0) {
            partition.reportExpired(db, key);
            fresh = partition.place(db, key, type, 0, valueLength, Record.NEVER, 0, nowMs);
        } else {
            long expireAtMs = Record.expireAtMs(record);
            int room = valueLength > length ? roomToGrow(valueLength) : 0;
            fresh = partition.allocateLike(record, valueLength, expireAtMs, room);
        }
        return Record.valueAddress(fresh);
    }

    private int roomToGrow(int newLength) {
        if (newLength >= ROOM_FROM) {
            return newLength / 8;
        }
        boolean growsByNumber = type == Record.SET && newLength - length <= 1 + Integer.BYTES;
        return growsByNumber ? Math.min(newLength / 4, ROOM_FOR_NUMBERS) : 0;
    }

    @Override
    protected void settle() {
        if (draft != null) {
            draft = null;
            partition.compressed().inflated(db, key.hash(), record, fresh);
        } else if (record != 0) {
            partition.replace(db, key.hash(), record, fresh);
        }
        record = fresh;
        owned = true;
        point();
    }
}
