package dev.torc.store;

/**
 * What losing a key costs its application. Eviction, replica confirmation and journal waits all follow from this
 * classification. It is derived from a record's type, expiry time, tags and {@link Origin} whenever it is needed,
 * because HSET followed by EXPIRE changes it. Key names play no part.
 */
public enum KeyClass {
    /** A copy that the application loads again after a miss. */
    CACHE_ENTRY,
    /** A lock, rate limit or similar. Some caches look the same, so this class has a bounded share of memory. */
    SHORT_LIVED,
    /** A queue, counter or other data that exists nowhere else. */
    STATE;

    /**
     * Classifies a record, which may be compressed or offloaded. Its value is not read, and need not be written yet.
     */
    public static KeyClass of(long record) {
        long extension = Record.extension(record);
        if (Extension.hasTags(extension) || Extension.freshUntil(extension) != Extension.ALWAYS) {
            return CACHE_ENTRY;
        }
        boolean expires = Record.hasExpiry(record);
        return switch (Extension.originOf(extension)) {
            case BUILT -> expires ? SHORT_LIVED : STATE;
            case CONDITIONAL -> SHORT_LIVED;
            case EXPIRING_FIELDS -> CACHE_ENTRY;
            case PLAIN -> ofPlain(Record.plainType(record), expires);
        };
    }

    /** Any type that is not known to serve as a cache entry is state. */
    private static KeyClass ofPlain(int type, boolean expires) {
        if (type == Record.STRING || expires && (type == Record.HASH || type == Record.JSON)) {
            return CACHE_ENTRY;
        }
        return expires ? SHORT_LIVED : STATE;
    }
}
