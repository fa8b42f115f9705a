package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.Change.Cause;
import dev.torc.tier.ValueLog;

/**
 * Moves strings of a partition from memory to the SSD and back. The key's record stays in memory. A string that was
 * brought back and not changed leaves again without being written.
 *
 * <p>Guarded by the partition's lock.
 */
final class AwayValues {
    private final Keyspace keyspace;
    private final Partition partition;
    private final Heap heap;
    private long keys;
    private long valueBytes;
    private long recordBytes;

    AwayValues(Keyspace keyspace, Partition partition, Heap heap) {
        this.keyspace = keyspace;
        this.partition = partition;
        this.heap = heap;
    }

    /** Returns the number of keys whose value is away. */
    long keys() {
        return keys;
    }

    /** Returns the length of all values that are away. */
    long valueBytes() {
        return valueBytes;
    }

    /** Returns the memory that the records of keys take whose value is away. */
    long recordBytes() {
        return recordBytes;
    }

    private void count(long record, int sign) {
        keys += sign;
        valueBytes += (long) sign * Record.stringLength(record);
        recordBytes += sign * heap.capacity(record);
    }

    /** Returns whether a key must not be deleted now, for example on a replica or while its slot arrives. */
    boolean mustStay(int db, long record) {
        return !keyspace.mayDelete() || !keyspace.mayDelete(db, record);
    }

    /** Notes that a record is given up. */
    void discard(long record) {
        if (Record.isAway(record)) {
            count(record, -1);
        }
    }

    /**
     * Moves a string that the SSD {@link SsdTier#takes} there, if it is admitted.
     *
     * @param isProven whether the entry was used since it came
     * @return whether the value is away
     */
    boolean leave(SsdTier tier, int db, Index index, long slot, long hash, boolean isProven) {
        long record = Index.record(Memory.getLong(slot));
        long layout = Record.layout(record);
        int length = Record.valueLength(layout);
        ValueLog log = tier.log();
        boolean isThere = Record.isOnSsd(record) && !log.isOver(Record.ssdPosition(record));
        long position = ValueLog.NONE;
        if (isThere) {
            position = Record.ssdPosition(record);
        } else if (isProven || mustStay(db, record) || log.isFilling() || tier.isMostlyDead()) {
            position = log.append(hash, Record.valueAddress(record, layout), length, mustStay(db, record));
        }
        if (position == ValueLog.NONE) {
            return false;
        }
        long expireAtMs = Record.expireAtMs(record, layout);
        try {
            count(replace(index, slot, 0, length, position, isThere, expireAtMs, 0), 1);
            return true;
        } catch (MemoryExhaustedException e) {
            return false;
        }
    }

    /** Lets a value leave that has come back from this position and was not changed. Returns whether it has left. */
    boolean leaveAgain(SsdTier tier, int db, Index index, long hash, long position) {
        long slot = find(index, hash, position, false);
        boolean left = slot != 0
                && !tier.log().isOver(position)
                && keyspace.memory().mayChoose(Index.record(Memory.getLong(slot)))
                && leave(tier, db, index, slot, hash, true);
        partition.memory().publishNow();
        return left;
    }

    /**
     * Brings a value back to memory.
     *
     * @param value address of its bytes
     * @return the key's new record
     */
    long bringBack(Index index, long slot, long value) {
        long record = Index.record(Memory.getLong(slot));
        int length = Record.stringLength(record);
        long position = Record.ssdPosition(record);
        long expireAtMs = Record.expireAtMs(record, Record.layout(record));
        return replace(index, slot, value, length, position, true, expireAtMs, 0);
    }

    /** Copies a record whose value is away, with another expiry time and surplus bytes for an extension. */
    long rewrite(Index index, long hash, long record, long expireAtMs, int room) {
        long slot = index.locateRecord(hash, record);
        int length = Record.stringLength(record);
        long position = Record.ssdPosition(record);
        boolean wasRead = Record.wasReadSince(record);
        long target = replace(index, slot, 0, length, position, wasRead, expireAtMs, room);
        count(target, 1);
        return target;
    }

    /** Writes an entry's record anew, with the value or with 0 for one that is away. */
    private long replace(
            Index index, long slot, long value, int length, long position, boolean wasRead, long expireAtMs, int room) {
        long record = Index.record(Memory.getLong(slot));
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        int keyLength = Record.keyLength(layout);
        long extension = Record.extension(record, layout);
        long size = Record.sizeOnSsd(keyLength, length, value == 0, expireAtMs) + Extension.length(extension);
        long target = heap.allocate(size + room, Heap.RECORDS);
        Record.writeOnSsd(
                target, Record.encoding(record), key, keyLength, value, length, expireAtMs, position, wasRead);
        Record.extend(target, Record.layout(target), extension);
        discard(record);
        index.replaceRecord(slot, target);
        partition.memory().publish();
        return target;
    }

    /**
     * Returns the slot of the entry whose value is away at this position, or 0.
     *
     * @param hash hash of the entry's key
     */
    long find(Index index, long hash, long position) {
        return find(index, hash, position, true);
    }

    private long find(Index index, long hash, long position, boolean isAway) {
        long[] found = new long[1];
        index.scanBucket(hash, slot -> {
            long record = Index.record(Memory.getLong(slot));
            if (Record.isOnSsd(record)
                    && Record.isAway(record) == isAway
                    && Record.ssdPosition(record) == position
                    && keyspace.hasher().hashOf(record) == hash) {
                found[0] = slot;
            }
        });
        return found[0];
    }

    /**
     * Decides about an entry whose value is about to be overwritten on the SSD. The value is written again if it must
     * not be deleted, was read since it was written, or the SSD has much room. Otherwise the key is evicted.
     *
     * @return false if the value must stay where it is
     */
    boolean overwriting(SsdTier tier, int db, long slot, long hash, long value, int length) {
        long record = Index.record(Memory.getLong(slot));
        boolean mayEvict = keyspace.memory().mayEvict(db, record);
        if (!keyspace.mayDelete() && tier.isCrowded()) {
            return false; // writing everything again would wear the drive and gain no room
        }
        if (!mayEvict || Record.wasReadSince(record) || tier.isMostlyDead()) {
            long position = tier.log().keep(hash, value, length, !mayEvict);
            if (position != ValueLog.NONE) {
                Record.moveOnSsd(record, position);
                return true;
            }
        }
        if (mayEvict) {
            evict(db, slot, hash);
        }
        return mayEvict;
    }

    /** Evicts an entry whose value is away or lost. */
    void evict(int db, long slot, long hash) {
        long record = Index.record(Memory.getLong(slot));
        PartitionStats stats = partition.stats();
        if (Record.hasExpiry(record)) {
            stats.volatileKeys[db]--;
        }
        partition.remove(db, hash, record, slot, Cause.EVICTED);
        stats.evicted++;
    }
}
