package dev.torc.store;

/**
 * What the store knows of a tag: 64 bits.
 *
 * <pre>
 * bits  0 to 31  the lower half of the XXH3 of its name
 *            32  a mark for regions, see {@link #marked}
 *      33 to 63  the same bits of the XXH3, never all 0
 * </pre>
 *
 * <p>Earlier versions knew only the lower half. Such a <em>narrow</em> hash has an upper half of 0, and stands for
 * every tag with its lower half.
 */
public final class TagHash {
    private static final long MARK = 1L << 32;

    private TagHash() {}

    /** Returns the hash of the name at an address. */
    public static long of(long address, int length) {
        long hash = Xxh3.hash(address, length) & ~MARK;
        return isNarrow(hash) ? hash | MARK << 1 : hash;
    }

    /** Returns the hash of a tag of which only the lower half is known. */
    public static long narrow(int lowerHalf) {
        return Integer.toUnsignedLong(lowerHalf);
    }

    public static boolean isNarrow(long tag) {
        return tag >>> 32 == 0;
    }

    /**
     * Returns a hash with the mark for regions. In an entry, it says that regions replicate the key. In an
     * invalidation, it spares such entries. A narrow hash has no room for the mark.
     */
    public static long marked(long tag) {
        return isNarrow(tag) ? tag : tag | MARK;
    }

    public static long unmarked(long tag) {
        return tag & ~MARK;
    }

    /** Returns whether an invalidation of one hash concerns an entry with the other. Their order does not matter. */
    static boolean meet(long a, long b) {
        return (int) a == (int) b && (isNarrow(a) || isNarrow(b) || (a ^ b) >>> 33 == 0 && (a & b & MARK) == 0);
    }
}
