package dev.torc.store.curve;

import dev.torc.memory.Heap;
import dev.torc.memory.PageHeap;
import dev.torc.store.curve.HitCurve.Status;
import dev.torc.store.eviction.EvictionPolicy;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the {@link HitCurve} from a sample of the keys.
 *
 * <p>A key is in the sample if its hash ends in enough zeros, so the sample sees every request for its keys, and one
 * key in n behaves in 1/n of the memory as all keys do in all of it. The sample begins with all keys. It is halved
 * whenever it takes too much memory or work ({@link SampleRate}). If it has become much smaller than necessary, it
 * restarts.
 *
 * <p>{@link #samples} needs no lock. All other methods take this object's monitor, and no other lock. The caller may
 * hold partitions.
 *
 * <p>Source: Waldspurger et al., Cache Modeling and Optimization using Miniature Simulations (USENIX ATC 2017).
 */
public final class CurveSampler {
    /** The expiry time of a key that has none. */
    public static final long NEVER = ScaledCache.NEVER;

    private static final int READS_MIN = 1_000;

    /** Keys that the sample needs in today's memory, unless it has all keys. */
    private static final int KEYS_MIN = 100;

    private static final double UNKNOWN_SHARE_MAX = 0.05;

    /** Memory is in demand if the data takes more than this part of the limit. */
    private static final int DEMAND_SHARE = 16;

    /** A sample begins anew if it could have been eight times as large, in this many seconds with reads in a row. */
    private static final int THIN_SECONDS = 60;

    private static final int THIN_SHIFT = 3;

    /** What the real store knows exactly. No method may take a lock. */
    public interface Store {
        long hits();

        long misses();

        long evictions();

        long changes();

        long keys();

        long usedBytes();

        /** Returns the limit, or 0 if there is none. */
        long maxmemory();

        /** Returns the memory of keys that are never evicted. They are reported with a size of 0. */
        long stateBytes();

        /** Returns the size of the values that are on the SSD only. */
        long ssdBytes();
    }

    private final Store store;
    private final PageHeap pages;
    private final SampleRate rate = new SampleRate();
    private final ReadCounts counts = new ReadCounts();
    private volatile long mask = -1;
    private volatile @Nullable DeleteObserver deleteObserver;
    private boolean isOn;
    private ModelSettings settings = new ModelSettings(EvictionPolicy.ALLKEYS_TINYLFU, 5, 10, 1);

    /** Null until a key is sampled, so an empty server pays nothing. The same holds for {@link #heap}. */
    private @Nullable Sample sample;

    private @Nullable Heap heap;
    private long nowMs;
    private long tickMs;
    private long countedHits;
    private long countedMisses;
    private long countedEvictions;
    private long tickReads;
    private long tickChanges;
    private int thinSeconds;

    public CurveSampler(Store store, PageHeap pages, long nowMs) {
        this.store = store;
        this.pages = pages;
        this.nowMs = nowMs;
        this.tickMs = nowMs;
    }

    /** Returns who else studies misses, by a sample of its own; null for nobody. Needs no lock. */
    public @Nullable DeleteObserver deleteObserver() {
        return deleteObserver;
    }

    public void deleteObserver(@Nullable DeleteObserver to) {
        deleteObserver = to;
    }

    /** Returns whether a key is in the sample. The methods for single keys are called only for those. */
    public boolean samples(long hash) {
        return (hash & mask) == 0;
    }

    // ---- settings

    /** Turns the sample on, or turns it off and frees its memory. It is off at first. */
    public synchronized void turn(boolean on) {
        if (isOn != on) {
            isOn = on;
            restart(0);
        }
    }

    /** Follows a change of the policy or its settings. For a policy that evicts nothing, TinyLFU is assumed. */
    public synchronized void policy(EvictionPolicy policy, int samples, int lfuLogFactor, int lfuDecayMinutes) {
        EvictionPolicy assumed = policy.evicts() ? policy : EvictionPolicy.ALLKEYS_TINYLFU;
        settings = new ModelSettings(assumed, samples, lfuLogFactor, lfuDecayMinutes);
        settingsChanged();
    }

    /** Follows a change of the limit. The scaled caches keep their keys, and grow or shrink as the store does. */
    public synchronized void settingsChanged() {
        configure();
        resetCounts();
    }

    /** Forgets the reads so far. Call it after the store's counters were reset, too. */
    public synchronized void resetCounts() {
        countReal();
        counts.clear();
    }

    private void configure() {
        if (sample == null) {
            return;
        }
        long limit = store.maxmemory();
        long stateBytes = store.stateBytes();
        for (int size = 0; size < Sample.PERCENTS.length; size++) {
            double bytes = Math.max(0, memoryBytes() / 100.0 * Sample.PERCENTS[size] - stateBytes) + store.ssdBytes();
            boolean isBounded = limit != 0 || size < Sample.TODAY && store.usedBytes() > 0;
            sample.cache(size).configure(settings, nowMs);
            sample.cache(size).budget(isBounded ? (long) (bytes / (1L << rate.shift())) : Long.MAX_VALUE);
        }
    }

    private long memoryBytes() {
        return store.maxmemory() == 0 ? store.usedBytes() : store.maxmemory();
    }

    private void restart(int shift) {
        for (int size = 0; sample != null && size < Sample.PERCENTS.length; size++) {
            sample.cache(size).close();
        }
        sample = null;
        thinSeconds = 0;
        rate.restart(shift);
        mask = isOn ? (1L << shift) - 1 : -1;
        resetCounts();
    }

    // ---- single keys

    /**
     * Reports a read that found its key.
     *
     * @param bytes memory that the entry takes
     * @param expireAtMs Unix milliseconds or {@link #NEVER}
     * @param tags hashes of the key's first two tags, or 0
     * @param isUse whether the read counts for eviction
     */
    public synchronized void hit(int db, long hash, long bytes, long expireAtMs, long tags, boolean isUse, long atMs) {
        nowMs = atMs;
        Sample to = sampleFor(hash);
        if (to != null) {
            to.hit(KeyTable.id(db, hash), bytes, expireAtMs, tags, isUse, nowMs);
        }
    }

    public synchronized void missed(int db, long hash, boolean isUse, long atMs) {
        nowMs = atMs;
        Sample to = sampleFor(hash);
        if (to != null) {
            to.missed(KeyTable.id(db, hash), isUse, nowMs);
        }
    }

    /** Reports that a key was stored or changed. The parameters are those of {@link #hit}. */
    public synchronized void written(int db, long hash, long bytes, long expireAtMs, long tags) {
        Sample to = sampleFor(hash);
        if (to != null) {
            to.written(KeyTable.id(db, hash), bytes, expireAtMs, tags, nowMs);
        }
    }

    /** Reports that the store removes a key. Of several reports, the first one tells the cause. */
    public synchronized void removed(int db, long hash, MissCause cause) {
        if (sample != null) {
            rate.count(SampleRate.INSERT_WORK);
            sample.removed(KeyTable.id(db, hash), cause);
        }
    }

    /** Reports that a command deletes a key which the store lacks. */
    public synchronized void outdated(int db, long hash) {
        Sample to = sampleFor(hash);
        if (to != null) {
            to.outdated(KeyTable.id(db, hash));
        }
    }

    /** Returns the sample with room for one more key, or null if this key is not in it any more. */
    private @Nullable Sample sampleFor(long hash) {
        if (!isOn) {
            return null;
        }
        Sample current = sample == null ? begin() : sample;
        rate.count(SampleRate.EVENT_WORK);
        if (!current.fit() || rate.isInDebt(nowMs) && !(rate.hasCredit() && isInDemand())) {
            rate.halve(isInDemand());
            mask = (1L << rate.shift()) - 1;
            current.thin();
            configure();
        }
        return samples(hash) ? current : null;
    }

    private Sample begin() {
        heap = heap == null ? new Heap(pages) : heap;
        Sample begun = new Sample(heap, rate, counts, nowMs);
        sample = begun;
        configure();
        return begun;
    }

    private boolean isInDemand() {
        return store.maxmemory() != 0 && store.usedBytes() > store.maxmemory() / DEMAND_SHARE;
    }

    // ---- many keys

    public synchronized void invalidated(long[] tags, int count) {
        for (int i = 0; sample != null && i < count; i++) {
            sample.invalidated((int) tags[i]);
        }
    }

    /** Reports that a database was emptied or swapped. If no key is left at all, the sample begins anew. */
    public synchronized void flushed(int db) {
        if (store.keys() == 0) {
            restart(0);
        } else if (sample != null) {
            sample.flushed(db);
        }
    }

    // ---- time

    /** Lets old reads fade, and follows the load. Call it about once a second. */
    public synchronized void everySecond(long atMs) {
        long elapsedMs = Math.max(1, atMs - tickMs);
        tickMs = atMs;
        nowMs = atMs;
        if (!isOn) {
            return;
        }
        countReal();
        counts.decay(elapsedMs);
        if (sample != null) {
            sample.everySecond(nowMs);
            configure();
        }
        long reads = countedHits + countedMisses - tickReads;
        long changes = store.changes() - tickChanges;
        tickReads += reads;
        tickChanges += changes;
        if (reads > 0) {
            widenIfThin((reads + changes) * 1_000 / elapsedMs);
        }
    }

    private void widenIfThin(long requestsPerSecond) {
        // Together, the scaled caches have up to 13 times the keys of today's.
        int shift = Math.max(
                SampleRate.shiftFor(requestsPerSecond), SampleRate.shiftToFit(13 * store.keys(), Sample.ENTRIES_MAX));
        thinSeconds = rate.shift() >= shift + (hasFewKeys() ? 1 : THIN_SHIFT) ? thinSeconds + 1 : 0;
        if (thinSeconds == THIN_SECONDS) {
            restart(shift);
        }
    }

    private void countReal() {
        long hits = store.hits();
        long misses = store.misses();
        long evictions = store.evictions();
        counts.addReal(hits - countedHits, misses - countedMisses, evictions - countedEvictions);
        countedEvictions = evictions;
        countedHits = hits;
        countedMisses = misses;
    }

    // ---- the result

    public synchronized HitCurve curve() {
        countReal();
        Status status = status();
        return new HitCurve(
                status,
                isOn ? counts.reads() : 0,
                isOn ? counts.hits() : 0,
                memoryBytes(),
                settings.policy(),
                1L << rate.shift(),
                sample == null ? 0 : sample.keys(),
                (sample == null ? 0 : sample.memoryBytes()) + (heap == null ? 0 : heap.usedBytes()),
                status == Status.OK ? counts.points() : List.of(),
                status == Status.OK ? counts.causes() : Map.of());
    }

    private Status status() {
        if (!isOn) {
            return Status.OFF;
        } else if (counts.reads() < READS_MIN) {
            return Status.FEW_READS;
        } else if (hasFewKeys()) {
            return Status.FEW_KEYS;
        }
        return counts.unknownShare() > UNKNOWN_SHARE_MAX ? Status.LEARNING : Status.OK;
    }

    private boolean hasFewKeys() {
        if (sample == null || rate.shift() == 0) {
            return rate.shift() > 0;
        }
        ScaledCache today = sample.cache(Sample.TODAY);
        return (today.hasEvicted() ? today.keys() : sample.keys()) < KEYS_MIN;
    }
}
