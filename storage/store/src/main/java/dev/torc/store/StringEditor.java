package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.store.hashing.Key;
import dev.torc.values.opaque.Patch;

/**
 * Changes strings and opaque values in place if their chunks allow it. APPEND and SETRANGE write into a string, INCR
 * and similar commands replace its value. If a snapshot or a reply still needs the record, it stays unchanged and the
 * key gets another one.
 *
 * <p>Guarded by the partition's lock. Records passed to these methods must come from a {@link Partition#find} under the
 * same lock.
 */
public final class StringEditor {
    /** Maximum number of surplus bytes that a growing string gets for later appends. */
    public static final int APPEND_ROOM_MAX = 1 << 20;

    private final Partition partition;

    StringEditor(Partition partition) {
        this.partition = partition;
    }

    /**
     * Returns the surplus bytes for a string that outgrows its chunk: a quarter of the new length, up to
     * {@link #APPEND_ROOM_MAX}.
     */
    public static int appendRoom(long newLength) {
        return (int) Math.min(newLength / 4, APPEND_ROOM_MAX);
    }

    /**
     * Writes bytes into a string, which becomes raw. Zero bytes fill any gap before them. A missing key counts as an
     * empty string.
     *
     * @param record result of {@link Partition#find}, or 0 for a missing key
     * @param offset position of the first byte; {@code offset + length} must be at most {@link Record#VALUE_MAX}
     * @return the record
     */
    public long setRange(int db, Key key, long record, int offset, long bytes, int length, long nowMs) {
        return setRange(db, key, record, offset, bytes, length, Origin.PLAIN, nowMs);
    }

    /** Like the other {@code setRange}, but a missing key is created with an origin. */
    public long setRange(int db, Key key, long record, int offset, long bytes, int length, Origin origin, long nowMs) {
        long extension = record == 0 ? origin.extension() : 0;
        long target;
        int oldLength = 0;
        if (record == 0) {
            partition.reportExpired(db, key);
            target = partition.place(
                    db, key, Record.STRING, Record.RAW, offset + length, Record.NEVER, extension, nowMs);
        } else {
            oldLength = Record.stringLength(record);
            target =
                    own(db, key, partition.compressed().inflate(db, key, record), Math.max(oldLength, offset + length));
            Record.setEncoding(target, Record.RAW);
        }
        long value = Record.valueAddress(target);
        if (offset > oldLength) {
            Memory.fill(value + oldLength, offset - oldLength, 0);
        }
        Memory.copy(bytes, value + offset, length);
        Extension.forgetUnique(Record.extension(target));
        partition.compressed().written(db, key.hash(), target);
        partition.reporter.setRange(db, key, record == 0 ? Change.MISSING : oldLength, offset, bytes, length);
        if (extension != 0) {
            partition.reporter.number(db, key, extension);
        }
        return target;
    }

    /**
     * Applies a {@link Patch} to an opaque value.
     *
     * @param record result of {@link Partition#find}, not 0
     * @param patch address of a well-formed patch that does not shorten the value
     * @return the record
     */
    public long patch(int db, Key key, long record, long patch, int length) {
        int oldLength = Record.stringLength(record);
        int newLength = Patch.valueLength(patch);
        long target = own(db, key, partition.compressed().inflate(db, key, record), newLength);
        long value = Record.valueAddress(target);
        Memory.fill(value + oldLength, newLength - oldLength, 0);
        Patch.apply(patch, length, value);
        partition.compressed().written(db, key.hash(), target);
        partition.reporter.patch(db, key, target, oldLength, patch, length);
        return target;
    }

    /**
     * Returns a record that may be changed in place, with a value of at least the old length. It is the old record or a
     * copy. Additional bytes are undefined.
     */
    private long own(int db, Key key, long record, int newLength) {
        long layout = Record.layout(record);
        boolean grows = newLength > Record.valueLength(layout);
        if (!mustStay(db, key, record)) {
            Record.forgetSsd(record);
            if (!grows || resizeInPlace(record, layout, newLength)) {
                return record;
            }
        }
        long expireAtMs = Record.expireAtMs(record, layout);
        return partition.rewrite(db, key, record, newLength, expireAtMs, grows ? appendRoom(newLength) : 0);
    }

    /**
     * Replaces a string's value and keeps its expiry time. For values computed from the old one, whose
     * {@link Partition#find} has counted the use. Works in place if the chunk allows it, and needs no second look-up.
     *
     * @param found result of {@link Partition#find}, not 0
     * @param value address of the value's bytes, which must not lie in this key's own record
     * @return the record
     */
    public long setValue(int db, Key key, long found, int encoding, long value, int valueLength) {
        long record = partition.compressed().inflate(db, key, found);

        boolean mustStay = mustStay(db, key, record);
        if (!mustStay) {
            Record.forgetSsd(record);
        }
        long layout = Record.layout(record);
        long target = record;
        if (mustStay || Record.valueLength(layout) != valueLength) {
            long expireAtMs = Record.expireAtMs(record, layout);
            long extension = Record.extension(record, layout);
            long size = Record.sizeFor(key.length(), valueLength, expireAtMs) + Extension.length(extension);
            if (mustStay
                    || Heap.roundUp(size) != partition.heap.capacity(record)
                    || !resizeInPlace(record, layout, valueLength)) {
                target = partition.allocateLike(record, valueLength, expireAtMs, 0);
                partition.replace(db, key.hash(), record, target);
            }
        }
        Record.setEncoding(target, encoding);
        long targetLayout = Record.layout(target);
        Memory.copy(value, Record.valueAddress(target, targetLayout), valueLength);
        Extension.forgetUnique(Record.extension(target, targetLayout));
        partition.compressed().written(db, key.hash(), target);
        partition.reporter.set(db, key, target, Record.valueAddress(target, targetLayout), valueLength);
        return target;
    }

    private boolean mustStay(int db, Key key, long record) {
        return Record.isLent(record) || partition.databases.indexForWriting(db).isOwed(key.hash(), record);
    }

    /**
     * Changes the value's length if header and chunk allow it. Returns false if the record must be written anew. The
     * record's own header counts: it may have an expiry field that a new record of that size would not have.
     */
    private boolean resizeInPlace(long record, long layout, int valueLength) {
        long size = Record.footprint(record, layout) - Record.valueLength(layout) + valueLength;
        return size <= partition.heap.capacity(record) && Record.setValueLengthInPlace(record, layout, valueLength);
    }
}
