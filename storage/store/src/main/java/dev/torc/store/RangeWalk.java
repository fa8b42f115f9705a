package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.KeySelection;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Visits all databases together in the order of hashes, in short slices. Commands may write between two slices. Each
 * record is shown as it is at the time of its slice. A receiver that also gets every later change therefore has a
 * complete copy.
 *
 * <p>Each slice ends at the same hash in all databases. So a SWAPDB between two slices swaps databases that were copied
 * equally far.
 */
public final class RangeWalk {
    /** Maximum number of buckets of one database in a slice. A large index may be almost empty. */
    private static final int BUCKETS_MAX = 512;

    /** Beyond so many bytes of a record, the processor reads ahead by itself. */
    private static final int PRELOADED_MAX = 2 << 10;

    private final Keyspace keyspace;
    private final Preload preload;

    public RangeWalk(Keyspace keyspace) {
        this(keyspace, 0);
    }

    private RangeWalk(Keyspace keyspace, int preloadedBytes) {
        this.keyspace = keyspace;
        this.preload = new Preload(preloadedBytes);
    }

    /** Returns a walk for a visitor that reads the values too. */
    public static RangeWalk forValues(Keyspace keyspace) {
        return new RangeWalk(keyspace, PRELOADED_MAX);
    }

    /**
     * Receives records, even expired ones, but none whose tags were invalidated. It must not change anything. The
     * hidden database has the number {@link Keyspace#HIDDEN}.
     */
    @FunctionalInterface
    public interface Visitor {
        void visit(int db, long hash, long record);

        /** Returns a visitor that passes on only the selected keys. */
        default Visitor within(KeySelection keys) {
            return (db, hash, record) -> {
                long layout = Record.layout(record);
                if (keys.has(db, Hasher.slot(hash), Record.keyAddress(record, layout), Record.keyLength(layout))) {
                    visit(db, hash, record);
                }
            };
        }
    }

    /**
     * Visits the next slice of records of one partition, which the caller has locked. It has about {@code bytes} bytes
     * of each database, but at least one bucket.
     *
     * @param from lowest hash of the slice, unsigned
     * @param lastWanted highest hash that the caller needs, unsigned
     * @param largest maximum number of bytes that a single record counts for
     * @return highest hash of the slice; the next slice starts after it
     */
    public long slice(long from, long lastWanted, long bytes, int largest, Visitor visitor) {
        Partition partition = keyspace.partitionOf(from);
        long last = partition.firstHash() + (1L << (64 - keyspace.partitionBits())) - 1;
        if (Long.compareUnsigned(lastWanted, last) < 0) {
            last = lastWanted;
        }
        Budget budget = new Budget(largest);
        for (int db = 0; db <= keyspace.hidden(); db++) {
            last = lastWithin(partition.index(db), from, last, bytes, budget);
        }
        for (int db = 0; db <= keyspace.hidden(); db++) {
            visit(partition.index(db), db, from, last, visitor);
        }
        return last;
    }

    /**
     * Loads the records of some buckets into the processor's cache. The loads overlap, whereas a walk would wait for
     * one record after the other.
     */
    private static final class Preload implements LongConsumer {
        static final int BUCKETS = 4;
        private static final int LINE = 64;

        private final long[] records = new long[2 * BUCKETS * Segment.SLOTS];
        private final int bytesMax;
        private int count;

        /** Keeps the compiler from dropping the loads. */
        @SuppressWarnings("unused")
        private long read;

        Preload(int bytesMax) {
            this.bytesMax = bytesMax;
        }

        void from(Index index, long from, long last) {
            count = 0;
            long next = from;
            int buckets = 0;
            do {
                next = index.scanBucket(next, this);
            } while (++buckets < BUCKETS && !isBehind(next, last));
            long sum = 0;
            for (int i = 0; i < count; i++) {
                sum += Memory.getByte(records[i]);
            }
            for (int i = 0; i < count; i++) {
                long end = records[i] + Math.min(Record.size(Record.layout(records[i])), bytesMax);
                for (long at = (records[i] & -LINE) + LINE; at < end; at += LINE) {
                    sum += Memory.getByte(at);
                }
            }
            read = sum;
        }

        @Override
        public void accept(long slot) {
            if (count < records.length) {
                records[count++] = Index.recordAt(slot);
            }
        }
    }

    /** Sums up the sizes of the records that it visits. */
    private static final class Budget implements LongConsumer {
        private final int largest;
        private long bytes;

        Budget(int largest) {
            this.largest = largest;
        }

        @Override
        public void accept(long slot) {
            long record = Index.recordAt(slot);
            bytes += Math.min(Cut.size(record) + LargeCollections.nodeBytes(record), largest);
        }
    }

    /** Returns the hash at which the slice must end, so that this database adds about {@code bytes} bytes. */
    private long lastWithin(@Nullable Index index, long from, long last, long bytes, Budget budget) {
        if (index == null) {
            return last;
        }
        budget.bytes = 0;
        long next = from;
        int buckets = 0;
        do {
            if (buckets % Preload.BUCKETS == 0) {
                preload.from(index, next, last);
            }
            next = index.scanBucket(next, budget);
            if (isBehind(next, last)) {
                return last;
            }
        } while (budget.bytes < bytes && ++buckets < BUCKETS_MAX);
        return next - 1;
    }

    /**
     * Returns whether {@code next - 1} is at or after {@code last}. A {@code next} of 0 stands for the end of all
     * hashes.
     */
    private static boolean isBehind(long next, long last) {
        return Long.compareUnsigned(next - 1, last) >= 0;
    }

    private void visit(@Nullable Index index, int db, long from, long last, Visitor visitor) {
        if (index == null) {
            return;
        }
        long next = from;
        do {
            next = index.scanBucket(next, slot -> {
                long record = Index.recordAt(slot);
                long hash = Record.hash(record, keyspace.hasher());
                // A slice may begin and end in the middle of this index's bucket.
                if (Long.compareUnsigned(hash, from) >= 0
                        && Long.compareUnsigned(hash, last) <= 0
                        && !keyspace.partitionOf(hash).tags().isDead(record)) {
                    visitor.visit(keyspace.outer(db), hash, record);
                }
            });
        } while (!isBehind(next, last));
    }
}
