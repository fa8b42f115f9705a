package dev.torc.journal;

/**
 * The pause between two writes to disk under load. Frames that gather meanwhile take one system call, whose cost hardly
 * depends on their size. A killed process loses what has gathered, so a reply that waits for a frame ends the pause.
 *
 * <p>Pauses below 8 ms would cost the journal's thread a fifth more processor time.
 *
 * <p>Only the journal's thread uses this object.
 */
final class GatherPause {
    /** The shortest pause, and the one of a journal without files. */
    static final long MIN_NS = 8_000_000;

    private static final long MAX_NS = 32_000_000;

    /** A write of fewer bytes doubles the pause. A write of more than twice as many halves it. */
    private static final long BYTES = 512 << 10;

    private long pauseNs = MIN_NS;

    /** Returns the pause after a write of so many bytes. After 0 bytes it stays the same. */
    long after(long written) {
        if (written > 0 && written < BYTES) {
            pauseNs = Math.min(2 * pauseNs, MAX_NS);
        } else if (written > 2 * BYTES) {
            pauseNs = Math.max(pauseNs / 2, MIN_NS);
        }
        return pauseNs;
    }
}
