package dev.torc.commands.feature.shield;

/**
 * Limits how many of one key's suspect SETs an adaptive rule drops. The others are stored as provisional values.
 *
 * <p>The counts of {@link KeyLoads} are upper bounds. Every miss without a SET inflates them, and every drop causes
 * more misses. This class estimates instead, and drops a suspect SET only if
 *
 * <ul>
 *   <li>it is the first SET since a miss that a change has overtaken;
 *   <li>it arrives within one load time of such a miss, and is not the reload after a drop; or
 *   <li>no miss since the change explains it, and dropping it starts no stampede.
 * </ul>
 *
 * <p>Each drop is a debt, which a stored value repays. A change allows twice as many drops as it has overtaken loads,
 * but only if the earlier debt is nearly repaid. So in the long run at most every second SET is dropped.
 */
final class DropBudget {
    /** A key with more debt than this gets no budget at its next change. */
    private static final int SPARE_DROPS = 3;

    /** More concurrent misses than these are a stampede. */
    private static final int QUIET_MISSES = 2;

    /** The misses of the present burst that no SET has followed. */
    private int inFlight;

    /** When the burst began; 0 once a SET has followed. */
    private long burstMs;

    /** False after an early miss, which says nothing about whether the reader loads. */
    private boolean isTimed;

    private long lastMissMs;
    private long lastSetMs;

    /** Whether no SET has followed the last real miss. Clients that read twice ignore an early miss. */
    private boolean isUnanswered;

    /** The loads in flight at the last change, and the last of their misses. */
    private int overtaken;

    private long overtakenMs;
    private boolean dropsFirst;
    private long dueMs;

    /** The misses since the last change, and how many of them no SET has followed. */
    private int laterMisses;

    private int laterInFlight;

    /** The overtaken and later misses, less all SETs since the change. Above 0, an overtaken load may still run. */
    private int balance;

    private int debt;
    private int debtLimit;

    void clear() {
        inFlight = 0;
        burstMs = 0;
        lastMissMs = 0;
        isUnanswered = false;
        overtaken = 0;
        overtakenMs = 0;
        dropsFirst = false;
        dueMs = 0;
        laterMisses = 0;
        laterInFlight = 0;
        balance = 0;
        debt = 0;
    }

    void missed(ActiveRule rule, boolean isEarly, long nowMs) {
        if (nowMs - lastMissMs > rule.windowMs()) {
            debt = 0;
        }
        if (!isTimed) {
            burstMs = nowMs;
        }
        if (inFlight == 0 || nowMs - lastMissMs > rule.history.longestMs()) {
            inFlight = 0;
            burstMs = nowMs;
        }
        isTimed = !isEarly;
        inFlight = increment(inFlight);
        laterMisses = increment(laterMisses);
        laterInFlight = increment(laterInFlight);
        balance = increment(balance);
        lastMissMs = nowMs;

        isUnanswered = !isEarly;
    }

    /** Times a load that begins with EXISTS. */
    void probedInVain(LoadHistory history, long nowMs) {
        if (!isUnanswered && (burstMs == 0 || nowMs - burstMs > history.longestMs())) {
            burstMs = nowMs;
            isTimed = true;
        }
    }

    private static int increment(int count) {
        return Math.min(count + 1, Integer.MAX_VALUE / 4);
    }

    void changed(LoadHistory history) {
        overtaken = inFlight;
        debtLimit = debt > SPARE_DROPS ? 0 : debt + 2 * Math.max(1, inFlight);

        balance = inFlight;

        overtakenMs = lastMissMs;
        dropsFirst = isUnanswered;
        laterMisses = 0;
        laterInFlight = 0;
        if (!isUnanswered && inFlight == 1 && burstMs == 0) {
            inFlight = 0; // probably a client that reads twice for each load
        }
        dueMs = inFlight == 0 ? 0 : lastMissMs + history.expectedMs(0);
    }

    /** Returns whether a suspect SET is dropped. */
    boolean drops(boolean keyExists, LoadHistory history, long nowMs) {
        if (dropsFirst) {
            return debt <= SPARE_DROPS;
        }
        boolean mayBeLoad = overtaken > 0 || nowMs <= overtakenMs + history.longestMs();
        boolean isSurplus = laterInFlight == 0 && mayBeLoad && (!keyExists || laterMisses <= QUIET_MISSES);
        // Under a client's lock, each drop causes the next load, whose SET follows a whole load time later.
        boolean isReload = overtaken > QUIET_MISSES
                && lastSetMs > overtakenMs
                && lastMissMs >= lastSetMs
                && nowMs - lastSetMs > history.usualMs() / 2;
        return (nowMs <= dueMs && !isReload || isSurplus) && debt < debtLimit;
    }

    /** Returns how long the load took if the next SET is the first of its burst, or else -1. */
    long loadMs(long nowMs) {
        return burstMs == 0 || !isTimed || nowMs - burstMs > LoadHistory.LOAD_MS_MAX ? -1 : nowMs - burstMs;
    }

    /** Returns the age of the overtaken miss to which the next SET probably belongs, or -1. */
    long overtakenAgeMs(boolean hasOpenLoads, long nowMs) {
        boolean isLikely = dropsFirst || mayHaveOvertakenLoad() && !hasOpenLoads;
        return isLikely && nowMs - overtakenMs <= LoadHistory.LOAD_MS_MAX ? nowMs - overtakenMs : -1;
    }

    /** Returns whether a very slow load may still send its SET. */
    boolean expectsSet(long nowMs) {
        return (isUnanswered || mayHaveOvertakenLoad()) && nowMs - lastMissMs <= LoadHistory.LOAD_MS_MAX;
    }

    private boolean mayHaveOvertakenLoad() {
        return overtaken > 0 && balance > 0;
    }

    /** Called when an overtaken load has ended after the window, so that later SETs are not mistaken for it. */
    void forgetOvertaken() {
        overtaken = 0;
    }

    void ended(boolean isKept, LoadHistory history, long nowMs) {
        if (dropsFirst) {
            dueMs = Math.max(dueMs, overtakenMs + history.expectedMs(loadMs(nowMs)));
        }
        dueMs = isKept ? 0 : dueMs;
        lastSetMs = nowMs;
        debt = Math.max(0, debt + (isKept ? -1 : 1));
        inFlight = Math.max(0, inFlight - 1);
        laterInFlight = Math.max(0, laterInFlight - 1);
        balance = Math.max(0, balance - 1);
        burstMs = 0;
        isUnanswered = false;
        dropsFirst = false;
    }
}
