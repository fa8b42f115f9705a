package dev.torc.script.value;

/** Boxes numbers, which are {@link Double}s. Small whole numbers need no allocation. */
public final class LuaNumber {
    private static final int CACHED = 1024;
    private static final Double[] CACHE = new Double[CACHED];

    static {
        for (int i = 0; i < CACHED; i++) {
            CACHE[i] = (double) i;
        }
    }

    private LuaNumber() {}

    public static Double of(double number) {
        int whole = (int) number;
        // Comparing the bits distinguishes -0 from 0.
        if (whole >= 0
                && whole < CACHED
                && Double.doubleToRawLongBits(number) == Double.doubleToRawLongBits((double) whole)) {
            return CACHE[whole];
        }
        return number;
    }

    public static Double of(int number) {
        return ofWhole(number);
    }

    public static Double ofWhole(long number) {
        return number >= 0 && number < CACHED ? CACHE[(int) number] : (Double) (double) number;
    }
}
