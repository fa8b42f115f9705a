package dev.torc.store;

import static dev.torc.store.SecondaryIndexes.DB;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Key;
import dev.torc.store.ssd.Place;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * What {@link SecondaryIndexes} need of records. The caller holds the partition's lock, unless a method says otherwise.
 */
public final class IndexedRecords {
    private IndexedRecords() {}

    public static boolean hasTags(long record) {
        return Extension.hasTags(Record.extension(record));
    }

    /** Returns when the first field of a hash expires, in Unix milliseconds, or {@link Long#MAX_VALUE}. */
    public static long fieldsExpireAtMs(Partition partition, long record) {
        return Record.type(record) == Record.EXPIRING_HASH ? partition.fields.earliestMs(record) : Long.MAX_VALUE;
    }

    /** Returns the lowest hash of a partition's keys. Needs no lock. */
    public static long firstHash(Partition partition) {
        return partition.firstHash();
    }

    /**
     * Visits the few records of one bucket, also those that have ended. The lock may be released between two buckets.
     *
     * @return the hash of the next bucket, which after the last one belongs to another partition
     */
    public static long visitBucket(Partition partition, long hash, LongConsumer visitor) {
        Index index = partition.index(DB);
        return index == null
                ? partition.firstHash() + (1L << (Long.SIZE - partition.keyspace.partitionBits()))
                : index.scanBucket(hash, slot -> visitor.accept(Index.recordAt(slot)));
    }

    /**
     * Counts a use of a key for eviction and compression, but no hit.
     *
     * @return the place of its value if that is on the SSD only, or null
     */
    public static @Nullable Place touch(Partition partition, Key key, long nowMs) {
        Index index = partition.index(DB);
        long slot = index == null ? 0 : index.locate(key.hash(), key.address(), key.length());
        if (slot == 0) {
            return null;
        }
        long value = Memory.getLong(slot);
        Index.setState(slot, value, partition.evictor().onHit(Index.state(value), key.hash(), nowMs));
        long record = Index.recordAt(slot);
        if (Record.isOffloaded(record)) {
            return SsdTier.place(DB, key.hash(), record);
        }
        partition.compressed().foundBySearch(DB, key, record);
        return null;
    }

    /**
     * Reads an offloaded value into a record outside the store, and waits for the SSD. No lock may be held.
     *
     * @return the record, which the caller closes; null if the value is no longer in that place
     */
    public static @Nullable NativeBuffer copyFromSsd(SsdTier tier, Place place, int type, Key key) {
        return tier.read(place, value -> {
            if (value == 0) {
                return null;
            }
            NativeBuffer copy = NativeBuffer.confined(Record.sizeFor(key.length(), place.length(), Record.NEVER));
            long record = copy.address();
            long layout = Record.write(record, type, 0, key.address(), key.length(), place.length(), Record.NEVER);
            Memory.copy(value, Record.valueAddress(record, layout), place.length());
            return copy;
        });
    }
}
