package dev.torc.tier;

/** Limits the bytes that are written to a drive in any 24 hours, counted by the hour. */
final class WriteBudget {
    /** Milliseconds of an hour. */
    private static final long HOUR_MS = 3_600_000;

    /** The current hour, which has only begun, and the 24 before it. */
    private static final int HOURS = 25;

    private final long[] written = new long[HOURS];
    private long hour;
    private long sum;
    private volatile long dailyBytes;

    /** Sets the limit; 0 means none. */
    void dailyBytes(long to) {
        dailyBytes = to;
    }

    /** Counts bytes that are about to be written. Returns false, and counts nothing, if they go over the limit. */
    boolean take(long bytes, long nowMs) {
        pass(nowMs / HOUR_MS);
        long limit = dailyBytes;
        if (limit != 0 && sum + bytes > limit) {
            return false;
        }
        written[(int) (hour % HOURS)] += bytes;
        sum += bytes;
        return true;
    }

    private void pass(long now) {
        if (now - hour >= HOURS) {
            java.util.Arrays.fill(written, 0);
            sum = 0;
            hour = now;
        }
        while (hour < now) {
            hour++;
            int oldest = (int) (hour % HOURS);
            sum -= written[oldest];
            written[oldest] = 0;
        }
    }
}
