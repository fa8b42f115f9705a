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

    /** Classifies a record, which may be compressed or offloaded. */
    public static KeyClass of(long record) {
        long extension = Record.extension(record);
        if (Extension.hasTags(extension)) {
            return CACHE_ENTRY;
        }
        Origin origin = Extension.originOf(extension);
        boolean expires = Record.hasExpiry(record);
        return switch (Record.plainType(record)) {
            case Record.STRING ->
                switch (origin) {
                    case PLAIN -> CACHE_ENTRY;
                    case CONDITIONAL -> SHORT_LIVED;
                    case BUILT -> expires ? SHORT_LIVED : STATE;
                };
            case Record.HASH, Record.JSON -> !expires ? STATE : origin == Origin.PLAIN ? CACHE_ENTRY : SHORT_LIVED;
            default -> expires ? SHORT_LIVED : STATE;
        };
    }
}
