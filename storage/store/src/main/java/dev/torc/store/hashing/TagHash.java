package dev.torc.store.hashing;

import dev.torc.memory.Memory;

/**
 * What the store knows of a tag: 64 bits.
 *
 * <pre>
 * bits  0 to 31  the lower half of the XXH3 of its name
 *            32  a mark for regions, see {@link #marked}
 *      33 to 51  the same bits of the XXH3, never all 0
 *      52 to 63  its <em>family</em>: the same bits of the XXH3 of its name up to the first colon
 * </pre>
 *
 * <p>Earlier versions knew only the lower half. Such a <em>narrow</em> hash has an upper half of 0, and stands for
 * every tag with its lower half.
 *
 * <p>A family has a hash too, and is invalidated like a tag. An entry counts as having the families of its tags. All
 * families share one lower half. So the family of a narrow hash, which is unknown, is a narrow hash that stands for
 * all.
 *
 * <p>The lower half alone is too short: ten million invalidations would end 0.23 % of all other tags. The family is a
 * part of the hash so that a table's TRUNCATE finds the values with its rows' tags, and no entry grows. The price is
 * that one in 4,096 other families is invalidated with it.
 */
public final class TagHash {
    private static final long MARK = 1L << 32;

    private static final long FAMILY_BITS = -1L << 52;

    /** Stands for every family. Its lower half is that of each one. */
    public static final long ALL_FAMILIES = 0x9D5F_A317L;

    private TagHash() {}

    /** Returns the hash of the name at an address. */
    public static long of(long address, int length) {
        int familyLength = 0;
        while (familyLength < length && Memory.getByte(address + familyLength) != ':') {
            familyLength++;
        }
        long hash = Xxh3.hash(address, length) & ~(FAMILY_BITS | MARK);
        return (isNarrow(hash) ? hash | MARK << 1 : hash) | Xxh3.hash(address, familyLength) & FAMILY_BITS;
    }

    /** Returns the hash of a tag's family. It has the tag's mark. */
    public static long familyOf(long tag) {
        return isNarrow(tag) ? ALL_FAMILIES : tag & (FAMILY_BITS | MARK) | MARK << 1 | ALL_FAMILIES;
    }

    /** Looks at more than the lower half, which one in four billion tags shares with the families. */
    public static boolean isFamily(long hash) {
        return (hash & ~(FAMILY_BITS | MARK | MARK << 1)) == ALL_FAMILIES;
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

    /** Returns whether the invalidation of a tag or a family ends an entry with a tag. */
    public static boolean ends(long invalidated, long tag) {
        return meet(invalidated, tag) || meet(invalidated, familyOf(tag));
    }

    /** Returns whether an invalidation of one hash concerns an entry with the other. Their order does not matter. */
    public static boolean meet(long a, long b) {
        return (int) a == (int) b && (isNarrow(a) || isNarrow(b) || (a ^ b) >>> 33 == 0 && (a & b & MARK) == 0);
    }
}
