package dev.torc.commands.feature.shield;

/**
 * Checks the first invariant for one key. Unlike the shield, it knows who sent each command, and whether the key would
 * have a value if the same commands had run without a rule. Its numbers are the manual's.
 *
 * <p>A round begins with a miss, and lasts until a load that began in it stores a value. It is forced if the key would
 * have had a value. What happens without a rule too pays for forced rounds:
 *
 * <ul>
 *   <li>a writer's delete, an expiry and the first miss for two each: a drop and a verification;
 *   <li>an unforced round in which readers waited for one, since it has saved a load;
 *   <li>the key's reserve for two.
 * </ul>
 *
 * <p>A loader's own deletes pay nothing, except where no server could tell them from a writer's: see {@link #missed}
 * and {@link #writerStored}.
 */
final class Ledger {
    private static final int PER_EVENT = 2;
    private static final int RESERVE = 2;
    private static final int TRUSTED = 16;
    private static final int QUIET_MS = 250;
    private static final int LOAD_MS_MAX = 30_000;

    /** The share of a TTL in which an early refresh takes the place of the expiry. */
    private static final double EARLY_SHARE = 0.3;

    int forcedRounds;
    int paidRounds = RESERVE;

    /** The most forced rounds that were unpaid at any time. */
    int debt;

    private final Behaviour behaviour;
    private int expiresMs;
    private boolean isDeleted;
    private int missedMs;
    private int round;
    private boolean isRoundOpen;
    private boolean isForced;
    private boolean maySaveLoads;

    /** When the first value since the last miss was stored, or -1. */
    private int loadedMs;

    Ledger(Behaviour behaviour) {
        this.behaviour = behaviour;
    }

    int round() {
        return round;
    }

    boolean isForced() {
        return isForced;
    }

    void missed(int nowMs) {
        boolean hasExpired = !isDeleted && nowMs >= expiresMs - EARLY_SHARE * behaviour.ttlMs();
        if (loadedMs >= 0 || nowMs - missedMs > LOAD_MS_MAX) {
            // A SET, a pause, a DEL and a miss are exactly what a writer and the next reader send.
            boolean looksLikeWriter = isDeleted && behaviour.deletesWhileLoading() && nowMs - loadedMs > QUIET_MS;
            paidRounds += hasExpired ? PER_EVENT : looksLikeWriter ? PER_EVENT + TRUSTED : 0;
            maySaveLoads = isDeleted;
            isForced = !isDeleted && !hasExpired;
        }
        if (!isRoundOpen) {
            round++;
            forcedRounds += isForced ? 1 : 0;
            debt = Math.max(debt, forcedRounds - paidRounds);
        }
        isRoundOpen = true;
        missedMs = nowMs;
        loadedMs = -1;
    }

    void waited() {
        paidRounds += maySaveLoads ? 1 : 0;
        maySaveLoads = false;
    }

    void loaderStored(int itsRound, boolean isAccepted, int nowMs) {
        isRoundOpen &= itsRound != round;
        loadedMs = loadedMs < 0 ? nowMs : loadedMs;
        if (isAccepted) {
            isDeleted = false;
            renewed(nowMs);
        }
    }

    /** A writer's SET after a miss looks like a loader that does not delete, and so earns trust. */
    void writerStored(int nowMs) {
        paidRounds += loadedMs < 0 && behaviour.deletesWhileLoading() ? TRUSTED : 0;
        loaderStored(-1, true, nowMs);
    }

    void renewed(int nowMs) {
        expiresMs = nowMs + behaviour.ttlMs();
    }

    void deleted(boolean isByWriter) {
        paidRounds += isByWriter ? PER_EVENT : 0;
        isDeleted = true;
    }
}
