package dev.torc.values;

/** The kinds of collections and the form of their entries. Their order gives their numbers, so new ones go last. */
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

    /** The number of the first kind. The one before it stands for strings. */
    private static final int FIRST_NUMBER = 2;

    private static final Kind[] ALL = values();

    /** Whether entries have unique names by which they are found. */
    final boolean isNamed;

    /** Whether each entry has a value after its name. */
    final boolean hasValue;

    /** Whether the positions of entries have a meaning. */
    final boolean isOrdered;

    /** Size in bytes of the score that stands before an entry's name, or 0. */
    final int scoreBytes;

    /** The form of entries in trees and in the journal. */
    @SuppressWarnings("ImmutableEnumChecker") // a record of two plain values
    final EntryForm form;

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
        this.form = new EntryForm(scoreBytes, hasValue);
        this.packedEntriesMax = packedEntriesMax;
        this.packedBytesMax = packedBytesMax;
    }

    /** Returns whether a number from a file or from the network stands for a kind. */
    public static boolean exists(int number) {
        return number >= FIRST_NUMBER && number < FIRST_NUMBER + ALL.length;
    }

    /** @throws IllegalArgumentException if no kind has this {@link #number} */
    public static Kind of(int number) {
        if (!exists(number)) {
            throw new IllegalArgumentException("type " + number + " (expected: a collection's)");
        }
        return ALL[number - FIRST_NUMBER];
    }

    /** Returns the type that records and effects have for this kind. */
    @SuppressWarnings("EnumOrdinal") // golden files hold the order
    public int number() {
        return FIRST_NUMBER + ordinal();
    }

    public boolean hasValue() {
        return hasValue;
    }

    /** Whether entries are in the order of their scores, so that a second tree finds large ones by name. */
    public boolean isScored() {
        return scoreBytes > 0;
    }

    /** Returns whether entries are ordered by name, or by score and name. Fields with the same time are not. */
    boolean isSorted() {
        return isNamed && isOrdered && this != EXPIRING_HASH;
    }

    boolean keepsNumbers() {
        return scoreBytes == 0 && !hasValue;
    }
}
