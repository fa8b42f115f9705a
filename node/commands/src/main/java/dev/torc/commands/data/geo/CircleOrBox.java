package dev.torc.commands.data.geo;

/**
 * A circle or a box around a point.
 *
 * @param width from the point to the east or west side in meters; a circle's radius
 * @param height from the point to the north or south side
 */
record CircleOrBox(double longitude, double latitude, double width, double height, boolean isBox) implements Area {
    @Override
    public double distance(double toLongitude, double toLatitude) {
        // The latitude alone needs no trigonometry. For a circle it is only a lower bound, which may round differently.
        if (Earth.northward(toLatitude, latitude) > (isBox ? height : width + 1)
                || isBox && Earth.distance(toLongitude, toLatitude, longitude, toLatitude) > width) {
            return OUTSIDE;
        }
        double distance = Earth.distance(longitude, latitude, toLongitude, toLatitude);
        return isBox || distance <= width ? distance : OUTSIDE;
    }

    @Override
    public double reach() {
        return isBox ? Math.sqrt(width * width + height * height) : width;
    }

    // ---- the box of degrees around it

    private double latitudes() {
        return Earth.degrees(height / Earth.RADIUS);
    }

    @Override
    public double north() {
        return latitude + latitudes();
    }

    @Override
    public double south() {
        return latitude - latitudes();
    }

    /**
     * Returns the degrees from the point to the east or west side where they are most, which is the side nearer to the
     * pole.
     */
    private double longitudes() {
        double widest = latitude < 0 ? south() : north();
        return Earth.degrees(width / Earth.RADIUS / Trigonometry.cos(Math.toRadians(widest)));
    }

    @Override
    public double east() {
        return longitude + longitudes();
    }

    @Override
    public double west() {
        return longitude - longitudes();
    }
}
