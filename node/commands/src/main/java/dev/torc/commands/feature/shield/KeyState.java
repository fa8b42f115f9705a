package dev.torc.commands.feature.shield;

/**
 * The state machine of one key, which decides when the shield causes a load. Times are on the shield's clock.
 *
 * <p>A client may send any number of commands per load, so the machine counts <em>rounds</em>: a miss with all the
 * loads that overlap it. A round is <em>forced</em> if the key would have had a value without a rule.
 *
 * <pre>
 * state                     event                                       next state    credit
 * NEW                       a miss                                      LOADING       starts at 2 + 2
 * any other                 an ordinary miss                            LOADING       +2 if the key is quiet
 * PROVISIONAL, UNVERIFIED   a verification or an early reload           LOADING       -1
 * DROPPED                   a miss                                      LOADING
 * LOADING                   an invalidation                             OVERTAKEN
 * DROPPED, any with a value an invalidation                             MISSING
 * LOADING, after NEW        a SET, if too many guesses were forgotten   now forced    down to the reserve
 * OVERTAKEN                 a SET that saves an unpaid stampede         unchanged     +1, for its drop
 * any                       the suspect SETs of one invalidation        DROPPED       -1
 * any                       a SET in an invalidation's window           PROVISIONAL   needs 1, or trust
 * any, unless forced        a doubtful SET with a long TTL              UNVERIFIED    needs 1
 * any, if forced            such a SET, after signs of a writer         UNVERIFIED    needs 1 above the reserve
 * UNVERIFIED                another value, when no load can be open     FINAL
 * any                       a SET that replaces a placeholder           as above      what it was at the placeholder
 * any                       any other SET                               FINAL
 * </pre>
 *
 * <p>Every forced round costs one credit, and only a miss that happens without a rule too earns any. A miss of a busy
 * or overtaken key earns nothing, because it may be a part of a forced load. So a key has at most two forced rounds per
 * ordinary one, one per stampede that it has saved, and its {@link #RESERVE}.
 *
 * <p>An invalidation during a verification may be the loader's own, and must then not pay for the next one. But a
 * client cannot tell a forced miss from another, and runs the same program for both. So after a round without an
 * invalidation, the key {@linkplain #TRUSTED trusts} that invalidations come from writers, and each pays for its own
 * verification. So does one after which the row has evidently changed since the last verification.
 *
 * <p>A slow loader can pass for a writer, and so earn credit and trust. {@link Backoff} bounds what follows from that.
 *
 * <p>Rules with options promise freshness at any cost, and verify without credit.
 */
final class KeyState {
    private enum State {
        /** Nothing is known of the key. */
        NEW,
        /** Nobody has missed the key since an invalidation. */
        MISSING,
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

    private static final int NONE = -1;
    private static final int EARNED = 2;

    /** The credit that only verifications may spend, since they bound the staleness. */
    private static final int RESERVE = 2;

    private static final int CREDIT_BITS = 3;
    private static final int CREDIT_MAX = (1 << CREDIT_BITS) - 1;

    /** The bits of a {@link #summary} that hold the length of the chain and the credit. */
    private static final int COUNTS = 0x1FF;

    /** The bit of a {@link #summary} that marks a guess, as opposed to a value that followed an invalidation. */
    static final int GUESS_BIT = COUNTS + 1;

    /** The bit of a {@link #summary} that is left to the caller. */
    static final int SPARE_BIT = GUESS_BIT << 1;

    /** How many invalidations are trusted after a round without any. The limit covers keys whose loaders differ. */
    private static final int TRUSTED = 16;

    private final Backoff backoff = new Backoff();
    private State state = State.NEW;
    private int credit;
    private int trust;

    /** The digests of the last value that was kept, and of the last that was verified; 0 if unknown. */
    private long digest;

    private long verifiedDigest;

    /** Whether two rounds have stored the same value, so that values probably contain no timestamps. */
    private boolean isRepeatable;

    /** The credit when a load stored what may be a placeholder; {@link #NONE} after any other value. */
    private int placeholderCredit;

    /** Whether no invalidation can have come from a load since the last miss of the quiet key. */
    private boolean isUndisturbed;

    private boolean isForced;
    private long busyUntilMs;

    /** Until when a miss is the shield's doing. */
    private long owedUntilMs;

    /** Whether the round followed an invalidation, and has earned nothing. */
    private boolean followsDelete;

    /** Whether the drops for the last invalidation are paid for. */
    private boolean isDropping;

    /** When the window of the last invalidation closes, and when a value of that window expires. */
    private long windowEndMs;

    private long deadlineMs;

    /** How long after the window the verification is due. The deadline includes it. */
    private long delayMs;

    /** The deadline of this round's values if they are doubtful, or 0. */
    private long doubtEndMs;

    /** Starts over, from a {@link #summary} or 0. */
    void reset(long summary) {
        state = summary == 0 ? State.NEW : State.UNVERIFIED;
        credit = summary == 0 ? RESERVE + EARNED : (int) (summary & CREDIT_MAX);
        backoff.reset((int) (summary & COUNTS) >> CREDIT_BITS);
        trust = 0;
        digest = 0;
        verifiedDigest = 0;
        isRepeatable = false;
        placeholderCredit = NONE;
        isUndisturbed = false;
        owedUntilMs = summary;
        isForced = false;
        isDropping = false;
        busyUntilMs = 0;
        clearDeadlines();
    }

    /** Returns until when a verification is outstanding, with the {@link #COUNTS} in the lowest bits; or 0. */
    long summary(long nowMs) {
        long bits = (isUnverified() ? GUESS_BIT : 0) | (long) backoff.length() << CREDIT_BITS | credit;
        return hasValue() && nowMs < owedUntilMs ? owedUntilMs & ~(SPARE_BIT | GUESS_BIT | COUNTS) | bits : 0;
    }

    // ---- events

    /** @param dueMs when the reader's SET is expected at the latest */
    void missed(long dueMs, long nowMs) {
        boolean isQuiet = isQuiet(nowMs) && state != State.OVERTAKEN;
        if (isQuiet) {
            trust = isUndisturbed && !isLoading() ? TRUSTED : trust;
            isUndisturbed = true;
        }
        if (isOwed(nowMs)) {
            isForced = true;
            if ((hasValue() || nowMs <= deadlineMs) && nowMs + SKEW_MS >= windowEndMs + delayMs) {
                backoff.verifying();
                verifiedDigest = digest;
                spend();
                clearDeadlines();
            }
        } else if (isQuiet && state != State.NEW) {
            earn();
        }
        followsDelete = isLoading() ? followsDelete : state == State.MISSING && !isQuiet;
        state = isLoading() ? state : State.LOADING;
        busyUntilMs = Math.max(busyUntilMs, dueMs + QUIET_MS);
    }

    /** Treats this round as a verification that has used up its credit. Invalidations are still verified. */
    void assumeForced() {
        isForced = true;
        credit = Math.min(credit, RESERVE);
    }

    void invalidated(long atMs) {
        backoff.changed(atMs);
        isUndisturbed &= isQuiet(atMs) && !isLoading();
        if (state != State.NEW) {
            state = isLoading() ? State.OVERTAKEN : State.MISSING;
        }
        owedUntilMs = 0;
        isDropping = false;
        deadlineMs -= delayMs;
        delayMs = 0;
    }

    /**
     * Lets readers that would all have loaded without a rule pay for dropping the overtaken value that they wait for.
     * One of them then loads, and that reload earns nothing.
     */
    void crowdWaits() {
        backoff.dropPaid();
        if (state == State.OVERTAKEN && followsDelete && credit == RESERVE) {
            credit++;
            followsDelete = false;
        }
    }

    /** Called when a value shows that one of its tags was invalidated before its round began. */
    void tagInvalidated(long atMs) {
        backoff.changed(atMs);
        if (isForced && windowEndMs == 0) {
            earn();
        }
    }

    /** Makes values provisional until a time, which may be past. */
    void windowEndsAt(long endMs) {
        windowEndMs = Math.max(windowEndMs, endMs);
    }

    /**
     * Asks for a verification of this round's value. A forced round gets one only if it shows signs of a writer, and
     * the last ordinary miss has credit left.
     */
    void doubt(boolean suggestsWriter, long endMs, long nowMs) {
        if ((!isForced || suggestsWriter && credit > RESERVE) && doubtEndMs < nowMs) {
            doubtEndMs = endMs;
        }
    }

    /** Asks for a verification of a forced round's value until a time, because the round hid the key from a writer. */
    void writeLost(long endMs) {
        doubtEndMs = credit > RESERVE ? endMs : doubtEndMs;
    }

    /** Called when another value replaces a doubtful one. It is doubtful until a time, or not at all for 0. */
    void doubtEndsAt(long endMs) {
        doubtEndMs = endMs;
    }

    /** @param isReloading whether a later load is under way, so that the round continues */
    void dropped(boolean isReloading, long ttlMs, long nowMs) {
        if (!isDropping) {
            backoff.dropped();
            spend();
        }
        isDropping = true;
        isUndisturbed = false;
        doubtEndMs = 0;
        state = isReloading ? State.LOADING : State.DROPPED;
        owedUntilMs = nowMs + ttlMs;
        loadEnded(nowMs);
    }

    /** Called before {@link #stored}. The digest is 0 if it is unknown. */
    void kept(long itsDigest, boolean isLaterThanLastSet, long nowMs) {
        if (!isLoading()) {
            // A writer's SET explains a changed row without any invalidation.
            verifiedDigest = itsDigest == digest ? verifiedDigest : 0;
        } else if (itsDigest != 0) {
            isRepeatable |= itsDigest == digest && isLaterThanLastSet;
            boolean hasRowChanged = isRepeatable && verifiedDigest != 0 && itsDigest != verifiedDigest;
            trust = hasRowChanged && credit == 0 && trust == 0 && isInWindow(nowMs) ? 1 : trust;
        }
        digest = itsDigest;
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
        backoff.stored(nowMs);
        trackPlaceholder(ttlMs);
        if (isInWindow(nowMs)) {
            long undelayedMs = Math.max(deadlineMs - delayMs, windowEndMs + graceMs);
            delayMs = rule.isAdaptive() ? backoff.delayMs() : 0;
            deadlineMs = undelayedMs + delayMs;
        }
        isUndisturbed &= state != State.MISSING;
        if (credit == 0 && trust > 0 && deadlineMs >= nowMs) {
            trust--;
            credit++;
        }
        boolean canPay = credit > 0 || !rule.isAdaptive();
        long endMs = 0;
        if (canPay && deadlineMs >= nowMs) {
            state = State.PROVISIONAL;
            endMs = deadlineMs;
        } else if (canPay && doubtEndMs >= nowMs && ttlMs > SHORT_TTL_MS && allowsGuess) {
            state = State.UNVERIFIED;
            // Like any refresh, this verification may begin early.
            endMs = doubtEndMs + Math.max(0, graceMs - (long) (rule.windowMs() * ShieldedReads.EARLY_SHARE_MAX));
        } else {
            state = State.FINAL;
        }
        owedUntilMs = endMs != 0 && nowMs + ttlMs > endMs ? nowMs + ttlMs : 0;
        isDropping = false;
        return endMs;
    }

    /** A short-lived value that a long-lived one follows was a placeholder, so its load had not ended. */
    private void trackPlaceholder(long ttlMs) {
        if (ttlMs > SHORT_TTL_MS && placeholderCredit != NONE && credit > placeholderCredit) {
            credit = placeholderCredit;
            trust = 0;
            isUndisturbed = false;
        }
        placeholderCredit = ttlMs <= SHORT_TTL_MS && isLoading() ? credit : NONE;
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
        delayMs = 0;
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
                    case NEW, MISSING, OVERTAKEN, DROPPED -> true;
                    case LOADING -> isTooSoon;
                    case PROVISIONAL -> isStraggler;
                    case UNVERIFIED, FINAL -> false;
                };
    }

    boolean canDrop() {
        return isDropping || credit > RESERVE && backoff.allowsDrop();
    }

    /** Returns whether the credit covers an early reload as well as the verification. */
    boolean canReload() {
        return state == State.PROVISIONAL && credit > RESERVE + 1;
    }

    /** Returns until when a reloaded value would only get the same deadline again, or 0. */
    long provisionalUntilMs(long nowMs) {
        return nowMs <= deadlineMs && nowMs < owedUntilMs ? windowEndMs + delayMs : 0;
    }

    /** Returns whether no load can be under way. The first SET of a round may take as long as any load. */
    boolean isQuiet(long nowMs) {
        return nowMs > busyUntilMs + (isLoading() ? LoadHistory.LOAD_MS_MAX : 0);
    }

    /** Returns whether the next verification needs times of the {@link Backoff} that a {@link #summary} lacks. */
    boolean mayBeInChain(long nowMs) {
        return nowMs < owedUntilMs && backoff.isTimed();
    }

    /** Returns whether a miss now would be the shield's doing. */
    boolean isOwed(long nowMs) {
        return nowMs < owedUntilMs;
    }

    boolean isInWindow(long nowMs) {
        return nowMs <= windowEndMs;
    }

    boolean differsFromLast(long itsDigest) {
        return itsDigest != digest;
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

    /** Returns whether the last invalidation has already cost a drop. */
    boolean isDropping() {
        return isDropping;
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
