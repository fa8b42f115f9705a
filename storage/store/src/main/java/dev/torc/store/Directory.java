package dev.torc.store;

import dev.torc.memory.PageHeap;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The directory of extendible hashing: an array whose entries lead to segments. The next bits of a key's hash are the
 * position in the array. A segment that covers several positions stands in all of them. The array doubles as segments
 * split, up to {@value #BITS_MAX} bits. Beyond that, an entry leads to a child directory. So millions of keys with one
 * hash tag do not enlarge the directory for other keys.
 *
 * <p>An entry contains the segment's address in units of 64 bytes from the page heap's base (from bit 16), its depth
 * (bits 6 to 12) and its number of buckets (bits 0 to 5). So a look-up goes from here straight to its bucket. An entry
 * without buckets is an empty range. A negative entry is the complement of a child's index.
 *
 * <p>The array is replaced when it grows, and its length tells its depth. So {@link ReadAhead} can read it without the
 * lock.
 */
final class Directory {
    private static final int BITS_MAX = 10;

    /** Number of hash bits that were used before this directory. */
    private final int from;

    private long[] entries;

    private @Nullable Directory[] children = new Directory[0];

    Directory(int from, long entry) {
        this.from = from;
        this.entries = new long[] {entry};
    }

    static long entry(long segmentOffset, int depth, int buckets) {
        return segmentOffset >>> 6 << 16 | (long) depth << 6 | buckets;
    }

    static int buckets(long entry) {
        return (int) entry & 63;
    }

    static int depth(long entry) {
        return (int) (entry >>> 6) & 127;
    }

    static long segmentOffset(long entry) {
        return entry >>> 16 << 6;
    }

    private static int position(long[] entries, int from, long hash) {
        // Two shifts are necessary: Java treats a shift by 64 as one by 0.
        return (int) (hash << from >>> 1 >>> (63 - Integer.numberOfTrailingZeros(entries.length)));
    }

    private int bits() {
        return Integer.numberOfTrailingZeros(entries.length);
    }

    private @Nullable Directory child(long entry) {
        int index = (int) ~entry;
        return index < children.length ? children[index] : null;
    }

    /** Returns the entry for a hash, from this directory or a child. */
    long find(long hash) {
        Directory directory = this;
        while (true) {
            long[] array = directory.entries;
            long entry = array[position(array, directory.from, hash)];
            if (entry >= 0) {
                return entry;
            }
            Directory child = directory.child(entry);
            if (child == null) {
                return 0; // possible only without the lock, while another thread adds a child
            }
            directory = child;
        }
    }

    /**
     * Sets the entry for all hashes that share the first {@code depth} bits with this one. The array grows if it is too
     * short for that.
     */
    void put(long hash, int depth, long entry) {
        Directory directory = this;
        while (true) {
            long old = directory.entries[position(directory.entries, directory.from, hash)];
            if (old < 0) {
                Directory child = directory.child(old);
                if (child == null) {
                    throw new IllegalStateException("directory child missing");
                }
                directory = child;
            } else if (depth <= directory.from + directory.bits()) {
                directory.fill(prefixOf(hash, depth), depth, entry);
                return;
            } else if (directory.bits() < BITS_MAX) {
                directory.grow();
            } else {
                directory = directory.descend(hash);
            }
        }
    }

    /** Writes an entry at all positions of hashes that share the first {@code depth} bits with this one. */
    private void fill(long hash, int depth, long entry) {
        int first = position(entries, from, hash);
        int count = 1 << (from + bits() - depth);
        Arrays.fill(entries, first, first + count, entry);
    }

    private void grow() {
        long[] wider = new long[entries.length * 2];
        for (int i = 0; i < wider.length; i++) {
            wider[i] = entries[i >>> 1];
        }
        entries = wider;
    }

    /** Adds a child directory below the entry for this hash. */
    private Directory descend(long hash) {
        int at = position(entries, from, hash);
        Directory child = new Directory(from + bits(), entries[at]);
        Directory[] more = Arrays.copyOf(children, children.length + 1);
        more[children.length] = child;
        children = more;
        entries[at] = ~(long) (more.length - 1);
        return child;
    }

    /** Returns the lowest hash that shares the first {@code depth} bits with this one. */
    static long prefixOf(long hash, int depth) {
        return depth == 0 ? 0 : hash >>> (64 - depth) << (64 - depth);
    }

    /**
     * Visits each segment once, in the order of hashes. The visitor may change the entry of the segment that it is
     * visiting.
     */
    void forEachSegment(LongConsumer visitor) {
        long previous = 0;
        for (long entry : entries) {
            if (entry < 0) {
                Directory child = child(entry);
                if (child != null) {
                    child.forEachSegment(visitor);
                }
            } else if (buckets(entry) != 0 && entry != previous) {
                visitor.accept(PageHeap.BASE + segmentOffset(entry));
            }
            previous = entry;
        }
    }
}
