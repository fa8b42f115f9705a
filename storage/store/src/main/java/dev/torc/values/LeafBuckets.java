package dev.torc.values;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;

/**
 * The table at the beginning of each leaf of a large set or hash. The lowest bits of a name's hash choose one of eight
 * buckets, and the leaf's entries lie bucket after bucket. So a search reads one or two cache lines of entries instead
 * of a dozen.
 *
 * <pre>
 * 0 2 end of bucket 0 │ 2 2 end of bucket 1 │ … │ 14 2 end of bucket 7 │ 16 entries
 * </pre>
 *
 * <p>Ends are offsets from the first entry. A table of zeros says that the entries are in no order, and a search reads
 * them all. That is so in leaves that are too long for the table, which have few entries.
 *
 * <p>Parameters named {@code table} are addresses of tables. Those named {@code length} count the bytes of the entries.
 */
final class LeafBuckets {
    /** Size in bytes of a table. */
    static final int BYTES = 16;

    static final int BUCKETS = BYTES / Short.BYTES;

    private static final int LENGTH_MAX = 0xFFFF;

    /** A one in each of the four ends that a word holds. */
    private static final long ONES = 0x0001_0001_0001_0001L;

    private LeafBuckets() {}

    private static int bucket(long hash) {
        return (int) hash & BUCKETS - 1;
    }

    private static int endOf(long table, int bucket) {
        return Short.toUnsignedInt(Memory.getShort(table + (long) bucket * Short.BYTES));
    }

    private static int startOf(long table, int bucket) {
        // Bucket 0 reads the node's header, and drops what it read. A branch here could not be predicted.
        return endOf(table, bucket - 1) & -bucket >> Integer.SIZE - 1;
    }

    private static boolean isInOrder(long table, int length) {
        return endOf(table, BUCKETS - 1) == length;
    }

    /** Returns the offset from which on an entry with this hash may lie. */
    static int start(long table, long hash) {
        return startOf(table, bucket(hash));
    }

    /** Returns the offset before which an entry with this hash lies. A new one belongs there. */
    static int end(long table, int length, long hash) {
        return isInOrder(table, length) ? endOf(table, bucket(hash)) : length;
    }

    /** Notes that the entries are in no order, or that there are none. */
    static void clear(long table) {
        Memory.putLong(table, 0);
        Memory.putLong(table + Long.BYTES, 0);
    }

    /** Notes that the bucket of a hash has grown or shrunk, so that the leaf has another length. */
    static void resize(long table, long hash, int lengthBefore, int length) {
        if (length <= LENGTH_MAX && isInOrder(table, lengthBefore)) {
            add(table, bucket(hash), length - lengthBefore);
        } else {
            clear(table);
        }
    }

    /** Moves the ends of a bucket and of all behind it. */
    private static void add(long table, int bucket, int bytes) {
        long fromBucket = ONES << Short.SIZE * (bucket % 4);
        long second = table + Long.BYTES;
        Memory.putLong(table, Memory.getLong(table) + bytes * (bucket < 4 ? fromBucket : 0));
        Memory.putLong(second, Memory.getLong(second) + bytes * (bucket < 4 ? ONES : fromBucket));
    }

    /** Writes the table anew, and moves the entries into their buckets. */
    static void arrange(Tree tree, long table, int length) {
        clear(table);
        if (length > LENGTH_MAX) {
            return;
        }
        long start = table + BYTES;
        boolean isInOrder = true;
        int previous = 0;
        for (long at = start; at < start + length; ) {
            int bucket = bucket(tree.key(at));
            int size = tree.size(at);
            add(table, bucket, size);
            isInOrder &= bucket >= previous;
            previous = bucket;
            at += size;
        }
        if (!isInOrder) {
            sort(tree, table, length);
        }
    }

    /**
     * Copies an entry into a leaf whose table is complete.
     *
     * @param filled the bytes that each bucket has received so far
     */
    static void place(long table, int length, int[] filled, long hash, long entry, int size) {
        int bucket = isInOrder(table, length) ? bucket(hash) : 0;
        Memory.copy(entry, table + BYTES + startOf(table, bucket) + filled[bucket], size);
        filled[bucket] += size;
    }

    private static void sort(Tree tree, long table, int length) {
        int[] filled = new int[BUCKETS];
        try (NativeBuffer copy = NativeBuffer.confined(length)) {
            Memory.copy(table + BYTES, copy.address(), length);
            for (long at = copy.address(); at < copy.address() + length; ) {
                int size = tree.size(at);
                place(table, length, filled, tree.key(at), at, size);
                at += size;
            }
        }
    }
}
