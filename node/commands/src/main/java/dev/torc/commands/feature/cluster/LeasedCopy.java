package dev.torc.commands.feature.cluster;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What a replica knows from one connection to its primary: its read lease, the commit position, and which keys have
 * changes beyond that. The link's thread marks each change before it applies it, and any thread may read.
 */
public final class LeasedCopy {
    /** Keys share entries, so a read may wait for another key's write, but never too briefly. */
    private static final int ENTRIES = 1 << 14;

    private record Lease(long topologyEpoch, long untilNs, long untilWallMs) {}

    /** The primary's wall clock showed at most this time at a moment of the replica's monotonic clock. */
    private record PrimaryTime(long wallMs, long atNs) {}

    private final AtomicLongArray endByKey = new AtomicLongArray(ENTRIES);
    private final long createdNs;
    private volatile long endOfAll;
    private volatile long endOfTags;
    private volatile long end;
    private volatile long committed = -1;
    private volatile PrimaryTime primaryTime;
    private volatile @Nullable Lease lease;

    /** @param applied the position before which any key may have changed */
    public LeasedCopy(long applied, long primaryWallMs, long nowNs) {
        this.createdNs = nowNs;
        this.endOfAll = applied;
        this.end = applied;
        this.primaryTime = new PrimaryTime(primaryWallMs, nowNs);
    }

    public void keyChanges(long hash, long position) {
        endByKey.setRelease(entry(hash), position);
        end = position;
    }

    /** Marks an invalidation, which leaves the keys that survive it readable. */
    public void tagsChange(long position) {
        endOfTags = position;
        end = position;
    }

    /** @param position {@link Long#MAX_VALUE} until it is known */
    public void allChange(long position) {
        endOfAll = position;
        end = position;
    }

    /** Notes the primary's wall clock, which it read after this replica's monotonic clock showed {@code afterNs}. */
    public void primaryTime(long wallMs, long afterNs) {
        primaryTime = new PrimaryTime(wallMs, afterNs);
    }

    /** Returns a test of whether all changes that are marked by now are committed. */
    public BooleanSupplier commitOfAll() {
        // While frames are applied in parallel, the first end that becomes known covers them.
        AtomicLong needed = new AtomicLong(end);
        return () -> isCommitted(needed.accumulateAndGet(end, Math::min));
    }

    boolean isCommitted(long position) {
        return position <= committed;
    }

    void commit(long position) {
        committed = position;
    }

    /** Takes a lease, unless its watermark may have come on an earlier connection. */
    void hold(long asOfNs, long topologyEpoch, long untilNs, long untilWallMs) {
        if (asOfNs - createdNs >= 0) {
            lease = new Lease(topologyEpoch, untilNs, untilWallMs);
        }
    }

    /** The wall clock only guards against a suspended machine, whose monotonic clock stands still. */
    boolean isLeased(long topologyEpoch, long nowNs, long nowMs) {
        return lease instanceof Lease held
                && held.topologyEpoch == topologyEpoch
                && nowNs - held.untilNs < 0
                && nowMs < held.untilWallMs;
    }

    /** Returns the position that must be committed before a key's state may be shown. */
    long lastChange(long hash, boolean exists) {
        return Math.max(endByKey.get(entry(hash)), exists ? endOfAll : Math.max(endOfAll, endOfTags));
    }

    /** Returns the latest time that the primary's wall clock may show now, even if it runs faster. */
    long primaryWallMs(long nowNs) {
        PrimaryTime last = primaryTime;
        return last.wallMs + (nowNs - last.atNs) * 8 / 7 / 1_000_000 + 2;
    }

    private static int entry(long hash) {
        return (int) hash & ENTRIES - 1;
    }
}
