package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Numbers;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.List;

/** Reads the arguments that tell where a search looks. Methods that read return false after an error reply. */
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
                : new Surroundings(
                        longitude, latitude, width * unit.meters, height * unit.meters, shape.equals("bybox"));
    }

    Unit unit() {
        return unit;
    }

    boolean isComplete() {
        return !center.isEmpty() && !shape.isEmpty();
    }

    /** Whether there are a center and a shape; otherwise replies with an error. */
    boolean requireComplete() {
        if (!isComplete()) {
            String missing = center.isEmpty() ? "FROMMEMBER or FROMLONLAT" : "BYRADIUS and BYBOX";
            call.reply().error("ERR exactly one of " + missing + " can be specified for " + call.textToZero(0));
        }
        return isComplete();
    }

    /** Reads an option of GEOSEARCH. Returns its last argument, or 0 after an error reply. */
    int readOption(int i) {
        if (names(i, "frommember", 1, center)) {
            return readMember(i + 1) ? i + 1 : 0;
        } else if (names(i, "fromlonlat", 2, center)) {
            return readPoint(i + 1) ? i + 2 : 0;
        } else if (names(i, "byradius", 2, shape)) {
            return readRadius(i + 1) ? i + 2 : 0;
        } else if (names(i, "bybox", 3, shape)) {
            return readBox(i + 1) ? i + 3 : 0;
        } else if (names(i, POLYGON, 2, center) && names(i, POLYGON, 2, shape)) {
            return readPolygon(i + 1) ? i + 1 + 2 * corners.size() : 0;
        }
        call.reply().error(Errors.SYNTAX);
        return 0;
    }

    /** Whether an option stands at {@code i} with its arguments. It may follow itself, but no other of its kind. */
    private boolean names(int i, String option, int arguments, String before) {
        return i + arguments < call.count() && call.is(i, option) && (before.isEmpty() || before.equals(option));
    }

    private boolean readPolygon(int i) {
        if (!call.isInt(i)) {
            call.reply().error(GeoErrors.BAD_CORNERS_NUMBER);
            return false;
        }
        long end = i + 1 + 2 * call.integer(i);
        if (call.integer(i) < 3 || end > call.count()) {
            call.reply().error(GeoErrors.TOO_FEW_CORNERS);
            return false;
        }
        corners.clear();
        for (int at = i + 1; at < end; at += 2) {
            if (!GeoCommands.isPlace(call, at)) {
                return false;
            }
            corners.add(new Polygon.Corner(number(at), number(at + 1)));
        }
        center = POLYGON;
        shape = POLYGON;
        return true;
    }

    boolean readPoint(int i) {
        if (!GeoCommands.isPlace(call, i)) {
            return false;
        }
        longitude = number(i);
        latitude = number(i + 1);
        center = "fromlonlat";
        return true;
    }

    boolean readMember(int i) {
        center = "frommember";
        if (set.isEmpty()) {
            return true;
        }
        long entry = set.find(call.address(i), call.length(i));
        if (entry == 0) {
            call.reply().error(GeoErrors.NO_SUCH_PLACE);
            return false;
        }
        Cell cell = Cell.ofScore(set.score(entry));
        longitude = cell.longitude();
        latitude = cell.latitude();
        return true;
    }

    private double number(int i) {
        return Numbers.parseDouble(call.address(i), call.length(i));
    }

    boolean readRadius(int i) {
        shape = "byradius";
        width = number(i);
        height = width;
        if (Double.isNaN(width) || width < 0) {
            call.reply().error(Double.isNaN(width) ? GeoErrors.BAD_RADIUS : GeoErrors.NEGATIVE_RADIUS);
            return false;
        }
        return readUnit(i + 1);
    }

    private boolean readBox(int i) {
        shape = "bybox";
        width = number(i) / 2;
        height = number(i + 1) / 2;
        if (Double.isNaN(width) || Double.isNaN(height)) {
            call.reply().error(Double.isNaN(width) ? GeoErrors.BAD_WIDTH : GeoErrors.BAD_HEIGHT);
            return false;
        }
        if (width < 0 || height < 0) {
            call.reply().error(GeoErrors.NEGATIVE_BOX);
            return false;
        }
        return readUnit(i + 2);
    }

    private boolean readUnit(int i) {
        Unit named = Unit.of(call, i);
        if (named == null) {
            return false;
        }
        unit = named;
        return true;
    }
}
