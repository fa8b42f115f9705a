package dev.torc.store;

import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Visits records of a keyspace: all of them in portions, those of one partition or hash slot, or a random one. */
public final class KeyspaceWalks {
    /** Number of low hash bits that a cursor leaves out. No bucket depends on them. */
    private static final int CURSOR_SHIFT = 12;

    /**
     * Number of buckets (with about six entries each) that a long walk visits before it lets other threads use the
     * partition.
     */
    private static final int BUCKETS_AT_ONCE = 64;

    private final Keyspace keyspace;

    KeyspaceWalks(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Receives live records while their partition is locked. It must not change anything. */
    @FunctionalInterface
    public interface Visitor {
        void visit(long record);

        /** Receives an expired record, in walks that remove such records. */
        default void expired(long record) {}

        /** Whether a walk through a database or a hash slot may end. A few more records may still come. */
        default boolean hasEnough() {
            return false;
        }
    }

    /**
     * Visits about {@code count} keys of a database, but no more than {@code 10 * count} buckets. Takes the locks. A
     * key that exists from the first call (cursor 0) to the one that returns 0 is visited exactly once.
     *
     * @return cursor for the next call, at most 52 bits; 0 when the scan is complete
     */
    public long scan(int db, long cursor, long count, long nowMs, Visitor visitor) {
        long hash = cursor << CURSOR_SHIFT;
        long bucketsLeft = count > Long.MAX_VALUE / 10 ? Long.MAX_VALUE : count * 10;
        Scan scan = new Scan(nowMs, visitor);
        do {
            Partition partition = keyspace.partitionOf(hash);
            long end = partition.firstHash() + (1L << (64 - keyspace.partitionBits()));
            partition.lock();
            try {
                Index index = partition.index(db);
                if (index == null) {
                    hash = end;
                } else {
                    while (hash != end && scan.visited < count && bucketsLeft > 0) {
                        bucketsLeft--;
                        hash = index.scanBucket(hash, scan);
                        if (!scan.expired.isEmpty() && keyspace.mayDelete()) {
                            partition.crawler.removeFound(db, index, scan.expired);
                        }
                        scan.expired.clear();
                    }
                }
            } finally {
                partition.unlock();
            }
        } while (hash != 0 && scan.visited < count && bucketsLeft > 0);
        return hash >>> CURSOR_SHIFT;
    }

    /** Returns the cursor of {@link #scan} at which a hash slot begins. */
    public static long cursorOfSlot(int slot) {
        return (long) slot << (64 - Slots.BITS - CURSOR_SHIFT);
    }

    /** Returns the hash slot in which a cursor of {@link #scan} lies. */
    public static long slotOfCursor(long cursor) {
        return cursor >>> (64 - Slots.BITS - CURSOR_SHIFT);
    }

    /** Passes live records to the visitor and collects expired ones for removal. */
    private final class Scan implements LongConsumer {
        final List<Long> expired = new ArrayList<>();
        long visited;
        private final long nowMs;
        private final Visitor visitor;

        Scan(long nowMs, Visitor visitor) {
            this.nowMs = nowMs;
            this.visitor = visitor;
        }

        @Override
        public void accept(long slot) {
            long record = Index.recordAt(slot);
            visited++;
            if (keyspace.isGone(record, nowMs)) {
                expired.add(record);
                visitor.expired(record);
            } else {
                visitor.visit(record);
            }
        }
    }

    /** Visits the live records of a database in one partition. The caller holds the partition's lock. */
    public void forEach(Partition partition, int db, long nowMs, Visitor visitor) {
        Index index = partition.index(db);
        if (index != null) {
            index.forEachSlot(living(nowMs, visitor));
        }
    }

    /** Returns a visitor of slots that passes on their live records. */
    private LongConsumer living(long nowMs, Visitor visitor) {
        return slot -> {
            if (!keyspace.isGone(Index.recordAt(slot), nowMs)) {
                visitor.visit(Index.recordAt(slot));
            }
        };
    }

    /**
     * Visits the live records of a database. A key that exists all the time is visited exactly once. Takes the locks.
     */
    public void forEach(int db, long nowMs, Visitor visitor) {
        walk(db, 0, 0, nowMs, visitor, visitor::hasEnough);
    }

    /**
     * Visits the live records of one home slot ({@link Homes}) in a database. A key that exists all the time is visited
     * exactly once. Takes the locks.
     */
    public void forEachInSlot(int db, int slot, long nowMs, Visitor visitor) {
        Homes homes = keyspace.homes();
        Visitor inSlot = record -> {
            if (keyspace.homeOf(db, record) == slot) {
                visitor.visit(record);
            }
        };
        if (Arrays.binarySearch(homes.slotsOfRules(db), slot) >= 0) {
            walk(db, 0, 0, nowMs, inSlot, visitor::hasEnough);
        } else if (!homes.isWhole(db)) {
            walk(db, SlotSet.firstHash(slot), SlotSet.firstHash(slot + 1), nowMs, inSlot, visitor::hasEnough);
        }
    }

    /** Returns the bytes of the live entries of a home slot in all databases. Takes the locks. */
    public long bytesInSlot(int slot, long nowMs) {
        long[] bytes = new long[1];
        for (int db = 0; db < keyspace.databases(); db++) {
            forEachInSlot(
                    db,
                    slot,
                    nowMs,
                    record -> bytes[0] += keyspace.partitionOf(Record.hash(record, keyspace.hasher()))
                            .memory()
                            .chunkBytes(record));
        }
        return bytes[0];
    }

    /**
     * Visits the buckets from hash {@code from} to {@code end} or slightly beyond. An {@code end} of 0 stands for the
     * end of all hashes.
     */
    private void walk(int db, long from, long end, long nowMs, Visitor visitor, BooleanSupplier enough) {
        LongConsumer alive = living(nowMs, visitor);
        long hash = from;
        do {
            Partition partition = keyspace.partitionOf(hash);
            long behind = partition.firstHash() + (1L << (64 - keyspace.partitionBits()));
            partition.lock();
            try {
                int buckets = 0;
                do {
                    if (++buckets % BUCKETS_AT_ONCE == 0) {
                        partition.letOthersIn();
                    }
                    Index index = partition.index(db);
                    hash = index == null ? behind : index.scanBucket(hash, alive);
                } while (hash != behind && isBefore(hash, end) && !enough.getAsBoolean());
            } finally {
                partition.unlock();
            }
        } while (isBefore(hash, end) && !enough.getAsBoolean());
    }

    /**
     * Compares two positions of a walk that has already left hash 0. Either may be 0, which stands for the end of all
     * hashes.
     */
    private static boolean isBefore(long hash, long end) {
        return Long.compareUnsigned(hash - 1, end - 1) < 0;
    }

    /**
     * Visits a random live record. All keys are about equally likely. Takes the locks.
     *
     * @return whether there was a live record
     */
    public boolean randomRecord(int db, long nowMs, LongSupplier random, Visitor visitor) {
        for (int attempt = 0; attempt < 100; attempt++) {
            Partition partition = weightedBySize(db, random.getAsLong());
            if (partition == null) {
                return false;
            }
            partition.lock();
            try {
                Index index = partition.index(db);
                for (int draw = 0; index != null && draw < 64; draw++) {
                    long drawn = random.getAsLong();
                    long hash = index.segments().sample(partition.firstHash() | drawn >>> keyspace.partitionBits());
                    long slot = index.slotAt(hash, (int) drawn & Segment.SLOTS - 1);
                    if (slot != 0) {
                        long record = Index.recordAt(slot);
                        if (!keyspace.isGone(record, nowMs)) {
                            visitor.visit(record);
                            return true;
                        }
                    }
                }
            } finally {
                partition.unlock();
            }
        }
        return firstFrom(db, nowMs, random.getAsLong(), visitor);
    }

    private boolean firstFrom(int db, long nowMs, long hash, Visitor visitor) {
        boolean[] found = new boolean[1];
        Visitor first = record -> {
            if (!found[0]) {
                found[0] = true;
                visitor.visit(record);
            }
        };
        long cursor = hash >>> CURSOR_SHIFT;
        for (int round = 0; round < 2 && !found[0]; round++) { // to the end, then from the start
            do {
                cursor = scan(db, cursor, 1, nowMs, first);
            } while (!found[0] && cursor != 0);
        }
        return found[0];
    }

    private @Nullable Partition weightedBySize(int db, long random) {
        long total = keyspace.size(db);
        if (total <= 0) {
            return null;
        }
        long at = Long.remainderUnsigned(random, total);
        int last = keyspace.partitions() - 1;
        for (int number = 0; number < last; number++) {
            at -= keyspace.partition(number).size(db);
            if (at < 0) {
                return keyspace.partition(number);
            }
        }
        return keyspace.partition(last);
    }
}
