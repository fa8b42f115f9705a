package dev.torc.search.document;

import dev.torc.search.schema.SearchException;

/** Bounds what a reply copies from one entry at once. The copy lies on the Java heap, and is made under a lock. */
final class LoadLimit {
    private static final int BYTES_MAX = 16 << 20;

    /** About how many bytes a hash's field takes on the heap, beside its name and value. */
    static final int FIELD_BYTES = 100;

    private LoadLimit() {}

    static void check(long bytes) {
        if (bytes > BYTES_MAX) {
            throw new SearchException("ERR an entry is too large to return: more than " + (BYTES_MAX >> 20)
                    + " MB (name smaller fields in RETURN or LOAD)");
        }
    }
}
