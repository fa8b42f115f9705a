package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;
import dev.torc.values.Collection;
import dev.torc.values.CollectionHead;
import dev.torc.values.Kind;
import dev.torc.values.Operations;
import dev.torc.values.opaque.Patch;
import dev.torc.values.stream.StreamCheck;

/**
 * Repeats in another keyspace the changes that a {@link ChangeSink} received.
 *
 * <p>The origin decides which keys live, and the copy never ends a key by itself. A change of a part of a value says
 * what the key held before ({@link Change#sizeBefore}), so it is never applied to another value or to none.
 */
public final class ChangeReplay {
    /** The time for look-ups: the origin has decided already which keys have expired. */
    private static final long NO_EXPIRY = Long.MIN_VALUE;

    private ChangeReplay() {}

    /**
     * Applies a change to a keyspace. Takes the necessary locks.
     *
     * @param change the change as another keyspace's sink received it; keys are hashed anew with this keyspace's seed
     * @param key object of the caller that this method uses
     * @throws DivergedValueException if the change does not fit the key's value
     */
    public static void apply(Keyspace keyspace, Change change, Key key, long nowMs) {
        if (change.effect() == Change.Effect.INVALIDATE && !InvalidatedTags.isOfAll(change)) {
            keyspace.invalidations().repeat(change, false, nowMs);
        } else if (isMark(change)) {
            keyspace.partition(0).runLocked(() -> applyLocked(keyspace, change, key, nowMs));
        } else if (concernsAllKeys(change)) {
            keyspace.runAllLocked(() -> applyLocked(keyspace, change, key, nowMs));
        } else {
            key.set(change.key(), change.keyLength(), keyspace.hasher());
            Partition partition = keyspace.partitionOf(key);
            partition.lock();
            try {
                repeat(partition, key, change, nowMs);
            } finally {
                partition.unlock();
            }
            keyspace.moveSurplus();
        }
    }

    private static boolean isMark(Change change) {
        return change.effect() == Change.Effect.NOTE
                && Memory.toLatin1(change.value(), Math.min(change.valueLength(), Notes.HEARD.length()))
                        .equals(Notes.HEARD);
    }

    /** Returns whether a change has no key. The locks of all partitions are always enough for it. */
    public static boolean concernsAllKeys(Change change) {
        return switch (change.effect()) {
            case FLUSH, SWAP, INVALIDATE, NOTE -> true;
            case SET, DELETE, EXPIRE_AT, SET_RANGE, EDIT, EXTEND -> false;
        };
    }

    /**
     * Applies a change to a keyspace. The caller has locked the key's partition, or all partitions. Several changes
     * that belong together can so be applied under the same locks.
     *
     * @throws DivergedValueException if the change does not fit the key's value
     */
    public static void applyLocked(Keyspace keyspace, Change change, Key key, long nowMs) {
        switch (change.effect()) {
            case FLUSH -> keyspace.flush(keyspace.inner(change.db()));
            case INVALIDATE -> keyspace.invalidations().repeat(change, true, nowMs);
            case SWAP -> keyspace.swap(change.db(), change.offset());
            case NOTE ->
                keyspace.note(change.db(), Memory.toLatin1(change.value(), change.valueLength()), change.number());
            case SET, DELETE, EXPIRE_AT, SET_RANGE, EDIT, EXTEND -> {
                key.set(change.key(), change.keyLength(), keyspace.hasher());
                repeat(keyspace.partitionOf(key), key, change, nowMs);
            }
        }
    }

    /**
     * Applies a change of a key that moves to this keyspace, whose own invalidations end the key too. A key that has
     * ended so stays missing until the origin stores it anew. The caller has locked the key's partition.
     *
     * @throws DivergedValueException if the change does not fit the key's value
     */
    public static void adoptLocked(Keyspace keyspace, Change change, Key key, long nowMs) {
        key.set(change.key(), change.keyLength(), keyspace.hasher());
        Partition partition = keyspace.partitionOf(key);
        if (change.sizeBefore() < 0 || partition.findDeadOrAlive(partition.keyspace.inner(change.db()), key) != 0) {
            applyToKey(partition, key, change, change.extension(), nowMs);
        }
    }

    private static void repeat(Partition partition, Key key, Change change, long nowMs) {
        WaitingPatterns patterns = partition.keyspace.patterns();
        if (patterns != null && change.effect() == Change.Effect.DELETE && change.cause() == Change.Cause.EXPIRED) {
            int db = partition.keyspace.inner(change.db());
            if (partition.findDeadOrAlive(db, key) == 0) {
                patterns.wasMissing(db, key);
            }
        }
        if (hasEndedOnlyHere(partition, key, change)) {
            return;
        }
        long extension = partition.extensions().checked(change.extension());
        long covering = partition.tags().ending(extension);
        if (covering == 0) {
            applyToKey(partition, key, change, extension, nowMs);
            return;
        }
        // The origin has forgotten this invalidation, so the key lives. Otherwise the origin's DELETE follows.
        try (NativeBuffer living = NativeBuffer.confined(Extension.BYTES_MAX)) {
            Extension retagged = new Extension().read(extension);
            retagged.retag(covering);
            applyToKey(partition, key, change, retagged.write(living.address()), nowMs);
        }
    }

    /**
     * Returns whether a change builds on a value that is missing here, because an invalidation holds that a wrong
     * number made useless at the origin.
     */
    private static boolean hasEndedOnlyHere(Partition partition, Key key, Change change) {
        return partition.keyspace.invalidations().mayEndMoreThanOrigin()
                && (change.effect() == Change.Effect.EDIT || change.effect() == Change.Effect.SET_RANGE)
                && change.sizeBefore() >= 0
                && partition.find(partition.keyspace.inner(change.db()), key, NO_EXPIRY, Partition.Access.PEEK) == 0;
    }

    private static void applyToKey(Partition partition, Key key, Change change, long extension, long nowMs) {
        partition.extensions().isRepeating(true);
        try {
            make(partition, key, change, extension, nowMs);
        } finally {
            partition.extensions().isRepeating(false);
        }
    }

    private static void make(Partition partition, Key key, Change change, long extension, long nowMs) {
        int db = partition.keyspace.inner(change.db());
        switch (change.effect()) {
            case SET -> {
                if (change.trailer() != 0) {
                    partition.reporter.loaded(db, key, partition.compressed().load(db, key, change, extension, nowMs));
                    partition.extensions().deleteIfInvalidated(db, key, extension);
                } else {
                    requireValue(change);
                    partition.set(db, key, change, withAssumedOrigin(change, extension), nowMs);
                }
                AccessHistory.restore(partition, db, key, change.history(), nowMs);
            }
            case DELETE -> {
                partition.sampled.removed(db, key.hash(), 0, change.cause()); // only the origin knows the cause
                partition.delete(db, key);
            }
            case EXPIRE_AT -> {
                long record = partition.find(db, key, NO_EXPIRY, Partition.Access.PEEK);
                if (record != 0) {
                    partition.setExpiry(db, key, record, change.expireAtMs());
                }
            }
            case EXTEND -> {
                long record = partition.find(db, key, NO_EXPIRY, Partition.Access.PEEK);
                if (record != 0) {
                    partition.extensions().set(db, key, record, extension);
                }
            }
            case SET_RANGE -> setRange(partition, db, key, change, nowMs);
            case EDIT -> {
                if (Record.isOpaqueType(change.type())) {
                    patch(partition, db, key, change);
                } else {
                    edit(partition, db, key, change, nowMs);
                }
            }
            case FLUSH, SWAP, INVALIDATE, NOTE -> throw new IllegalArgumentException("not a change of a key");
        }
    }

    /** A raw string is no counter, even if memcached's append has left only digits in it. */
    private static long withAssumedOrigin(Change set, long extension) {
        long expireAtMs = set.encoding() == Record.RAW ? 0 : set.expireAtMs();
        return set.type() == Record.STRING && set.encoding() != Record.KNOWN_ORIGIN && set.db() != Keyspace.HIDDEN
                ? Origin.assume(extension, set.value(), set.valueLength(), expireAtMs)
                : extension;
    }

    private static void requireValue(Change change) {
        int type = change.type();
        if (type < Record.STRING || type > Record.LAST_OPAQUE) {
            throw new DivergedValueException("type " + type + " (expected: one that this version knows)");
        }
        if (Record.isOpaqueType(type) && !change.beginsWithItsType()) {
            throw new DivergedValueException("value of type " + type + " (expected: one that begins with this number)");
        }
        if (Record.isCollectionType(type)
                && !CollectionHead.isPacked(Kind.of(type), change.value(), change.valueLength())) {
            throw new DivergedValueException("value of " + change.valueLength() + " bytes (expected: a collection)");
        }
    }

    /** Returns the record whose value a change builds on, or 0. Deletes a key that the origin did not have. */
    private static long recordToChange(Partition partition, int db, Key key, Change change) {
        long record = partition.find(db, key, NO_EXPIRY, Partition.Access.PEEK);
        if (record != 0 && change.sizeBefore() == Change.MISSING) {
            partition.delete(db, key);
            return 0;
        }
        partition.compressed().changing(key.hash(), record);
        return record;
    }

    private static void setRange(Partition partition, int db, Key key, Change change, long nowMs) {
        if (change.offset() < 0 || (long) change.offset() + change.valueLength() > Record.VALUE_MAX) {
            throw new DivergedValueException(
                    "offset " + change.offset() + " (expected: within " + Record.VALUE_MAX + ")");
        }
        if (!partition.hasValue(db, key) && change.sizeBefore() != Change.MISSING) {
            return; // the SSD has lost the value, so the key counts as missing
        }
        long record = recordToChange(partition, db, key, change);
        requireType(record, Record.STRING);
        change.requireSizeBefore(record == 0 ? Change.MISSING : Record.stringLength(record));
        partition.strings().setRange(db, key, record, change.offset(), change.value(), change.valueLength(), nowMs);
    }

    private static void patch(Partition partition, int db, Key key, Change change) {
        if (!partition.hasValue(db, key)) {
            return; // the SSD has lost the value, so the key counts as missing
        }
        long record = partition.find(db, key, NO_EXPIRY, Partition.Access.PEEK);
        requireType(record, change.type());
        change.requireSizeBefore(record == 0 ? Change.MISSING : Record.stringLength(record));
        if (record == 0 || Patch.valueLength(change.value()) < Record.stringLength(record)) {
            throw new DivergedValueException("a patch for " + Patch.valueLength(change.value())
                    + " bytes (expected: a value of at most this length)");
        }
        partition.compressed().changing(key.hash(), record);
        partition.strings().patch(db, key, record, change.value(), change.valueLength());
    }

    private static void edit(Partition partition, int db, Key key, Change change, long nowMs) {
        long record = recordToChange(partition, db, key, change);
        boolean isOfHash = change.type() == Record.HASH || change.type() == Record.EXPIRING_HASH;
        if (record != 0
                && Record.type(record) != change.type()
                && isOfHash
                && Record.plainType(record) == Record.HASH) {
            record = convertHash(partition, db, key, record, change.type(), nowMs);
        }
        requireType(record, change.type());
        if (record == 0 && change.sizeBefore() == Change.UNKNOWN && removesExpiredFields(change)) {
            return; // earlier versions did that in invalidated hashes too
        }
        try (CollectionEditor editor = partition.replayed()) {
            Collection collection = editor.open(db, key, change.type(), record, nowMs);
            change.requireSizeBefore(record == 0 ? Change.MISSING : collection.count());
            Operations.apply(collection, change.value(), change.valueLength());
            boolean mayLack = record == 0 && change.sizeBefore() == Change.UNKNOWN;
            if (mayLack && change.type() == Record.STREAM && !StreamCheck.hasFacts(collection)) {
                throw new DivergedValueException("no key (expected: a stream)");
            }
        } catch (IllegalArgumentException e) {
            throw new DivergedValueException(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Converts a hash into one whose fields may expire, or back, and returns its record. Files store a hash without
     * such fields as a plain one, so after a restart a server and its journal or replicas may disagree about its type.
     */
    static long convertHash(Partition partition, int db, Key key, long record, int type, long nowMs) {
        try (CollectionBuffer buffer = new CollectionBuffer(partition.keyspace)) {
            Collection converted = buffer.begin(type);
            converted.putAll(new CollectionView().open(partition, record));
            partition.replaceCollection(db, key, record, Record.encoding(record), converted, nowMs);
        }
        return partition.find(db, key, NO_EXPIRY, Partition.Access.PEEK);
    }

    private static boolean removesExpiredFields(Change change) {
        return change.type() == Record.EXPIRING_HASH
                && !Operations.forEachName(Kind.EXPIRING_HASH, change.value(), change.valueLength(), _ -> {});
    }

    private static void requireType(long record, int type) {
        if (record != 0 && Record.type(record) != type) {
            throw new DivergedValueException(
                    "type " + Record.type(record) + " (expected: " + type + ", as the change has it)");
        }
    }
}
