package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.util.Arrays;

/**
 * Optional data of an entry: until when its value is fresh, its tags, and what memcached's protocol keeps. It follows
 * the value in the entry's {@link Record}. Entries without such data use no byte for it.
 *
 * <pre>
 * offset 0   1     length of all this, at most 255
 *        1   1     what follows: bit 0 fresh until, 1 flags, 2 unique number, 3 tags; bit 4 alone is a mark
 *            0, 8  fresh until, Unix milliseconds
 *            0, 4  memcached's flags
 *            0, 8  memcached's unique number ("cas")
 *            0, 8  number of the last invalidation when the entry got its tags, see {@link Invalidations}
 *            4 n   hashes of the tags
 * </pre>
 *
 * <p>An object of this class reads and writes such bytes and can be reused. The static methods read bytes in place.
 */
public final class Extension {
    /** Maximum number of tags of a key. */
    public static final int TAGS_MAX = 50;

    /** Maximum size of an extension in bytes. */
    public static final int BYTES_MAX = 255;

    /** Value of {@link #freshUntil} for values that stay fresh for ever. */
    public static final long ALWAYS = Long.MAX_VALUE;

    /**
     * Value of {@link #freshUntil} for an entry without a value. Memcached's "mg" creates such entries for missing
     * keys.
     */
    public static final long VACANT = 1;

    private static final int HEAD = 2;
    private static final int FRESH = 1;
    private static final int FLAGS = 2;
    private static final int UNIQUE = 4;
    private static final int TAGS = 8;
    private static final int MARK = 16;

    private int has;
    private long freshUntilMs = ALWAYS;
    private int flags;
    private long unique;
    private long tagged;
    private int tagCount;
    private final int[] tags = new int[TAGS_MAX];

    // ---- the flyweight

    /** Removes all data from this object. */
    public Extension clear() {
        has = 0;
        freshUntilMs = ALWAYS;
        tagCount = 0;
        return this;
    }

    /** Reads an extension from an address, or nothing from 0. */
    public Extension read(long from) {
        clear();
        if (from == 0) {
            return this;
        }
        has = Memory.getUnsignedByte(from + 1);
        freshUntilMs = freshUntil(from);
        long at = from + HEAD + ((has & FRESH) != 0 ? 8 : 0);
        if ((has & FLAGS) != 0) {
            flags = Memory.getInt(at);
            at += 4;
        }
        if ((has & UNIQUE) != 0) {
            unique = Memory.getLong(at);
        }
        if ((has & TAGS) != 0) {
            tagged = tagged(from);
            tagCount = tagCount(from);
            for (int i = 0; i < tagCount; i++) {
                tags[i] = tag(from, i);
            }
        }
        return this;
    }

    /** Sets until when the value is fresh, in Unix milliseconds. {@link #ALWAYS} means for ever. */
    public Extension freshUntilMs(long ms) {
        freshUntilMs = ms;
        has = ms == ALWAYS ? has & ~FRESH : has | FRESH;
        return this;
    }

    /** Sets the entry's mark, which has no value. */
    public Extension mark() {
        has |= MARK;
        return this;
    }

    /** Sets memcached's flags: 32 bits that belong to the client. */
    public Extension flags(int bits) {
        flags = bits;
        has = bits == 0 ? has & ~FLAGS : has | FLAGS;
        return this;
    }

    public int flags() {
        return (has & FLAGS) == 0 ? 0 : flags;
    }

    /** Sets memcached's unique number of the value, which "cas" compares. 0 means none. */
    public Extension unique(long number) {
        unique = number;
        has = number == 0 ? has & ~UNIQUE : has | UNIQUE;
        return this;
    }

    public long unique() {
        return (has & UNIQUE) == 0 ? 0 : unique;
    }

    /**
     * Removes all tags, so that others can be added.
     *
     * @param lastInvalidation current result of {@link Invalidations#last}
     */
    public Extension beginTags(long lastInvalidation) {
        tagged = lastInvalidation;
        tagCount = 0;
        has &= ~TAGS;
        return this;
    }

    /** Adds the hash of a tag. There must be fewer than {@link #TAGS_MAX}. */
    public Extension addTag(int hash) {
        tags[tagCount++] = hash;
        has |= TAGS;
        return this;
    }

    /** Updates the tags of a live entry as if they were set now. */
    public void retag(long lastInvalidation) {
        tagged = lastInvalidation;
    }

    public boolean hasTag(int hash) {
        for (int i = 0; i < tagCount; i++) {
            if (tags[i] == hash) {
                return true;
            }
        }
        return false;
    }

    public int tagCount() {
        return tagCount;
    }

    public int tag(int i) {
        return tags[i];
    }

    /**
     * Writes the extension to memory that has room for {@link #BYTES_MAX} bytes. Returns the address, or 0 if there is
     * nothing to write.
     */
    public long write(long to) {
        if (has == 0) {
            return 0;
        }
        long at = to + HEAD;
        if ((has & FRESH) != 0) {
            Memory.putLong(at, freshUntilMs);
            at += 8;
        }
        if ((has & FLAGS) != 0) {
            Memory.putInt(at, flags);
            at += 4;
        }
        if ((has & UNIQUE) != 0) {
            Memory.putLong(at, unique);
            at += 8;
        }
        if ((has & TAGS) != 0) {
            Memory.putLong(at, tagged);
            at += 8;
            for (int i = 0; i < tagCount; i++) {
                Memory.putInt(at, tags[i]);
                at += 4;
            }
        }
        Memory.putByte(to, (int) (at - to));
        Memory.putByte(to + 1, has);
        return to;
    }

    @Override
    public String toString() {
        return "fresh until " + freshUntilMs + ", tags " + Arrays.toString(Arrays.copyOf(tags, tagCount));
    }

    /** Returns what {@link #write} writes; no bytes if there is nothing to write. */
    public byte[] toArray() {
        try (NativeBuffer buffer = NativeBuffer.confined(BYTES_MAX)) {
            return toArray(write(buffer.address()));
        }
    }

    // ---- reading in place

    /** Returns the size in bytes of the extension at an address, or 0 for address 0. */
    public static int length(long extension) {
        return extension == 0 ? 0 : Memory.getUnsignedByte(extension);
    }

    /** Returns a copy of the extension at an address; no bytes for address 0. */
    public static byte[] toArray(long extension) {
        return Memory.toArray(extension, length(extension));
    }

    /** Returns until when the value is fresh, in Unix milliseconds. */
    public static long freshUntil(long extension) {
        return extension != 0 && (Memory.getByte(extension + 1) & FRESH) != 0
                ? Memory.getLong(extension + HEAD)
                : ALWAYS;
    }

    /** Returns whether the extension at an address has the mark. */
    public static boolean isMarked(long extension) {
        return extension != 0 && (Memory.getByte(extension + 1) & MARK) != 0;
    }

    /** Returns memcached's flags of the extension at an address, or 0 if it has none. */
    public static int flagsOf(long extension) {
        return extension != 0 && (Memory.getByte(extension + 1) & FLAGS) != 0
                ? Memory.getInt(extension + HEAD + ((Memory.getByte(extension + 1) & FRESH) != 0 ? 8 : 0))
                : 0;
    }

    /** Returns memcached's unique number of the value, or 0 if it has none. */
    public static long uniqueOf(long extension) {
        return extension != 0 && (Memory.getByte(extension + 1) & UNIQUE) != 0
                ? Memory.getLong(extension + beforeTags(extension) - 8)
                : 0;
    }

    /**
     * Clears the unique number after the value has changed. A client that compares it with an earlier one must fail.
     */
    static void forgetUnique(long extension) {
        if (uniqueOf(extension) != 0) {
            Memory.putLong(extension + beforeTags(extension) - 8, 0);
        }
    }

    /** Returns the number of the last invalidation at the time when the entry got its tags. */
    static long tagged(long extension) {
        return Memory.getLong(extension + beforeTags(extension));
    }

    static int tagCount(long extension) {
        return (Memory.getByte(extension + 1) & TAGS) == 0 ? 0 : (length(extension) - beforeTags(extension) - 8) / 4;
    }

    static int tag(long extension, int i) {
        return Memory.getInt(extension + beforeTags(extension) + 8 + 4L * i);
    }

    private static int beforeTags(long extension) {
        return beforeTags(Memory.getByte(extension + 1));
    }

    private static int beforeTags(int fields) {
        return HEAD
                + ((fields & FRESH) != 0 ? 8 : 0)
                + ((fields & FLAGS) != 0 ? 4 : 0)
                + ((fields & UNIQUE) != 0 ? 8 : 0);
    }

    /** Returns whether bytes from a file or another server are a valid extension. */
    public static boolean isWellFormed(long address, int length) {
        if (length < HEAD || length > BYTES_MAX || Memory.getUnsignedByte(address) != length) {
            return false;
        }
        int fields = Memory.getUnsignedByte(address + 1);
        int rest = length - beforeTags(fields);
        boolean hasTags = (fields & TAGS) != 0;
        return fields != 0
                && fields < 2 * MARK
                && (hasTags ? rest >= 12 && rest <= 8 + 4 * TAGS_MAX && rest % 4 == 0 : rest == 0);
    }
}
