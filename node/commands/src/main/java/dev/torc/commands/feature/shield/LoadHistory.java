package dev.torc.commands.feature.shield;

import dev.torc.protocol.kinds.Suggestion;

/**
 * What a rule has learnt of its keys' loads: how long they take, and whether waits and early refreshes pay. All event
 * loops write it without a lock. A lost update only makes it learn more slowly. Each read of a shielded key reads it,
 * so it is seldom written: credits stop at their bounds, and only one load a millisecond is timed.
 */
final class LoadHistory {
    /** The longest wait of a reader. Clients of caches often give up after a second. */
    static final long WAIT_MS_MAX = 800;

    /** A SET that comes later than this after a miss is taken for a writer's. */
    static final int LOAD_MS_MAX = Suggestion.LEARNED_LOAD_MS_MAX;

    /** What is assumed before the first load has ended. */
    private static final float FIRST_LOAD_MS = 100;

    /** Covers the time that a busy client or machine adds to a short load. */
    private static final float SLACK_MS = 20;

    /** A wait in vain costs the credit of 200 misses. So such waits stay too rare to show in the 99th percentile. */
    private static final int VAIN_WAIT = 200;

    private static final int SAVED_LOAD = 20;
    private static final int WAIT_CREDIT_MAX = 5 * VAIN_WAIT;

    /** So many readers in a row may get an early miss that no SET follows. */
    private static final int REFRESH_CREDIT_MAX = 256;

    /** The moving mean of the loads' times, and their mean deviation, as TCP estimates round trips. */
    private volatile float meanMs = FIRST_LOAD_MS;

    private volatile float deviationMs;
    private volatile boolean hasSample;
    private volatile boolean readsTwice;

    private volatile long timedAtMs;
    private volatile int waitCredit = 2 * VAIN_WAIT;
    private volatile int refreshCredit = REFRESH_CREDIT_MAX / 8;

    /** Notes the time from a miss to its SET. */
    void loaded(long ms, long nowMs) {
        if (nowMs != timedAtMs) {
            timedAtMs = nowMs;
            addSample(ms);
        }
        addRefreshCredit(2);
    }

    private void addSample(long ms) {
        float mean = hasSample ? meanMs : ms;
        float deviation = hasSample ? deviationMs : ms / 2f;
        meanMs = mean + (ms - mean) / 8;
        deviationMs = deviation + (Math.abs(ms - mean) - deviation) / 4;
        hasSample = true;
    }

    /** Returns what replicas learn, which see no SETs: how long loads take, or 0 if readers do not seem to load. */
    long forReplicasMs() {
        return hasSample && refreshCredit > 0 ? Math.max(1, usualMs()) : 0;
    }

    /** Takes the {@link #forReplicasMs} of this server's primary. */
    void loadedAtPrimary(long ms) {
        if (ms > 0) {
            if (ms != usualMs()) {
                addSample(ms);
            }
            addRefreshCredit(2);
        }
    }

    /** Returns how long a load usually takes, or 0 if none has ended. */
    long usualMs() {
        return hasSample ? Math.round(meanMs) : 0;
    }

    /** Returns the time within which nearly all loads end. */
    long longestMs() {
        float mean = meanMs;
        return (long) (mean + Math.max(mean, 4 * deviationMs) + SLACK_MS);
    }

    /**
     * Returns a tighter bound than {@link #longestMs}, given that one load of the key has just taken {@code seenMs}.
     */
    long expectedMs(long seenMs) {
        float usual = Math.max(meanMs, (float) seenMs);
        return (long) (usual + Math.min(usual / 2, 2 * deviationMs) + SLACK_MS / 2);
    }

    /** Returns a time that is too short for a load. */
    long tooShortMs() {
        return (long) meanMs / 8 + 1;
    }

    // ---- waits

    boolean hasSample() {
        return hasSample;
    }

    boolean readsTwice() {
        return readsTwice;
    }

    void readsTwice(boolean to) {
        if (readsTwice != to) {
            readsTwice = to;
        }
    }

    boolean waitsPay() {
        return waitCredit > 0 && meanMs < WAIT_MS_MAX;
    }

    void missed() {
        addWaitCredit(1);
    }

    /** Notes readers that have got another client's value, or would have if they had waited. */
    void waitsSaved(int loads) {
        addWaitCredit(SAVED_LOAD * Math.min(loads, WAIT_CREDIT_MAX));
    }

    void waitedInVain() {
        addWaitCredit(-VAIN_WAIT);
    }

    private void addWaitCredit(int more) {
        int before = waitCredit;
        int after = Math.clamp(before + more, -VAIN_WAIT, WAIT_CREDIT_MAX);
        if (after != before) {
            waitCredit = after;
        }
    }

    // ---- early refreshes

    /** Returns how long before its expiry a hot key is loaded again; 0 if readers do not seem to load. */
    long leadMs() {
        return refreshCredit > 0 && !readsTwice ? longestMs() + (long) meanMs : 0;
    }

    void refreshBegun() {
        addRefreshCredit(-1);
    }

    private void addRefreshCredit(int more) {
        int before = refreshCredit;
        int after = Math.clamp(before + more, 0, REFRESH_CREDIT_MAX);
        if (after != before) {
            refreshCredit = after;
        }
    }
}
