package dev.torc.commands.feature.shield;

import dev.torc.settings.ShieldRule;

/**
 * Ends a <em>chain</em> of one key's forced rounds, in which each may have caused the next.
 *
 * <p>A loader that sends SET, DEL, GET and SET looks exactly like a reader, a writer and another reader. Only
 * postponing the verification tells them apart, because a writer's deletes keep coming and a loader's do not. So a long
 * chain drops no more SETs, and its window quadruples with each verification until it exceeds the TTL. Nothing that a
 * load sends resets the chain: that takes a change which comes later after the last forced round than any load can
 * last.
 */
final class Backoff {
    /** The number of verifications, or of drops, from which a chain backs off. */
    private static final int PATIENCE = 32;

    /**
     * A chain backs off at once after this many verifications of one value with prompt changes between them. A key's
     * initial credit pays for four.
     */
    private static final int REPEATS_MAX = 5;

    /** At this length the window exceeds any TTL. */
    private static final int LENGTH_MAX = PATIENCE + 15;

    private int length;
    private int repeats;
    private long digest;
    private long verifiedMs;
    private int drops;
    private long droppedMs;

    void reset(int toLength) {
        length = toLength;
        drops = toLength;
        droppedMs = 0;
        digest = 0;
        repeats = 0;
        verifiedMs = 0;
    }

    int length() {
        return length;
    }

    /** Called when the verification of a value begins. */
    void verifying(long itsDigest, long nowMs) {
        repeats = itsDigest == digest ? repeats + 1 : 1;
        length = Math.clamp(length + 1L, repeats >= REPEATS_MAX ? PATIENCE : 0, LENGTH_MAX);
        digest = itsDigest;
        verifiedMs = nowMs;
    }

    void dropped(long nowMs) {
        drops = Math.min(drops + 1, PATIENCE);
        droppedMs = nowMs;
    }

    /** Called when the loads that waiting readers have saved pay for a drop. */
    void dropPaid() {
        drops = Math.max(0, drops - 1);
    }

    void changed(long atMs) {
        if (atMs - verifiedMs > LoadHistory.LOAD_MS_MAX) {
            length = 0;
            drops = atMs - droppedMs > LoadHistory.LOAD_MS_MAX ? 0 : drops;
        }
        if (atMs < verifiedMs || atMs - verifiedMs > ShieldRule.WITHIN_MS) {
            repeats = 0;
        }
    }

    /** Returns whether the last verification may have been that of a value. */
    boolean hasVerified(long itsDigest) {
        return digest == 0 || itsDigest == digest;
    }

    boolean allowsDrop() {
        return drops < PATIENCE;
    }

    /** Returns how long after the window the next verification is due. */
    long delayMs(long windowMs) {
        return length < PATIENCE ? 0 : (windowMs << 2 * (length - PATIENCE + 1)) - windowMs;
    }
}
