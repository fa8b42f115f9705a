package dev.torc.commands.feature.stats;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.stats.CommandTimings.Phase;
import dev.torc.protocol.reply.ErrorListener;
import dev.torc.settings.BooleanSetting;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.ToLongFunction;

/**
 * One event loop's counters of commands. Only the loop writes; any thread may read slightly old values. Commands of
 * constant time are counted one by one but timed by the batch ({@link #endBatch}), because reading the clock costs a
 * fifth of a GET.
 *
 * <p>{@link #reset} may come from another thread, so it leaves the counters alone. It remembers their values, and
 * readers get the difference.
 */
public final class CommandStats implements ErrorListener {
    /** The counters' values at the last {@link #reset}. */
    private record Baseline(
            long[] calls, long[] failed, long[] rejected, long[] nanos, long errors, LoopTraffic traffic) {}

    private final long[] calls;
    private final long[] failed;
    private final long[] rejected;
    private final long[] nanos;
    private final int[] batchCounts;
    private final int[] batchKinds;
    private final int[] flushCounts;
    private final int[] flushKinds;
    private final CommandTimings timings;
    private final BooleanSetting tracking;
    private final KeySampler keys;
    private final LoopTraffic traffic = new LoopTraffic();
    private final SlotCosts slots = new SlotCosts();
    private final ConcurrentHashMap<String, LongAdder> errorsByCode = new ConcurrentHashMap<>();
    private int kinds;
    private int batchSize;
    private int flushKindCount;
    private int batchesToFlushSample = CommandTimings.FLUSH_SAMPLING;
    private long flushStartNs;
    private boolean flushSampled;
    private long timedNs;
    private long queuedNs;
    private long errorReplies;
    private volatile Baseline baseline;

    /**
     * @param indexLimit greater than every {@link CommandSpec#index}
     * @param tracking whether latencies are recorded: {@code latency-tracking}
     */
    public CommandStats(int indexLimit, BooleanSetting tracking, KeySampler keys) {
        this.calls = new long[indexLimit];
        this.failed = new long[indexLimit];
        this.rejected = new long[indexLimit];
        this.nanos = new long[indexLimit];
        this.batchCounts = new int[indexLimit];
        this.batchKinds = new int[indexLimit];
        this.flushCounts = new int[indexLimit];
        this.flushKinds = new int[indexLimit];
        this.timings = new CommandTimings(indexLimit);
        this.tracking = tracking;
        this.keys = keys;
        this.baseline = newBaseline();
    }

    private Baseline newBaseline() {
        return new Baseline(
                calls.clone(), failed.clone(), rejected.clone(), nanos.clone(), errorReplies, traffic.copy());
    }

    // ---- written by the loop

    @Override
    public void errorReplied(String code) {
        errorReplies++;
        errorsByCode.computeIfAbsent(code, c -> new LongAdder()).increment();
    }

    /** Returns the error replies since the start, to find out whether a command has caused one. */
    public long errorsSoFar() {
        return errorReplies;
    }

    public void countRejected(CommandSpec spec) {
        rejected[spec.index()]++;
    }

    /**
     * Begins a batch.
     *
     * @param waitedNs how long it has waited since its loop woke up
     */
    public void beginBatch(long waitedNs) {
        queuedNs = waitedNs;
    }

    public void ran(CommandSpec spec, boolean withError, long elapsedNs) {
        int i = spec.index();
        calls[i]++;
        nanos[i] += elapsedNs;
        timedNs += elapsedNs;
        if (withError) {
            failed[i]++;
        }
        if (tracking.isOn()) {
            timings.record(Phase.EXECUTION, i, elapsedNs, 1);
            timings.record(Phase.QUEUEING, i, queuedNs, 1);
        }
    }

    /** Counts the end of a command that was counted as called when it began to wait. */
    public void wentOn(CommandSpec spec, boolean withError, long elapsedNs) {
        nanos[spec.index()] += elapsedNs;
        timedNs += elapsedNs;
        if (withError) {
            failed[spec.index()]++;
        }
    }

    public void ranInBatch(CommandSpec spec, boolean withError) {
        int i = spec.index();
        calls[i]++;
        if (batchCounts[i]++ == 0) {
            batchKinds[kinds++] = i;
        }
        batchSize++;
        if (withError) {
            failed[i]++;
        }
    }

    /** Ends a batch. Its time, less that of commands timed by themselves, is divided among the other commands. */
    public void endBatch(long elapsedNs) {
        if (batchSize > 0) {
            boolean track = tracking.isOn();
            long each = Math.max(0, elapsedNs - timedNs) / batchSize;
            boolean sampleFlush = track && --batchesToFlushSample <= 0;
            if (sampleFlush) {
                batchesToFlushSample = CommandTimings.FLUSH_SAMPLING;
                flushKindCount = 0;
                flushSampled = true;
                flushStartNs = 0;
            }
            for (int k = 0; k < kinds; k++) {
                int i = batchKinds[k];
                int count = batchCounts[i];
                nanos[i] += each * count;
                batchCounts[i] = 0;
                if (track) {
                    timings.record(Phase.EXECUTION, i, each, count);
                    timings.record(Phase.QUEUEING, i, queuedNs, count);
                }
                if (sampleFlush) {
                    flushKinds[flushKindCount] = i;
                    flushCounts[flushKindCount++] = count;
                }
            }
            kinds = 0;
            batchSize = 0;
        }
        timedNs = 0;
    }

    /** Whether the flush of the batch that has just ended is timed, so that {@link #flushed} must be called. */
    public boolean timesFlush() {
        return flushSampled;
    }

    /** Notes when the batch ended whose flush is timed. */
    public void flushBegins(long nowNs) {
        if (flushSampled && flushStartNs == 0) {
            flushStartNs = nowNs;
        }
    }

    /** Gives up timing a flush, because the replies are held back or will never be sent. */
    public void forgetFlush() {
        flushKindCount = 0;
        flushSampled = false;
    }

    /** Records that the replies of the timed batch have been given to the kernel. */
    public void flushed(long nowNs) {
        for (int k = 0; k < flushKindCount; k++) {
            timings.record(Phase.FLUSH, flushKinds[k], nowNs - flushStartNs, flushCounts[k]);
        }
        forgetFlush();
    }

    // ---- read by anybody

    /** Returns the counters of the loop's sockets, which the loop writes. */
    public LoopTraffic traffic() {
        return traffic;
    }

    /** Returns the sampler of the keys that the loop uses. */
    public KeySampler keys() {
        return keys;
    }

    public SlotCosts slots() {
        return slots;
    }

    public CommandTimings timings() {
        return timings;
    }

    public long errorReplies() {
        return errorReplies - baseline.errors;
    }

    /**
     * Returns the error replies by their first word. The map is bounded, because {@link ErrorListener} gets only the
     * server's own codes.
     */
    public Map<String, LongAdder> errorsByCode() {
        return errorsByCode;
    }

    public long calls(CommandSpec spec) {
        return calls[spec.index()] - baseline.calls[spec.index()];
    }

    public long failed(CommandSpec spec) {
        return failed[spec.index()] - baseline.failed[spec.index()];
    }

    public long rejected(CommandSpec spec) {
        return rejected[spec.index()] - baseline.rejected[spec.index()];
    }

    /** Returns the nanoseconds spent in a command. */
    public long nanos(CommandSpec spec) {
        return nanos[spec.index()] - baseline.nanos[spec.index()];
    }

    public long calls() {
        return sumSince(baseline.calls, calls);
    }

    public long rejected() {
        return sumSince(baseline.rejected, rejected);
    }

    public long nanos() {
        return sumSince(baseline.nanos, nanos);
    }

    private static long sumSince(long[] before, long[] now) {
        long sum = 0;
        for (int i = 0; i < now.length; i++) {
            sum += now[i] - before[i];
        }
        return sum;
    }

    /** Returns the calls of all commands since the start, whatever {@link #reset} does. */
    public long callsSoFar() {
        long sum = 0;
        for (long count : calls) {
            sum += count;
        }
        return sum;
    }

    /** Returns by how much a counter of the sockets has grown since the last {@link #reset}. */
    public long sinceReset(ToLongFunction<LoopTraffic> counter) {
        return counter.applyAsLong(traffic) - counter.applyAsLong(baseline.traffic);
    }

    /** Resets what readers see (CONFIG RESETSTAT); from any thread. */
    public void reset() {
        baseline = newBaseline();
        errorsByCode.clear();
        timings.reset();
        slots.reset();
    }
}
