package dev.torc.store.tags;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * Decides when all partitions are swept. In one <em>round</em>, each partition frees its dead entries and its
 * {@link DeadTags}, and reports the tags of its living entries. Then the {@link UsedTags} drop all others.
 *
 * <p>A round visits every entry, so a pause follows it. Only work in proportion to the entries, or a tool that waits,
 * ends the pause early.
 */
public final class TagSweeps {
    /** The pause after a round is this many times as long as the round. */
    private static final int PAUSE_FACTOR = 50;

    private static final long PAUSE_MIN_MS = 1_000;
    private static final long PAUSE_MAX_MS = 60_000;

    /** Fewer rows than this are not worth a round of their own. */
    private static final int FEW_ROWS = 4_096;

    private final int partitions;
    private final LongSupplier keyCount;
    private final LongSupplier deadRowCount;
    private final UsedTags used;
    private final AtomicInteger round = new AtomicInteger();
    private final AtomicInteger swept = new AtomicInteger();

    /** Counts invalidations that met entries. It begins at 1, so that 0 names no sweep. */
    private final LongAdder hits = new LongAdder();

    /** The {@link #hits} that somebody waits to be swept. */
    private final AtomicLong wanted = new AtomicLong();

    /** The {@link #hits} when the current round began. */
    private volatile long sweeping;

    /** The {@link #hits} when the last complete round began. */
    private volatile long sweptUpTo;

    // The lock of the first partition guards the rest.

    /** The next part of the {@link #used} tags from which the round has to drop rows. */
    private int nextPart = UsedTags.PARTS;

    private long beganMs;
    private long pauseEndsMs;
    private long usedAfterRound;
    private long keysMostSinceRound;

    public TagSweeps(int partitions, LongSupplier keyCount, LongSupplier deadRowCount, UsedTags used) {
        this.partitions = partitions;
        this.keyCount = keyCount;
        this.deadRowCount = deadRowCount;
        this.used = used;
        hits.increment();
    }

    /** Returns the number of the current round, or 0 before the first one. Needs no lock. */
    public int round() {
        return round.get();
    }

    /** Counts an invalidation that met entries. Their partition is locked. */
    public void hit() {
        hits.increment();
    }

    /** Returns whether any invalidation has met entries. Needs no lock. */
    public boolean hasHits() {
        return hits.sum() > 1;
    }

    /** Counts a partition that has finished the current round. */
    public void swept() {
        long covered = sweeping;
        if (swept.incrementAndGet() == partitions) {
            sweptUpTo = covered;
        }
    }

    /** Asks that the entries that are dead now are freed soon. Returns a number for {@link #isSwept}. Needs no lock. */
    public long sweepSoon() {
        return wanted.accumulateAndGet(hits.sum(), Math::max);
    }

    /** Returns whether all entries are freed that were dead when {@link #sweepSoon} returned this number. */
    public boolean isSwept(long sweep) {
        return sweptUpTo >= sweep;
    }

    /**
     * Ends a round in slices, or begins the next one if it is due. The first partition is locked.
     *
     * @param rows about how many rows may be visited
     * @return whether there is more to do now
     */
    public boolean run(int rows, long nowMs) {
        if (nextPart < UsedTags.PARTS) {
            if (swept.get() < partitions) {
                return false;
            }
            for (int visited = 0; visited < rows && nextPart < UsedTags.PARTS; nextPart++) {
                visited += used.keepOnly(round.get(), nextPart);
            }
            if (nextPart < UsedTags.PARTS) {
                return true;
            }
            pauseEndsMs = nowMs + Math.clamp(PAUSE_FACTOR * (nowMs - beganMs), PAUSE_MIN_MS, PAUSE_MAX_MS);
            usedAfterRound = used.size();
            keysMostSinceRound = keyCount.getAsLong();
        }
        if (sweeping < wanted.get() || isDue(nowMs)) {
            beganMs = nowMs;
            nextPart = 0;
            sweeping = hits.sum();
            swept.set(0);
            round.incrementAndGet();
        }
        return false;
    }

    private boolean isDue(long nowMs) {
        if (used.size() == 0 && (!hasHits() || sweeping >= hits.sum())) {
            return false;
        }
        long keys = keyCount.getAsLong();
        keysMostSinceRound = Math.max(keysMostSinceRound, keys);
        long deadRows = deadRowCount.getAsLong();
        long newRows = used.size() - usedAfterRound;
        if (deadRows > FEW_ROWS + keys / 4 || newRows > FEW_ROWS + usedAfterRound / 2 + keys / 4) {
            return true;
        }
        boolean isPauseOver = nowMs >= pauseEndsMs || nowMs < beganMs; // the clock may have been set back
        return isPauseOver && (deadRows > 0 || keys <= keysMostSinceRound / 2 && used.size() > 0);
    }
}
