package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.Change.Cause;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Frees expired keys that no command asks for. Each segment has a lower bound of its earliest expiry time. The crawler
 * checks that one number, and reads a segment's records only if some may have expired. Then it corrects the bound. A
 * bound for the whole partition allows it to skip all segments. So the crawler costs nothing while no key has expired,
 * and frees a million keys that expire together as fast as deletions would.
 *
 * <p>Guarded by the partition's lock, except for {@link #isDue}.
 */
final class ExpiryCrawler {
    /** Cost of checking a segment's header, in entries. */
    private static final int SEGMENT_COST = 1;

    /**
     * Time after which the crawler checks again for expired keys that it must not delete (see
     * {@link Keyspace#keepSlots}).
     */
    private static final long KEPT_MS = 100;

    /** Recompressing so many bytes of a hash costs about as much as removing an entry. */
    private static final int RECOMPRESSED_BYTES_PER_ENTRY = 64;

    /** Returned by {@link #sweep} if it did not finish its segment. */
    private static final int STOPPED = -1;

    private final Partition partition;
    private long partitionEarliestMs = Long.MAX_VALUE;
    private long roundEarliestMs = Long.MAX_VALUE;
    private int db;
    private long hash;
    private boolean inRound;

    /**
     * Records of hashes that the walk of a segment found to have fields that are due. The walk may meet one twice: a
     * removal in the last bucket brings back an entry that has spilled into the first.
     */
    private final Set<Long> hashes = new LinkedHashSet<>();

    /** Whether this round has met expired keys that must not be deleted. */
    private boolean hasKept;

    ExpiryCrawler(Partition partition) {
        this.partition = partition;
    }

    void noteExpiry(long expireAtMs) {
        if (expireAtMs < partitionEarliestMs) {
            partitionEarliestMs = expireAtMs;
        }
        if (expireAtMs < roundEarliestMs) {
            roundEarliestMs = expireAtMs;
        }
    }

    /** Starts the round again after databases were swapped or removed, because its bounds are no longer valid. */
    void restart() {
        partitionEarliestMs = Long.MIN_VALUE;
        inRound = false;
    }

    /** Returns whether any key may have expired. */
    boolean isDue(long nowMs) {
        return inRound || partitionEarliestMs < nowMs;
    }

    /**
     * Visits segments until the round is complete or {@code budget} entries were checked or removed.
     *
     * @return number of entries checked; it is less than the budget if no other key has expired
     */
    int run(long nowMs, int budget) {
        int spent = 0;
        while (spent < budget && isDue(nowMs)) {
            if (!inRound) {
                inRound = true;
                hasKept = false;
                db = 0;
                hash = partition.firstHash();
                roundEarliestMs = Long.MAX_VALUE;
            }
            spent += step(nowMs, budget - spent);
        }
        return spent;
    }

    private int step(long nowMs, int budget) {
        Index index = partition.index(db);
        if (index == null || !index.covers(hash)) {
            db++;
            hash = partition.firstHash();
            if (db == partition.databases.count()) {
                inRound = false;
                partitionEarliestMs = hasKept ? Math.max(roundEarliestMs, nowMs + KEPT_MS) : roundEarliestMs;
            }
            return SEGMENT_COST;
        }
        long segment = index.segmentAt(hash);
        long end = index.segmentEnd(hash);
        int cost = SEGMENT_COST;
        if (segment != 0) {
            if (Segment.earliestExpiryMs(segment) < nowMs) {
                int looked = sweep(index, segment, nowMs, budget);
                if (looked == STOPPED) {
                    return budget;
                }
                cost += looked;
            } else {
                roundEarliestMs = Math.min(roundEarliestMs, Segment.earliestExpiryMs(segment));
            }
        }
        hash = end;
        return cost;
    }

    /**
     * Removes a segment's expired entries. Returns the number of entries checked, or {@link #STOPPED} if it removed
     * {@code most} of them and there may be more.
     */
    private int sweep(Index index, long segment, long nowMs, int most) {
        index.readAhead(segment);
        long earliest = Long.MAX_VALUE;
        int looked = 0;
        int removed = 0;
        long recompressed = 0;
        long slotsEnd = Segment.end(segment);
        for (long slot = Segment.bucket(segment, 0); slot < slotsEnd; ) {
            long value = Memory.getLong(slot);
            if (value != 0) {
                looked++;
                long record = Index.record(value);
                if (Record.hasExpiry(record)) {
                    long at = Record.expireAtMs(record);
                    boolean due = nowMs > at;
                    boolean kept = due && !partition.keyspace.mayDelete(db, record);
                    hasKept |= kept;
                    if (due && !kept) {
                        if (removed++ == most) {
                            hashes.clear();
                            return STOPPED; // the next sweep starts with this segment again
                        }
                        // Look at this slot again: another entry may have moved into it.
                        remove(db, index, index.hashOf(record), slot);
                        continue;
                    }
                    earliest = Math.min(earliest, at);
                }
                if (Record.type(record) == Record.EXPIRING_HASH) {
                    if (partition.tags().isDead(record)) { // the journal's readers have no such hash any more
                        removeDead(db, index, slot);
                        continue;
                    }
                    long at = partition.fields.earliestMs(record);
                    if (at >= nowMs || !partition.keyspace.mayDelete(db, record)) {
                        hasKept |= at < nowMs;
                        earliest = Math.min(earliest, at);
                    } else if (recompressed >= most) {
                        removeFields(nowMs);
                        return STOPPED;
                    } else if (hashes.add(record) && Record.isCompressed(record)) {
                        recompressed += Record.stringLength(record) / RECOMPRESSED_BYTES_PER_ENTRY;
                    }
                }
            }
            slot += 8;
        }
        Segment.setEarliestExpiryMs(segment, earliest);
        roundEarliestMs = Math.min(roundEarliestMs, earliest);
        if (hashes.isEmpty()) {
            index.shrinkIfSparse(hash, segment);
        } else {
            looked += removeFields(nowMs) + (int) recompressed;
        }
        return looked;
    }

    /** Removes the fields that are due of the hashes found; each notes when its next one is. */
    private int removeFields(long nowMs) {
        long before = partition.stats().expiredFields;
        for (long record : hashes) {
            partition.fields.remove(db, record, nowMs);
        }
        hashes.clear();
        return (int) (partition.stats().expiredFields - before);
    }

    /** Removes expired entries that another walk has found. */
    void removeFound(int db, Index index, List<Long> records) {
        for (long record : records) {
            if (!partition.keyspace.mayDelete(db, record)) {
                continue;
            }
            long hash = index.hashOf(record);
            remove(db, index, hash, index.locateRecord(hash, record));
            index.shrinkIfSparse(hash, index.segmentAt(hash));
        }
        partition.memory().publish();
    }

    /**
     * Removes an expired entry. The segment keeps its size, so the caller can continue its walk. Another entry may move
     * into this slot.
     */
    private void remove(int db, Index index, long hash, long slot) {
        long value = Memory.getLong(slot);
        partition.reporter.delete(db, hash, Index.record(value), Cause.EXPIRED);
        if (db != partition.keyspace.hidden()) {
            partition.countExpired(db, Index.record(value));
        }
        free(db, index, hash, slot);
    }

    private void free(int db, Index index, long hash, long slot) {
        long value = Memory.getLong(slot);
        partition.stats().volatileKeys[db] -= Record.hasExpiry(Index.record(value)) ? 1 : 0;
        partition.classes.removing(db, Index.record(value));
        partition.discardValue(Index.record(value));
        index.removeKeepingSize(hash, slot);
        index.release(value);
    }

    /**
     * Removes an entry whose tag was invalidated. The journal need not record this, because it has the invalidation.
     */
    void removeDead(int db, Index index, long slot) {
        long record = Index.recordAt(slot);
        long hash = index.hashOf(record);
        partition.reporter.invalidated(db, hash, record);
        free(db, index, hash, slot);
    }
}
