package dev.torc.store;

import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change.Cause;
import dev.torc.store.compression.Overlay;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import dev.torc.values.Kind;

/**
 * Frees fields of hashes whose time has passed. In an {@linkplain Kind#EXPIRING_HASH expiring hash} they come first, so
 * only the first field has to be looked at, and what has expired is cut off at once.
 *
 * <p>Guarded by the partition's lock.
 */
final class FieldExpiry {
    /** The number of fields that can be removed within a few milliseconds. */
    private static final int FIELDS_MAX = 10_000;

    private static final int RETRY_MS = 100;

    private final Partition partition;
    private final CollectionView view = new CollectionView();
    private final Key key = new Key();

    FieldExpiry(Partition partition) {
        this.partition = partition;
    }

    /** When the first field of a hash expires, Unix milliseconds; {@link Long#MAX_VALUE}: none does. */
    static long earliestMs(Collection hash) {
        return (long) hash.score(hash.entry(0));
    }

    long earliestMs(long record) {
        return Record.isCompressed(record)
                ? (long) Double.longBitsToDouble(
                        Overlay.exposed(Record.valueAddress(record), Record.storedLength(record)))
                : earliestMs(view.open(partition, record));
    }

    /** Whether a field of an expiring hash has expired. */
    boolean areDue(long record, long nowMs) {
        return earliestMs(record) < nowMs;
    }

    /** Whether a field of an expiring hash has not expired. */
    boolean hasLiving(long record, long nowMs) {
        Collection hash = view.open(partition, record);
        return hash.score(hash.entry(hash.count() - 1)) >= nowMs;
    }

    /**
     * Removes fields of a hash that have expired: all but of very large hashes, whose readers must not see the others.
     *
     * @return the hash's record as it is now; 0: no living field is left, and it is gone or counts as absent
     */
    long remove(int db, long record, long nowMs) {
        try (NativeBuffer name = NativeBuffer.copyOf(Record.keyToArray(record))) { // the record may be replaced
            key.set(name.address(), (int) name.size(), partition.keyspace.hasher());
            try {
                partition.stats().expiredFields += remove(db, key, record, nowMs);
            } catch (MemoryExhaustedException e) {
                // A snapshot or compression needs a copy. The fields stay for a while, and readers do not see them.
                noteExpiry(db, key.hash(), nowMs + RETRY_MS);
            }
            long left = partition.findDeadOrAlive(db, key);
            return left != 0 && (!areDue(left, nowMs) || hasLiving(left, nowMs)) ? left : 0;
        }
    }

    private int remove(int db, Key key, long record, long nowMs) {
        CollectionEditor editor = partition.replayed();
        Collection hash = editor.open(db, key, Record.EXPIRING_HASH, record, nowMs);
        try {
            partition.reporter.fieldsExpiring(hash, Math.min(hash.countExpired(nowMs), FIELDS_MAX));
            return hash.removeExpired(nowMs, FIELDS_MAX);
        } finally {
            editor.close(hash.isEmpty() ? Cause.ALL_FIELDS_EXPIRED : Cause.FIELDS_EXPIRED);
        }
    }

    /**
     * Records in a changed hash's {@link Origin} whether all its fields have a TTL. No effect reports this, because a
     * replay derives it too. The record may be replaced.
     */
    void updateOrigin(int db, Key of, long record, Collection hash) {
        boolean allExpire = hash.kind() == Kind.EXPIRING_HASH && hash.score(hash.entry(hash.count() - 1)) != Kind.NEVER;
        Origin before = Origin.of(record);
        Origin after = before.ofHash(allExpire);
        if (after == before) {
            return;
        }
        try {
            partition.extensions().origin(db, of, record, after);
        } catch (MemoryExhaustedException e) {
            // Only an origin that makes the hash evictable needs more room. The next change tries again.
        }
    }

    /** Calls {@link #updateOrigin} if a key was stored as a whole, and its type and extension may require it. */
    void stored(int db, Key of, int type, long extension) {
        if (type == Record.EXPIRING_HASH || type == Record.HASH && extension != 0) {
            long record = partition.findDeadOrAlive(db, of);
            if (record != 0) {
                updateOrigin(db, of, record, view.open(partition, record));
            }
        }
    }

    /** The first field of this key's hash expires then: the crawler comes. */
    void noteExpiry(int db, long hash, long atMs) {
        if (atMs != Long.MAX_VALUE) {
            partition.databases.indexForWriting(db).noteExpiry(hash, atMs);
            partition.crawler.noteExpiry(atMs);
        }
    }
}
