package dev.torc.text;

import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tells how far a long transfer is, and how much time is left at its average speed. One that ends within two seconds
 * has no line in the log.
 *
 * <p><b>Threads.</b> One thread reports, and any thread may read.
 */
public final class Progress {
    private static final long LINE_MS = 2_000;
    private static final double MB = 1 << 20;

    private final LongSupplier clockMs;
    private final long startedMs;
    private final long bytesTotal;
    private volatile long bytesDone;
    private long lastLineMs;

    /** @param bytesTotal 0 if it is unknown; it may be an estimate */
    public Progress(long bytesTotal, LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.bytesTotal = bytesTotal;
        this.startedMs = clockMs.getAsLong();
        this.lastLineMs = startedMs;
    }

    /** Takes the bytes that are done in all. Every two seconds, {@code log} gets {@link #toString}. */
    public void reached(long bytes, Consumer<String> log) {
        bytesDone = bytes;
        long nowMs = clockMs.getAsLong();
        if (Math.abs(nowMs - lastLineMs) >= LINE_MS) {
            lastLineMs = nowMs;
            log.accept(toString());
        }
    }

    public long startedMs() {
        return startedMs;
    }

    public long bytesTotal() {
        return bytesTotal;
    }

    public long bytesDone() {
        return bytesDone;
    }

    /** Returns 0 to 100, and 0 if the total is unknown. */
    public double percent() {
        return bytesTotal == 0 ? 0 : Math.min(100, 100.0 * bytesDone / bytesTotal);
    }

    /** Returns the time left, rounded up. It is 1 while nothing is known, as in Redis's {@code loading_eta_seconds}. */
    public long secondsLeft() {
        long done = bytesDone;
        if (done == 0 || bytesTotal == 0) {
            return 1;
        }
        return (long) Math.ceil(elapsedMs() / 1000.0 * Math.max(0, bytesTotal - done) / done);
    }

    private long elapsedMs() {
        return Math.max(1, clockMs.getAsLong() - startedMs);
    }

    /** Returns a text like "25 % of 4096 MB, 512 MB/s, 6 s left", or "1024 MB, 512 MB/s" if the total is unknown. */
    @Override
    public String toString() {
        String speed = Math.round(bytesDone / MB * 1000 / elapsedMs()) + " MB/s";
        if (bytesTotal == 0) {
            return Math.round(bytesDone / MB) + " MB, " + speed;
        }
        return (long) percent() + " % of " + Math.round(bytesTotal / MB) + " MB, " + speed + ", " + secondsLeft()
                + " s left";
    }
}
