package dev.torc.search.index;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * Decides when others must wait for a generation. Writers wait while a search would need too long to catch up. Eviction
 * waits while the index still holds memory for many evicted entries. Any thread.
 *
 * <p>Nothing is indexed during a long search. Writers must not wait for its end, because reads wait behind them on a
 * proxy's connections. So such a search excuses more and more keys from the limit. Writers go on at half of the index's
 * speed, during the search and until these keys are indexed.
 */
final class Pace {
    /** The time in which the waiting keys should be read and split. */
    private static final int BACKLOG_MS = 25;

    private static final long BACKLOG_NS = TimeUnit.MILLISECONDS.toNanos(BACKLOG_MS);

    private static final int KEYS_MIN = 64;
    private static final int KEYS_MAX = 8_192;

    /** The number of batches that the greatest backlog gives. */
    private static final int BATCHES = 16;

    /** The queues take at most this part of {@code maxmemory}, within the next two bounds. */
    private static final int QUEUES_PART = 32;

    private static final int QUEUE_BYTES_MIN = 2 << 20;
    private static final int QUEUE_BYTES_MAX = 16 << 20;

    /** Up to so many vectors may wait to be linked. Every search scans them. */
    private static final int UNLINKED_MAX = 100_000;

    /** A build leaves more unlinked vectors. Writers may add so many to the fewest that there have been since. */
    private static final int UNLINKED_SLACK = 4_096;

    /** Eviction waits when it has taken this part of the documents, and {@link #EVICTED_MIN} more. */
    private static final int EVICTED_PART = 32;

    private static final int EVICTED_MIN = 32;

    private final IndexContext host;
    private final Contents contents;
    private final AtomicLong waitingKeys = new AtomicLong();
    private final AtomicLong queueBytes = new AtomicLong();

    /** The waiting keys that do not count towards {@link #keysMax}. */
    private final AtomicLong excusedKeys = new AtomicLong();

    /** Entries that were evicted while memory was far over its limit, and whose numbers are not swept yet. */
    private final AtomicLong evicted = new AtomicLong();

    /** How many keys may wait: a power of two, so that it seldom changes. */
    private volatile int keysMax = KEYS_MAX / BATCHES;

    private volatile boolean isBehind;
    private volatile boolean isShrinking;
    private long measuredKeys;
    private long measuredMs;
    private long excusedAtNs;
    private long unlinkedMax = Long.MAX_VALUE;
    private boolean isBuilt;
    private boolean hasEnded;

    Pace(IndexContext host, Contents contents) {
        this.host = host;
        this.contents = contents;
    }

    boolean isBehind() {
        return isBehind;
    }

    boolean isShrinking() {
        return isShrinking;
    }

    /** Returns how many keys one batch takes. */
    int batchKeys() {
        return keysMax / BATCHES;
    }

    /** Returns how many keys a queue may add before it calls {@link #queued}. */
    int step() {
        return keysMax / (2 * host.keyspace().partitions());
    }

    /** Counts keys that have come into a queue, or have left it. */
    void queued(int moreKeys) {
        if (moreKeys < 0 && excusedKeys.get() > 0) {
            excusedKeys.updateAndGet(count -> Math.max(0, count + Math.floorDiv(moreKeys, 2)));
        }
        if (waitingKeys.addAndGet(moreKeys) - excusedKeys.get() > keysMax && !isBehind) {
            review();
        }
    }

    /** One search's hold of the read lock. The search tells it the time, in nanoseconds, again and again. */
    final class Hold implements LongConsumer {
        private boolean hasBegun;
        private long sinceNs;

        @Override
        public void accept(long nowNs) {
            if (!hasBegun) {
                hasBegun = true;
                sinceNs = nowNs;
            } else if (nowNs - sinceNs >= BACKLOG_NS) {
                sinceNs = nowNs;
                excuse(nowNs);
            }
        }
    }

    private synchronized void excuse(long nowNs) {
        if (Math.abs(nowNs - excusedAtNs) >= BACKLOG_NS) { // searches that run side by side count once
            excusedAtNs = nowNs;
            excusedKeys.addAndGet(keysMax / 2);
            review();
        }
    }

    /** Returns whether the queues may take so many more bytes. */
    boolean mayQueue(long moreBytes) {
        return queueBytes.get() + moreBytes <= queueBytesMax();
    }

    /** Counts memory that a queue has taken or freed. */
    void resized(long moreBytes) {
        if (queueBytes.addAndGet(moreBytes) > queueBytesMax() / 2 && !isBehind) {
            review();
        }
    }

    private long queueBytesMax() {
        long limit = host.keyspace().memory().maxmemory();
        return limit == 0 ? QUEUE_BYTES_MAX : Math.clamp(limit / QUEUES_PART, QUEUE_BYTES_MIN, QUEUE_BYTES_MAX);
    }

    /** Learns how long keys take. Most batches take less than a tick of the clock, but the sums are right. */
    synchronized void measured(int keys, long ms) {
        measuredKeys += keys;
        measuredMs += Math.clamp(ms, 0, BACKLOG_MS * BATCHES);
        if (measuredMs >= BACKLOG_MS || measuredKeys >= keysMax) {
            long affordable = BACKLOG_MS * measuredKeys / Math.max(1, measuredMs);
            keysMax = Integer.highestOneBit(Math.clamp(affordable, KEYS_MIN, KEYS_MAX));
            measuredKeys = 0;
            measuredMs = 0;
        }
    }

    /** Counts an entry that was evicted while memory was far over its limit. */
    void evicted() {
        if (evicted.incrementAndGet() > evictedMax() && !isShrinking) {
            review();
        }
    }

    /** Counts keys for which the index holds no memory any more. */
    void freed(int keys) {
        evicted.updateAndGet(count -> Math.max(0, count - keys));
    }

    private int evictedMax() {
        return EVICTED_MIN + contents.size() / EVICTED_PART;
    }

    synchronized void built() {
        isBuilt = true;
    }

    synchronized void end() {
        hasEnded = true;
        review();
    }

    /** Decides anew who must wait, and tells them. */
    synchronized void review() {
        long unlinked = contents.unlinkedVectors();
        if (isBuilt) {
            unlinkedMax = Math.max(UNLINKED_MAX, Math.min(unlinkedMax, unlinked + UNLINKED_SLACK));
        }
        long waiting = waitingKeys.get();
        // An excused key may bring a vector for each graph.
        long room = contents.graphs() == 0 ? waiting : (unlinkedMax - unlinked) / contents.graphs();
        long excused = excusedKeys.accumulateAndGet(Math.max(0, Math.min(waiting, room)), Math::min);
        boolean isLate = waiting - excused > (isBehind ? keysMax / 2 : keysMax)
                || queueBytes.get() > queueBytesMax() / 2 && excused == 0
                || unlinked > unlinkedMax;
        if (isBehind != (isLate && !hasEnded)) {
            isBehind = !isBehind;
            host.pressure().behind(isBehind);
        }
        if (isShrinking != (evicted.get() > evictedMax() && !hasEnded)) {
            isShrinking = !isShrinking;
            host.pressure().shrinking(isShrinking);
        }
    }
}
