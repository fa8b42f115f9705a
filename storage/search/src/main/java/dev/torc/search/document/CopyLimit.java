package dev.torc.search.document;

import dev.torc.search.schema.SearchException;

/** Bounds what is copied from one entry at once. The copy lies on the Java heap, and is made under a lock. */
final class CopyLimit {
    private static final int RETURNED_BYTES_MAX = 16 << 20;

    /** Splitting a text takes up to 30 times its bytes. */
    private static final int INDEXED_BYTES_MAX = 1 << 20;

    /** About how many bytes a hash's field takes on the heap, beside its name and value. */
    static final int FIELD_BYTES = 100;

    /** What each of a JSON field's values counts beside its text. */
    static final int VALUE_BYTES = 8;

    private CopyLimit() {}

    static void checkReturned(long bytes) {
        if (bytes > RETURNED_BYTES_MAX) {
            throw new SearchException("ERR an entry is too large to return: more than " + (RETURNED_BYTES_MAX >> 20)
                    + " MB (name smaller fields in RETURN or LOAD)");
        }
    }

    /** @param bytes of an entry's indexed fields so far, without vectors */
    static void checkIndexed(long bytes) {
        if (bytes > INDEXED_BYTES_MAX) {
            throw new SearchException("The entry is too large to index (expected: at most " + (INDEXED_BYTES_MAX >> 20)
                    + " MB in its indexed fields, beside vectors)");
        }
    }
}
