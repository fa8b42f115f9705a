package dev.torc.values;

/**
 * Limits beyond which Redis no longer uses its compact encodings, such as {@code hash-max-listpack-entries}. In Torc
 * they decide only which name OBJECT ENCODING returns, whether a scan has pages, and which form a collection has in an
 * RDB file. Any thread may set them.
 */
public final class EncodingLimits {
    /** A listpack is longer than a packed list by about so many bytes, and by one for each element. */
    private static final int LISTPACK_SURPLUS = 3;

    private volatile long listEntries = Long.MAX_VALUE;
    private volatile long listBytes = 8192;
    private volatile long hashEntries = 512;
    private volatile long hashBytes = 64;
    private volatile long setIntegers = 512;
    private volatile long setEntries = 128;
    private volatile long setBytes = 64;
    private volatile long sortedSetEntries = 128;
    private volatile long sortedSetBytes = 64;

    /** Sets the limits of hashes: the number of fields, and the length in bytes of the longest field or value. */
    public void hash(long entries, long bytes) {
        hashEntries = entries;
        hashBytes = bytes;
    }

    /**
     * Sets the limits of sets: the number of members if all are integers, and otherwise their number and the length in
     * bytes of the longest one.
     */
    public void set(long integers, long entries, long bytes) {
        setIntegers = integers;
        setEntries = entries;
        setBytes = bytes;
    }

    /** Sets the limits of sorted sets: the number of members, and the length in bytes of the longest one. */
    public void sortedSet(long entries, long bytes) {
        sortedSetEntries = entries;
        sortedSetBytes = bytes;
    }

    /**
     * Sets the limit of lists.
     *
     * @param size the number of elements, or -1 to -5 for 4 to 64 KB
     */
    public void list(long size) {
        listEntries = size < 0 ? Long.MAX_VALUE : Math.max(1, size);
        listBytes = size < 0 ? 2048L << Math.min(-size, 5) : 8192;
    }

    /**
     * Returns whether a collection exceeds the limits of its compact encoding.
     *
     * @param longest length in bytes of the longest string that was added
     * @param hasText whether a member was added that is no integer
     * @param entriesBefore how many entries it had at least when it was last within the limits
     */
    boolean areExceeded(CollectionCursor of, int longest, boolean hasText, int entriesBefore) {
        int entries = of.count();
        return switch (of.kind()) {
            case LIST -> !listFits(of, 1);
            case SET -> {
                if (entries <= setEntries && longest <= setBytes) {
                    yield false;
                }
                boolean hadOnlyIntegers = entriesBefore > setEntries;
                yield hasText || entries > setIntegers || !hadOnlyIntegers && !of.hasOnlyIntegers();
            }
            case SORTED_SET -> entries > sortedSetEntries || longest > sortedSetBytes;
            case HASH, EXPIRING_HASH -> entries > hashEntries || longest > hashBytes;
            case STREAM -> false;
        };
    }

    /** Returns whether a list is within a part of its limits: 1 for the whole, 2 for half. */
    public boolean listFits(CollectionCursor list, int part) {
        long listpackBytes = list.packedLength() + list.count() + LISTPACK_SURPLUS;
        return list.count() <= listEntries / part && listpackBytes <= listBytes / part;
    }

    /** Returns whether Redis keeps a compact set as an array of integers. */
    public boolean isIntegerSet(CollectionCursor set) {
        return set.count() <= setIntegers && set.hasOnlyIntegers();
    }
}
