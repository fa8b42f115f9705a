package dev.torc.values;

/**
 * Limits beyond which Redis no longer uses its compact encodings, such as {@code hash-max-listpack-entries}. In Torc
 * they decide only which name OBJECT ENCODING returns and which form a collection has in an RDB file. Any thread may
 * set them.
 */
public final class EncodingLimits {
    private volatile long hashEntries = 512;
    private volatile long hashBytes = 64;
    private volatile long setIntegers = 512;
    private volatile long sortedSetEntries = 128;
    private volatile long sortedSetBytes = 64;

    /** Sets the limits of hashes: the number of fields, and the length in bytes of the longest field or value. */
    public void hash(long entries, long bytes) {
        hashEntries = entries;
        hashBytes = bytes;
    }

    /** Sets the limit of sets that contain only integers: the number of members. */
    public void set(long integers) {
        setIntegers = integers;
    }

    /** Sets the limits of sorted sets: the number of members, and the length in bytes of the longest one. */
    public void sortedSet(long entries, long bytes) {
        sortedSetEntries = entries;
        sortedSetBytes = bytes;
    }

    /**
     * Returns whether a collection exceeds the limits of its compact encoding.
     *
     * @param longest length in bytes of the longest string that was added
     * @param hasText whether a string was added that is no integer
     */
    boolean areExceeded(Kind kind, int entries, int longest, boolean hasText) {
        return switch (kind) {
            case SET -> hasText || entries > setIntegers;
            case SORTED_SET -> entries > sortedSetEntries || longest > sortedSetBytes;
            case HASH, EXPIRING_HASH -> entries > hashEntries || longest > hashBytes;
            default -> false;
        };
    }
}
