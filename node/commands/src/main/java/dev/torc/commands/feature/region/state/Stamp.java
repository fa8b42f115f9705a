package dev.torc.commands.feature.region.state;

/**
 * The time of a write, as one number: 44 bits of Unix milliseconds, 12 bits of a counter, and 8 bits with the region's
 * number. So stamps put the writes of all regions in one order.
 */
public final class Stamp {
    /** Lower than every stamp. Stands for writes that happened before there were regions, or too long ago. */
    public static final long NONE = 0;

    private static final int REGION_BITS = 8;
    private static final int COUNTER_BITS = 12;

    /** The difference between two neighbouring stamps of a region. */
    static final long STEP = 1L << REGION_BITS;

    private Stamp() {}

    /** Returns the first stamp of a region in a millisecond. */
    public static long of(long ms, int region) {
        return ms << REGION_BITS + COUNTER_BITS | region;
    }

    public static long ms(long stamp) {
        return stamp >>> REGION_BITS + COUNTER_BITS;
    }

    public static int region(long stamp) {
        return (int) stamp & (1 << REGION_BITS) - 1;
    }

    /** Returns the lowest stamp of a region that is higher than another stamp. */
    public static long after(long stamp, int region) {
        long next = stamp & -STEP | region;
        return next > stamp ? next : next + STEP;
    }

    /** Returns the stamp with the same time and counter that another region would give. */
    public static long inRegion(long stamp, int region) {
        return stamp - region(stamp) + region;
    }
}
