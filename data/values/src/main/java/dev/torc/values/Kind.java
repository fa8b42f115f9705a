package dev.torc.values;

import dev.torc.memory.Memory;

/** The kinds of collections and the form of their entries. */
public enum Kind {
    LIST(false, false, true, false, 128, 8 << 10),
    SET(true, false, false, false, 128, 8 << 10),
    SORTED_SET(true, false, true, true, 128, 16 << 10),
    /**
     * Hashes stay packed at least as long as by Redis's default settings, because packed hashes keep the order of their
     * fields.
     */
    HASH(true, true, false, false, 512, 72 << 10),
    /** The rows of a stream, ordered by name: see {@link dev.torc.values.stream}. */
    STREAM(true, true, true, false, 128, 4 << 10),
    /**
     * A hash whose fields may expire. The score is when the field does, in Unix milliseconds, or {@link #NEVER}: so
     * what has expired comes first.
     */
    EXPIRING_HASH(true, true, true, true, 512, 72 << 10);

    /** The score of a field that does not expire. */
    public static final double NEVER = Double.POSITIVE_INFINITY;

    /** Whether entries have unique names by which they are found. */
    final boolean isNamed;

    /** Whether each entry has a value after its name. */
    final boolean hasValue;

    /** Whether the positions of entries have a meaning. */
    final boolean isOrdered;

    /** Size in bytes of the score that stands before an entry's name, or 0. */
    final int scoreBytes;

    /** Maximum number of entries of a packed collection. Larger ones are trees. */
    final int packedEntriesMax;

    /** Maximum size in bytes of a packed collection. Larger ones are trees. */
    final int packedBytesMax;

    Kind(
            boolean isNamed,
            boolean hasValue,
            boolean isOrdered,
            boolean hasScore,
            int packedEntriesMax,
            int packedBytesMax) {
        this.isNamed = isNamed;
        this.hasValue = hasValue;
        this.isOrdered = isOrdered;
        this.scoreBytes = hasScore ? Long.BYTES : 0;
        this.packedEntriesMax = packedEntriesMax;
        this.packedBytesMax = packedBytesMax;
    }

    // ---- an entry: the score, the name, the value; see Collection

    // Names and values start with a code instead of a plain length: see Strings. Only lists and sets keep names as
    // numbers.

    /** Whether entries are in the order of their scores, so that a second tree finds large ones by name. */
    boolean isScored() {
        return scoreBytes > 0;
    }

    /** Returns whether entries are ordered by name, or by score and name. Fields with the same time are not. */
    boolean isSorted() {
        return isNamed && isOrdered && this != EXPIRING_HASH;
    }

    boolean keepsNumbers() {
        return scoreBytes == 0 && !hasValue;
    }

    int nameCode(long entry) {
        return Strings.code(entry + scoreBytes);
    }

    long name(long entry) {
        long at = entry + scoreBytes;
        return at + Strings.codeSize(Strings.code(at));
    }

    double score(long entry) {
        return Double.longBitsToDouble(Memory.getLong(entry));
    }

    int valueLength(long entry) {
        return Strings.code(Strings.end(entry + scoreBytes));
    }

    long value(long entry) {
        long at = Strings.end(entry + scoreBytes);
        return at + Strings.codeSize(Strings.code(at));
    }

    int size(long entry) {
        long end = Strings.end(entry + scoreBytes);
        return (int) ((hasValue ? Strings.end(end) : end) - entry);
    }

    long sizeFor(int nameCode, int valueLength) {
        long size = (long) scoreBytes + Strings.codeSize(nameCode) + Strings.length(nameCode);
        return hasValue ? size + Strings.codeSize(valueLength) + valueLength : size;
    }

    void write(long to, double score, long name, int nameCode, long value, int valueLength) {
        if (scoreBytes > 0) {
            Memory.putLong(to, Double.doubleToRawLongBits(score));
        }
        long at = Strings.put(to + scoreBytes, nameCode);
        Memory.copy(name, at, Strings.length(nameCode));
        if (hasValue) {
            at = Strings.put(at + nameCode, valueLength);
            Memory.copy(value, at, valueLength);
        }
    }

    /** Compares an entry with a score, if entries have one, and then with a name. */
    int compare(long entry, double score, long name, int nameLength) {
        if (scoreBytes > 0) {
            double own = score(entry);
            if (own != score) {
                return own < score ? -1 : 1;
            }
        }
        return Bytes.compare(name(entry), nameCode(entry), name, nameLength);
    }
}
