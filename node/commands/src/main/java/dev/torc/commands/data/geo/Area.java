package dev.torc.commands.data.geo;

/**
 * A circle or a box around a point.
 *
 * @param width from the point to the east or west side in meters; a circle's radius
 * @param height from the point to the north or south side
 */
record Area(double longitude, double latitude, double width, double height, boolean isBox) {
    /** Returned by {@link #distance} for places outside. */
    static final double OUTSIDE = -1;

    /** Returns the meters from the point to a place, or {@link #OUTSIDE}. */
    double distance(double toLongitude, double toLatitude) {
        if (isBox
                && (Earth.distance(toLongitude, toLatitude, longitude, toLatitude) > width
                        || Earth.distance(toLongitude, toLatitude, toLongitude, latitude) > height)) {
            return OUTSIDE;
        }
        double distance = Earth.distance(longitude, latitude, toLongitude, toLatitude);
        return isBox || distance <= width ? distance : OUTSIDE;
    }

    /** Returns the longest distance of a place inside. */
    double reach() {
        return isBox ? Math.sqrt(width * width + height * height) : width;
    }

    // ---- the box of degrees around it

    private double latitudes() {
        return Earth.degrees(height / Earth.RADIUS);
    }

    double north() {
        return latitude + latitudes();
    }

    double south() {
        return latitude - latitudes();
    }

    /**
     * Returns the degrees from the point to the east or west side where they are most, which is the side nearer to the
     * pole.
     */
    private double longitudes() {
        double widest = latitude < 0 ? south() : north();
        return Earth.degrees(width / Earth.RADIUS / Trigonometry.cos(Earth.radians(widest)));
    }

    double east() {
        return longitude + longitudes();
    }

    double west() {
        return longitude - longitudes();
    }
}
