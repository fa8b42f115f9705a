package dev.torc.journal;

/**
 * The settings of a journal.
 *
 * @param ringBytes memory for the newest frames: a power of two from 128 KiB to 1 GiB, and at least eight frames of 32
 *     KiB for each appender
 * @param largeBytesMax memory for frames over 32 KiB that are not synced yet; a single one may exceed it
 * @param segmentBytes size of a file after which the next one begins
 * @param retainedBytes size of files that are kept for readers although a snapshot has replaced them
 * @param appenders maximum number of appenders
 * @param largeKeptMax memory for frames over 32 KiB that are kept for readers if there are no files
 */
public record JournalSettings(
        long ringBytes,
        long largeBytesMax,
        long segmentBytes,
        long retainedBytes,
        int appenders,
        FsyncPolicy fsync,
        long largeKeptMax) {
    private static final long RING_MAX = 1 << 30;
    private static final long KEPT_RING_MIN = 16 << 20;

    public JournalSettings {
        long least = 8L * appenders * Frame.INLINE_MAX;
        if (ringBytes < least) {
            throw new IllegalArgumentException("ring of " + ringBytes + " bytes (expected: at least " + least + " for "
                    + appenders + " appenders)");
        }
        if (segmentBytes < 1 || retainedBytes < 0 || largeBytesMax < 0 || appenders < 1 || largeKeptMax < 0) {
            throw new IllegalArgumentException("journal settings out of range");
        }
    }

    public JournalSettings(
            long ringBytes,
            long largeBytesMax,
            long segmentBytes,
            long retainedBytes,
            int appenders,
            FsyncPolicy fsync) {
        this(ringBytes, largeBytesMax, segmentBytes, retainedBytes, appenders, fsync, 0);
    }

    /**
     * Returns the default settings: a ring of 64 MiB or more, 256 MiB for large frames, files of 64 MiB, and 256 MiB of
     * retained files.
     */
    public static JournalSettings defaults(int appenders, FsyncPolicy fsync) {
        long least = 8L * appenders * Frame.INLINE_MAX;
        long ring = Math.max(64L << 20, Long.highestOneBit(2 * least - 1));
        return new JournalSettings(ring, 256L << 20, 64L << 20, 256L << 20, appenders, fsync);
    }

    /**
     * Returns these settings for a log that keeps its newest frames in memory for readers.
     *
     * @param bytes memory for small frames, which is rounded up to a power of two from 16 MiB to 1 GiB, and the same
     *     again for large ones
     */
    public JournalSettings keeping(long bytes) {
        long least = Math.max(8L * appenders * Frame.INLINE_MAX, Math.clamp(bytes, KEPT_RING_MIN, RING_MAX));
        long ring = Math.min(RING_MAX, Long.highestOneBit(2 * least - 1));
        return new JournalSettings(ring, largeBytesMax, segmentBytes, retainedBytes, appenders, fsync, bytes);
    }
}
