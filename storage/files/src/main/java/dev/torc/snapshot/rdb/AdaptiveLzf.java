package dev.torc.snapshot.rdb;

/**
 * Compresses with {@link FastLzf}, but only tries samples while nothing shrinks. Searching values that are compressed
 * or encrypted already would otherwise be the largest cost of a snapshot. One sample that shrinks ends the sampling.
 */
public final class AdaptiveLzf implements Compressor {
    /** Shorter strings, such as keys, are always tried. They say nothing about the values. */
    private static final int SAMPLED_MIN = 128;

    /** After a failure, the bytes of all failures in a row, divided by this, pass untried. */
    private static final int FAILED_PER_SKIPPED = 4;

    /** At most so many times the length of a sample passes untried. */
    private static final int SKIPPED_MAX = 32;

    private final FastLzf lzf = new FastLzf();
    private long failedBytes;
    private long skipBytes;

    @Override
    public int compress(long from, int length, long to, int room) {
        if (length < SAMPLED_MIN) {
            return lzf.compress(from, length, to, room);
        }
        if (length <= skipBytes) {
            skipBytes -= length;
            return 0;
        }
        int stored = lzf.compress(from, length, to, room);
        failedBytes = stored > 0 ? 0 : failedBytes + length;
        skipBytes = Math.min(failedBytes / FAILED_PER_SKIPPED, (long) SKIPPED_MAX * length);
        return stored;
    }
}
