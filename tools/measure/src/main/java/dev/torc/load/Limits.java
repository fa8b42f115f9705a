package dev.torc.load;

import org.jspecify.annotations.Nullable;

/**
 * The end of a run: a number of requests or a duration, whichever is reached first.
 *
 * @param requests of all threads together; {@link Long#MAX_VALUE} for no limit
 * @param durationNanos {@link Long#MAX_VALUE} for no limit
 */
record Limits(long requests, long durationNanos) {
    static final long DEFAULT_REQUESTS = 1_000_000;
    static final long DEFAULT_DURATION_NANOS = 60_000_000_000L;

    /**
     * Creates limits from options. If only one is given, the other is unlimited. Without both, each has its default.
     */
    static Limits of(@Nullable Long requests, @Nullable Double seconds) {
        boolean neither = requests == null && seconds == null;
        return new Limits(
                requests != null ? requests : neither ? DEFAULT_REQUESTS : Long.MAX_VALUE,
                seconds != null ? (long) (seconds * 1e9) : neither ? DEFAULT_DURATION_NANOS : Long.MAX_VALUE);
    }
}
