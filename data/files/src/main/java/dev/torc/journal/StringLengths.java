package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;

/**
 * Applies changes to a keyspace that keeps of each string only its length, in four bytes. That is enough to find
 * misfits, and needs little memory even for data that fills an SSD.
 */
public final class StringLengths implements Replay.Applier {
    private final Keyspace keyspace;

    public StringLengths(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    @Override
    public void apply(Change change, Key key, long nowMs) {
        boolean isWhole = change.effect() == Change.Effect.SET && change.type() == Record.STRING;
        boolean isRange = change.effect() == Change.Effect.SET_RANGE
                && change.offset() >= 0
                && (long) change.offset() + change.valueLength() <= Record.VALUE_MAX;
        if (!isWhole && !isRange) {
            ChangeReplay.apply(keyspace, change, key, nowMs);
            return;
        }
        int length = change.valueLength();
        if (isRange) {
            int before = change.sizeBefore() == Change.MISSING ? Change.MISSING : length(change, key);
            change.requireSizeBefore(before);
            length = Math.max(before, change.offset() + length);
            change.offset(0).sizeBefore(before == Change.MISSING ? before : Integer.BYTES);
        }
        try (NativeBuffer value = NativeBuffer.confined(Integer.BYTES)) {
            Memory.putInt(value.address(), length);
            change.value(change.type(), Record.RAW, value.address(), Integer.BYTES);
            ChangeReplay.apply(keyspace, change, key, nowMs);
        }
    }

    /** Returns the length of a key's string, {@link Change#MISSING}, or 0 for another type. */
    private int length(Change change, Key key) {
        Partition partition = keyspace.partitionOf(key.set(change.key(), change.keyLength(), keyspace.hasher()));
        partition.lock();
        try {
            long record = partition.findDeadOrAlive(keyspace.inner(change.db()), key);
            if (record == 0) {
                return Change.MISSING;
            }
            boolean isString = Record.type(record) == Record.STRING;
            return isString ? Memory.getInt(Record.valueAddress(record, Record.layout(record))) : 0;
        } finally {
            partition.unlock();
        }
    }
}
