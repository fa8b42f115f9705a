package dev.torc.store.curve;

/**
 * Chooses how many keys are sampled: one in {@code 2^shift}. The sample is halved when it costs too much.
 *
 * <p>Work is counted, in units of about 400 ns: a busy server pushes the sample's tables out of the processor's caches.
 * Time pays it off, so that the sample takes about one per cent of a core in the long run. A burst may run up a debt.
 */
final class SampleRate {
    static final int SHIFT_MAX = 24;

    /** Work of a read or write that all scaled caches look up. */
    static final int EVENT_WORK = 6;

    static final int INSERT_WORK = 1;
    static final int BUCKET_WORK = 2;

    private static final long WORK_PER_MS = 20;

    /** The debt that any server may have. */
    private static final long SHORT_DEBT = 1_000 * WORK_PER_MS;

    /** The debt of a server whose memory is in demand. Its curve matters, and a burst should not cost its accuracy. */
    private static final long LONG_DEBT = 300_000 * WORK_PER_MS;

    /** A larger sample gets no long debt: too many requests would wait for its lock. */
    private static final int LONG_DEBT_SHIFT = 2;

    private int shift;
    private long debt;
    private long paidUntilMs;

    int shift() {
        return shift;
    }

    /** Halves the sample, and forgives so much debt that the smaller one can show what it costs. */
    void halve(boolean isInDemand) {
        debt = isInDemand ? Math.clamp(debt, 0, LONG_DEBT - 5_000 * WORK_PER_MS) : 0;
        debt = shift + 1 < LONG_DEBT_SHIFT ? 0 : debt;
        shift = Math.min(shift + 1, SHIFT_MAX);
    }

    /** Forgets the debt, for a new sample. */
    void restart(int newShift) {
        shift = newShift;
        debt = 0;
    }

    void count(int work) {
        debt += work;
    }

    /** Pays off what the time allows, and returns whether the debt is above that of any server. */
    boolean isInDebt(long nowMs) {
        // The times of two threads differ a little. A large step back is a change of the clock.
        if (nowMs > paidUntilMs || nowMs < paidUntilMs - 1_000) {
            debt = Math.max(0, debt - Math.max(0, nowMs - paidUntilMs) * WORK_PER_MS);
            paidUntilMs = nowMs;
        }
        return debt > SHORT_DEBT;
    }

    /** Returns whether a server whose memory is in demand may keep its sample, although it is in debt. */
    boolean hasCredit() {
        return shift >= LONG_DEBT_SHIFT && debt <= LONG_DEBT;
    }

    /** Returns the shift at which so many requests a second cost no more than allowed, even if many of them miss. */
    static int shiftFor(long requestsPerSecond) {
        return shiftToFit(requestsPerSecond * 4 * EVENT_WORK, 1_000 * WORK_PER_MS);
    }

    /** Returns how often an amount must be halved to fit a limit. */
    static int shiftToFit(long amount, long limit) {
        return Long.SIZE - Long.numberOfLeadingZeros(amount / limit);
    }
}
