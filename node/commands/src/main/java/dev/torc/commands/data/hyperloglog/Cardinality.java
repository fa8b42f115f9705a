package dev.torc.commands.data.hyperloglog;

/**
 * Estimates how many different elements were added, from the registers. Source: Otmar Ertl, "New cardinality estimation
 * algorithms for HyperLogLog sketches" (2017), algorithm 6. It needs no table of corrections, and is exact for few
 * elements.
 */
final class Cardinality {
    /** 1 / (2 ln 2) */
    private static final double ALPHA = 0.7213475204444817;

    private static final int RANKS = Element.RANK_MAX - 1;

    private Cardinality() {}

    /** @param histogram how many registers have each rank, from 0 to {@link Element#RANK_MAX} */
    static long estimate(int[] histogram) {
        double m = Element.REGISTERS;
        double z = m * tau((m - histogram[RANKS + 1]) / m);
        for (int rank = RANKS; rank >= 1; rank--) {
            z = (z + histogram[rank]) * 0.5;
        }
        z += m * sigma(histogram[0] / m);
        return Math.round(ALPHA * m * m / z);
    }

    private static double sigma(double x) {
        if (x == 1) {
            return Double.POSITIVE_INFINITY;
        }
        double power = x;
        double y = 1;
        double z = x;
        double before;
        do {
            power *= power;
            before = z;
            z += power * y;
            y += y;
        } while (z != before);
        return z;
    }

    private static double tau(double x) {
        if (x == 0 || x == 1) {
            return 0;
        }
        double root = x;
        double y = 1;
        double z = 1 - x;
        double before;
        do {
            root = Math.sqrt(root);
            before = z;
            y *= 0.5;
            z -= (1 - root) * (1 - root) * y;
        } while (z != before);
        return z / 3;
    }
}
