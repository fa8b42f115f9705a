package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.store.ssd.Place;
import dev.torc.tier.ValueLog;
import java.util.Objects;

/**
 * Moves strings and opaque values of a partition from memory to the SSD and back. The key's record stays in memory. A
 * string that was brought back and not changed is offloaded again without being written.
 *
 * <p>Guarded by the partition's lock.
 */
final class OffloadedValues {
    private final Keyspace keyspace;
    private final Partition partition;
    private final Databases databases;
    private final Heap heap;
    private final PackedValue plain;
    private long keys;
    private long valueBytes;
    private long recordBytes;

    OffloadedValues(Keyspace keyspace, Partition partition, Databases databases, Heap heap) {
        this.keyspace = keyspace;
        this.partition = partition;
        this.databases = databases;
        this.heap = heap;
        this.plain = new PackedValue(keyspace.pages());
    }

    /** Returns the number of keys whose value is offloaded. */
    long keys() {
        return keys;
    }

    /** Returns the length of all values that are offloaded. */
    long valueBytes() {
        return valueBytes;
    }

    /** Returns the memory that the records of keys take whose value is offloaded. */
    long recordBytes() {
        return recordBytes;
    }

    /** Counts a record that comes (1) or goes (-1), if its value is offloaded. */
    void count(long record, int sign) {
        if (Record.isOffloaded(record)) {
            keys += sign;
            valueBytes += (long) sign * Record.stringLength(record);
            recordBytes += sign * heap.capacity(record);
        }
    }

    /**
     * Moves a string that the SSD {@link SsdTier#takes} there, if it is admitted.
     *
     * @param isProven whether the entry was used since it came
     * @return whether the value is offloaded
     */
    boolean offload(SsdTier tier, int db, long slot, long hash, boolean isProven) {
        long record = Index.recordAt(slot);
        long layout = Record.layout(record);

        ValueLog log = tier.log();
        boolean isThere = Record.isOnSsd(record) && !log.isOver(Record.ssdPosition(record));
        long position = ValueLog.NONE;
        if (isThere) {
            position = Record.ssdPosition(record);
        } else if (isProven || keyspace.mustStay(db, record) || log.isFilling() || tier.isMostlyDead()) {
            position = append(log, hash, record, keyspace.mustStay(db, record));
        }
        if (position == ValueLog.NONE) {
            return false;
        }
        try {
            replace(db, slot, 0, position, isThere, Record.expireAtMs(record, layout), 0);
            return true;
        } catch (MemoryExhaustedException e) {
            return false;
        }
    }

    /** The SSD holds plain values, so that they outlive dictionaries. */
    private long append(ValueLog log, long hash, long record, boolean mustStay) {
        try (PackedValue value = plain) {
            return log.append(hash, value.plainAddress(keyspace, record), Record.stringLength(record), mustStay);
        }
    }

    /** Offloads a value that has come back from this position and was not changed. Returns whether it did. */
    boolean offloadAgain(SsdTier tier, Place from) {
        int db = keyspace.inner(from.db());
        long slot = find(db, from, false);
        boolean isOffloaded = slot != 0
                && !tier.log().isOver(from.position())
                && !tier.isAwaited(Index.recordAt(slot))
                && keyspace.memory().mayChoose(Index.recordAt(slot))
                && offload(tier, db, slot, from.hash(), true);
        partition.memory().publishNow();
        return isOffloaded;
    }

    /** Undoes a fetch for which there is no room, whatever the eviction policy. Returns whether it did. */
    boolean sendBack(SsdTier tier, Place from) {
        int db = keyspace.inner(from.db());
        long slot = find(db, from, false);
        boolean isOffloaded = slot != 0 && offload(tier, db, slot, from.hash(), true);
        partition.memory().publishNow();
        return isOffloaded;
    }

    /** Notes that a command has found a record, for which it may have waited. */
    void used(long record) {
        if (keyspace.ssd() instanceof SsdTier tier && tier.overdraftBytes() > 0 && Record.isOnSsd(record)) {
            tier.overdraft.addReaders(Record.ssdPosition(record), -1);
        }
    }

    /** Brings an offloaded value back, and waits for the SSD. Returns the new record, or 0 if the value is lost. */
    long fetch(int db, long hash, long record) {
        SsdTier tier = Objects.requireNonNull(keyspace.ssd());
        tier.blockingReads.increment();
        long slot = databases.indexForWriting(db).locateRecord(hash, record);
        long fetched = tier.read(SsdTier.place(db, hash, record), value -> endRead(db, slot, hash, value, 0));
        if (fetched != 0 && !keyspace.memory().isShortOf(0)) {
            partition.compressed().written(db, hash, fetched);
        }
        return fetched;
    }

    /** Offers a value that has come back from this position, unless it was changed or compressed since. */
    void offerForCompression(Place from) {
        int db = keyspace.inner(from.db());
        long slot = find(db, from, false);
        if (slot != 0) {
            partition.compressed().written(db, from.hash(), Index.recordAt(slot));
        }
    }

    /** Ends a read like {@link #endRead}, if a key of this database still needs it. */
    void arrived(int db, Place from, long value, int waiters) {
        long slot = find(db, from, true);
        if (slot != 0) {
            endRead(db, slot, from.hash(), value, Math.max(1, waiters)); // a prefetch expects one
        } else if (keyspace.compression() != null && keyspace.ssd() instanceof SsdTier tier) {
            tier.overdraft.addReaders(from.position(), waiters);
        }
    }

    /** Returns the database whose key has its value only in this place, or -1. SWAPDB may have changed it. */
    int databaseOf(Place place) {
        int db = 0;
        while (db < databases.count() && find(db, place, true) == 0) {
            db++;
        }
        return db < databases.count() ? db : -1;
    }

    boolean isOffloaded(Place place) {
        return find(keyspace.inner(place.db()), place, true) != 0;
    }

    /**
     * Ends a read: brings the value back to memory, or evicts the key if the value is lost.
     *
     * @param value address of its bytes, or 0 if it is lost
     * @param readers how many commands will look the key up for this value
     * @return the key's new record, or 0
     */
    private long endRead(int db, long slot, long hash, long value, int readers) {
        long record = Index.recordAt(slot);
        if (value != 0) {
            long expireAtMs = Record.expireAtMs(record);
            long bytes = Heap.roundUp(
                    Record.sizeOnSsd(record, false, expireAtMs) + Extension.length(Record.extension(record)));
            KeyspaceMemory memory = keyspace.memory();
            boolean borrows = keyspace.compression() != null && !memory.hasPlentyOfRoom(bytes);
            if (borrows) {
                Objects.requireNonNull(keyspace.ssd())
                        .overdraft
                        .borrow(SsdTier.place(db, hash, record), bytes, memory.isShortOf(bytes), readers + 1);
            }
            long fetched = replace(db, slot, value, Record.ssdPosition(record), true, expireAtMs, 0);
            if (borrows) {
                partition.memory().publishNow();
                used(fetched); // only now may the loan become due
            } else {
                partition.compressed().written(db, hash, fetched);
            }
            return fetched;
        }
        Record.lose(record);
        if (!keyspace.mustStay(db, record)) {
            partition.evict(db, hash, slot);
        }
        return 0;
    }

    /** Copies a record whose value is offloaded, with another expiry time and surplus bytes for an extension. */
    long rewrite(int db, long hash, long record, long expireAtMs, int room) {
        long slot = databases.indexForWriting(db).locateRecord(hash, record);
        return replace(db, slot, 0, Record.ssdPosition(record), Record.wasReadSince(record), expireAtMs, room);
    }

    /** Writes an entry's record anew, with the value or with 0 for one that is offloaded. */
    private long replace(int db, long slot, long value, long position, boolean wasRead, long expireAtMs, int room) {
        long record = Index.recordAt(slot);
        long layout = Record.layout(record);
        long extension = Record.extension(record, layout);
        long size = Record.sizeOnSsd(record, value == 0, expireAtMs) + Extension.length(extension);
        long target = heap.allocate(size + room, Heap.RECORDS);
        Record.writeOnSsd(target, record, value, expireAtMs, position, wasRead);
        Record.extend(target, Record.layout(target), extension);
        partition.discardValue(record);
        count(target, 1);
        partition.classes().replace(db, slot, target);
        partition.memory().publish();
        return target;
    }

    /** Returns the slot of the entry whose value has a place's position, or 0. */
    private long find(int db, Place place, boolean isOffloaded) {
        Index index = partition.index(db);
        if (index == null) {
            return 0;
        }
        long[] found = new long[1];
        index.scanBucket(place.hash(), slot -> {
            long record = Index.recordAt(slot);
            if (Record.isOnSsd(record)
                    && Record.isOffloaded(record) == isOffloaded
                    && Record.ssdPosition(record) == place.position()
                    && partition.hashOf(record) == place.hash()) {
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
    boolean overwriting(SsdTier tier, Place place, long value) {
        int db = databaseOf(place);
        if (db < 0) {
            return true;
        }
        long slot = find(db, place, true);
        long record = Index.recordAt(slot);
        boolean mayEvict = keyspace.memory().mayEvict(db, record);
        if (!keyspace.mayDelete() && tier.isCrowded()) {
            return false; // writing everything again would wear the drive and gain no room
        }
        if (!mayEvict || Record.wasReadSince(record) || tier.isMostlyDead()) {
            long position = tier.log().keep(place.hash(), value, place.length(), !mayEvict);
            if (position != ValueLog.NONE) {
                Record.moveOnSsd(record, position);
                return true;
            }
        }
        if (mayEvict) {
            partition.evict(db, place.hash(), slot);
        }
        return mayEvict;
    }
}
