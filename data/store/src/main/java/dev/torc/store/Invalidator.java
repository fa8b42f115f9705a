package dev.torc.store;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.TagHash;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntToLongFunction;

/**
 * Carries out invalidations, in batches of some hundred tags. The lock of the first partition guards this object, and
 * so puts all invalidations in one order.
 *
 * <p><b>Why other partitions need no lock.</b> A partition reports a tag to the {@link UsedTags} before an entry gets
 * it. A batch looks its tags up, locks the areas that it finds, and looks again until it finds no further area. Then
 * every entry with one of the tags is in a locked partition. An entry that gets such a tag elsewhere does so after the
 * last look, and counts as written after the invalidation. The journal's effect names the areas, so a copy ends the
 * same entries, in whichever order the journal has the two.
 */
final class Invalidator {
    /** Most tags that are carried out under one hold of the locks, which then takes some tens of microseconds. */
    private static final int BATCH = 256;

    private final Keyspace keyspace;
    private final Invalidations invalidations;
    private final long[] tags = new long[BATCH];
    private final int[] reaches = new int[BATCH];
    private final Change change = new Change();
    private final NativeBuffer value = NativeBuffer.automatic(InvalidatedTags.bytesFor(BATCH));
    private final AtomicLong invalidated = new AtomicLong();
    private final AtomicLong hits = new AtomicLong();
    private int count;
    private volatile long lastShared;

    Invalidator(Keyspace keyspace, Invalidations invalidations) {
        this.keyspace = keyspace;
        this.invalidations = invalidations;
    }

    /** Returns how many tags were invalidated. Needs no lock. */
    long invalidated() {
        return invalidated.get();
    }

    /** Returns how many of the invalidated tags may have had entries. Needs no lock. */
    long hits() {
        return hits.get();
    }

    /** Returns the highest number of an invalidation that concerns replicated values. All regions learn these. */
    long lastShared() {
        return lastShared;
    }

    /** Repeats an earlier version's effect that ends all tagged entries. All partitions are locked. */
    void endAll(Change effect) {
        long number = invalidations.checked(effect.number());
        invalidations.raise(number);
        hits.incrementAndGet();
        invalidations.sweeps().hit();
        for (int p = 0; p < keyspace.partitions(); p++) {
            keyspace.partition(p).tags().dead().addAll(number);
        }
        keyspace.partition(0).reporter.invalidatedWithin(TagReach.ALL);
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            sink.changed(effect);
        }
    }

    /**
     * Invalidates tags.
     *
     * @param told the number that they have from elsewhere, or 0 for a new one
     * @param within the reach to which the invalidation is limited
     * @param held the areas whose locks the caller holds
     */
    void run(IntToLongFunction all, int total, long told, int within, int held, Cause cause, long nowMs) {
        long number = told == 0 ? 0 : invalidations.checked(told);
        invalidations.noteNeeds(nowMs);
        for (int first = 0; first < total; first += BATCH) {
            count = Math.min(BATCH, total - first);
            for (int i = 0; i < count; i++) {
                tags[i] = all.applyAsLong(first + i);
            }
            runBatch(number, within, held, cause, nowMs);
        }
    }

    private void runBatch(long given, int within, int held, Cause cause, long nowMs) {
        int areas = 0;
        while (true) {
            int taken = areas & ~held;
            lock(taken);
            try {
                long number = given != 0 ? given : invalidations.next(nowMs);
                invalidations.raise(number);
                int reach = lookUp(number, within);
                if ((TagReach.areas(reach) & ~(areas | held)) == 0) {
                    end(number, reach);
                    report(number, reach, cause);
                    return;
                }
                areas |= TagReach.areas(reach);
            } finally {
                unlock(taken);
            }
        }
    }

    /** Finds the reach of each tag, and returns their union. */
    private int lookUp(long number, int within) {
        int union = 0;
        for (int i = 0; i < count; i++) {
            // A value on its way reports its tags and then asks for recent ones. So one of the two sees the other.
            invalidations.recent().add(tags[i], number, false);
            int reach = invalidations.used().reach(tags[i]) & within;
            reaches[i] = TagReach.areas(reach) == 0 ? 0 : reach;
            union |= reaches[i];
        }
        return union;
    }

    /** Ends the entries with the batch's tags. Their areas are locked. */
    private void end(long number, int union) {
        if (union == 0) {
            return;
        }
        invalidations.sweeps().hit();
        int inArea = keyspace.partitions() / TagReach.AREAS;
        for (int i = 0; i < count; i++) {
            for (int areas = TagReach.areas(reaches[i]); areas != 0; areas &= areas - 1) {
                int first = Integer.numberOfTrailingZeros(areas) * inArea;
                for (int p = first; p < first + inArea; p++) {
                    keyspace.partition(p).tags().dead().add(tags[i], number);
                    keyspace.partition(p).reporter.invalidated(tags[i]);
                }
            }
            if (reaches[i] != 0) {
                invalidations.recent().add(tags[i], number, true);
                hits.incrementAndGet();
            }
        }
        keyspace.partition(0).reporter.invalidatedWithin(union);
    }

    private void report(long number, int reach, Cause cause) {
        invalidated.addAndGet(count);
        if (tags[0] == TagHash.unmarked(tags[0])) {
            lastShared = Math.max(lastShared, number);
        }
        keyspace.curve().invalidated(tags, count);
        keyspace.partition(0).stats().addChanges(1);
        ChangeSink sink = keyspace.sink();
        if (sink != null) {
            change.begin(Change.Effect.INVALIDATE, cause, 0, 0).number(number);
            sink.changed(InvalidatedTags.write(tags, count, reach, value.address(), change));
        }
    }

    private void lock(int areas) {
        for (int p = 1; areas != 0 && p < keyspace.partitions(); p++) {
            if (TagReach.includes(areas, keyspace.partition(p))) {
                keyspace.partition(p).lock();
            }
        }
    }

    private void unlock(int areas) {
        for (int p = 1; areas != 0 && p < keyspace.partitions(); p++) {
            if (TagReach.includes(areas, keyspace.partition(p))) {
                keyspace.partition(p).unlock();
            }
        }
    }
}
