package dev.torc.values;

import dev.torc.memory.Memory;

/**
 * The bytes at the beginning of a {@link Collection}. They tell its number of entries and its shape.
 *
 * <p>Parameters named {@code value} or {@code head} are addresses of a collection's first byte.
 */
public final class CollectionHead {
    /** Size in bytes of a packed collection's head. Its entries follow. */
    public static final int PACKED = 4;

    /** Offset of the seed for a large collection's hashes. */
    static final int SEED = 4;

    /** Offset of the head of the tree of entries. */
    static final int TREE = 8;

    /** Offset of the head of a sorted set's tree of names. */
    static final int NAMES = TREE + Tree.HEADER;

    /** Marks a packed sorted set with {@link ShortScores}. Its number of entries never reaches this bit. */
    static final int SHORT_SCORES = 1 << 31;

    private CollectionHead() {}

    /** Returns whether a collection's bytes are only the head of its trees. */
    public static boolean isLarge(long value) {
        return (Memory.getInt(value) & 1) != 0;
    }

    /** Returns the number of entries of the collection with these bytes or this head. */
    public static int count(Kind kind, long value) {
        int word = Memory.getInt(value);
        return (kind == Kind.SORTED_SET && !isLarge(value) ? word & ~SHORT_SCORES : word) >>> 1;
    }

    /** Writes the first word of a collection. */
    static void write(long value, int count, boolean isLarge, EntryForm form) {
        Memory.putInt(value, count << 1 | (isLarge ? 1 : 0) | (form.hasShortScore() ? SHORT_SCORES : 0));
    }

    /** Returns the size in bytes of all nodes of a large collection. */
    public static long nodeBytes(Kind kind, long head) {
        return Tree.nodeBytes(head + TREE) + (kind.isScored() ? Tree.nodeBytes(head + NAMES) : 0);
    }

    /** Gives up all nodes of a large collection. {@link Nodes#freeSome} frees them later. */
    public static void discard(Kind kind, long head, Nodes nodes) {
        Tree.discard(head + TREE, nodes);
        if (kind.isScored()) {
            Tree.discard(head + NAMES, nodes);
        }
    }

    /** Returns whether a collection that is packed in {@code length} bytes may stay packed. It must not be empty. */
    public static boolean staysPacked(Kind kind, long packed, int length) {
        if (isLarge(packed)) {
            throw new IllegalArgumentException("head of a large collection (expected: its entries)");
        }
        return Sizes.STANDARD.fitsPacked(kind, count(kind, packed), length);
    }

    /** Returns whether bytes from elsewhere are a packed collection with entries, all of which lie within them. */
    public static boolean isPacked(Kind kind, long value, int length) {
        if (length <= PACKED || isLarge(value)) {
            return false;
        }
        boolean isShort = kind == Kind.SORTED_SET && ShortScores.areIn(value);
        int scoreBytes = isShort ? ShortScores.FORM.scoreBytes() : kind.scoreBytes;
        long end = value + length;
        long at = value + PACKED;
        int entries = 0;
        while (at < end) {
            at = Strings.endWithin(at + scoreBytes, end, kind.keepsNumbers());
            at = kind.hasValue ? Strings.endWithin(at, end, false) : at;
            entries++;
        }
        return at == end && entries == count(kind, value);
    }

    /** Returns the size in bytes of a large collection's head. */
    static int bytes(Kind kind) {
        return kind.isScored() ? NAMES + Tree.HEADER : NAMES;
    }
}
