package dev.torc.sync;

import dev.torc.copy.FatalException;
import dev.torc.copy.Losses;
import dev.torc.terminal.Json;
import dev.torc.terminal.Quantity;
import dev.torc.text.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The progress of a copy. Several threads report to it, one for each primary of the source. */
final class Progress {
    /** What the copy of a primary is doing. */
    enum Phase {
        /** The source prepares or sends its snapshot, and its keys are written. */
        COPIES,
        /** The target lags behind, so changed keys are fetched. */
        CATCHES_UP,
        /** The target gets changes as soon as they are made. */
        FOLLOWS,
        /** The source does not answer. */
        RECONNECTS;

        /** Returns the phase as users see it. */
        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static final String STOPPED = "stopped before everything was copied: the target has a part of the keys";

    private final AtomicLong keysRead = new AtomicLong();
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong commands = new AtomicLong();
    private final AtomicLong commandBytes = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();
    private final Losses losses = new Losses();

    /** The lag of a target that has all changes, but waits for keys that are read again or for deletes of dead keys. */
    static final long OWED_BYTES = 1;

    private static final long CAUGHT_UP_NANOS = 100_000_000;

    /**
     * The state of one primary's copy, with the last times at which it had no lag, and none but {@link #OWED_BYTES}.
     */
    private record Source(Phase phase, long behindBytes, long currentAtNanos, long caughtUpAtNanos) {}

    private final List<Source> sources;
    private volatile boolean isStopped;
    private volatile boolean isEnding;

    private final long expectedKeys;
    private final long startNanos = System.nanoTime();
    private long bytesBefore;
    private long nanosBefore = startNanos;
    private double rate;

    /** @param expectedKeys number of keys in all sources, or 0 if unknown */
    Progress(int count, long expectedKeys) {
        this.expectedKeys = expectedKeys;
        sources = new ArrayList<>(Collections.nCopies(count, new Source(Phase.COPIES, 0, startNanos, startNanos)));
    }

    Losses losses() {
        return losses;
    }

    /** Counts what has come from the source. The target may yet refuse it. */
    void read(int count, long size) {
        keysRead.addAndGet(count);
        bytes.addAndGet(size);
    }

    /** Counts a key that the target has taken. */
    void copied() {
        keys.incrementAndGet();
    }

    void followed(long size) {
        commands.incrementAndGet();
        commandBytes.addAndGet(size);
        bytes.addAndGet(size);
    }

    synchronized void reached(int source, Phase phase, long behind) {
        long currentAtNanos = behind == 0 ? System.nanoTime() : sources.get(source).currentAtNanos;
        long caughtUpAtNanos = behind <= OWED_BYTES ? System.nanoTime() : sources.get(source).caughtUpAtNanos;
        sources.set(source, new Source(phase, behind, currentAtNanos, caughtUpAtNanos));
    }

    /**
     * Returns whether the target keeps up with all sources. Some deletes are always owed if invalidations never pause.
     */
    synchronized boolean isCaughtUp() {
        long sinceNanos = System.nanoTime() - CAUGHT_UP_NANOS;
        return phase() == Phase.FOLLOWS
                && sources.stream().allMatch(at -> at.behindBytes <= OWED_BYTES || at.caughtUpAtNanos >= sinceNanos);
    }

    /** Returns the phase of the source with the least progress. */
    synchronized Phase phase() {
        List<Phase> phases = sources.stream().map(Source::phase).toList();
        return phases.contains(Phase.RECONNECTS) ? Phase.RECONNECTS : Collections.min(phases);
    }

    synchronized long behindBytes() {
        return sources.stream().mapToLong(Source::behindBytes).sum();
    }

    /** Estimates how many commands the target has yet to get, from the average size of those so far. */
    long behindCommands() {
        long size = commandBytes.get() / Math.max(1, commands.get());
        return size == 0 ? 0 : Math.ceilDiv(behindBytes(), size);
    }

    /** Returns the number of keys in all sources, or 0 if unknown. */
    long expectedKeys() {
        return expectedKeys;
    }

    long keys() {
        return keys.get();
    }

    long commands() {
        return commands.get();
    }

    long bytes() {
        return bytes.get();
    }

    /** Returns for how many seconds the target has been behind, or 0 if it is not. */
    synchronized double behindSeconds() {
        return sources.stream()
                .filter(at -> at.behindBytes > 0 || at.phase != Phase.FOLLOWS)
                .mapToDouble(at -> (System.nanoTime() - at.currentAtNanos) / 1e9)
                .reduce(0, Math::max);
    }

    void stop() {
        isStopped = true;
    }

    /** Called when the sources' writers are paused. Each copy then ends as soon as the target has everything. */
    void end() {
        isEnding = true;
    }

    /** Called by each copy that ends without a failure. */
    void ended() {
        ended.incrementAndGet();
    }

    boolean hasEnded() {
        return ended.get() == sources.size() && !isStopped;
    }

    boolean isEnding() {
        return isEnding;
    }

    boolean isStopped() {
        return isStopped;
    }

    void checkStopped() throws FatalException {
        if (isStopped) {
            throw new FatalException(STOPPED);
        }
    }

    static void pause(long millis) throws FatalException {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FatalException(STOPPED);
        }
    }

    /** Returns the bytes per second since the last call. */
    private synchronized double rate() {
        long nanos = System.nanoTime();
        long now = bytes.get();
        if (nanos - nanosBefore > 100_000_000) {
            rate = (now - bytesBefore) * 1e9 / (nanos - nanosBefore);
            bytesBefore = now;
            nanosBefore = nanos;
        }
        return rate;
    }

    /** Estimates the remaining seconds of the first copy from its speed so far. Returns -1 if unknown. */
    private double secondsLeft() {
        long read = keysRead.get();
        if (phase() != Phase.COPIES || read == 0 || read > expectedKeys) {
            return -1;
        }
        return (System.nanoTime() - startNanos) / 1e9 / read * (expectedKeys - read);
    }

    String line() {
        double left = secondsLeft();
        return String.format(
                Locale.ROOT,
                "%s  %s copied%s, %s followed, %s (%s/s), lag %.1f s (%s, %s)%s",
                phase().label().replace('_', ' '),
                Plural.grouped(keys.get(), "key"),
                left < 0 ? "" : String.format(Locale.ROOT, " of %,d, %.0f s left", expectedKeys, left),
                Plural.grouped(commands.get(), "command"),
                Quantity.written(bytes.get()),
                Quantity.written((long) rate()),
                behindSeconds(),
                Plural.grouped(behindCommands(), "command"),
                Quantity.written(behindBytes()),
                losses.note());
    }

    Json json() {
        return new Json()
                .put("phase", phase().label())
                .put("keys", keys.get())
                .put("commands", commands.get())
                .put("bytes", bytes.get())
                .put("bytes_per_second", rate())
                .put("expected_keys", expectedKeys)
                .put("lag_seconds", behindSeconds())
                .put("lag_commands", behindCommands())
                .put("lag_bytes", behindBytes())
                .put("not_copied", losses.count())
                .put("not_copied_by_reason", losses.json());
    }
}
