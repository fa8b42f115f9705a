package dev.torc.store;

import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A resumable walk over the records of a partition's visible databases. Guarded by the partition's lock. */
final class IndexCursor {
    private final Partition partition;
    private final int databases;
    private int db;
    private long hash;

    IndexCursor(Partition partition, int databases) {
        this.databases = databases;
        this.partition = partition;
        this.hash = partition.firstHash();
    }

    Partition partition() {
        return partition;
    }

    /** Returns the database of the records that are being visited. */
    int db() {
        return db;
    }

    /** Returns a cursor at the start of the next partition, or null after the last. */
    @Nullable IndexCursor nextPartition(Keyspace keyspace) {
        int next = partition.number() + 1;
        return next < keyspace.partitions() ? new IndexCursor(keyspace.partition(next), databases) : null;
    }

    /** Visits the records of the next buckets, which the visitor must not change. Returns false at the end. */
    boolean advance(int buckets, LongConsumer visitor) {
        LongConsumer ofSlot = slot -> visitor.accept(Index.recordAt(slot));
        for (int i = 0; i < buckets && db < databases; i++) {
            Index index = partition.index(db);
            if (index != null && index.covers(hash)) {
                hash = index.scanBucket(hash, ofSlot);
            } else {
                db++;
                hash = partition.firstHash();
            }
        }
        return db < databases;
    }
}
