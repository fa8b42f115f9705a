package dev.torc.script.value;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The generator behind {@code math.random}. After the same seed it gives the same numbers as Redis: those of C's
 * {@code drand48}, cut to 31 bits. All scripts draw from one sequence, so no two get the same part of it. A script that
 * sets the seed has the sequence to itself until it ends.
 */
public final class RandomNumbers implements Shared<RandomNumbers.Sequence> {
    private static final long MULTIPLIER = 0x5DEECE66DL;
    private static final long MASK = (1L << 48) - 1;
    private static final int LOW_SEED = 0x330E;

    /** The numbers as one script draws them. */
    public final class Sequence {
        private boolean seeded;
        private long own;

        private Sequence() {}

        public void seed(int seed) {
            seeded = true;
            own = (long) seed << 16 | LOW_SEED;
        }

        /** Returns a number from 0 to less than 1. */
        public double next() {
            own = seeded ? after(own) : common.updateAndGet(RandomNumbers::after);
            return (double) ((own >>> 17) % Integer.MAX_VALUE) / Integer.MAX_VALUE;
        }
    }

    private final AtomicLong common;

    /** @param start its lowest 48 bits choose the place in the sequence */
    public RandomNumbers(long start) {
        common = new AtomicLong(start);
    }

    private static long after(long state) {
        return (state * MULTIPLIER + 0xB) & MASK;
    }

    @Override
    public Sequence open() {
        return new Sequence();
    }

    @Override
    public void close(Sequence view) {
        if (view.seeded) {
            common.set(view.own);
        }
    }
}
