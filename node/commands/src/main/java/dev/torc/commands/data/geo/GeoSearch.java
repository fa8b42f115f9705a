package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.Stores;
import dev.torc.heap.SharedHeap;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** GEOSEARCH, GEOSEARCHSTORE and the older GEORADIUS commands: find places inside a circle, a box or a polygon. */
final class GeoSearch {
    /** About how much of the heap a found place takes. */
    private static final int PLACE_BYTES = 50;

    private static final int FOUND_MAX = 4 << 20;

    private record Place(long entry, double distance, Cell cell) {}

    private static final Comparator<Place> NEAREST_FIRST = Comparator.comparingDouble(Place::distance);

    private final Call call;
    private final Collection set;
    private final AreaArguments area;

    // ---- the options

    private boolean withDistance;
    private boolean withHash;
    private boolean withPosition;
    private int store;
    private boolean storesDistance;
    private @Nullable Comparator<Place> order;
    private long count;
    private boolean any;

    /** @param key the argument with the key that is searched */
    private GeoSearch(Call call, int key) {
        this.call = call;
        this.set = call.open(call.key(key), Record.SORTED_SET, Access.READ);
        this.area = new AreaArguments(call, set);
    }

    // ---- the commands

    static void around(Call call) {
        GeoSearch search = new GeoSearch(call, 1);
        search.readOptions(2, true);
        search.run();
    }

    static void store(Call call) {
        GeoSearch search = new GeoSearch(call, 2);
        search.store = 1;
        search.readOptions(3, true);
        search.run();
    }

    static void aroundPoint(Call call) {
        GeoSearch search = new GeoSearch(call, 1);
        search.area.readPoint(2);
        search.area.readRadius(4);
        search.readOptions(6, false);
        search.run();
    }

    static void aroundMember(Call call) {
        GeoSearch search = new GeoSearch(call, 1);
        // For a missing key only the options are checked, which decide the kind of reply.
        if (!search.set.isEmpty()) {
            search.area.readMember(2);
            search.area.readRadius(3);
        }
        search.readOptions(5, false);
        search.run();
    }

    // ---- arguments

    /** @param isFree whether the options include the area, as those of GEOSEARCH do */
    private void readOptions(int first, boolean isFree) {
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
                count = Options.requireAtLeast(call, ++i, 1, GeoErrors.GEO_COUNT_NOT_POSITIVE);
            } else if (mayStore && left >= 1 && (call.is(i, "store") || call.is(i, "storedist"))) {
                storesDistance = call.is(i, "storedist");
                store = ++i;
            } else if (isFree && store > 0 && call.is(i, "storedist")) {
                storesDistance = true;
            } else if (isFree) {
                i = area.readOption(i);
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        requireCompatible(isFree);
    }

    private void requireCompatible(boolean isFree) {
        if (store > 0 && (withDistance || withHash || withPosition)) {
            throw new CommandException("ERR " + (isFree ? "GEOSEARCHSTORE" : "STORE option in GEORADIUS")
                    + " is not compatible with WITHDIST, WITHHASH and WITHCOORD options");
        }
        if (isFree) {
            area.requireComplete();
        }
        if (any && count == 0) {
            throw new CommandException(GeoErrors.ANY_WITHOUT_COUNT);
        }
    }

    // ---- the search

    private void run() {
        List<Place> found = set.isEmpty() ? new ArrayList<>() : find();
        if (found.size() > FOUND_MAX) {
            throw new CommandException(
                    "ERR too many places found (expected: at most " + FOUND_MAX + "). Give a COUNT with ANY");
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
        Area within = area.area();
        long limit = any ? Math.min(count, FOUND_MAX + 1L) : FOUND_MAX + 1L;
        List<Place> found = new ArrayList<>();
        for (Cell cell : Cover.of(within)) {
            int end = set.countBelow(cell.endScore(), false);
            for (int i = set.countBelow(cell.firstScore(), false); i < end && found.size() < limit; i++) {
                long entry = set.entry(i);
                Cell place = Cell.ofScore(set.score(entry));
                double distance = within.distance(place.longitude(), place.latitude());
                if (distance != Area.OUTSIDE) {
                    found.add(new Place(entry, distance, place));
                    SharedHeap.PROCESS.countItem(found.size(), PLACE_BYTES);
                }
            }
        }
        return found;
    }

    private void store(List<Place> places) {
        CollectionBuffer result = call.newCollection();
        result.begin(Record.SORTED_SET);
        for (Place place : places) {
            double score = storesDistance ? place.distance / area.unit().meters : set.score(place.entry);
            result.builder().add(set, place.entry, score);
        }
        result.builder().end();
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
                area.unit().reply(call, place.distance);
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
