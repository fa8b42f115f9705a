package dev.torc.store;

import dev.torc.memory.CheckedMode;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change.Cause;
import dev.torc.store.Change.Effect;
import dev.torc.store.hashing.Key;
import dev.torc.store.hashing.Slots;
import dev.torc.values.Collection;
import dev.torc.values.CollectionCursor;
import dev.torc.values.Operations;
import dev.torc.values.ShortScores;
import org.jspecify.annotations.Nullable;

/**
 * Reports the changes of one partition's keys to the keyspace's sink, key listeners and search indexes, and counts what
 * commands change. All reports reuse one {@link Change}. Without a sink, a report costs a null check.
 *
 * <p>The partition's lock guards this object. It is held while the sink receives a change.
 */
final class ChangeReporter {
    private final Keyspace keyspace;
    private final Partition partition;
    private final PartitionStats stats;
    private final SampledKeys sampled;
    private final Change change = new Change();

    /** Who makes the changes that commands report. */
    private Cause by = Cause.COMMAND;

    private boolean isLoad;

    /** Whether the record that is about to be reported replaces no live value. */
    private boolean wasAbsent;

    @Nullable KeyListener listener;

    @Nullable KeyListener observer;

    volatile @Nullable DeleteListener deleteListener;

    ChangeReporter(Keyspace keyspace, Partition partition, PartitionStats stats, SampledKeys sampled) {
        this.keyspace = keyspace;
        this.partition = partition;
        this.stats = stats;
        this.sampled = sampled;
    }

    /** Says that changes by commands have this cause from now on. */
    void by(Cause cause) {
        by = cause;
    }

    /** Says whether commands only store what a database had already. */
    void isLoad(boolean to) {
        isLoad = to;
    }

    boolean isByRegion() {
        return by == Cause.REGION;
    }

    private Cause actual(Cause cause) {
        return cause == Cause.COMMAND ? by : cause;
    }

    /** Reports that a key without a record gets one. */
    void added(int db, Key key) {
        wasAbsent = true;
        KeyListener to = observer;
        if (to != null) {
            to.added(db, key.address(), key.length());
        }
    }

    /** Reports that a key's record is being replaced. */
    void overwriting(boolean isExpired) {
        wasAbsent = isExpired;
    }

    /** Reports that a command wanted to read a key that does not exist. */
    void missed(int db, Key key) {
        KeyListener to = observer;
        if (to != null) {
            to.missed(db, key.address(), key.length());
        }
    }

    /** Reports to the observer that the first fields of a hash are about to be removed. */
    void fieldsExpiring(CollectionCursor hash, int count) {
        if (observer != null) {
            observer.fieldsExpiring(hash, count);
        }
    }

    /** Reports that a pattern has outdated its keys. */
    void matched(byte[] pattern) {
        if (observer != null) {
            observer.matched(pattern);
        }
    }

    /** Reports that {@code db} is about to be emptied ({@code by} is the same) or swapped with {@code by}. */
    void replacing(int db, int by) {
        DeleteListener deletes = deleteListener;
        if (deletes != null) {
            deletes.deletedSlots(db, 0, Slots.COUNT - 1);
            if (by != db) {
                deletes.deletedSlots(by, 0, Slots.COUNT - 1);
            }
        }
        if (listener != null) {
            listener.replacing(db, by);
        }
        if (observer != null) {
            observer.replacing(db, by);
        }
    }

    /** Reports that {@code db} was emptied or swapped with {@code by}. */
    void replaced(int db, int by) {
        if (listener != null) {
            listener.replaced(db, by);
        }
        if (observer != null) {
            observer.replaced(db, by);
        }
    }

    /** Counts a command's change and tells the key listeners. */
    private void count(int db, Key key) {
        wasAbsent = false;
        partition.changes++;
        partition.noteChange(db, key);
        tell(db, key.hash(), key.address(), key.length(), Cause.COMMAND);
    }

    private void tell(int db, long hash, long key, int length, Cause reason) {
        if (CheckedMode.ON) {
            keyspace.partitionOf(hash).assertHeld();
        }
        Cause cause = actual(reason);
        KeyListener to = listener;
        if (to != null) {
            to.changed(db, hash, key, length, cause);
        }
        KeyListener toAll = observer;
        if (toAll != null) {
            toAll.changed(db, hash, key, length, cause);
        }
        SecondaryIndexes indexes = keyspace.indexes();
        if (indexes != null && db == SecondaryIndexes.DB) {
            indexes.changed(partition, key, length, cause == Cause.EVICTED);
        }
    }

    /**
     * Reports that a command stored this record. The value's bytes are read from {@code value}, because the record's
     * own may not be written yet.
     */
    void set(int db, Key key, long record, long value, int valueLength) {
        sampled.stored(db, key.hash(), record, false);
        reportIfLarge(db, key, valueLength);
        reportSet(db, key, record, value, valueLength);
    }

    /** Reports a compressed value from a base snapshot. There is no sink while that is loaded. */
    void loaded(int db, Key key, long record) {
        sampled.stored(db, key.hash(), record, false);
        reportIfLarge(db, key, Record.stringLength(record));
        count(db, key);
    }

    /** Reports that a command stored a large collection, whose packed form lies at {@code value}. */
    void setLarge(int db, Key key, long record, long value, int valueLength) {
        sampled.stored(db, key.hash(), record, true);
        keyspace.reportLarge(db, key, LargeCollections.nodeBytes(record));
        reportSet(db, key, record, value, valueLength);
    }

    /** Reports a large collection each time it grows past one of eight steps per doubling, so that edits stay cheap. */
    void grew(int db, Key key, long bytesBefore, long bytes) {
        long step = Math.max(Long.highestOneBit(bytes), LargeValueListener.BYTES_MIN) / 8;
        if (bytesBefore < (bytes & -step)) {
            keyspace.reportLarge(db, key, bytes);
        }
    }

    private void reportIfLarge(int db, Key key, int bytes) {
        if (bytes >= LargeValueListener.BYTES_MIN) {
            keyspace.reportLarge(db, key, bytes);
        }
    }

    private void reportSet(int db, Key key, long record, long value, int valueLength) {
        boolean isNew = wasAbsent;
        count(db, key);
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            long layout = Record.layout(record);
            Change c = describe(Effect.SET, Cause.COMMAND, db, key.hash(), key.address(), key.length());
            c.type = Record.type(record);
            c.encoding = Record.effectEncoding(record);
            c.value = value;
            c.valueLength = valueLength;
            c.expireAtMs = Record.expireAtMs(record, layout);
            c.extension = Record.extension(record, layout);
            c.isFill = isNew && isCacheEntry(db, record);
            if (c.type == Record.SORTED_SET && ShortScores.areIn(value)) {
                reportWithDoubles(sink, c);
            } else {
                sink.changed(c);
            }
        }
    }

    private boolean isCacheEntry(int db, long record) {
        return KeyClass.of(record) == KeyClass.CACHE_ENTRY
                && db != keyspace.hidden()
                && !keyspace.memory().isSpared(record);
    }

    private static void reportWithDoubles(ChangeSink sink, Change sortedSet) {
        long value = sortedSet.value;
        sortedSet.valueLength += ShortScores.savedBytes(value);
        try (NativeBuffer widened = NativeBuffer.confined(sortedSet.valueLength)) {
            sortedSet.value = widened.address();
            ShortScores.widen(value, sortedSet.value);
            sink.changed(sortedSet);
        }
    }

    /** Reports that a command wrote bytes into a string. */
    void setRange(int db, Key key, int sizeBefore, int offset, long bytes, int length) {
        count(db, key);
        sampled.changed(db, key);
        reportIfLarge(db, key, offset + length);
        stats.partialWrites++;
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            Change c = describe(Effect.SET_RANGE, Cause.COMMAND, db, key.hash(), key.address(), key.length());
            c.value = bytes;
            c.valueLength = length;
            c.offset = offset;
            c.sizeBefore = sizeBefore;
            sink.changed(c);
        }
    }

    /** Reports that a command patched an opaque value. */
    void patch(int db, Key key, long record, int sizeBefore, long patch, int length) {
        count(db, key);
        sampled.changed(db, key);
        reportIfLarge(db, key, Record.stringLength(record));
        stats.partialWrites++;
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            Change c = describe(Effect.EDIT, Cause.COMMAND, db, key.hash(), key.address(), key.length());
            sink.changed(c.value(Record.type(record), 0, patch, length).sizeBefore(sizeBefore));
        }
    }

    /** Reports that a collection was changed: by a command, or because fields have expired. */
    void edit(int db, Key key, int type, int sizeBefore, Operations operations, Collection edited, Cause cause) {
        wasAbsent = false;
        if (cause == Cause.COMMAND) {
            partition.changes += edited.countedChanges();
            partition.noteChange(db, key);
        }
        if (edited.changesContents() || sizeBefore == Change.MISSING || edited.isEmpty()) {
            tell(db, key.hash(), key.address(), key.length(), cause);
        } else if (listener != null) {
            listener.detailsChanged(db, key.hash(), key.address(), key.length());
        }
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            if (operations.length() > Record.VALUE_MAX) {
                throw new IllegalStateException("operations of " + operations.length() + " bytes");
            }
            Change c = describe(Effect.EDIT, cause, db, key.hash(), key.address(), key.length());
            c.type = type;
            c.encoding = 0;
            c.sizeBefore = sizeBefore;
            c.value = operations.address();
            c.valueLength = (int) operations.length();
            sink.changed(c);
        }
    }

    /**
     * Reports that a command set or removed a record's expiry time.
     *
     * @param isExtended whether the record had an expiry time, and the new one is not earlier
     */
    void setExpiry(int db, Key key, long record, boolean isExtended) {
        count(db, key);
        sampled.changed(db, key);
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            Change c = describe(Effect.EXPIRE_AT, Cause.COMMAND, db, key.hash(), key.address(), key.length());
            c.expireAtMs = Record.expireAtMs(record);
            c.isFill = isExtended && isCacheEntry(db, record);
            sink.changed(c);
        }
    }

    /** Gives the sink a DELETE for a missing key, whose record is 0, or the expiry time that the key has already. */
    void unchanged(int db, Key key, long record) {
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            Effect effect = record == 0 ? Effect.DELETE : Effect.EXPIRE_AT;
            Change c = describe(effect, Cause.COMMAND, db, key.hash(), key.address(), key.length());
            c.expireAtMs = record == 0 ? Record.NEVER : Record.expireAtMs(record);
            sink.changed(c);
        }
    }

    /** Reports only to the sink that a key is missing, as its expiry. */
    void missing(int db, Key key) {
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            sink.changed(describe(Effect.DELETE, Cause.EXPIRED, db, key.hash(), key.address(), key.length()));
        }
    }

    /** Reports that a command gave a key this extension, or removed it by 0. */
    void setExtension(int db, Key key, long extension) {
        count(db, key);
        sampled.changed(db, key);
        reportExtension(db, key, extension, false);
    }

    /** Reports a key's extension only to the sink: the value is unchanged, so listeners need not know. */
    void number(int db, Key key, long extension) {
        reportExtension(db, key, extension, Extension.originOf(extension) != Origin.BUILT);
    }

    private void reportExtension(int db, Key key, long extension, boolean isFill) {
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            Change c = describe(Effect.EXTEND, Cause.COMMAND, db, key.hash(), key.address(), key.length());
            c.extension = extension;
            c.isFill = isFill;
            sink.changed(c);
        }
    }

    /**
     * Reports that a key is freed whose tag was invalidated. The sink has received the invalidation itself, so it gets
     * a DELETE only after {@link Keyspace#reportDeadKeys}.
     */
    void invalidated(int db, long hash, long record) {
        sampled.removed(db, hash, record, Cause.EXPIRED);
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        int length = Record.keyLength(layout);
        endedByTag(db, hash, key, length);
        ChangeSink sink = keyspace.sink();
        if (sink != null && keyspace.reportsDeadKeys()) {
            sink.changed(describe(Effect.DELETE, Cause.EXPIRED, db, hash, key, length));
        }
        tell(db, hash, key, length, Cause.EXPIRED);
    }

    /** Reports that a key has an invalidated tag, so that the values which clients load for it are out of date. */
    void endedByTag(int db, long hash, long key, int length) {
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            sink.foundInvalidated(hash);
        }
        DeleteListener deletes = deleteListener;
        if (deletes != null && db != keyspace.hidden()) {
            deletes.endedByTag(db, hash, key, length);
        }
        KeyListener to = listener;
        if (to != null) {
            to.outdated(db, hash, key, length);
        }
    }

    /** Reports that a key is about to be removed. */
    void delete(int db, long hash, long record, Cause cause) {
        sampled.removed(db, hash, record, cause);
        if (cause == Cause.COMMAND) {
            partition.changes++;
        }
        ChangeSink sink = keyspace.sink();
        if (sink != null
                || listener != null
                || observer != null
                || deleteListener != null
                || keyspace.indexes() != null) {
            long layout = Record.layout(record);
            long key = Record.keyAddress(record, layout);
            int length = Record.keyLength(layout);
            if (sink != null) {
                sink.changed(describe(Effect.DELETE, cause, db, hash, key, length));
            }
            if (cause == Cause.COMMAND || cause == Cause.REGION) {
                deleted(db, hash, key, length);
            }
            tell(db, hash, key, length, cause);
        }
    }

    /** Reports that a key's value is declared out of date. */
    void deleted(int db, long hash, long key, int length) {
        DeleteListener deletes = deleteListener;
        if (deletes != null && db != keyspace.hidden()) {
            deletes.deleted(db, hash, key, length);
        }
    }

    private Change describe(Effect effect, Cause cause, int db, long hash, long keyAddress, int keyLength) {
        Change c = change;
        c.effect = effect;
        c.cause = actual(cause);
        c.isLoad = isLoad;
        c.isFill = false;
        c.db = keyspace.outer(db);
        c.hash = hash;
        c.key = keyAddress;
        c.keyLength = keyLength;
        c.extension = 0;
        c.sizeBefore = Change.UNKNOWN;
        return c;
    }
}
