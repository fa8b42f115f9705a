package dev.torc.search.document;

/** A point on the earth as one number: 32 bits of latitude above 32 bits of longitude. A step is below a centimetre. */
public final class Place {
    /** The radius that Redis's distances assume. */
    public static final double EARTH_RADIUS_METRES = 6_372_797.560856;

    private static final double STEPS = 0xFFFF_FFFFL;

    /** Redis's indexes reach as far north and south as a Mercator map. */
    private static final double LATITUDE_MAX = 85.05112878;

    private Place() {}

    /** Returns whether documents and queries may have these coordinates. */
    public static boolean isValid(double longitude, double latitude) {
        return Math.abs(longitude) <= 180 && Math.abs(latitude) <= LATITUDE_MAX;
    }

    /** Returns the place at a longitude from -180 to 180 degrees, and a latitude from -90 to 90. */
    public static long of(double longitude, double latitude) {
        return Math.round((latitude + 90) / 180 * STEPS) << 32 | Math.round((longitude + 180) / 360 * STEPS);
    }

    public static double longitude(long place) {
        return (place & 0xFFFF_FFFFL) / STEPS * 360 - 180;
    }

    public static double latitude(long place) {
        return (place >>> 32) / STEPS * 180 - 90;
    }

    /** Returns the distance of two places along a great circle. */
    public static double metresBetween(long one, long other) {
        double north = Math.sin(Math.toRadians(latitude(one) - latitude(other)) / 2);
        double east = Math.sin(Math.toRadians(longitude(one) - longitude(other)) / 2);
        double narrowing = Math.cos(Math.toRadians(latitude(one))) * Math.cos(Math.toRadians(latitude(other)));
        return 2 * EARTH_RADIUS_METRES * Math.asin(Math.min(1, Math.sqrt(north * north + narrowing * east * east)));
    }
}
