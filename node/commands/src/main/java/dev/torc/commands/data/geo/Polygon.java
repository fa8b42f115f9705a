package dev.torc.commands.data.geo;

import java.util.DoubleSummaryStatistics;
import java.util.List;

/** Valkey's BYPOLYGON: corners that are joined by straight lines on a flat map of degrees. */
final class Polygon implements Area {
    record Corner(double longitude, double latitude) {}

    private final List<Corner> corners;
    private final DoubleSummaryStatistics longitudes = new DoubleSummaryStatistics();
    private final DoubleSummaryStatistics latitudes = new DoubleSummaryStatistics();
    private final Corner center;

    Polygon(List<Corner> corners) {
        this.corners = corners;
        // The center lies in the direction of the sum of the corners, seen from the middle of the earth.
        double x = 0;
        double y = 0;
        double z = 0;
        for (Corner corner : corners) {
            longitudes.accept(corner.longitude);
            latitudes.accept(corner.latitude);
            double fromAxis = Trigonometry.cos(Math.toRadians(corner.latitude));
            x += fromAxis * Trigonometry.cos(Math.toRadians(corner.longitude));
            y += fromAxis * Trigonometry.sin(Math.toRadians(corner.longitude));
            z += Trigonometry.sin(Math.toRadians(corner.latitude));
        }
        double latitude = Earth.degrees(Math.atan2(z, Math.sqrt(x * x + y * y)));
        center = new Corner(
                Earth.degrees(Math.atan2(y, x)), Math.clamp(latitude, -Cell.LATITUDE_MAX, Cell.LATITUDE_MAX));
    }

    @Override
    public double longitude() {
        return center.longitude;
    }

    @Override
    public double latitude() {
        return center.latitude;
    }

    /** A place is inside if a line from it to the east crosses an odd number of sides. */
    @Override
    public double distance(double toLongitude, double toLatitude) {
        int crossed = 0;
        Corner before = corners.getLast();
        for (Corner corner : corners) {
            if ((corner.latitude > toLatitude) != (before.latitude > toLatitude)
                    && toLongitude < longitudeOfSide(corner, before, toLatitude)) {
                crossed++;
            }
            before = corner;
        }
        return crossed % 2 == 0 ? OUTSIDE : fromCenter(toLongitude, toLatitude);
    }

    private static double longitudeOfSide(Corner from, Corner to, double latitude) {
        return from.longitude
                + (to.longitude - from.longitude) * (latitude - from.latitude) / (to.latitude - from.latitude);
    }

    private double fromCenter(double toLongitude, double toLatitude) {
        return Earth.distance(center.longitude, center.latitude, toLongitude, toLatitude);
    }

    @Override
    public double reach() {
        return Math.max(
                Math.max(fromCenter(west(), north()), fromCenter(east(), north())),
                Math.max(fromCenter(west(), south()), fromCenter(east(), south())));
    }

    @Override
    public double north() {
        return latitudes.getMax();
    }

    @Override
    public double south() {
        return latitudes.getMin();
    }

    @Override
    public double east() {
        return longitudes.getMax();
    }

    @Override
    public double west() {
        return longitudes.getMin();
    }
}
