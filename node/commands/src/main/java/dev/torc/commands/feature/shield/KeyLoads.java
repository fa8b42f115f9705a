package dev.torc.commands.feature.shield;

/**
 * Counts the open loads of one key, and decides which SETs are suspect. A rule with options drops all of these, and an
 * adaptive rule asks its {@link KeyState}. Times are milliseconds of a monotonic clock. Guarded by the lock of the
 * key's partition.
 *
 * <p>A miss opens a load, which ends with a SET or when the rule's window closes. A delete makes all open loads
 * <em>outdated</em>: they may have read the database before its change. A SET cannot be attributed to a load, so the
 * counts are upper bounds, and no SET is kept while an outdated load may be open. That ends in one of three ways:
 *
 * <ol>
 *   <li>All open loads have sent their SET. This happens quickly if later readers wait instead of loading.
 *   <li>With N outdated loads, the same value has arrived N+1 times, so a later load has read it too. This covers
 *       readers that cannot wait, and misses that no SET follows.
 *   <li>The last outdated load has timed out.
 * </ol>
 *
 * <p>A writer's SET that follows no miss looks like the end of a load, whose own SET is then one too many. So if a load
 * may have been ended by somebody else, a SET without an open load is not kept after a delete either.
 */
final class KeyLoads {
    /** The open loads in two generations, so that those without a SET run out while new ones come. */
    private int earlier;

    private int recent;
    private long earlierUntilMs;
    private long recentUntilMs;

    /** How many of the open loads may be outdated, and until when. */
    private int outdated;

    private long outdatedUntilMs;

    /** The digest of the last values since the delete, and how many more of them it takes to prove them new. */
    private long digest;

    private int lacking;
    private boolean hasDigest;

    /** Until when a load may be open that was counted as ended. */
    private long doubtedUntilMs;

    /** Until when such a load may be outdated. */
    private long unexpectedUntilMs;

    private boolean hasTimedOut;

    void clear() {
        hasTimedOut = false;
        earlier = 0;
        recent = 0;
        outdated = 0;
        hasDigest = false;
        recentUntilMs = 0;
        doubtedUntilMs = 0;
        unexpectedUntilMs = 0;
    }

    /** Returns how many loads may be open. */
    int open(long nowMs) {
        if (nowMs > earlierUntilMs) {
            hasTimedOut |= earlier > 0;
            earlier = 0;
        }
        if (nowMs > recentUntilMs) {
            hasTimedOut |= recent > 0;
            recent = 0;
        }
        outdated = nowMs > outdatedUntilMs ? 0 : Math.min(outdated, earlier + recent);
        return earlier + recent;
    }

    /** Opens a load, which may take until a time. */
    void missed(long untilMs, long nowMs) {
        open(nowMs);
        if (earlier == 0) {
            earlier = recent;
            earlierUntilMs = recentUntilMs;
            recent = 0;
        }
        recent = Math.min(recent + 1, Integer.MAX_VALUE / 2);
        recentUntilMs = Math.max(recentUntilMs, untilMs);
    }

    void deleted(long nowMs) {
        outdated = open(nowMs);
        outdatedUntilMs = recentUntilMs;
        unexpectedUntilMs = doubtedUntilMs;
        hasDigest = false;
    }

    /** Returns whether an outdated load may be open. */
    boolean isOutdated(long nowMs) {
        open(nowMs);
        return outdated > 0;
    }

    /**
     * Returns whether a SET may be an outdated load's. {@link #ended} follows.
     *
     * @param digestOfValue matters only if {@link #isOutdated}
     */
    boolean isSuspect(long digestOfValue, long nowMs) {
        if (open(nowMs) == 0) {
            return nowMs <= unexpectedUntilMs;
        }
        if (outdated == 0) {
            return false;
        }
        if (!hasDigest || digest != digestOfValue) {
            hasDigest = true;
            digest = digestOfValue;
            lacking = outdated + 1;
        }
        lacking = Math.max(0, lacking - 1);
        return lacking > 0;
    }

    /**
     * Ends a load. It takes the oldest one, so that the others are counted for as long as any may be open.
     *
     * @param isLoader whether the SET is known to come from the client that missed last
     */
    void ended(boolean isLoader, long nowMs) {
        if (open(nowMs) == 0) {
            return;
        }
        if (earlier > 0) {
            earlier--;
        } else {
            recent--;
        }
        if (!isLoader) {
            doubtedUntilMs = recentUntilMs;
            if (outdated > 0) {
                unexpectedUntilMs = Math.max(unexpectedUntilMs, outdatedUntilMs);
            }
        }
    }

    /** Returns, once, whether only a load that has timed out can explain a SET. */
    boolean takeTimedOut(long nowMs) {
        boolean explains = open(nowMs) == 0 && hasTimedOut;
        hasTimedOut &= !explains;
        return explains;
    }

    /** Returns whether a SET may have ended the load of another client, which is still running. */
    boolean isDoubted(long nowMs) {
        return nowMs <= doubtedUntilMs;
    }

    /** Returns when the time of the last load is over, whether it has ended or not. */
    long lastUntilMs() {
        return recentUntilMs;
    }

    /** Returns until when any load may be open. */
    long openUntilMs(long nowMs) {
        return open(nowMs) > 0 ? recentUntilMs : doubtedUntilMs;
    }

    /** Returns until when an outdated load may be open. */
    long outdatedUntilMs(long nowMs) {
        return Math.max(isOutdated(nowMs) ? outdatedUntilMs : 0, unexpectedUntilMs);
    }
}
