package dev.torc.search.vector;

/** Packs a distance and a number that is not negative into a long. Such longs sort by their distances. */
final class Ranked {
    private Ranked() {}

    static long of(float distance, int number) {
        return (long) flipNegative(Float.floatToRawIntBits(distance)) << Integer.SIZE | number;
    }

    static float distance(long ranked) {
        return Float.intBitsToFloat(flipNegative((int) (ranked >> Integer.SIZE)));
    }

    static int number(long ranked) {
        return (int) ranked;
    }

    private static int flipNegative(int bits) {
        return bits ^ (bits >> 31 & Integer.MAX_VALUE);
    }
}
