package dev.torc.server.session;

import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.caching.PatternInvalidations;
import dev.torc.commands.feature.caching.TagLosses;
import dev.torc.commands.feature.combinations.Combinations;
import dev.torc.commands.feature.events.KeyWatch;
import dev.torc.commands.feature.region.LocalRegion;
import dev.torc.commands.feature.region.StampTidying;
import dev.torc.commands.feature.stats.Activity;
import dev.torc.commands.feature.stats.EvictionWatch;
import dev.torc.commands.feature.stats.LatencyMonitor;
import dev.torc.commands.feature.stats.LoopStats;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.PartitionStats;
import dev.torc.transport.LoopTask;
import dev.torc.transport.thread.SliceSize;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * Background work of an event loop, in short slices between its connections' turns: frees expired and flushed entries,
 * compacts its share of the partitions, copies records for snapshots, evicts down to the memory limit, closes idle
 * clients.
 *
 * <p>Each kind of work has a slice of entries, not of time, so that a slice costs about {@value #SLICE_NS} nanoseconds.
 * While there is work, connections get at least as much time between two slices. Records for snapshots are copied in
 * one such slice a turn.
 *
 * <p>A loop looks for work every 10 ms. Waking up costs more than looking, so an idle loop rests for up to 100 ms,
 * Redis's usual period, unless a key expires sooner. During a pause, with an SSD, or above the memory limit, the first
 * loop does not rest, and the others rest only if there are many.
 *
 * <p>Looking into every partition would flush the CPU caches each time. Quiet partitions therefore take turns, each
 * once in 100 ms. When one has work that the others are likely to have too, all are looked at.
 */
final class Housekeeping implements LoopTask {
    /** Target time of one slice. */
    static final long SLICE_NS = 200_000;

    private static final long TICK_NS = 10_000_000;

    /** Number of loops that need no rest. More idle loops together wake up as often as these. */
    private static final int RESTLESS_LOOPS = 8;

    private static final long RESTING_TICK_MAX_MS = 100;

    private static final long SECOND_NS = 1_000_000_000;
    private static final int FREED_SEGMENTS = 2;
    private static final int SWEPT_SEGMENTS = 2;
    private static final int AGED_SEGMENTS = 4;

    private final SliceSize expiries = expiries();
    private final SliceSize evictions = new SliceSize(8, 100, SLICE_NS / 2);
    private final SliceSize moves = moves();

    private final LoopContext context;
    private final SessionUpkeep sessions;
    private final Keyspace keyspace;
    private final Leases leases;
    private final PatternInvalidations patterns;
    private final TagLosses tagLosses;
    private final EvictionWatch evictionWatch;
    private final Combinations combinations;
    private final StampTidying stamps;
    private final Activity activity;
    private final LatencyMonitor latencies;
    private final LoopStats loops;
    private final int first;
    private final int step;
    private final long restNs;
    /** For each partition, when its next full slice is due. Expired keys do not wait for that. */
    private final long[] dueMs;

    private boolean mayRest;
    private int partition;
    private long nextSecondNs;
    private boolean started;
    private long nextSliceNs;

    Housekeeping(LoopContext context, int share, int loops) {
        this.context = context;
        this.sessions = new SessionUpkeep(context);
        this.keyspace = context.server.keyspace();
        this.leases = Leases.of(context.server);
        this.patterns = PatternInvalidations.of(context.server);
        this.tagLosses = new TagLosses(context.server);
        this.evictionWatch = EvictionWatch.of(context.server);
        this.combinations = Combinations.of(context.server);
        this.stamps = LocalRegion.of(context.server).tidying();
        this.activity = Activity.of(context.server);
        this.latencies = LatencyMonitor.of(context.server);
        this.loops = LoopStats.of(context.server);
        this.dueMs = new long[keyspace.partitions()];
        this.first = share;
        this.step = loops;
        this.partition = share;
        this.restNs = share == 0 ? 0 : restNs(loops);
    }

    private static long restNs(int loops) {
        long tickNs = TICK_NS * loops / RESTLESS_LOOPS;
        return Math.clamp(tickNs, TICK_NS, TimeUnit.MILLISECONDS.toNanos(RESTING_TICK_MAX_MS)) - TICK_NS;
    }

    /** Creates the slice size for expiry, in entries. */
    static SliceSize expiries() {
        return new SliceSize(16, 400, SLICE_NS / 2);
    }

    /** Creates the slice size for compaction, in chunks that it moves. */
    static SliceSize moves() {
        return new SliceSize(2, 64, SLICE_NS / 2);
    }

    @Override
    public long run(long nowNs) {
        if (!started) {
            started = true;
            nextSecondNs = nowNs + SECOND_NS;
            nextSliceNs = nowNs;
        }
        if (nowNs - nextSliceNs >= 0) {
            sessions.run(nowNs);
            nextSliceNs = nowNs + tidy(nowNs);
        }
        // Once a turn, not with a pause in between: the clock that ends a short sleep costs as much as some requests.
        boolean more = context.log.copySlice();
        return more ? 0 : Math.max(nextSliceNs - nowNs, 0);
    }

    @Override
    public long restNs() {
        if (!mayRest || sessions.isNeededSoon()) {
            return 0;
        }
        boolean mustEvict =
                !keyspace.isHeld(Keyspace.Hold.REPLICA) && keyspace.memory().isShortOf(0);
        boolean isQuiet =
                !mustEvict && keyspace.ssd() == null && !context.server.pause().isOn(context.nowMs());
        return isQuiet ? TimeUnit.MILLISECONDS.toNanos(RESTING_TICK_MAX_MS) - TICK_NS : restNs;
    }

    /** Does a slice of all work but copying. Returns the time from its start to the next slice's. */
    private long tidy(long nowNs) {
        long nowMs = context.nowMs();
        context.server.pause().releaseIfOver(nowMs);
        if (first == 0) {
            loops.sample(nowNs);
            combinations.sync();
        }
        mayRest = true;
        boolean more = evict(nowMs);
        more |= first == 0 && patterns.run(nowMs);
        more |= first == 0 && keyspace.invalidations().tidy(nowMs);
        more |= first == 0 && stamps.run(nowMs);
        more |= first == 0 && evictionWatch.run(nowNs, nowMs);
        long end = nowNs + SLICE_NS;
        int partitions = keyspace.partitions();
        int visited = 0;
        for (int i = first; i < partitions; i += step) {
            boolean busy = slice(partition, nowMs);
            more |= busy;
            partition = partition + step < partitions ? partition + step : first;
            // Without work, reading the clock would cost as much as the loop itself.
            if ((busy || ++visited % 4 == 0) && context.server.nanoTime() > end) {
                more = true;
                break;
            }
        }
        if (first == 0 && nowNs - nextSecondNs >= 0) {
            nextSecondNs = nowNs + SECOND_NS;
            loops.everySecond();
            keyspace.curve().everySecond(nowMs);
            tagLosses.log(nowMs);
        }
        mayRest &= !more;
        return more ? 2 * (context.server.nanoTime() - nowNs) : TICK_NS;
    }

    /**
     * Evicts a slice of what is over the limit. Commands evict only for what they store. A small excess gets one slice
     * a tick from one loop, or all loops would compete with the commands for the partitions.
     */
    private boolean evict(long nowMs) {
        boolean isUrgent = keyspace.memory().isFarOver();
        if (!isUrgent && first != 0) {
            return false;
        }
        long startNs = context.server.nanoTime();
        boolean more = keyspace.memory().evictSome((int) evictions.units(), nowMs, context.server.random());
        if (more) {
            evictions.took(context.server.nanoTime() - startNs);
        }
        return more && isUrgent;
    }

    private boolean slice(int number, long nowMs) {
        boolean more = context.server.activeExpiry()
                && hasKeysToExpire(number, nowMs)
                && !KeyWatch.of(context.server).delaysExpiry()
                && expire(number, nowMs);
        long leftMs = dueMs[number] - nowMs;
        if (leftMs > 0 && leftMs <= RESTING_TICK_MAX_MS) {
            mayRest &= !hasKeysToExpire(number, nowMs + RESTING_TICK_MAX_MS);
            return more;
        }
        return fullSlice(number, nowMs) || more;
    }

    /** A replica leaves expiry to its primary, so a partition's earliest expiry time stays in the past there. */
    private boolean hasKeysToExpire(int number, long atMs) {
        return !keyspace.isHeld(Keyspace.Hold.REPLICA)
                && keyspace.partition(number).hasExpiredKeys(atMs);
    }

    private boolean fullSlice(int number, long nowMs) {
        Partition p = keyspace.partition(number);
        if (!p.tryLock()) {
            mayRest = false;
            return false;
        }
        try {
            boolean hadDiscarded = p.hasDiscarded();
            boolean more = p.freeDiscarded(FREED_SEGMENTS);
            if (hadDiscarded && (more || !p.hasDiscarded())) {
                context.server.waitingForRoom().release();
            }
            more |= keyspace.maySweep() && p.tags().sweep(SWEPT_SEGMENTS);
            more |= keyspace.memory().prepareEviction(p);
            if (more) {
                Arrays.fill(dueMs, 0);
            }
            leases.tidy(p, nowMs);
            more |= compact(p, nowMs);
            boolean isSweeping = p.sweepAges(AGED_SEGMENTS, nowMs);
            mayRest &= !isSweeping && !hasKeysToExpire(number, nowMs + RESTING_TICK_MAX_MS);
            long phaseMs = RESTING_TICK_MAX_MS * number / dueMs.length;
            dueMs[number] =
                    more || isSweeping ? 0 : nowMs + RESTING_TICK_MAX_MS - (nowMs + phaseMs) % RESTING_TICK_MAX_MS;
            return more;
        } finally {
            p.unlock();
        }
    }

    private boolean compact(Partition p, long nowMs) {
        long startNs = context.server.nanoTime();
        int moved = p.memory().compact((int) moves.units());
        if (moved > 0) {
            long spentNs = context.server.nanoTime() - startNs;
            moves.took(spentNs);
            activity.compactionSlice(moved);
            latencies.offer(LatencyMonitor.COMPACTION_CYCLE, spentNs, nowMs);
        }
        return moved > 0;
    }

    private boolean expire(int number, long nowMs) {
        PartitionStats stats = keyspace.partition(number).stats();
        long expiredBefore = stats.expired();
        long startNs = context.server.nanoTime();
        boolean more = keyspace.expireSome(number, nowMs, (int) expiries.units());
        if (stats.expired() != expiredBefore) {
            long spentNs = context.server.nanoTime() - startNs;
            expiries.took(spentNs);
            activity.expirySlice(spentNs, more);
            latencies.offer(LatencyMonitor.EXPIRE_CYCLE, spentNs, nowMs);
        }
        return more;
    }
}
