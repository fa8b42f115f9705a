package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.Stores;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** GEOSEARCH, GEOSEARCHSTORE and the older GEORADIUS commands: find places inside a circle or a box. */
final class Search {
    /** Most places that one search may find. Each takes some 50 bytes of the heap until it is replied. */
    private static final int FOUND_MAX = 4 << 20;

    private record Place(long entry, double distance, Cell cell) {}

    private static final Comparator<Place> NEAREST_FIRST = Comparator.comparingDouble(Place::distance);

    private final Call call;
    private final Collection set;

    // ---- the area

    private boolean hasCenter;
    private double longitude;
    private double latitude;
    private boolean hasShape;
    private boolean isBox;
    private double width;
    private double height;
    private Unit unit = Unit.M;

    // ---- the options

    private boolean withDistance;
    private boolean withHash;
    private boolean withPosition;
    private int store;
    private boolean storesDistance;
    private @Nullable Comparator<Place> order;
    private long count;
    private boolean any;

    private Search(Call call, Collection set) {
        this.call = call;
        this.set = set;
    }

    private static @Nullable Search open(Call call, int key) {
        Collection set = call.open(call.key(key), Record.SORTED_SET, Access.READ);
        return set == null ? null : new Search(call, set);
    }

    // ---- the commands

    static void around(Call call) {
        Search search = open(call, 1);
        if (search != null && search.readOptions(2, true) && search.isComplete()) {
            search.run();
        }
    }

    static void store(Call call) {
        Search search = open(call, 2);
        if (search != null) {
            search.store = 1;
            if (search.readOptions(3, true) && search.isComplete()) {
                search.run();
            }
        }
    }

    static void aroundPoint(Call call) {
        Search search = open(call, 1);
        if (search != null && search.readPoint(2) && search.readRadius(4) && search.readOptions(6, false)) {
            search.run();
        }
    }

    static void aroundMember(Call call) {
        Search search = open(call, 1);
        // For a missing key only the options are checked, which decide the kind of reply.
        if (search != null
                && (search.set.isEmpty() || search.readMember(2) && search.readRadius(3))
                && search.readOptions(5, false)) {
            search.run();
        }
    }

    // ---- arguments

    private boolean readPoint(int i) {
        if (!GeoCommands.isPlace(call, i)) {
            return false;
        }
        longitude = number(i);
        latitude = number(i + 1);
        hasCenter = true;
        return true;
    }

    private boolean readMember(int i) {
        hasCenter = true;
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

    private boolean readRadius(int i) {
        width = number(i);
        height = width;
        if (Double.isNaN(width) || width < 0) {
            call.reply().error(Double.isNaN(width) ? GeoErrors.BAD_RADIUS : GeoErrors.NEGATIVE_RADIUS);
            return false;
        }
        return readUnit(i + 1);
    }

    private boolean readBox(int i) {
        isBox = true;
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
        hasShape = true;
        return true;
    }

    /** @param isFree whether the options include the area, as those of GEOSEARCH do */
    private boolean readOptions(int first, boolean isFree) {
        boolean mayStore = call.spec().isWrite() && !isFree;
        for (int i = first; i < call.count(); i++) {
            int left = call.count() - i - 1;
            if (call.is(i, "withdist")) {
                withDistance = true;
            } else if (call.is(i, "withhash")) {
                withHash = true;
            } else if (call.is(i, "withcoord")) {
                withPosition = true;
            } else if (call.is(i, "any")) {
                any = true;
            } else if (call.is(i, "asc")) {
                order = NEAREST_FIRST;
            } else if (call.is(i, "desc")) {
                order = NEAREST_FIRST.reversed();
            } else if (call.is(i, "count") && left >= 1) {
                if (!readCount(++i)) {
                    return false;
                }
            } else if (mayStore && left >= 1 && (call.is(i, "store") || call.is(i, "storedist"))) {
                storesDistance = call.is(i, "storedist");
                store = ++i;
            } else if (isFree && store > 0 && call.is(i, "storedist")) {
                storesDistance = true;
            } else if (isFree && !hasCenter && left >= 1 && call.is(i, "frommember")) {
                if (!readMember(++i)) {
                    return false;
                }
            } else if (isFree && !hasCenter && left >= 2 && call.is(i, "fromlonlat")) {
                if (!readPoint(i + 1)) {
                    return false;
                }
                i += 2;
            } else if (isFree && !hasShape && left >= 2 && call.is(i, "byradius")) {
                if (!readRadius(i + 1)) {
                    return false;
                }
                i += 2;
            } else if (isFree && !hasShape && left >= 3 && call.is(i, "bybox")) {
                if (!readBox(i + 1)) {
                    return false;
                }
                i += 3;
            } else {
                call.reply().error(Errors.SYNTAX);
                return false;
            }
        }
        return areCompatible(isFree);
    }

    private boolean readCount(int i) {
        if (!call.requireInteger(i)) {
            return false;
        }
        count = Options.atLeast(call, i, 1, GeoErrors.GEO_COUNT_NOT_POSITIVE);
        return count != Options.INVALID;
    }

    private boolean areCompatible(boolean isFree) {
        if (store > 0 && (withDistance || withHash || withPosition)) {
            call.reply()
                    .error("ERR " + (isFree ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                            + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
            return false;
        }
        if (any && count == 0 && (!isFree || hasCenter && hasShape)) {
            call.reply().error(GeoErrors.ANY_WITHOUT_COUNT);
            return false;
        }
        return true;
    }

    private boolean isComplete() {
        if (hasCenter && hasShape) {
            return true;
        }
        call.reply()
                .error("ERR exactly one of " + (hasCenter ? "BYRADIUS and BYBOX" : "FROMMEMBER or FROMLONLAT")
                        + " can be specified for " + call.textToZero(0));
        return false;
    }

    // ---- the search

    private void run() {
        List<Place> found = set.isEmpty() ? new ArrayList<>() : find();
        if (found.size() > FOUND_MAX) {
            call.reply()
                    .error("ERR too many places found (expected: at most " + FOUND_MAX + "). Give a COUNT with ANY");
            return;
        }
        if (order == null && count > 0 && !any) {
            order = NEAREST_FIRST;
        }
        if (order != null) {
            found.sort(order);
        }
        List<Place> wanted = count == 0 || count >= found.size() ? found : found.subList(0, (int) count);
        if (store > 0) {
            store(wanted);
        } else {
            reply(wanted);
        }
    }

    private List<Place> find() {
        Area area = new Area(longitude, latitude, width * unit.meters, height * unit.meters, isBox);
        long limit = any ? Math.min(count, FOUND_MAX + 1L) : FOUND_MAX + 1L;
        List<Place> found = new ArrayList<>();
        for (Cell cell : Cover.of(area)) {
            int end = set.countBelow(cell.endScore(), false);
            for (int i = set.countBelow(cell.firstScore(), false); i < end && found.size() < limit; i++) {
                long entry = set.entry(i);
                Cell place = Cell.ofScore(set.score(entry));
                double distance = area.distance(place.longitude(), place.latitude());
                if (distance != Area.OUTSIDE) {
                    found.add(new Place(entry, distance, place));
                }
            }
        }
        return found;
    }

    private void store(List<Place> places) {
        CollectionBuffer result = call.newCollection();
        Collection to = result.begin(Record.SORTED_SET);
        for (Place place : places) {
            double score = storesDistance ? place.distance / unit.meters : set.score(place.entry);
            to.put(set.name(place.entry), set.nameLength(place.entry), score);
        }
        Stores.store(call, store, result);
    }

    private void reply(List<Place> places) {
        Reply reply = call.reply();
        int parts = 1 + (withDistance ? 1 : 0) + (withHash ? 1 : 0) + (withPosition ? 1 : 0);
        reply.array(places.size());
        for (Place place : places) {
            if (parts > 1) {
                reply.array(parts);
            }
            reply.bulk(set.name(place.entry), set.nameLength(place.entry));
            if (withDistance) {
                unit.reply(call, place.distance);
            }
            if (withHash) {
                reply.integer((long) set.score(place.entry));
            }
            if (withPosition) {
                GeoCommands.replyPosition(call, place.cell);
            }
        }
    }
}
