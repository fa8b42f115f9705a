package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.TagHash;
import java.util.Arrays;

/**
 * Optional data of an entry: until when its value is fresh, its tags, its {@link Origin}, and what memcached's protocol
 * keeps. It follows the value in the entry's {@link Record}. Entries without such data use no byte for it.
 *
 * <pre>
 * offset 0   1     length of all this, at most 255
 *        1   1     what follows: bit 0 fresh until, 1 flags, 2 unique number, 3 tags; bit 4 has no field
 *            0, 8  fresh until, Unix milliseconds; or a {@link ProvisionalMark}
 *            0, 4  memcached's flags
 *            0, 8  memcached's unique number ("cas")
 *            0, 8  number of the last invalidation when the entry got its tags, see {@link Invalidations}
 *            4 n   hashes of the tags, in at most 50 words
 * </pre>
 *
 * <p>The words are the lower halves of some {@link TagHash}es, the first word again, their upper halves, and then
 * narrow hashes. Earlier versions never repeat a word, and read each as a narrow hash, so they end the entry when they
 * must. Up to 24 tags fit whole. Of n tags beyond that, 49 - n do, and the others become narrow.
 *
 * <p>Format level 6 rejects unknown bits, so the origin uses combinations that it accepts and preserves: bit 4, and a
 * flags field that is present although it is 0. An entry with a fresh-until time has no origin, and there bit 4 is the
 * {@linkplain #mark mark}. Other entries show the mark by a fresh-until field of {@link #ALWAYS}.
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

    /** Value of {@link #freshUntil} for a value that a client of memcached has declared stale. */
    public static final long STALE = 2;

    static final int HEAD = 2;
    private static final int FRESH = 1;
    private static final int FLAGS = 2;
    private static final int UNIQUE = 4;
    private static final int TAGS = 8;
    private static final int MARK = 16;

    private int has;
    private boolean isMarked;
    private Origin origin = Origin.PLAIN;
    private long freshUntilMs = ALWAYS;
    private int flags;
    private long unique;
    private long tagged;
    private int tagCount;
    private final long[] tags = new long[TAGS_MAX];

    // ---- the flyweight

    /** Removes all data from this object. */
    public Extension clear() {
        has = 0;
        isMarked = false;
        origin = Origin.PLAIN;
        flags = 0;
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
        has = Memory.getUnsignedByte(from + 1) & (UNIQUE | TAGS);
        isMarked = isMarked(from);
        origin = originOf(from);
        freshUntilMs(freshField(from));
        flags(flagsOf(from));
        unique = uniqueOf(from);
        if ((has & TAGS) != 0) {
            tagged = tagged(from);
            tagCount = readTags(from, tags);
        }
        return this;
    }

    /** Sets until when the value is fresh, in Unix milliseconds. {@link #ALWAYS} means for ever. */
    public Extension freshUntilMs(long ms) {
        freshUntilMs = ms;
        has = ms == ALWAYS ? has & ~FRESH : has | FRESH;
        return this;
    }

    /** Combines the time until which the value is fresh with a {@link ProvisionalMark}. */
    public Extension provisionalMark(long clientExpireAtMs, long deadlineMs) {
        return freshUntilMs(ProvisionalMark.of(clientExpireAtMs, deadlineMs, freshUntilMs));
    }

    public Extension withoutProvisionalMark() {
        return freshUntilMs(ProvisionalMark.strip(freshUntilMs));
    }

    /** Sets the entry's mark, which has no value. */
    public Extension mark() {
        isMarked = true;
        return this;
    }

    /**
     * Sets the origin. It is not stored beside a fresh-until time. Beside memcached's flags, {@link Origin#BUILT}
     * becomes {@link Origin#CONDITIONAL}, so that memcached's entries remain evictable.
     */
    public Extension origin(Origin of) {
        origin = of;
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

    /** Adds a tag of which only the lower half of the hash is known. There must be fewer than {@link #TAGS_MAX}. */
    public Extension addTag(int lowerHalf) {
        addTagHash(TagHash.narrow(lowerHalf));
        return this;
    }

    /** Adds a {@link TagHash} unless it is there. Returns false if there is no room for it. */
    public boolean addTagHash(long hash) {
        for (int i = 0; i < tagCount; i++) {
            if ((int) tags[i] == (int) hash) {
                // A lower half is there only once. A narrow hash stands for both tags that share it.
                tags[i] = TagHash.meet(tags[i], TagHash.unmarked(hash)) ? tags[i] : TagHash.narrow((int) hash);
                return true;
            }
        }
        if (tagCount == TAGS_MAX) {
            return false;
        }
        tags[tagCount++] = hash;
        has |= TAGS;
        return true;
    }

    long tagged() {
        return tagged;
    }

    /** Updates the tags of a live entry as if they were set now. */
    public void retag(long lastInvalidation) {
        tagged = lastInvalidation;
    }

    /** Returns whether an invalidation of a {@link TagHash} concerns these tags. */
    public boolean hasTag(long hash) {
        for (int i = 0; i < tagCount; i++) {
            if (TagHash.meet(tags[i], hash)) {
                return true;
            }
        }
        return false;
    }

    public int tagCount() {
        return tagCount;
    }

    /** Returns the lower half of a tag's hash. */
    public int tag(int i) {
        return (int) tags[i];
    }

    public long tagHash(int i) {
        return tags[i];
    }

    /**
     * Writes the extension to memory that has room for {@link #BYTES_MAX} bytes. Returns the address, or 0 if there is
     * nothing to write.
     */
    public long write(long to) {
        int fields = fields();
        if (fields == 0) {
            return 0;
        }
        long at = to + HEAD;
        if ((fields & FRESH) != 0) {
            Memory.putLong(at, freshUntilMs);
            at += 8;
        }
        if ((fields & FLAGS) != 0) {
            Memory.putInt(at, flags);
            at += 4;
        }
        if ((has & UNIQUE) != 0) {
            Memory.putLong(at, unique);
            at += 8;
        }
        if ((has & TAGS) != 0) {
            Memory.putLong(at, tagged);
            at = writeTags(at + 8);
        }
        Memory.putByte(to, (int) (at - to));
        Memory.putByte(to + 1, fields);
        return to;
    }

    private int fields() {
        if (freshUntilMs != ALWAYS) {
            return has | (isMarked ? MARK : 0);
        }
        int ofOrigin = switch (origin) {
            case PLAIN -> 0;
            case BUILT -> MARK;
            case CONDITIONAL -> MARK | FLAGS;
            case EXPIRING_FIELDS -> FLAGS;
        };
        return has | ofOrigin | (isMarked ? FRESH : 0);
    }

    /** Writes the words of the tags, and returns their end. */
    private long writeTags(long to) {
        int whole = 0;
        for (int i = 0; i < tagCount; i++) {
            whole += TagHash.isNarrow(tags[i]) ? 0 : 1;
        }
        whole = Math.clamp(TAGS_MAX - 1 - tagCount, 0, whole);
        long end = whole == 0 ? to : to + 8L * whole + 4;
        int written = 0;
        for (int i = 0; i < tagCount; i++) {
            if (written < whole && !TagHash.isNarrow(tags[i])) {
                Memory.putInt(to + 4L * written, (int) tags[i]);
                Memory.putInt(to + 4L * (whole + 1 + written++), (int) (tags[i] >>> 32));
            } else {
                Memory.putInt(end, (int) tags[i]);
                end += 4;
            }
        }
        if (whole > 0) {
            Memory.putInt(to + 4L * whole, Memory.getInt(to));
        }
        return end;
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

    /** Like {@link ProvisionalMark#freshUntilMs}, but a FRESH time within a mark counts as past. */
    public static long freshUntil(long extension) {
        return ProvisionalMark.strip(freshField(extension));
    }

    static long freshField(long extension) {
        return extension != 0 && (Memory.getByte(extension + 1) & FRESH) != 0
                ? Memory.getLong(extension + HEAD)
                : ALWAYS;
    }

    /** Returns whether the extension at an address has the mark. */
    public static boolean isMarked(long extension) {
        return extension != 0
                && (Memory.getByte(extension + 1) & (freshField(extension) == ALWAYS ? FRESH : MARK)) != 0;
    }

    /** Returns the origin in an extension, which may be 0. */
    public static Origin originOf(long extension) {
        if (extension == 0 || freshField(extension) != ALWAYS) {
            return Origin.PLAIN;
        }
        return switch (Memory.getByte(extension + 1) & (MARK | FLAGS)) {
            case MARK -> Origin.BUILT;
            case MARK | FLAGS -> Origin.CONDITIONAL;
            case FLAGS -> flagsOf(extension) == 0 ? Origin.EXPIRING_FIELDS : Origin.PLAIN;
            default -> Origin.PLAIN;
        };
    }

    /** Returns whether an extension, which may be 0, holds anything that a client has set and would miss. */
    public static boolean hasClientData(long extension) {
        return ProvisionalMark.strip(freshField(extension)) != ALWAYS
                || flagsOf(extension) != 0
                || uniqueOf(extension) != 0
                || hasTags(extension);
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

    static boolean hasTags(long extension) {
        return extension != 0 && (Memory.getByte(extension + 1) & TAGS) != 0;
    }

    /** Reads the {@link TagHash}es into an array of {@link #TAGS_MAX}. Returns their number. */
    static int readTags(long extension, long[] into) {
        if (!hasTags(extension)) {
            return 0;
        }
        long first = extension + beforeTags(extension) + 8;
        int words = (int) (extension + length(extension) - first) / 4;
        int whole = 1;
        while (2 * whole < words && Memory.getInt(first + 4L * whole) != Memory.getInt(first)) {
            whole++;
        }
        whole = 2 * whole < words ? whole : 0;
        for (int i = 0; i < whole; i++) {
            into[i] = TagHash.narrow(Memory.getInt(first + 4L * i))
                    | (long) Memory.getInt(first + 4L * (whole + 1 + i)) << 32;
        }
        int count = whole;
        for (int i = whole == 0 ? 0 : 2 * whole + 1; i < words; i++) {
            into[count++] = TagHash.narrow(Memory.getInt(first + 4L * i));
        }
        return count;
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
