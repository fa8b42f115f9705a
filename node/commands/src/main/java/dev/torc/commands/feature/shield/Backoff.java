package dev.torc.commands.feature.shield;

/**
 * Ends a <em>chain</em> of one key's forced rounds, in which each causes the next.
 *
 * <p>A loader that sends SET, DEL, GET and SET looks exactly like a reader, a writer and another reader. Only an
 * experiment tells them apart: when a verification is moved, a loader's delete moves with it, and a writer's does not.
 * A change is an <em>echo</em> if it follows its verification by the same time as the previous change did, however long
 * that is. Any other change ends the chain, and is verified without delay.
 *
 * <pre>
 * echoes in a row   the verification is postponed
 * up to 19          not at all
 * 20 to 29          by two seconds, every other time. A writer with a fixed period falls out of step here
 * from 30           by eight seconds, and then four times as long each time
 * </pre>
 */
final class Backoff {
    private static final int PROBES_FROM = 20;
    private static final int GROWTH_FROM = 30;

    /** At this length the delay exceeds any TTL. */
    private static final int LENGTH_MAX = GROWTH_FROM + 15;

    private static final long PROBE_MS = 2_000;
    private static final long TOLERANCE_MS = PROBE_MS / 2;

    /** After this many drops in a chain, suspect SETs are verified instead, which shows who sends the deletes. */
    private static final int DROPS_MAX = 32;

    private int length;
    private int drops;
    private boolean isVerifying;

    /** When the last verification sent its first SET; 0 if unknown, or if a drop has caused another load since. */
    private long verifiedMs;

    /** The last change since the last verification began, or 0. */
    private long changedMs;

    /** The time from the previous verification to the last change after it; 0 unless {@link #hasOffset}. */
    private long offsetMs;

    private boolean hasOffset;

    void reset(int toLength) {
        length = toLength;
        drops = toLength;
        isVerifying = false;
        verifiedMs = 0;
        changedMs = 0;
        offsetMs = 0;
        hasOffset = false;
    }

    int length() {
        return length;
    }

    void changed(long atMs) {
        changedMs = Math.max(changedMs, atMs);
    }

    /** Called when a verification begins. */
    void verifying() {
        if (isEcho()) {
            length = Math.min(length + 1, LENGTH_MAX);
        } else if (isTimed() && hasOffset) {
            length = 0;
            drops = 0;
        }
        if (changedMs != 0) {
            hasOffset = isTimed();
            offsetMs = hasOffset ? changedMs - verifiedMs : 0;
        }
        changedMs = 0;
        verifiedMs = 0;
        isVerifying = true;
    }

    void stored(long nowMs) {
        verifiedMs = isVerifying ? nowMs : verifiedMs;
        isVerifying = false;
    }

    void dropped() {
        drops = Math.min(drops + 1, DROPS_MAX);
        verifiedMs = 0;
        isVerifying = false;
    }

    /** Called when the loads that waiting readers have saved pay for a drop. */
    void dropPaid() {
        drops = Math.max(0, drops - 1);
    }

    boolean allowsDrop() {
        return drops < DROPS_MAX;
    }

    /** Returns how long after the window the last change is to be verified. */
    long delayMs() {
        int echoes = isEcho() ? length + 1 : 0;
        if (echoes >= GROWTH_FROM) {
            return PROBE_MS << 2 * (echoes - GROWTH_FROM + 1);
        }
        return echoes >= PROBES_FROM && echoes % 2 == 0 ? PROBE_MS : 0;
    }

    boolean isTimed() {
        return verifiedMs != 0 && changedMs != 0;
    }

    private boolean isEcho() {
        return isTimed() && Math.abs(changedMs - verifiedMs - offsetMs) < TOLERANCE_MS;
    }
}
