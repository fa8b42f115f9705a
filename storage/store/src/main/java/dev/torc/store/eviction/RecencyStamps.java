package dev.torc.store.eviction;

/**
 * Time stamps of an entry's last use, in nine bits. LRU compares them, and OBJECT IDLETIME reports them.
 *
 * <pre>
 * 0 .. 255    fine: the tick of the last use, modulo 256
 * 256 .. 510  coarse: the last use in units of 1024 s, modulo 255
 * 511         older than 59 hours
 * </pre>
 *
 * A tick ends after one second, or earlier if new entries have brought 1/128 of the budget. So under pressure, ticks
 * divide the age at which entries are evicted, however short that is. Without pressure they are seconds. If entries
 * stay for hours before they are evicted, ticks become longer than a second, so that this age fits into the fine range.
 * The start of each tick is stored, which converts a stamp back to a time.
 *
 * <p>{@link #age} turns a fine stamp into a coarse one before it leaves its range. Walks and samples of the index call
 * it. A stamp that none of them meets for another quarter of the range looks young again, and its entry stays one round
 * longer.
 */
final class RecencyStamps {
    static final int FINE = 256;
    static final int COARSE = 255;
    static final int ANCIENT = FINE + COARSE;

    /** Number of ticks in which new entries bring as many bytes as the budget. */
    private static final int TICKS_PER_TURNOVER = 128;

    /**
     * Fine stamps older than this become coarse. {@link #COARSE_MAX} does the same for coarse ones, which become
     * ancient.
     */
    private static final int FINE_MAX = FINE * 3 / 4;

    private static final int COARSE_MAX = COARSE * 13 / 16;
    private static final int COARSE_SHIFT = 10;
    private static final long SECOND_MS = 1000;
    private static final long LONGEST_TICK_MS = 128 * SECOND_MS;

    /** Seconds are stored modulo 2^16. Fine stamps become coarse long before that wraps around. */
    private static final int SECONDS_MASK = 0xFFFF;

    private static final int FINE_SECONDS_MAX = 1 << 15;
    private static final int VICTIMS_PER_STEP = 64;

    /** Start times of the last {@value #FINE} ticks, in seconds of the caller's clock modulo 2^16. */
    private final char[] startSeconds;

    private int tick;
    private long tickEndMs;
    private long bytesLeft;
    private long bytesPerTick = Long.MAX_VALUE;
    private long longestTickMs = SECOND_MS;
    private int victims;
    private long victimAges;

    RecencyStamps(long nowMs) {
        startSeconds = new char[FINE];
        // Pretend to have run before, so that idle times restored after a restart have a tick.
        for (int age = 1; age < FINE; age++) {
            startSeconds[FINE - age] = (char) (nowMs / SECOND_MS - age);
        }
        start(nowMs);
    }

    private RecencyStamps() {
        startSeconds = new char[0];
    }

    /** Returns an object without memory or times, for use while another family of policies is in force. */
    static RecencyStamps unused() {
        return new RecencyStamps();
    }

    void budget(long bytes) {
        bytesPerTick = bytes <= 0 ? Long.MAX_VALUE : Math.max(1, bytes / TICKS_PER_TURNOVER);
        bytesLeft = Math.min(bytesLeft, bytesPerTick);
    }

    private void start(long nowMs) {
        startSeconds[tick] = (char) (nowMs / SECOND_MS);
        tickEndMs = end(nowMs);
        bytesLeft = bytesPerTick;
    }

    /**
     * Returns the latest end of a tick that starts now. It is a full second of the clock, so ages count the clock's
     * seconds, as in Redis.
     */
    private long end(long nowMs) {
        return nowMs - nowMs % SECOND_MS + longestTickMs;
    }

    private void advance(long nowMs) {
        tick = tick + 1 == FINE ? 0 : tick + 1;
        start(nowMs);
    }

    /** Returns the stamp for an entry that is used now. */
    int used(long nowMs) {
        if (nowMs >= tickEndMs) {
            advance(nowMs);
        } else if (nowMs < tickEndMs - longestTickMs) {
            tickEndMs = end(nowMs); // the clock was set back
        }
        return tick;
    }

    /** Returns the stamp for the last time that this object was told. */
    int newest() {
        return tick;
    }

    /** Returns the stamp for a new entry of this many bytes. */
    int inserted(long bytes, long nowMs) {
        bytesLeft -= bytes;
        if (bytesLeft <= 0) {
            advance(nowMs);
            return tick;
        }
        return used(nowMs);
    }

    /** Returns a stamp's age as a rank that is comparable between all stamps. 0 is the youngest. */
    int rank(int stamp, long nowMs) {
        if (stamp < FINE) {
            return fineAge(stamp);
        }
        return stamp == ANCIENT ? ANCIENT : FINE + coarseAge(stamp, nowMs);
    }

    private int fineAge(int stamp) {
        return tick - stamp & FINE - 1;
    }

    private int secondsSince(int fineStamp, long nowMs) {
        return (int) (nowMs / SECOND_MS) - startSeconds[fineStamp] & SECONDS_MASK;
    }

    private static int coarseAge(int stamp, long nowMs) {
        int age = coarseCode(nowMs / SECOND_MS) - (stamp - FINE);
        return age < 0 ? age + COARSE : age;
    }

    private static int coarseCode(long seconds) {
        return (int) Math.floorMod(seconds >> COARSE_SHIFT, (long) COARSE);
    }

    /** Returns the same stamp, or a coarser one if it is about to leave its range. */
    int age(int stamp, long nowMs) {
        if (stamp < FINE) {
            int age = fineAge(stamp);
            int seconds = secondsSince(stamp, nowMs);
            return age < FINE_MAX && seconds < FINE_SECONDS_MAX ? stamp : coarse(nowMs / SECOND_MS - seconds, nowMs);
        }
        return stamp != ANCIENT && coarseAge(stamp, nowMs) > COARSE_MAX ? ANCIENT : stamp;
    }

    private static int coarse(long second, long nowMs) {
        long units = (nowMs / SECOND_MS >> COARSE_SHIFT) - (second >> COARSE_SHIFT);
        return units > COARSE_MAX ? ANCIENT : FINE + coarseCode(second);
    }

    /**
     * Returns the milliseconds since the last use. Uses that are older than the stamps' range count as if they had just
     * left it.
     */
    long idleMs(int stamp, long nowMs) {
        if (stamp < FINE) {
            return secondsSince(stamp, nowMs) * SECOND_MS;
        }
        long age = stamp == ANCIENT ? COARSE_MAX + 1 : coarseAge(stamp, nowMs);
        long second = (nowMs / SECOND_MS >> COARSE_SHIFT) - age << COARSE_SHIFT;
        return nowMs - second * SECOND_MS;
    }

    /** Returns the stamp for an entry that was last used this long ago. For RESTORE with IDLETIME, and for loading. */
    int idleFor(long idleMs, long nowMs) {
        int stamp = used(nowMs);
        for (int age = 0; age < FINE_MAX; age++) {
            if (secondsSince(stamp, nowMs) * SECOND_MS >= idleMs) {
                return stamp;
            }
            stamp = stamp - 1 & FINE - 1;
        }
        return coarse((nowMs - idleMs) / SECOND_MS, nowMs);
    }

    /** Learns from the age of a victim. The length of ticks is adjusted so that this age stays in the fine range. */
    void evicted(int stamp) {
        victimAges += stamp < FINE ? fineAge(stamp) : FINE;
        if (++victims == VICTIMS_PER_STEP) {
            long mean = victimAges / VICTIMS_PER_STEP;
            if (mean > FINE_MAX && longestTickMs < LONGEST_TICK_MS) {
                longestTickMs *= 2;
            } else if (mean < FINE / 8 && longestTickMs > SECOND_MS) {
                longestTickMs /= 2;
            }
            victims = 0;
            victimAges = 0;
        }
    }

    long memoryBytes() {
        return (long) Character.BYTES * startSeconds.length;
    }
}
