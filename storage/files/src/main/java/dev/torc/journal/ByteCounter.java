package dev.torc.journal;

/**
 * Counts the bytes of all frames before a position. Positions grow by a frame's bytes, but by only
 * {@value Frame#LARGE_SPAN} for a large frame. The difference is noted here for the newest {@value #NOTES} large
 * frames. For older positions the result is approximate.
 */
final class ByteCounter {
    private static final int NOTES = 1024;

    private final long[] positions = new long[NOTES];

    /** For each noted frame, the bytes that positions do not count up to its end. */
    private final long[] beyond = new long[NOTES];

    private long count;
    private long total;

    /** The bytes that positions do not count of frames without a note. */
    private long forgotten;

    /** Notes a large frame that was published. Must be called in the order of positions. */
    synchronized void largeFrame(long position, long length) {
        total += Frame.padded(length) - Frame.LARGE_SPAN;
        int note = (int) (count % NOTES);
        forgotten = beyond[note];
        positions[note] = position;
        beyond[note] = total;
        count++;
    }

    /** Returns the bytes of all published frames before a position, plus a constant. */
    synchronized long at(long position) {
        for (long note = count - 1; note >= Math.max(0, count - NOTES); note--) {
            int at = (int) (note % NOTES);
            if (positions[at] < position) {
                return position + beyond[at];
            }
        }
        return position + forgotten;
    }
}
