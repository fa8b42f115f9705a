package dev.torc.commands.feature.shield;

/**
 * Whether one key's value is provisional, and when it is reloaded. Times are milliseconds of the shield's clock.
 *
 * <p>A value is provisional if it was stored within the window after a change. A writer that SETs announces no change,
 * so a value is also provisional if it is <em>contested</em>: it has overwritten another value that arrived since the
 * last miss.
 *
 * <p>A hot key is reloaded earlier, at growing intervals. The readers that missed it together pay for these reloads,
 * because each of them would have caused a load without the shield.
 */
final class ProvisionalValue {
    /** The price of an early reload, in concurrent loads. A reader that has waited counts twice. */
    private static final int RELOAD_PRICE = 4;

    private static final int CREDIT_MAX = 8 * RELOAD_PRICE;

    /** After this many reloads in a row, only a SET within one load time of the miss is contested. */
    private static final int ROUNDS_MAX = 2;

    /** When the window closes; 0 if the value is final. */
    private long closesMs;

    /** When the value expires. A hot value lives for one more load, during which it is refreshed. */
    private long expiresMs;

    private long reloadMs;
    private int credit;

    /** How long the last load of this key took. */
    private long loadMs;

    /** The last miss, and the SETs since then. */
    private long missedMs;

    private int sets;

    /** The recent misses that no SET has followed. Unlike {@link KeyLoads}, it includes those of EXISTS. */
    private int unanswered;

    private long digest;

    /** How many loads in a row have replaced a value whose window had closed. Writers must not keep that going. */
    private int rounds;

    void clear() {
        closesMs = 0;
        expiresMs = 0;
        credit = 0;
        loadMs = 0;

        missedMs = 0;
        sets = 0;
        rounds = 0;
    }

    void missed(ActiveRule rule, long nowMs) {
        unanswered = wasMissed(rule, nowMs) ? Math.min(unanswered + 1, Integer.MAX_VALUE - 1) : 1;

        if (sets > 0 && nowMs >= closesMs) {
            rounds = closesMs == 0 ? 0 : Math.min(rounds + 1, ROUNDS_MAX);
        }
        missedMs = nowMs;
        sets = 0;
        reloadMs = Long.MAX_VALUE;
    }

    /** Returns when a client last found the key missing, or 0. */
    long missedMs() {
        return missedMs;
    }

    boolean wasMissed(ActiveRule rule, long nowMs) {
        return missedMs != 0 && nowMs - missedMs <= rule.windowMs();
    }

    boolean hasSetSinceMiss() {
        return sets > 0;
    }

    boolean isContestedBy(long newDigest, ActiveRule rule, long nowMs) {
        if (sets == 0 || newDigest == digest || !wasMissed(rule, nowMs)) {
            return false;
        }
        // Values with timestamps differ in every stampede, which must not repeat after each window.
        boolean isRepeatedStampede = unanswered > 0 && rounds > 0 && sets > 1;
        return !isRepeatedStampede && (rounds < ROUNDS_MAX || nowMs - missedMs <= rule.history.longestMs());
    }

    /** Returns when a value expires that repeats the present provisional one, or 0. */
    long expiresMsIfRepeated(long newDigest) {
        return sets > 0 && newDigest == digest ? expiresMs : 0;
    }

    void loadEnded() {
        unanswered = Math.max(0, unanswered - 1);
    }

    void stored(long newDigest, boolean isRefresh, LoadHistory history) {
        if (isRefresh && closesMs != 0) {
            history.reloaded(newDigest != digest);
        }

        sets = Math.min(sets + 1, Integer.MAX_VALUE - 1);
        digest = newDigest;
        reloadMs = Long.MAX_VALUE;

        closesMs = 0;
        expiresMs = 0;
    }

    /** Makes the stored value provisional. */
    void holdUntil(long windowEndMs, boolean isRefresh, LoadHistory history) {
        closesMs = Math.max(closesMs, windowEndMs);
        boolean isHot = (isRefresh || credit >= RELOAD_PRICE) && history.leadMs() > 0;
        expiresMs = Math.max(expiresMs, closesMs + (isHot ? history.expectedMs(loadMs) : 0));
    }

    /** Makes a contested value provisional. Any later load settles the contest, so its refresh fits into the window. */
    void holdContested(long untilMs, ActiveRule rule) {
        expiresMs = untilMs;
        closesMs = untilMs - Math.min(rule.history.expectedMs(loadMs), rule.windowMs() * 3L / 4);
    }

    void timed(long ms) {
        loadMs = ms;
    }

    /** Notes that a contested value was dropped, which causes a load as its expiry would. */
    void dropped(long nowMs) {
        closesMs = nowMs;
        expiresMs = 0;
    }

    long closesMs() {
        return closesMs;
    }

    long expiresMs() {
        return expiresMs;
    }

    // ---- early reloads

    void concurrentLoadEnded() {
        credit = Math.min(CREDIT_MAX, credit + 1);
    }

    void readerWaited() {
        credit = Math.min(CREDIT_MAX, credit + 2);
    }

    void reloadAt(long atMs) {
        reloadMs = atMs;
    }

    boolean isReloadDue(LoadHistory history, long nowMs) {
        return nowMs >= closesMs
                ? expiresMs > closesMs
                : credit >= RELOAD_PRICE
                        && history.reloadsPay()
                        && nowMs >= reloadMs
                        && nowMs + history.longestMs() < closesMs;
    }

    void reloadBegun() {
        credit = Math.max(0, credit - RELOAD_PRICE);
    }
}
