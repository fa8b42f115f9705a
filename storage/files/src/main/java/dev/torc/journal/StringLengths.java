package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.opaque.OpaqueBuffer;
import dev.torc.values.opaque.OpaqueBytes;
import dev.torc.values.opaque.Patch;

/**
 * Applies changes to a keyspace that keeps of each string and opaque value only its length, in four bytes. That is
 * enough to find misfits, and needs little memory even for data that fills an SSD.
 */
public final class StringLengths implements Replay.Applier {
    /** What is kept of an opaque value: its type's number and its length. */
    private static final int OPAQUE_BYTES = OpaqueBytes.BODY + Integer.BYTES;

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
        boolean isOpaque = Record.isOpaqueType(change.type())
                && (change.effect() == Change.Effect.EDIT || change.beginsWithItsType());
        if (isOpaque) {
            applyOpaque(change, key, nowMs);
        } else if (isWhole || isRange) {
            applyString(change, key, nowMs);
        } else {
            ChangeReplay.apply(keyspace, change, key, nowMs);
        }
    }

    private void applyString(Change change, Key key, long nowMs) {
        int length = change.valueLength();
        if (change.effect() == Change.Effect.SET_RANGE) {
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

    private void applyOpaque(Change change, Key key, long nowMs) {
        try (OpaqueBuffer value = new OpaqueBuffer(keyspace.pages());
                Patch patch = new Patch(keyspace.pages())) {
            if (change.effect() == Change.Effect.SET) {
                value.begin(change.type()).addInt(change.valueLength());
                change.value(change.type(), 0, value.address(0, OPAQUE_BYTES), OPAQUE_BYTES);
            } else {
                int before = length(change, key);
                change.requireSizeBefore(before);
                int length = Patch.valueLength(change.value());
                if (length < before) {
                    throw new DivergedValueException(
                            "a patch for " + length + " bytes (expected: at least " + before + ")");
                }
                patch.begin(OPAQUE_BYTES).putInt(OpaqueBytes.BODY, length);
                change.value(change.type(), 0, patch.address(), patch.length()).sizeBefore(OPAQUE_BYTES);
            }
            ChangeReplay.apply(keyspace, change, key, nowMs);
        }
    }

    /** Returns the length that is kept for a key, {@link Change#MISSING}, or 0 for a collection. */
    private int length(Change change, Key key) {
        Partition partition = keyspace.partitionOf(key.set(change.key(), change.keyLength(), keyspace.hasher()));
        return partition.callLocked(() -> {
            long record = partition.findDeadOrAlive(keyspace.inner(change.db()), key);
            if (record == 0) {
                return Change.MISSING;
            }
            long end = record + Record.size(Record.layout(record));
            return Record.hasCollection(record) ? 0 : Memory.getInt(end - Integer.BYTES);
        });
    }
}
