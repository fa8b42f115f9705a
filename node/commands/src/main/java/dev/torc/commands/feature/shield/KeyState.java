package dev.torc.commands.feature.shield;

/**
 * The state machine of one key, which decides when the shield causes a load. Times are on the shield's clock.
 *
 * <p>A client may send any number of commands per load, so the machine counts <em>rounds</em>: a miss with all the
 * loads that overlap it. A round is <em>forced</em> if the key would have had a value without a rule.
 *
 * <pre>
 * state                     event                                       next state    credit
 * any but MISSING           an invalidation while the key is quiet      MISSING       +2
 * LOADING                   an invalidation                             OVERTAKEN
 * any other                 an invalidation while the key is busy       CLEARED
 * MISSING, DROPPED, CLEARED a miss                                      LOADING       +2 if CLEARED and quiet
 * any with a value          a miss at the end of the client's TTL       LOADING       +2
 * OVERTAKEN, after CLEARED  a SET for which several readers wait        unchanged     +1, for its drop
 * PROVISIONAL, UNVERIFIED   a verification or an early reload           LOADING       -1
 * any                       the suspect SETs of one invalidation        DROPPED       -1
 * any                       a SET in an invalidation's window           PROVISIONAL   needs 1
 * any, unless forced        a doubtful SET with a long TTL              UNVERIFIED    needs 1
 * any                       any other SET                               FINAL
 * </pre>
 *
 * <p>Every forced round costs one credit, and only events that happen without a rule earn any. An invalidation of a
 * busy key earns nothing, because it may be a part of a forced load. So a key has at most two forced rounds per
 * independent event, one per stampede that it has saved, and its {@link #RESERVE}. Rules with options promise freshness
 * at any cost, and never run out.
 */
final class KeyState {
    private enum State {
        /** Nobody has missed the key since an independent invalidation, or nothing is known of it. */
        MISSING,
        /** The key was invalidated soon after a SET, and nobody has missed it since. */
        CLEARED,
        /** A reader has missed, and its SET is outstanding. */
        LOADING,
        /** Like LOADING, but the key has been invalidated since. */
        OVERTAKEN,
        /** The last SET was dropped, and nobody has missed since. */
        DROPPED,
        /** The value has a deadline because it was loaded soon after an invalidation. */
        PROVISIONAL,
        /** The value has a deadline because it may have raced with a write that sent no invalidation. */
        UNVERIFIED,
        /** The value lives for its client's TTL. */
        FINAL
    }

    /** A guess leaves a value with at most this TTL alone. It may be a tombstone or a lock. */
    static final long SHORT_TTL_MS = 30_000;

    /** A key is busy until this long after its last load. */
    static final long QUIET_MS = 250;

    /** Entries expire by the wall clock, which may be this far ahead of the shield's. */
    private static final long SKEW_MS = 20;

    private static final int EARNED = 2;

    /** The credit that only verifications may spend, since they bound the staleness. */
    private static final int RESERVE = 2;

    private static final int CREDIT_MAX = 7;

    private State state = State.MISSING;
    private int credit;
    private boolean isForced;
    private long busyUntilMs;

    /** Until when a miss is the shield's doing. */
    private long owedUntilMs;

    /** Whether the round began in CLEARED, and has not been credited for its saved loads. */
    private boolean followsDelete;

    /** Whether the drops for the last invalidation are paid for. */
    private boolean isDropping;

    /** When the window of the last invalidation closes, and when a value of that window expires. */
    private long windowEndMs;

    private long deadlineMs;

    /** The deadline of this round's values if they are doubtful, or 0. */
    private long doubtEndMs;

    /** Starts over, from a {@link #summary} or 0. */
    void reset(long summary) {
        state = summary == 0 ? State.MISSING : State.UNVERIFIED;
        credit = summary == 0 ? RESERVE + EARNED : (int) (summary & CREDIT_MAX);
        owedUntilMs = summary;
        isForced = false;
        isDropping = false;
        busyUntilMs = 0;
        clearDeadlines();
    }

    /** Returns until when a verification is outstanding, with the credit in the lowest bits; or 0. */
    long summary(long nowMs) {
        return hasValue() && nowMs < owedUntilMs ? owedUntilMs & ~CREDIT_MAX | credit : 0;
    }

    // ---- events

    /** @param dueMs when the reader's SET is expected at the latest */
    void missed(long dueMs, long nowMs) {
        if (nowMs < owedUntilMs) {
            isForced = true;
            if ((hasValue() || nowMs <= deadlineMs) && nowMs + SKEW_MS >= windowEndMs) {
                spend();
                clearDeadlines();
            }
        } else if (hasValue() || state != State.MISSING && isQuiet(nowMs)) {
            earn();
        }
        followsDelete = isLoading() ? followsDelete : state == State.CLEARED;
        state = isLoading() ? state : State.LOADING;
        busyUntilMs = Math.max(busyUntilMs, dueMs + QUIET_MS);
    }

    void invalidated(long atMs) {
        if (state != State.MISSING && isQuiet(atMs)) {
            earn();
            state = State.MISSING;
        } else if (state != State.MISSING) {
            state = isLoading() ? State.OVERTAKEN : State.CLEARED;
        }
        owedUntilMs = 0;
        isDropping = false;
    }

    /**
     * Lets readers that would all have loaded without a rule pay for dropping the overtaken value that they wait for.
     * One of them then loads, and that reload earns nothing.
     */
    void crowdWaits() {
        if (state == State.OVERTAKEN && followsDelete && credit == RESERVE) {
            credit++;
            followsDelete = false;
        }
    }

    /** Called when a value shows that one of its tags was invalidated before its round began. */
    void tagInvalidated() {
        if (isForced && windowEndMs == 0) {
            earn();
        }
    }

    /** Makes values provisional until a time, which may be past. */
    void windowEndsAt(long endMs) {
        windowEndMs = Math.max(windowEndMs, endMs);
    }

    /** Asks for a verification of this round's value. Returns false if the round is forced, and so gets none. */
    boolean doubt(long endMs, long nowMs) {
        if (!isForced && doubtEndMs < nowMs) {
            doubtEndMs = endMs;
        }
        return !isForced;
    }

    /** @param isReloading whether a later load is under way, so that the round continues */
    void dropped(boolean isReloading, long ttlMs, long nowMs) {
        if (!isDropping) {
            spend();
        }
        isDropping = true;
        doubtEndMs = 0;
        state = isReloading ? State.LOADING : State.DROPPED;
        owedUntilMs = nowMs + ttlMs;
        loadEnded(nowMs);
    }

    void loadEnded(long nowMs) {
        busyUntilMs = Math.max(busyUntilMs, nowMs + QUIET_MS);
    }

    /**
     * Called when a value or its TTL is set. Returns the value's deadline, or 0.
     *
     * @param graceMs how long the value outlives the window, so that one reader can verify it while the others hit
     */
    long stored(ActiveRule rule, long ttlMs, boolean allowsGuess, long graceMs, long nowMs) {
        deadlineMs = windowEndMs < nowMs ? deadlineMs : Math.max(deadlineMs, windowEndMs + graceMs);
        boolean canPay = credit > 0 || !rule.isAdaptive();
        long endMs = 0;
        if (canPay && deadlineMs >= nowMs) {
            state = State.PROVISIONAL;
            endMs = deadlineMs;
        } else if (canPay && doubtEndMs >= nowMs && ttlMs > SHORT_TTL_MS && allowsGuess) {
            state = State.UNVERIFIED;
            endMs = doubtEndMs;
        } else {
            state = State.FINAL;
        }
        owedUntilMs = endMs != 0 && nowMs + ttlMs > endMs ? nowMs + ttlMs : 0;
        isDropping = false;
        return endMs;
    }

    /** Pays for one forced round. */
    void spend() {
        credit = Math.max(0, credit - 1);
    }

    private void earn() {
        credit = Math.min(CREDIT_MAX, credit + EARNED);
        isForced = false;
        doubtEndMs = 0;
    }

    private void clearDeadlines() {
        windowEndMs = 0;
        deadlineMs = 0;
        doubtEndMs = 0;
    }

    // ---- questions

    /**
     * Returns whether a rule without options drops a suspect SET.
     *
     * @param isTooSoon whether it comes too soon to be the SET of the present round
     * @param isStraggler whether it comes last, and dropping the stored value would start no stampede
     */
    boolean drops(boolean isTooSoon, boolean isStraggler) {
        return canDrop()
                && switch (state) {
                    case MISSING, CLEARED, OVERTAKEN, DROPPED -> true;
                    case LOADING -> isTooSoon;
                    case PROVISIONAL -> isStraggler;
                    case UNVERIFIED, FINAL -> false;
                };
    }

    boolean canDrop() {
        return isDropping || credit > RESERVE;
    }

    /** Returns whether the credit covers an early reload as well as the verification. */
    boolean canReload() {
        return state == State.PROVISIONAL && credit > RESERVE + 1;
    }

    /** Returns until when a reloaded value would only get the same deadline again, or 0. */
    long provisionalUntilMs(long nowMs) {
        return nowMs <= deadlineMs && nowMs < owedUntilMs ? windowEndMs : 0;
    }

    /** Returns whether no load can be under way. The first SET of a round may take as long as any load. */
    boolean isQuiet(long nowMs) {
        return nowMs > busyUntilMs + (isLoading() ? LoadHistory.LOAD_MS_MAX : 0);
    }

    boolean isInWindow(long nowMs) {
        return nowMs <= windowEndMs;
    }

    boolean isForced() {
        return isForced;
    }

    boolean isLoading() {
        return state == State.LOADING || state == State.OVERTAKEN;
    }

    boolean isOvertaken() {
        return state == State.OVERTAKEN;
    }

    boolean isDropped() {
        return state == State.DROPPED;
    }

    boolean isUnverified() {
        return state == State.UNVERIFIED;
    }

    boolean hasValue() {
        return state == State.PROVISIONAL || state == State.UNVERIFIED || state == State.FINAL;
    }
}
