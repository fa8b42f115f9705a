package dev.torc.commands.data.geo;

import java.util.ArrayList;
import java.util.List;

/** The cells that cover an area: one and at most its eight neighbours, in the order in which Redis searches them. */
final class Cover {
    /** Half of the equator in the projection of web maps, in meters. */
    private static final double EQUATOR_HALF = 20037726.37;

    /** Steps to the east and north for each neighbour. */
    private static final int[][] ORDER = {{0, 0}, {0, 1}, {0, -1}, {1, 0}, {-1, 0}, {1, 1}, {-1, 1}, {1, -1}, {-1, -1}};

    private Cover() {}

    static List<Cell> of(Area area) {
        int step = step(area);
        Cell center = Cell.of(area.longitude(), area.latitude(), step);
        if (step > 1 && isWider(area, center)) {
            step--;
            center = Cell.of(area.longitude(), area.latitude(), step);
        }
        List<Cell> cells = new ArrayList<>(ORDER.length);
        for (int[] way : ORDER) {
            Cell cell = center.move(way[0], way[1]);
            boolean isNeeded = step < 2 || !isBeyond(area, center, way[0], way[1]);
            // On a coarse grid several ways lead to the same cell.
            if (isNeeded && (cells.isEmpty() || !cells.getLast().equals(cell))) {
                cells.add(cell);
            }
        }
        return cells;
    }

    /** Returns how fine the grid may be. Its cells get narrower towards the poles. */
    private static int step(Area area) {
        double range = area.reach();
        if (range == 0) {
            return Cell.STEPS;
        }
        int step = -1;
        for (; range < EQUATOR_HALF; range *= 2) {
            step++;
        }
        double latitude = Math.abs(area.latitude());
        return Math.clamp(step - (latitude > 66 ? 1 : 0) - (latitude > 80 ? 1 : 0), 1, Cell.STEPS);
    }

    /** Whether the area reaches beyond the neighbours. */
    private static boolean isWider(Area area, Cell center) {
        return center.move(0, 1).north() < area.north()
                || center.move(0, -1).south() > area.south()
                || center.move(1, 0).east() < area.east()
                || center.move(-1, 0).west() > area.west();
    }

    /** Whether the area does not reach the neighbour in a direction. */
    private static boolean isBeyond(Area area, Cell center, int east, int north) {
        return east > 0 && center.east() > area.east()
                || east < 0 && center.west() < area.west()
                || north > 0 && center.north() > area.north()
                || north < 0 && center.south() < area.south();
    }
}
