package dev.torc.store.eviction;

import dev.torc.memory.Heap;

/**
 * The policy {@link EvictionPolicy#ALLKEYS_TINYLFU}. It evicts the entry with the fewest expected hits for each byte.
 * It learns what to expect of new entries from keys that return after their eviction.
 *
 * <h2>Two classes</h2>
 *
 * An entry starts in <i>probation</i> and moves to <i>main</i> when it is used again. The time since its last use gives
 * an estimate of its rate of use: 1 / age in probation, (1 + uses) / age in main, with uses from 0 to 3. The candidate
 * with the highest value of
 *
 * <pre>
 *     age x bytes x pressure      in probation
 *     age x bytes / (1 + uses)    in main
 * </pre>
 *
 * is evicted. The candidates are the entries of a few random buckets, and those in the bucket of the oldest entry in
 * probation, which {@link ProbationQueue} names. This bucket matters if most victims are new entries that were never
 * used: a random sample of a dozen often contains none of the oldest.
 *
 * <h2>Pressure</h2>
 *
 * A miss on a ghost ({@link Ghosts}) would have been a hit with the opposite choice. If the ghost left probation, the
 * pressure on probation falls, unless it left so long ago that no probation could have kept it. If the ghost left main,
 * the pressure rises. As in ARC, each step is multiplied by the ratio of the two kinds of ghosts, if that is above 1.
 * High pressure makes the cache resistant to scans, with a short probation as in S3-FIFO and W-TinyLFU. Low pressure
 * means that only recency counts. Then the number of uses counts less too, and the policy becomes LRU by size.
 *
 * <h2>Return</h2>
 *
 * A key that returns while its ghost exists goes to main at once, but only if its absence was not longer than the age
 * of main's victims (times {@link #PATIENCE}). Otherwise main would replace entries by others that are no better. In a
 * loop larger than the cache, that would cost every hit. Every tenth key is accepted regardless, so that main always
 * changes.
 *
 * <h2>State</h2>
 *
 * <pre>
 * probation   bit 0 = 0    bits 1-8 stamp: 1 .. 255; 0 old      tick = 1/32 of the entries inserted
 * main        bit 0 = 1    bits 1-2 uses   bits 3-8 stamp: 1 .. 63; 0 old
 * </pre>
 *
 * Time is counted in inserts, as a fraction of the number of entries. So a tick means the same in a partition of thirty
 * entries and in one of a million, at any load. The length of main's ticks is adjusted, so that the age of its victims
 * is in the middle of the stamps' range.
 *
 * <p>Sources: Yang et al., FIFO queues are all you need for cache eviction (SOSP 2023); Megiddo and Modha, ARC (FAST
 * 2003); Einziger et al., TinyLFU (2017); Cherkasova, GreedyDual-Size-Frequency (1998); Blankstein et al., Hyperbolic
 * Caching (2017).
 */
final class TinyLfu {
    private static final int MAIN = 1;
    private static final int PROBATION_TICKS = 255;
    private static final int PROBATION_TICK_MAX = PROBATION_TICKS * 3 / 4;
    private static final int USES_SHIFT = 1;
    private static final int USES_MAX = 3;
    private static final int MAIN_STAMP_SHIFT = 3;
    private static final int MAIN_TICKS = 63;
    private static final int MAIN_TICK_MAX = MAIN_TICKS * 3 / 4;

    /** Number of ticks in which as many entries are inserted as exist. */
    private static final double PROBATION_RATE = 32;

    private static final double GHOST_RATE = 16;
    private static final double MAIN_RATE_INITIAL = 8;
    private static final double MAIN_RATE_MAX = 64;

    /** Desired mean age of main's victims, in ticks. The rate changes if the age is 1.5 times too high or too low. */
    private static final double MAIN_VICTIM_AGE = 28;

    private static final double RATE_STEP = 1.25;

    /** Minimum number of entries to calculate with. With fewer, a tick would be shorter than one insert. */
    private static final int ENTRIES_MIN = 16;

    private static final double PRESSURE_INITIAL = 8;
    private static final double PRESSURE_MIN = 0.5;
    private static final double PRESSURE_MAX = 32;

    /** Change of the pressure's natural logarithm after as many ghosts were found as there are entries. */
    private static final double PRESSURE_STEP = 5;

    private static final double PRESSURE_RATIO_MAX = 8;

    /** Pressure from which on uses count in full. At a pressure of 1 they do not count. */
    private static final double PRESSURE_FOR_USES = 4;

    /**
     * Maximum absence of a ghost from probation that lowers the pressure, in inserts divided by entries. No probation
     * could have kept the entry for longer.
     */
    private static final double REACH = 1.4;

    private static final double PATIENCE = 1.25;

    /** One in this many ghosts is accepted into main, whatever its absence. */
    private static final int LET_IN = 10;

    /** Number of main's victims after which their mean age is meaningful. */
    private static final int VICTIMS_MIN = 16;

    private static final double GHOSTS_PER_ENTRY = 2;
    private static final long GHOST_BYTES = 2;

    /** Maximum part of the budget that ghosts may use. */
    private static final double GHOST_SHARE = 0.02;

    private static final int ENTRIES_PER_QUEUED = 8;
    private static final int TABLE_MIN = 8;

    private final Ghosts ghosts;
    private final ProbationQueue queue;
    private long budget;
    private long builtFor;
    private long entries;
    private boolean pressed;
    private long inserted;
    private double meanBytes;

    // Each clock has its current tick and the number of inserts until the next one.
    private int probationTick = 1;
    private int mainTick = 1;
    private int ghostTick = 1;
    private double probationLeft = 1;
    private double mainLeft = 1;
    private double ghostLeft = 1;
    private double mainRate = MAIN_RATE_INITIAL;

    private double pressure;
    private double logPressure;
    private double usesWeight;

    private long mainVictims;
    private double mainVictimAge;
    private double mainVictimTicks = MAIN_VICTIM_AGE;

    TinyLfu(Heap heap, int databases) {
        ghosts = new Ghosts(heap);
        queue = new ProbationQueue(heap, databases);
        pressure(Math.log(PRESSURE_INITIAL));
    }

    void budget(long bytes) {
        budget = bytes;
    }

    ProbationQueue queue() {
        return queue;
    }

    boolean relocate(long from, long to) {
        return ghosts.relocate(from, to) || queue.relocate(from, to);
    }

    /** Frees the tables. The next round creates new ones. */
    void release() {
        ghosts.release();
        queue.release();
        builtFor = 0;
        pressed = false;
        inserted = 0;
    }

    // ---- entries

    /** Returns the state bits of a new entry. */
    int inserted(int db, long hash, long leftAligned, long bytes, long random) {
        meanBytes = meanBytes == 0 ? bytes : meanBytes + (bytes - meanBytes) * 0.01;
        passTime();
        int ghost = ghosts.take(hash, ghostTick);
        if (ghost != Ghosts.NONE && isWorthMain(ghost >>> 1, (ghost & 1) != 0, random)) {
            return main(0);
        }
        queue.add(leftAligned, db);
        return probationTick << 1;
    }

    private void passTime() {
        if (!pressed) {
            // The partition is not full yet. Calculate with its final number of entries, or stamps would wrap around
            // early.
            inserted++;
            entries = Math.max(inserted, (long) (budget / meanBytes));
        }
        if (--probationLeft <= 0) {
            probationLeft += Math.max(1, reckoned() / PROBATION_RATE);
            probationTick = probationTick == PROBATION_TICKS ? 1 : probationTick + 1;
        }
        if (--mainLeft <= 0) {
            mainLeft += Math.max(1, reckoned() / mainRate);
            mainTick = mainTick == MAIN_TICKS ? 1 : mainTick + 1;
        }
        if (--ghostLeft <= 0) {
            ghostLeft += Math.max(1, reckoned() / GHOST_RATE);
            ghostTick = ghostTick == Ghosts.TICKS ? 1 : ghostTick + 1;
        }
    }

    private double reckoned() {
        return Math.max(ENTRIES_MIN, entries);
    }

    /** Learns from a ghost, and returns whether its key may go to main. */
    private boolean isWorthMain(int ghostTicks, boolean fromMain, long random) {
        double away = (ghostTicks + 0.5) / GHOST_RATE;
        double ratio = (double) ghosts.count(!fromMain) / Math.max(1, ghosts.count(fromMain));
        double step = PRESSURE_STEP / reckoned() * Math.clamp(ratio, 1, PRESSURE_RATIO_MAX);
        if (fromMain) {
            pressure(logPressure + step);
        } else if (away <= REACH) {
            pressure(logPressure - step);
        }
        return mainVictims < VICTIMS_MIN
                || away <= PATIENCE * mainVictimAge
                || Long.remainderUnsigned(random, LET_IN) == 0;
    }

    private void pressure(double log) {
        logPressure = Math.clamp(log, Math.log(PRESSURE_MIN), Math.log(PRESSURE_MAX));
        pressure = Math.exp(logPressure);
        usesWeight = Math.clamp(logPressure / Math.log(PRESSURE_FOR_USES), 0, 1);
    }

    private int main(int uses) {
        return mainTick << MAIN_STAMP_SHIFT | uses << USES_SHIFT | MAIN;
    }

    int used(int bits) {
        return (bits & MAIN) == 0 ? main(0) : main(Math.min(USES_MAX, uses(bits) + 1));
    }

    /** Returns 0 for an entry in probation, or 1 to 4 for one in main. */
    int frequency(int bits) {
        return (bits & MAIN) == 0 ? 0 : 1 + uses(bits);
    }

    /** Returns the state bits of an entry without a known history. */
    int neutral() {
        return main(0);
    }

    static boolean isProbation(int bits) {
        return (bits & MAIN) == 0;
    }

    private static int uses(int bits) {
        return bits >>> USES_SHIFT & USES_MAX;
    }

    private static int ticks(int stamp, int tick, int cycle) {
        if (stamp == 0) {
            return cycle;
        }
        int age = tick - stamp;
        return age < 0 ? age + cycle : age;
    }

    private int mainTicks(int bits) {
        return ticks(bits >>> MAIN_STAMP_SHIFT, mainTick, MAIN_TICKS);
    }

    private int probationTicks(int bits) {
        return ticks(bits >>> 1, probationTick, PROBATION_TICKS);
    }

    /** Returns the number of inserts since the last use, divided by the number of entries. */
    private double age(int bits) {
        return isProbation(bits) ? (probationTicks(bits) + 0.5) / PROBATION_RATE : (mainTicks(bits) + 0.5) / mainRate;
    }

    /** Returns the same bits, but with an "old" stamp if the stamp is about to wrap around. */
    int aged(int bits) {
        if (isProbation(bits)) {
            return probationTicks(bits) > PROBATION_TICK_MAX ? 0 : bits;
        }
        return mainTicks(bits) > MAIN_TICK_MAX ? uses(bits) << USES_SHIFT | MAIN : bits;
    }

    // ---- eviction

    /** Starts a round in a partition that has {@code count} entries. */
    void begin(long count) {
        entries = count;
        pressed = true;
        fitTables(count);
    }

    /** Builds the tables for {@code count} entries if there are none. Returns whether it did. */
    boolean prepare(long count) {
        if (builtFor != 0) {
            return false;
        }
        fitTables(count);
        return true;
    }

    private void fitTables(long count) {
        long size = Math.max(count, ENTRIES_MIN);
        if (size > builtFor + builtFor / 2 || size < builtFor / 2) {
            builtFor = size;
            double wanted = GHOSTS_PER_ENTRY * builtFor;
            double allowed = budget == 0 ? wanted : budget * GHOST_SHARE / GHOST_BYTES;
            ghosts.rebuild((long) Math.max(TABLE_MIN, Math.min(wanted, allowed)));
            queue.rebuild((int) Math.clamp(builtFor / ENTRIES_PER_QUEUED, TABLE_MIN, 1L << 28));
        }
    }

    /**
     * Returns a measure of how little is lost by evicting this entry. The candidate with the highest value is evicted.
     */
    double worthlessness(int bits, long bytes) {
        double lost = age(bits) * bytes;
        return isProbation(bits) ? lost * pressure : lost / (1 + usesWeight * uses(bits));
    }

    /** Learns from a victim and adds its ghost. */
    void evicted(long hash, int bits) {
        boolean fromMain = !isProbation(bits);
        double age = age(bits);
        if (fromMain) {
            learnFromVictim(age / (1 + uses(bits)), mainTicks(bits));
        }
        ghosts.add(hash, fromMain, (int) Math.min(Ghosts.TICKS, age * GHOST_RATE), ghostTick);
    }

    private void learnFromVictim(double age, int ticks) {
        mainVictims++;
        mainVictimAge += (age - mainVictimAge) * (mainVictims < VICTIMS_MIN ? 0.5 : 0.05);
        mainVictimTicks += (ticks - mainVictimTicks) * 0.02;
        if (mainVictims % Math.max(32, entries / 8) == 0) {
            if (mainVictimTicks > MAIN_VICTIM_AGE * 1.5 && mainRate > 1) {
                mainRate /= RATE_STEP;
                mainVictimTicks /= RATE_STEP;
            } else if (mainVictimTicks < MAIN_VICTIM_AGE / 1.5 && mainRate < MAIN_RATE_MAX) {
                mainRate *= RATE_STEP;
                mainVictimTicks *= RATE_STEP;
            }
        }
    }
}
