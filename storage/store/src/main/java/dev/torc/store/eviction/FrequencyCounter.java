package dev.torc.store.eviction;

/**
 * Redis's LFU counter in nine bits: 8 bits of logarithmic count, and 1 bit that names the decay period of the last
 * update.
 *
 * <p>Redis uses 16 more bits for the minute of the last update. Here, a counter whose period bit is not the current one
 * has missed one decrement. Readers take that into account, and writers correct it. So counters are exact as long as a
 * sweep calls {@link #age} for every entry once in each period ({@code lfu-decay-time} minutes).
 */
final class FrequencyCounter {
    /** Count of a new entry. It is above 0, so that new entries are not evicted first. Redis: LFU_INIT_VAL. */
    static final int INITIAL = 5;

    static final int MAX = 255;
    private static final int PERIOD_BIT = 1 << 8;
    private static final long MINUTE_MS = 60_000;

    private int logFactor = 10;
    private long periodMs = MINUTE_MS;

    /** @param decayMinutes length of the decay period; 0 means that counters never decay */
    void configure(int logFactor, int decayMinutes) {
        this.logFactor = logFactor;
        this.periodMs = decayMinutes * MINUTE_MS;
    }

    private int periodBit(long nowMs) {
        return periodMs == 0 ? 0 : (int) (nowMs / periodMs & 1) << 8;
    }

    int inserted(long nowMs) {
        return of(INITIAL, nowMs);
    }

    /** Returns the bits for a given count, for RESTORE with FREQ. */
    int of(int count, long nowMs) {
        return count | periodBit(nowMs);
    }

    /** Returns the current count, 0 to {@value #MAX}. */
    int count(int bits, long nowMs) {
        int count = bits & MAX;
        boolean late = periodMs != 0 && (bits & PERIOD_BIT) != periodBit(nowMs);
        return late && count > 0 ? count - 1 : count;
    }

    /**
     * Returns the bits after a use. A higher count is less likely to grow.
     *
     * @param random at least 32 random bits
     */
    int used(int bits, long nowMs, long random) {
        int count = count(bits, nowMs);
        if (count < MAX) {
            long odds = (long) Math.max(0, count - INITIAL) * logFactor + 1;
            // true with a probability of 1 / odds
            if ((random >>> 32) * odds < 1L << 32) {
                count++;
            }
        }
        return of(count, nowMs);
    }

    /** Brings the counter up to date. */
    int age(int bits, long nowMs) {
        return of(count(bits, nowMs), nowMs);
    }
}
