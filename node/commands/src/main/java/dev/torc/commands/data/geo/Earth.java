package dev.torc.commands.data.geo;

/** Distances on the earth, taken as a sphere, in meters. */
final class Earth {
    static final double RADIUS = 6372797.560856;
    private static final double DEGREE = Math.PI / 180;

    /** Half the angle between two longitudes that count as one: some nanometers. */
    private static final double SAME_MERIDIAN = 1e-15;

    private Earth() {}

    static double degrees(double radians) {
        return radians / DEGREE;
    }

    /** Returns the distance between two latitudes on one meridian. */
    static double northward(double latitude1, double latitude2) {
        return RADIUS * Math.abs(Math.toRadians(latitude2) - Math.toRadians(latitude1));
    }

    /** Returns a distance by the haversine formula. */
    static double distance(double longitude1, double latitude1, double longitude2, double latitude2) {
        double latitude1Radians = Math.toRadians(latitude1);
        double latitude2Radians = Math.toRadians(latitude2);
        double v = Trigonometry.sin((Math.toRadians(longitude2) - Math.toRadians(longitude1)) / 2);
        if (Math.abs(v) <= SAME_MERIDIAN) {
            return northward(latitude1, latitude2);
        }
        double u = Trigonometry.sin((latitude2Radians - latitude1Radians) / 2);
        double a = u * u + Trigonometry.cos(latitude1Radians) * Trigonometry.cos(latitude2Radians) * v * v;
        return 2 * RADIUS * Trigonometry.asin(Math.sqrt(a));
    }
}
