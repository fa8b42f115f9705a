package dev.torc.journal;

/**
 * When written data is synced, like Redis's {@code appendfsync}. With each policy, at most a quarter of the ring is not
 * synced.
 *
 * <p>Not even {@code no} frees a part of the ring before its sync. A failed fsync may have dropped pages that the
 * system reports as written, and only the ring can bring them back.
 */
public enum FsyncPolicy {
    /** Frames are synced as soon as the previous sync has ended. */
    ALWAYS,
    /** The journal is synced a second after the oldest write that is not synced yet. */
    EVERYSEC,
    /** The system decides when to sync. */
    NO
}
