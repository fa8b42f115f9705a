package dev.torc.commands.feature.shield;

import dev.torc.store.Record;
import org.jspecify.annotations.Nullable;

/**
 * What the shield remembers of a key that is being loaded or is about to expire. It times the key's loads, and passes
 * each event to {@link #loads}, {@link #state} and {@link #readers}. Guarded by the lock of the key's partition.
 */
final class ShieldedKey {
    /** This many readers in one round make a key hot. Two misses may be one client's. */
    private static final int CROWD = 3;

    /** The saved loads that justify an early reload. */
    private static final int SAVED_PER_RELOAD = 8;

    /** A loader's own EXISTS comes within this time of its first miss or its SET. */
    private static final int OWN_PROBE_MS = 3;

    final KeyLoads loads = new KeyLoads();
    final KeyState state = new KeyState();
    final WaitingReaders readers = new WaitingReaders();

    int db;
    long hash;
    ActiveRule rule;

    /** When the key was last asked for, on the shield's clock. */
    long usedMs;

    /** Whether nothing was known of the key, and no load has ended since. */
    boolean isNew;

    /** Whether its first load counts as one without a guess; see {@link PartitionShield#countLoad}. */
    boolean hasEarnedGuessCredit;

    /** The number of the last invalidation of tags before the open loads began. */
    long invalidation;

    /** When a pattern or flush may have invalidated the key, which only its name can confirm; or 0. */
    long groupChangedMs;

    /** The first and last miss of the present round, including those of EXISTS; 0 before any. */
    long beganMs;

    long missedMs;

    /** Whether EXISTS began the round. Its readers may all be loading already, so they do not show that waits pay. */
    boolean beganWithProbe;

    /** Whether the last round's loader began with EXISTS, so that the next one's cannot be told from a writer. */
    private boolean readersProbe;

    /** When EXISTS first missed again in such a round, too late to be its loader's; or 0. */
    private long probedMs;

    /** False if the round began after a drop, when a client may only have been reading its value back. */
    private boolean isTimed;

    /** Whether readers gave up waiting, which restarts the round's clock although the first load may still end. */
    private boolean isMistimed;

    /** The last miss before the last invalidation. */
    private long overtakenMs;

    /** The time over which the overtaken loads began, and until when their SETs are therefore expected. */
    private long spreadMs;

    private long dropsUntilMs;

    /** How many readers of the round have missed, and how many have waited or kept hitting instead. */
    private int misses;

    private int saved;

    /** When the round's first SET came, and how long after its first miss; 0 if unknown. */
    private long loadedMs;

    private long loadMs;
    long lastSetMs;

    /** The expiry time of the value that is to be refreshed, and when that begins, in Unix milliseconds. */
    long expireAtMs;

    long refreshAtMs;

    /** Whether a reader was told that the present value is missing. */
    boolean isRefreshing;

    ShieldedKey(ActiveRule rule) {
        this.rule = rule;
    }

    /** Returns what must outlast this object until the key's verification, or 0. */
    long summary(long nowMs) {
        long summary = state.summary(nowMs);
        return summary != 0 && readersProbe ? summary | KeyState.SPARE_BIT : summary;
    }

    /** Makes this object stand for another key, of which a {@link #summary} may be left. */
    void reset(int itsDb, long itsHash, long summary) {
        readers.release();
        loads.clear();
        state.reset(summary);
        db = itsDb;
        hash = itsHash;
        isNew = summary == 0;
        hasEarnedGuessCredit = false;
        missedMs = 0;
        beganWithProbe = false;
        readersProbe = (summary & KeyState.SPARE_BIT) != 0;
        loadMs = 0;
        overtakenMs = 0;
        misses = 0;
        saved = 0;
        expireAtMs = 0;
        isRefreshing = false;
    }

    /** Opens a load. */
    void missed(long client, long lastInvalidation, long nowMs) {
        if (loads.open(nowMs) == 0 || rule.isAdaptive() && !state.isLoading()) {
            invalidation = lastInvalidation;
        }
        foundMissing(false, nowMs);
        readersProbe = misses == 0 ? beganWithProbe && nowMs - beganMs < OWN_PROBE_MS : readersProbe;
        misses = Math.min(misses + 1, Short.MAX_VALUE);
        readers.missed(client, nowMs - loadedMs <= rule.history.usualMs(), rule, nowMs);
        loads.missed(nowMs + rule.windowMs(), nowMs);
        if (!beganWithProbe || misses == 1) {
            rule.history.missed();
        }
        rule.count(ActiveRule.Counter.LOADS);
    }

    /** Begins or continues a round. EXISTS does only this, because a load need not follow it. */
    void foundMissing(boolean isProbe, long nowMs) {
        if (!state.isLoading() || nowMs - missedMs >= rule.history.longestMs()) {
            beganMs = nowMs;
            beganWithProbe = isProbe;
            probedMs = 0;
            isTimed = !state.isDropped();
            isMistimed = readers.isFruitless() && state.isLoading();
            misses = 0;
            saved = isRefreshing ? CROWD : readers.hasBeenWoken() ? saved : 0;
        } else if (isProbe && beganWithProbe && probedMs == 0 && nowMs - beganMs >= OWN_PROBE_MS) {
            probedMs = nowMs;
        }
        missedMs = nowMs;
        state.missed(nowMs + rule.history.expectedMs(0), nowMs);
    }

    /** Called when a look-up finds no value. It may be a writer's, unless it begins a load or accompanies a miss. */
    void hiddenFromProbe(long nowMs) {
        if (!readersProbe && nowMs - missedMs >= OWN_PROBE_MS) {
            hiddenFromWriter(nowMs);
        }
    }

    /**
     * Called when a writer finds no value to replace or delete. If the shield has hidden it, the write is lost, and the
     * next load may not see its commit.
     */
    void hiddenFromWriter(long nowMs) {
        if (state.isOwed(nowMs) && !state.isLoading()) {
            foundMissing(true, nowMs);
        }
        if (state.isForced() && state.isLoading()) {
            state.writeLost(nowMs + rule.windowMs());
        }
    }

    /**
     * Returns whether another client has looked for the key in the middle of this load. It is a reader that waits for
     * the loader's lock, or a writer that found nothing to delete.
     */
    boolean wasProbedMidLoad(long nowMs) {
        return state.isLoading() && probedMs != 0 && nowMs - probedMs >= OWN_PROBE_MS;
    }

    void readerWaits() {
        saved = Math.min(saved + 1, SAVED_PER_RELOAD);
    }

    void deleted(long nowMs) {
        loads.deleted(nowMs);
        invalidated(nowMs);
    }

    void invalidated(long atMs) {
        state.invalidated(atMs);
        overtakenMs = missedMs;
        spreadMs = missedMs - beganMs;
        isRefreshing = false;
    }

    /** Ends a load whose client has sent its value. */
    void ended(long client, @Nullable Reader sender, boolean isKept, Shield shield, long nowMs) {
        int open = loads.open(nowMs);
        readersProbe |= state.isLoading() && beganWithProbe && misses == 0;
        if (state.isLoading() && (isKept || !isReloading(nowMs))) {
            learn(sender, shield, nowMs);
        } else if (isMistimed && open == 1 && nowMs - missedMs > loadMs) {
            loadMs = nowMs - missedMs; // the last SET's load has taken at least this long
            rule.history.loaded(loadMs, nowMs);
        }
        lastSetMs = nowMs;
        dropsUntilMs = state.isDropping() ? dropsUntilMs : nowMs + spreadMs + 1;
        if (open == 1 && nowMs - missedMs <= rule.history.longestMs()) {
            rule.history.readsTwice(false); // every miss has had its SET
        }
        if (open > 0 || state.isForced() && wasMissed(nowMs) || state.isLoading()) {
            state.loadEnded(nowMs);
        }
        loads.ended(readers.isLoader(client), nowMs);
        if (isKept) {
            isRefreshing = false;
            readers.release();
        } else if (open <= 1 || readers.isLoader(client) || !isTooSoonAfter(missedMs, nowMs)) {
            // If the values differ each time, only time ends the outdated loads of a rule with options.
            readers.dropped(client, !rule.isAdaptive() && state.isForced() && loads.isOutdated(nowMs), rule, nowMs);
        }
    }

    /**
     * Learns from a round's first SET, unless its sender's wait has held it up, which would teach ever longer waits.
     */
    private void learn(@Nullable Reader sender, Shield shield, long nowMs) {
        LoadHistory history = rule.history;
        long ms = nowMs - beganMs;
        loadedMs = nowMs;
        loadMs = isTimed ? ms : loadMs;
        boolean isOverdue = readers.isFruitless() || ms >= history.longestMs();
        if (!isTimed
                || ms > (isRefreshing ? rule.windowMs() : LoadHistory.LOAD_MS_MAX) // a reader may ignore an early miss
                || isOverdue && sender != null && sender.hasHeldUpSet(hash, history.tooShortMs(), nowMs)) {
            return;
        }
        if (!isOverdue && !beganWithProbe && misses >= CROWD) {
            history.waitsSaved(misses - CROWD + 1);
        }
        if (readers.suggestsSecondRead() || misses == 1) {
            history.readsTwice(readers.suggestsSecondRead());
        }
        shield.timedLoad(rule, ms, nowMs);
    }

    /** Returns whether a rule without options drops a suspect SET. */
    boolean drops(boolean mayDiffer, long nowMs) {
        if (readers.hasAny() && isHot()) {
            state.crowdWaits();
        }
        return state.drops(isReloading(nowMs), mayDiffer && loads.open(nowMs) <= 1 && !isHot());
    }

    /**
     * Returns whether a SET now would be an overtaken load's, while a later load is under way. After one drop, a
     * mistake would cost a round that nothing has paid for, so the SET must follow the last one much faster than a load
     * can.
     */
    boolean isReloading(long nowMs) {
        return state.isLoading()
                && !state.isOvertaken()
                && (!state.isDropping()
                        || nowMs <= dropsUntilMs
                                && nowMs - lastSetMs <= Math.min(loadMs, rule.history.usualMs()) / 8 + 1)
                && isTooSoonAfter(beganMs, nowMs)
                && nowMs <= overtakenMs + rule.history.expectedMs(0);
    }

    private boolean isTooSoonAfter(long missMs, long nowMs) {
        return nowMs - missMs < rule.history.usualMs() * 3 / 4;
    }

    /** Returns whether a SET may be that of an overtaken load which is too slow to be counted any more. */
    boolean takeOverdueLoad(long nowMs) {
        return loads.takeTimedOut(nowMs) && overtakenMs != 0 && nowMs - overtakenMs <= LoadHistory.LOAD_MS_MAX;
    }

    /** Returns whether every miss has had a plausible SET so long ago that this client's is a writer's. */
    boolean isRoundOver(long client, long nowMs) {
        return loads.open(nowMs) == 0
                && loadMs >= rule.history.tooShortMs()
                && nowMs - loadedMs > Math.max(KeyState.QUIET_MS, rule.history.usualMs())
                && !(readers.isLoader(client) && loads.isDoubted(nowMs));
    }

    boolean wasMissed(long nowMs) {
        return missedMs != 0 && nowMs - missedMs <= rule.windowMs();
    }

    private boolean isHot() {
        return misses + saved >= CROWD;
    }

    /** Returns how long other readers keep hitting during a verification. Any key may be hot by then. */
    long graceMs() {
        long likelyMs = missedMs == 0 ? rule.history.usualMs() : loadMs;
        boolean mayStampede = isHot() || !beganWithProbe && likelyMs > 0 && likelyMs <= rule.windowMs();
        return mayStampede && rule.history.leadMs() > 0
                ? rule.history.expectedMs(Math.min(loadMs, rule.windowMs()))
                : 0;
    }

    /** Returns whether to run one of the later loads with which a stampede would have picked up a late commit. */
    boolean isWorthReloading(long nowMs) {
        return saved >= SAVED_PER_RELOAD && state.canReload() && nowMs - loadedMs >= rule.history.tooShortMs();
    }

    /** Returns whether this object can stand for another key without any loss. */
    boolean isIdle(long nowMs) {
        return nowMs - usedMs > rule.windowMs()
                && state.isQuiet(nowMs)
                && !state.mayBeInChain(nowMs)
                && (overtakenMs == 0 || nowMs - overtakenMs > LoadHistory.LOAD_MS_MAX);
    }

    /** Returns whether a reader was told that this record's value is missing. */
    boolean isRefreshing(long record) {
        return isRefreshing && expireAtMs == Record.expireAtMs(record);
    }
}
