package dev.torc.store;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.lock.PartitionLock;
import dev.torc.store.tags.DeadTags;
import dev.torc.store.tags.InvalidationCounter;
import dev.torc.store.tags.RecentTags;
import dev.torc.store.tags.TagReach;
import dev.torc.store.tags.TagSweeps;
import dev.torc.store.tags.UsedTags;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Carries out one thread's invalidations, a batch at a time. Its own lock guards it. {@link Invalidators} takes that
 * lock and those of the partitions, and says why they suffice. The methods that return figures need no lock.
 */
final class Invalidator extends PartitionLock {
    /** Most tags that are carried out under one hold of the locks, which then takes some tens of microseconds. */
    static final int BATCH = 256;

    /** What the invalidators of all threads work on. */
    record Shared(
            InvalidationCounter counter,
            UsedTags used,
            RecentTags recent,
            TagSweeps sweeps,
            DeadTags.Area[] deadByArea) {}

    private final Keyspace keyspace;
    private final Shared shared;
    private final long[] tags = new long[BATCH];
    private final int[] reaches = new int[BATCH];
    private final Change change = new Change();
    private final NativeBuffer value = NativeBuffer.automatic(InvalidatedTags.bytesFor(BATCH));

    /** Tags that the hit curve has yet to hear of. It gets many at once, because all threads share its lock. */
    private final long[] forCurve = new long[BATCH];

    private final AtomicLong batches = new AtomicLong();
    private final AtomicLong invalidated = new AtomicLong();
    private final AtomicLong hits = new AtomicLong();
    private final AtomicLong lastShared = new AtomicLong();
    private final AtomicLong forgotten = new AtomicLong();
    private int forCurveCount;
    private int count;
    private long number;

    Invalidator(Keyspace keyspace, Shared shared) {
        this.keyspace = keyspace;
        this.shared = shared;
    }

    /** Returns how many batches were carried out. Each counts as one change of the data. */
    long batches() {
        return batches.get();
    }

    /** Returns how many tags were invalidated. */
    long invalidated() {
        return invalidated.get();
    }

    /** Returns how many of the invalidated tags may have had entries. */
    long hits() {
        return hits.get();
    }

    /** Returns the highest number of an invalidation that concerns replicated values. All regions learn these. */
    long lastShared() {
        return lastShared.get();
    }

    /** Returns the highest number of an invalidation that got no row in the {@link RecentTags}. */
    long forgotten() {
        return forgotten.get();
    }

    /**
     * Begins a batch: gives it its number, and finds the reach of each tag.
     *
     * @param first the request's first tag in this batch
     * @return the union of the reaches
     */
    int lookUp(InvalidationRequest request, int first) {
        count = Math.min(BATCH, request.count() - first);
        if (request.number() == InvalidationRequest.NEW) {
            number = shared.counter.draw(request.nowMs());
        } else {
            number = request.number();
            shared.counter.repeat(number, request.nowMs());
        }
        int union = 0;
        for (int i = 0; i < count; i++) {
            tags[i] = request.tag(first + i);
            // A value on its way reports its tags and then asks for recent ones. So one of the two sees the other.
            remember(tags[i], number, false, request.nowMs());
            int reach = shared.used.reach(tags[i]) & request.within();
            reaches[i] = TagReach.areas(reach) == 0 ? 0 : reach;
            union |= reaches[i];
        }
        return union;
    }

    /** Puts an invalidation into the {@link RecentTags}, or notes that they lack it. */
    void remember(long tag, long itsNumber, boolean hadEntries, long nowMs) {
        if (!shared.recent.add(tag, itsNumber, hadEntries, nowMs)) {
            raise(forgotten, itsNumber);
        }
    }

    /** Ends the entries with the batch's tags. Their areas are locked. */
    void end() {
        int inArea = keyspace.partitions() / TagReach.AREAS;
        int round = shared.sweeps.round();
        for (int i = 0; i < count; i++) {
            for (int areas = TagReach.areas(reaches[i]); areas != 0; areas &= areas - 1) {
                int first = Integer.numberOfTrailingZeros(areas) * inArea;
                shared.deadByArea[Integer.numberOfTrailingZeros(areas)].add(tags[i], number, round);
                for (int p = first; p < first + inArea; p++) {
                    keyspace.partition(p).tags().invalidated(tags[i]);
                }
            }
        }
        shared.sweeps.hit(); // after the round was read, so that a round which counts the hit frees the rows
    }

    /**
     * Ends a batch: counts it, and tells the observer and the sink.
     *
     * @param union result of {@link #lookUp}. Its lowest area is locked
     * @return the batch's number
     */
    long report(int union, Cause cause, long nowMs) {
        if (union != 0) {
            reportHits(union, nowMs);
        }
        add(batches, 1);
        add(invalidated, count);
        if (tags[0] == TagHash.unmarked(tags[0])) {
            raise(lastShared, number);
        }
        if (forCurveCount + count > forCurve.length) {
            tellCurve();
        }
        System.arraycopy(tags, 0, forCurve, forCurveCount, count);
        forCurveCount += count;
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            change.begin(Change.Effect.INVALIDATE, cause, 0, 0).number(number);
            sink.changed(InvalidatedTags.write(tags, count, union, value.address(), change));
        }
        return number;
    }

    private void reportHits(int union, long nowMs) {
        for (int i = 0; i < count; i++) {
            if (reaches[i] != 0) {
                remember(tags[i], number, true, nowMs);
                add(hits, 1);
            }
        }
        int first = Integer.numberOfTrailingZeros(union) * (keyspace.partitions() / TagReach.AREAS);
        keyspace.partition(first).tags().invalidatedWithin(union);
    }

    /** Counts an invalidation of all tags as a hit. */
    void countEndOfAll() {
        add(hits, 1);
    }

    /** Gives the hit curve the tags that it has not heard of. */
    void tellCurve() {
        if (forCurveCount > 0) {
            keyspace.curve().invalidated(forCurve, forCurveCount);
            forCurveCount = 0;
        }
    }

    /** Only the holder of the lock writes a figure, so it needs no atomic instruction. */
    private static void add(AtomicLong figure, long more) {
        figure.setRelease(figure.getPlain() + more);
    }

    private static void raise(AtomicLong figure, long to) {
        figure.setRelease(Math.max(figure.getPlain(), to));
    }
}
