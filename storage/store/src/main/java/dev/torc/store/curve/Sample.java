package dev.torc.store.curve;

import dev.torc.memory.Heap;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * The sampled keys: their history in the real store, and a {@link ScaledCache} for each size. It assumes that clients
 * load a key again after a miss. So a cache that misses a key which the real store has gets it at once.
 */
final class Sample {
    /** The sizes, in per cent of today's memory. */
    static final int[] PERCENTS = {25, 50, 75, 100, 150, 200, 300, 400};

    static final int TODAY = 3;

    /** Bound of the entries in all scaled caches together. */
    static final int ENTRIES_MAX = 64_000;

    /** Bound of the keys in the history. */
    private static final int HISTORY_MAX = 29_000;

    /** If so many rows of the full history have no key to forget, the sample is too large. */
    private static final int FORGET_ROWS = 256;

    private static final int PENDING_TAGS_MAX = 1_024;

    private final ScaledCache[] caches = new ScaledCache[PERCENTS.length];
    private final KeyHistory history = new KeyHistory();
    private final LongPredicate isInLargest;
    private final SampleRate rate;
    private final ReadCounts counts;
    private int[] pendingTags = {};
    private int pendingTagCount;

    @SuppressWarnings("UnusedVariable") // without a store to a field, the compiler would drop the reads of prefetch
    private long prefetched;

    Sample(Heap heap, SampleRate rate, ReadCounts counts, long nowMs) {
        this.rate = rate;
        this.counts = counts;
        for (int size = 0; size < caches.length; size++) {
            caches[size] = new ScaledCache(heap, rate, 0x9E3779B97F4A7C15L, nowMs);
        }
        this.isInLargest = caches[caches.length - 1]::has;
    }

    ScaledCache cache(int size) {
        return caches[size];
    }

    int keys() {
        return history.keys();
    }

    long memoryBytes() {
        long bytes = history.memoryBytes() + (long) Integer.BYTES * pendingTags.length;
        for (ScaledCache cache : caches) {
            bytes += cache.memoryBytes();
        }
        return bytes;
    }

    /**
     * Reads a key's first row in each scaled cache. A busy server pushes these tables out of the processor's caches.
     * Here the processor waits for all rows at once, and otherwise for one after the other.
     */
    private void prefetch(long id) {
        long ids = 0;
        for (ScaledCache cache : caches) {
            ids ^= cache.idAtHome(id);
        }
        prefetched = ids;
    }

    void hit(long id, long bytes, long expireAtMs, long tags, boolean isUse, long nowMs) {
        prefetch(id);
        long weight = 1L << rate.shift();
        int row = history.find(id);
        boolean isKnown = history.isStored(row);
        counts.sampledHit(isKnown, weight);
        if (!isKnown) {
            written(id, bytes, expireAtMs, tags, nowMs);
            return;
        }
        for (int size = 0; size < caches.length; size++) {
            if (!caches[size].read(id, isUse, nowMs)) {
                counts.scaledMiss(size, weight);
                caches[size].fill(id, bytes, history.renewedExpiry(row, nowMs), nowMs);
            }
        }
    }

    void missed(long id, boolean isUse, long nowMs) {
        prefetch(id);
        long weight = 1L << rate.shift();
        int row = history.find(id);
        MissCause cause = row == KeyTable.NONE ? MissCause.FIRST_USE : history.missed(row, nowMs);
        counts.sampledMiss(cause, weight);
        if (cause == MissCause.INVALIDATED) {
            drop(id);
        }
        for (int size = 0; size < caches.length; size++) {
            if (!caches[size].read(id, isUse, nowMs)) {
                counts.scaledMiss(size, weight);
            }
        }
    }

    void written(long id, long bytes, long expireAtMs, long tags, long nowMs) {
        prefetch(id);
        int row = history.find(id);
        boolean isFill = history.isAwaited(row);
        boolean keepsExpiry = history.isStored(row) && history.expireAtMs(row) == expireAtMs;
        history.stored(row, id, expireAtMs, tags, nowMs);
        for (ScaledCache cache : caches) {
            if (isFill) {
                cache.fill(id, bytes, expireAtMs, nowMs);
            } else {
                cache.write(id, bytes, expireAtMs, keepsExpiry, nowMs);
            }
        }
    }

    /** Notes that the real store removes a key. Of several reports, the first one tells the cause. */
    void removed(long id, MissCause cause) {
        int row = history.find(id);
        if (!history.isStored(row)) {
            return;
        }
        history.gone(row, cause);
        if (cause == MissCause.EVICTED) {
            counts.sampledEviction(1L << rate.shift());
        }
        // Each cache evicts for itself, and has its own expiry times. It does not know those of a hash's fields.
        if (cause == MissCause.INVALIDATED
                || cause == MissCause.EXPIRED && history.expireAtMs(row) == ScaledCache.NEVER) {
            drop(id);
        }
    }

    /** Notes that a command deletes a key which the real store lacks. A larger one may have had it. */
    void outdated(long id) {
        int row = history.find(id);
        if (row != KeyTable.NONE) {
            history.gone(row, MissCause.INVALIDATED);
        }
        drop(id);
    }

    private void drop(long id) {
        for (ScaledCache cache : caches) {
            cache.remove(id);
        }
    }

    /** Notes an invalidated tag. Tags are collected, because finding their keys takes a walk over the history. */
    void invalidated(int tag) {
        if (pendingTags.length == 0) {
            pendingTags = new int[PENDING_TAGS_MAX];
        }
        pendingTags[pendingTagCount++] = tag;
        if (pendingTagCount == PENDING_TAGS_MAX) {
            applyTags();
        }
    }

    private void applyTags() {
        if (pendingTagCount > 0) {
            Arrays.sort(pendingTags, 0, pendingTagCount);
            history.invalidateEvicted(pendingTags, pendingTagCount, this::drop);
            pendingTagCount = 0;
            rate.count(history.keys() / 16);
        }
    }

    void flushed(int db) {
        history.flush(db);
        for (ScaledCache cache : caches) {
            cache.removeIf(id -> KeyTable.isIn(id, db));
        }
        rate.count(history.keys());
    }

    /** Keeps the history within its bound. Returns false if the sample has too many keys for that, or entries. */
    boolean fit() {
        int entries = 0;
        for (ScaledCache cache : caches) {
            entries += cache.keys();
        }
        return entries < ENTRIES_MAX && (history.keys() < HISTORY_MAX || history.forgetOne(FORGET_ROWS, isInLargest));
    }

    /** Drops the keys that are outside the sample since its rate has fallen. */
    void thin() {
        int shift = rate.shift();
        LongPredicate isOutside = id -> !KeyTable.isSampled(id, shift);
        history.removeIf(isOutside);
        for (ScaledCache cache : caches) {
            cache.removeIf(isOutside);
        }
    }

    void everySecond(long nowMs) {
        applyTags();
        for (ScaledCache cache : caches) {
            cache.sweep(nowMs);
        }
    }
}
