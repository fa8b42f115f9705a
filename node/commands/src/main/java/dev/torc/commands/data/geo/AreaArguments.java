package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.List;

/** Reads the arguments that tell where a search looks. */
final class AreaArguments {
    private static final String POLYGON = "bypolygon";

    private final Call call;
    private final Collection set;

    /** The options that have named the center and the shape; empty before. A polygon names both. */
    private String center = "";

    private String shape = "";
    private double longitude;
    private double latitude;
    private double width;
    private double height;
    private Unit unit = Unit.M;
    private final List<Polygon.Corner> corners = new ArrayList<>();

    AreaArguments(Call call, Collection set) {
        this.call = call;
        this.set = set;
    }

    Area area() {
        return shape.equals(POLYGON)
                ? new Polygon(corners)
                : new CircleOrBox(
                        longitude, latitude, width * unit.meters, height * unit.meters, shape.equals("bybox"));
    }

    Unit unit() {
        return unit;
    }

    /** Checks that there are a center and a shape. */
    void requireComplete() {
        if (center.isEmpty() || shape.isEmpty()) {
            String missing = center.isEmpty() ? "FROMMEMBER or FROMLONLAT" : "BYRADIUS and BYBOX";
            throw new CommandException("ERR exactly one of " + missing + " can be specified for " + call.textToZero(0));
        }
    }

    /** Reads an option of GEOSEARCH. Returns its last argument. */
    int readOption(int i) {
        if (names(i, "frommember", 1, center)) {
            readMember(i + 1);
            return i + 1;
        } else if (names(i, "fromlonlat", 2, center)) {
            readPoint(i + 1);
            return i + 2;
        } else if (names(i, "byradius", 2, shape)) {
            readRadius(i + 1);
            return i + 2;
        } else if (names(i, "bybox", 3, shape)) {
            readBox(i + 1);
            return i + 3;
        } else if (names(i, POLYGON, 2, center) && names(i, POLYGON, 2, shape)) {
            readPolygon(i + 1);
            return i + 1 + 2 * corners.size();
        }
        throw new CommandException(Errors.SYNTAX);
    }

    /** Whether an option stands at {@code i} with its arguments. It may follow itself, but no other of its kind. */
    private boolean names(int i, String option, int arguments, String before) {
        return i + arguments < call.count() && call.is(i, option) && (before.isEmpty() || before.equals(option));
    }

    private void readPolygon(int i) {
        if (!call.isInt(i)) {
            throw new CommandException(GeoErrors.BAD_CORNERS_NUMBER);
        }
        long end = i + 1 + 2 * call.integer(i);
        if (call.integer(i) < 3 || end > call.count()) {
            throw new CommandException(GeoErrors.TOO_FEW_CORNERS);
        }
        corners.clear();
        for (int at = i + 1; at < end; at += 2) {
            GeoCommands.requirePlace(call, at);
            corners.add(new Polygon.Corner(number(at), number(at + 1)));
        }
        center = POLYGON;
        shape = POLYGON;
    }

    void readPoint(int i) {
        GeoCommands.requirePlace(call, i);
        longitude = number(i);
        latitude = number(i + 1);
        center = "fromlonlat";
    }

    void readMember(int i) {
        center = "frommember";
        if (set.isEmpty()) {
            return;
        }
        long entry = set.find(call.address(i), call.length(i));
        if (entry == 0) {
            throw new CommandException(GeoErrors.NO_SUCH_PLACE);
        }
        Cell cell = Cell.ofScore(set.score(entry));
        longitude = cell.longitude();
        latitude = cell.latitude();
    }

    private double number(int i) {
        return Numbers.parseDouble(call.address(i), call.length(i));
    }

    void readRadius(int i) {
        shape = "byradius";
        width = number(i);
        height = width;
        if (Double.isNaN(width) || width < 0) {
            throw new CommandException(Double.isNaN(width) ? GeoErrors.BAD_RADIUS : GeoErrors.NEGATIVE_RADIUS);
        }
        unit = Unit.of(call, i + 1);
    }

    private void readBox(int i) {
        shape = "bybox";
        width = number(i) / 2;
        height = number(i + 1) / 2;
        if (Double.isNaN(width) || Double.isNaN(height)) {
            throw new CommandException(Double.isNaN(width) ? GeoErrors.BAD_WIDTH : GeoErrors.BAD_HEIGHT);
        }
        if (width < 0 || height < 0) {
            throw new CommandException(GeoErrors.NEGATIVE_BOX);
        }
        unit = Unit.of(call, i + 2);
    }
}
