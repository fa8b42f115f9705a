package dev.torc.search.index;

import dev.torc.search.document.Document;
import dev.torc.search.terms.Terms;
import org.jspecify.annotations.Nullable;

/** What a {@link Batch} has found under one key, on its way into the {@link Contents}. One thread. */
final class Update {
    final String key;
    final long hash;

    /** The number of the partition's latest scan. */
    final int scan;

    /** Null if the key has no entry that belongs into the index. */
    @Nullable Document document;

    /** Why the entry is left out, if that is for a wrong value. */
    @Nullable String failure;

    /** When the entry or its first field expires, in Unix milliseconds, or {@link Long#MAX_VALUE}. */
    long expireAtMs = Long.MAX_VALUE;

    boolean hasExpiringFields;
    boolean hasTags;

    /** The size of the entry in the store. */
    long bytes;

    /** A hash of all that gives terms, and then one of each vector. A missing vector has 0. */
    long[] digests = {};

    float[] @Nullable [] vectors = {};

    /** Null if the document keeps its number and its terms. */
    @Nullable Terms terms;

    Update(String key, long hash, int scan) {
        this.key = key;
        this.hash = hash;
        this.scan = scan;
    }
}
