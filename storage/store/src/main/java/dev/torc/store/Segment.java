package dev.torc.store;

import dev.torc.memory.Memory;
import java.util.function.LongConsumer;

/**
 * One segment of the index in memory: a header of 64 bytes and n buckets of 64 bytes, 3 &le; n &le; 63 and n + 1 a
 * multiple of 4.
 *
 * <pre>
 * header   0 int   entries
 *          4 int   buckets (n)
 *          8 int   depth: number of top hash bits that all entries share
 *         12 int   position in the index's SegmentList
 *         16 long  lower bound of the earliest expiry, Unix ms; Long.MAX_VALUE where nothing expires
 *         24 long  prefix: those shared bits, at the top of the number
 *         32 long  overflow marks: bit b is set when an entry of bucket b, or passing it, lives further on
 * bucket   8 slots of 8 bytes; 0 = empty
 * slot     bits 48-63 tag: the 16 hash bits that follow the prefix; the home bucket is tag x n >>> 16
 *          bits 38-47 eviction state
 *          bit     37 whether a snapshot still has to save the entry (Index.isOwed)
 *          bits  0-36 record address in 4-byte units from the page heap's base
 * </pre>
 *
 * Entries of a full bucket spill into the next ones (linear probing by bucket, cyclic). A removal moves spilled entries
 * back. So the overflow marks stay nearly exact, and a miss rarely reads a second bucket. The tag contains all bits
 * that select the bucket for any n, so a segment can change its size without reading a record.
 */
final class Segment {
    static final int SLOTS = 8;
    static final int BUCKET_BYTES = 64;
    static final int HEADER_BYTES = 64;
    static final int BUCKETS_MIN = 3;
    static final int BUCKETS_MAX = 63;
    static final int BUCKETS_STEP = 4;
    static final int TAG_SHIFT = 48;
    static final int STATE_SHIFT = 38;
    static final int STATE_MASK = (1 << 10) - 1;
    static final long CUT_SIDE = 1L << 37;
    static final long ADDRESS_MASK = CUT_SIDE - 1;

    private static final int BUCKETS = 4;
    private static final int DEPTH = 8;
    private static final int POSITION = 12;
    private static final int EARLIEST_EXPIRY = 16;
    private static final int PREFIX = 24;
    private static final int OVERFLOW = 32;

    private Segment() {}

    static int bytes(int buckets) {
        return HEADER_BYTES + buckets * BUCKET_BYTES;
    }

    /**
     * Returns the number of entries at which a segment of {@code buckets} buckets must grow: seven eighths of its
     * slots.
     */
    static int capacity(int buckets) {
        return buckets * (SLOTS - 1);
    }

    /** Returns the smallest number of buckets that has room for this many entries and one bucket of new ones. */
    static int bucketsFor(int entries) {
        int buckets = BUCKETS_MIN;
        while (buckets < BUCKETS_MAX && capacity(buckets) < entries + SLOTS) {
            buckets += BUCKETS_STEP;
        }
        return buckets;
    }

    static void initialise(long segment, int buckets, int depth, long prefix) {
        Memory.fill(segment, bytes(buckets), 0);
        Memory.putInt(segment + BUCKETS, buckets);
        Memory.putInt(segment + DEPTH, depth);
        Memory.putLong(segment + EARLIEST_EXPIRY, Long.MAX_VALUE);
        Memory.putLong(segment + PREFIX, prefix);
    }

    static int entries(long segment) {
        return Memory.getInt(segment);
    }

    static int buckets(long segment) {
        return Memory.getInt(segment + BUCKETS);
    }

    static int depth(long segment) {
        return Memory.getInt(segment + DEPTH);
    }

    static int position(long segment) {
        return Memory.getInt(segment + POSITION);
    }

    static void setPosition(long segment, int position) {
        Memory.putInt(segment + POSITION, position);
    }

    static long prefix(long segment) {
        return Memory.getLong(segment + PREFIX);
    }

    static long earliestExpiryMs(long segment) {
        return Memory.getLong(segment + EARLIEST_EXPIRY);
    }

    static void setEarliestExpiryMs(long segment, long ms) {
        Memory.putLong(segment + EARLIEST_EXPIRY, ms);
    }

    static long bucket(long segment, int index) {
        return segment + HEADER_BYTES + (long) index * BUCKET_BYTES;
    }

    /** Returns the address behind the last slot. */
    static long end(long segment) {
        return bucket(segment, buckets(segment));
    }

    /** Visits the addresses of the slots that are not empty. */
    static void forEachSlot(long segment, LongConsumer visitor) {
        for (long slot = bucket(segment, 0), end = end(segment); slot < end; slot += 8) {
            if (Memory.getLong(slot) != 0) {
                visitor.accept(slot);
            }
        }
    }

    static int tag(long hash, int depth) {
        return (int) (hash << depth >>> TAG_SHIFT);
    }

    static int home(int tag, int buckets) {
        return tag * buckets >>> 16;
    }

    /**
     * Returns which slots of a bucket have this tag: bit i stands for slot i. With tag 0, empty slots count too. The
     * code has no branches, because the processor could not predict them.
     */
    static int slotsWith(long bucket, int tag) {
        int slots = 0;
        for (int i = 0; i < SLOTS; i++) {
            int difference = Memory.getShort(bucket + 8L * i + TAG_SHIFT / 8) & 0xFFFF ^ tag;
            slots |= difference - 1 & 1 << 16 + i;
        }
        return slots >>> 16;
    }

    static boolean overflows(long segment, int bucket) {
        return (Memory.getLong(segment + OVERFLOW) >>> bucket & 1) != 0;
    }

    /** Reads the overflow mark of the bucket at an address, in a segment that another thread may have freed. */
    static boolean mayOverflow(long segment, long bucket) {
        return (Memory.peekLong(segment + OVERFLOW) >>> (bucket - bucket(segment, 0)) / BUCKET_BYTES & 1) != 0;
    }

    /** Writes a slot value to its home bucket, or to the next bucket with room. The segment must have room. */
    static void insert(long segment, long slotValue) {
        int n = buckets(segment);
        int b = home((int) (slotValue >>> TAG_SHIFT), n);
        while (true) {
            long bucket = bucket(segment, b);
            for (int i = 0; i < SLOTS; i++) {
                if (Memory.getLong(bucket + 8L * i) == 0) {
                    Memory.putLong(bucket + 8L * i, slotValue);
                    Memory.putInt(segment, entries(segment) + 1);
                    return;
                }
            }
            Memory.putLong(segment + OVERFLOW, Memory.getLong(segment + OVERFLOW) | 1L << b);
            b = b + 1 == n ? 0 : b + 1;
        }
    }

    /** Empties a slot, and moves back entries that had spilled from its bucket. */
    static void remove(long segment, long slot) {
        int n = buckets(segment);
        Memory.putInt(segment, entries(segment) - 1);
        Memory.putLong(slot, 0);
        long hole = slot;
        int b = (int) ((slot - segment - HEADER_BYTES) / BUCKET_BYTES);
        while (overflows(segment, b)) {
            int from = b + 1 == n ? 0 : b + 1;
            long spilled = 0;
            int distance = 1;
            while (true) {
                spilled = spilledPast(segment, n, from, distance);
                if (spilled != 0 || !overflows(segment, from) || distance == n) {
                    break;
                }
                from = from + 1 == n ? 0 : from + 1;
                distance++;
            }
            if (spilled == 0) {
                Memory.putLong(segment + OVERFLOW, Memory.getLong(segment + OVERFLOW) & ~(1L << b));
                return;
            }
            Memory.putLong(hole, Memory.getLong(spilled));
            Memory.putLong(spilled, 0);
            hole = spilled;
            b = from;
        }
    }

    /**
     * Returns a slot of the bucket whose entry spilled over at least {@code distance} buckets, or 0 if there is none.
     */
    private static long spilledPast(long segment, int n, int bucketIndex, int distance) {
        long bucket = bucket(segment, bucketIndex);
        for (int i = 0; i < SLOTS; i++) {
            long value = Memory.getLong(bucket + 8L * i);
            if (value != 0) {
                int past = bucketIndex - home((int) (value >>> TAG_SHIFT), n);
                if ((past < 0 ? past + n : past) >= distance) {
                    return bucket + 8L * i;
                }
            }
        }
        return 0;
    }

    /** Copies all entries to another segment of the same depth but another size. */
    static void copyInto(long from, long to) {
        setEarliestExpiryMs(to, earliestExpiryMs(from));
        long end = bucket(from, buckets(from));
        for (long slot = bucket(from, 0); slot < end; slot += 8) {
            long value = Memory.getLong(slot);
            if (value != 0) {
                insert(to, value);
            }
        }
    }
}
