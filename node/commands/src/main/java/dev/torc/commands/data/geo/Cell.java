package dev.torc.commands.data.geo;

/**
 * A cell of a grid on the earth. Each step halves the cells in both directions. A cell's hash interleaves the bits of
 * both coordinates. A place's score is the hash of its cell after {@link #STEPS} steps.
 *
 * @param x from west to east
 * @param y from south to north, between the {@link #LATITUDE_MAX latitudes} that web maps show
 */
record Cell(int step, long x, long y) {
    static final int STEPS = 26;
    static final double LONGITUDE_MAX = 180;
    static final double LATITUDE_MAX = 85.05112878;

    /** Scores from here on do not fit in a hash of 64 bits. */
    private static final double HASHES = 0x1p64;

    /** Returns the cell of a place. */
    static Cell of(double longitude, double latitude, int step) {
        return of(longitude, latitude, LATITUDE_MAX, step);
    }

    /** Returns the cell of a place on a grid between other latitudes. */
    static Cell of(double longitude, double latitude, double latitudeMax, int step) {
        return new Cell(step, index(longitude, LONGITUDE_MAX, step), index(latitude, latitudeMax, step));
    }

    private static long index(double degrees, double max, int step) {
        return (long) ((degrees + max) / (2 * max) * (1L << step));
    }

    /** Returns the cell of a score, which any command may have put into the sorted set. */
    static Cell ofScore(double score) {
        // Converts other numbers as C does.
        long hash = score < 0x1p63
                ? (long) Math.max(score, Long.MIN_VALUE)
                : score < HASHES ? (long) (score - 0x1p63) ^ Long.MIN_VALUE : 0;
        return new Cell(STEPS, Long.compress(hash, ODD_BITS), Long.compress(hash, EVEN_BITS));
    }

    private static final long EVEN_BITS = 0x5555555555555555L;
    private static final long ODD_BITS = ~EVEN_BITS;

    private long hash() {
        return Long.expand(x, ODD_BITS) | Long.expand(y, EVEN_BITS);
    }

    /** Returns the lowest score of places in this cell. */
    long firstScore() {
        return hash() << 2 * (STEPS - step);
    }

    /** Returns the first score behind those of this cell. */
    long endScore() {
        return hash() + 1 << 2 * (STEPS - step);
    }

    /** Returns the cell so many cells further east and north. The grid wraps around. */
    Cell move(int east, int north) {
        return new Cell(step, move(x, east), move(y, north));
    }

    private long move(long index, int by) {
        return by == 0 ? index : index + by & (1L << step) - 1;
    }

    // ---- degrees

    double west() {
        return degrees(x, LONGITUDE_MAX);
    }

    double east() {
        return degrees(x + 1, LONGITUDE_MAX);
    }

    double south() {
        return degrees(y, LATITUDE_MAX);
    }

    double north() {
        return degrees(y + 1, LATITUDE_MAX);
    }

    private double degrees(long index, double max) {
        return -max + index * 1.0 / (1L << step) * (2 * max);
    }

    /** Returns the longitude of the cell's middle. */
    double longitude() {
        return Math.clamp((west() + east()) / 2, -LONGITUDE_MAX, LONGITUDE_MAX);
    }

    double latitude() {
        return Math.clamp((south() + north()) / 2, -LATITUDE_MAX, LATITUDE_MAX);
    }
}
