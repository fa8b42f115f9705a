package dev.torc.commands.data.geo;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.memory.Memory;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.text.Numbers;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import java.util.function.Consumer;

/** Attaches the commands on places; runs GEOADD, GEOPOS, GEOHASH and GEODIST. */
public final class GeoCommands {
    private static final String DIGITS = "0123456789bcdefghjkmnpqrstuvwxyz";

    /** Characters of a geohash. There are bits for ten; the last one is always 0. */
    private static final int GEOHASH_LENGTH = 11;

    private static final double POLE = 90;

    private GeoCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.onCollections("geoadd", GeoCommands::add)
                .onCollections("geopos", GeoCommands::positions)
                .onCollections("geohash", GeoCommands::hashes)
                .onCollections("geodist", GeoCommands::distance)
                .onCollections("geosearch", GeoSearch::around)
                .onCollections("geosearchstore", GeoSearch::store)
                .onCollections("georadius", GeoSearch::aroundPoint)
                .onCollections("georadius_ro", GeoSearch::aroundPoint)
                .onCollections("georadiusbymember", GeoSearch::aroundMember)
                .onCollections("georadiusbymember_ro", GeoSearch::aroundMember);
    }

    /** Checks that arguments {@code i} and {@code i + 1} are a longitude and a latitude. */
    static void requirePlace(Call call, int i) {
        double longitude = Numbers.parseDouble(call.address(i), call.length(i));
        double latitude = Numbers.parseDouble(call.address(i + 1), call.length(i + 1));
        if (Double.isNaN(longitude) || Double.isNaN(latitude)) {
            throw new CommandException(Errors.NOT_A_FLOAT);
        }
        if (Math.abs(longitude) > Cell.LONGITUDE_MAX || Math.abs(latitude) > Cell.LATITUDE_MAX) {
            throw new CommandException("ERR invalid longitude,latitude pair " + Decimals.of(longitude, 6) + ","
                    + Decimals.of(latitude, 6));
        }
    }

    // ---- GEOADD

    private static void add(Call call) {
        boolean onlyNew = false;
        boolean onlyOld = false;
        boolean countsChanges = false;
        int first = 2;
        for (; first < call.count(); first++) {
            if (call.is(first, "nx")) {
                onlyNew = true;
            } else if (call.is(first, "xx")) {
                onlyOld = true;
            } else if (call.is(first, "ch")) {
                countsChanges = true;
            } else {
                break;
            }
        }
        int places = (call.count() - first) / 3;
        if (places == 0 || (call.count() - first) % 3 != 0 || onlyNew && onlyOld) {
            throw new CommandException(Errors.SYNTAX);
        }
        for (int i = first; i < call.count(); i += 3) {
            requirePlace(call, i);
        }
        Collection set = call.open(call.key(), Record.SORTED_SET, Access.WRITE);
        int added = 0;
        int changed = 0;
        for (int i = first; i < call.count(); i += 3) {
            double longitude = Numbers.parseDouble(call.address(i), call.length(i));
            double latitude = Numbers.parseDouble(call.address(i + 1), call.length(i + 1));
            double score = Cell.of(longitude, latitude, Cell.STEPS).firstScore();
            long entry = set.find(call.address(i + 2), call.length(i + 2));
            if (entry == 0 ? !onlyOld : !onlyNew && set.score(entry) != score) {
                set.putFound(entry, call.address(i + 2), call.length(i + 2), score);
                added += entry == 0 ? 1 : 0;
                changed++;
            }
        }
        call.reply().integer(countsChanges ? changed : added);
    }

    // ---- members

    private static void positions(Call call) {
        forMembers(call, true, entryCell -> replyPosition(call, entryCell));
    }

    static void replyPosition(Call call, Cell cell) {
        call.reply().array(2);
        call.reply().doubleValue(cell.longitude());
        call.reply().doubleValue(cell.latitude());
    }

    private static void hashes(Call call) {
        forMembers(call, false, cell -> replyGeohash(call, cell));
    }

    /** Replies with the standard geohash. Its grid reaches the poles, unlike that of {@link Cell}. */
    private static void replyGeohash(Call call, Cell cell) {
        long hash = Cell.of(cell.longitude(), cell.latitude(), POLE, Cell.STEPS).firstScore();
        for (int i = 1; i < GEOHASH_LENGTH; i++) {
            Memory.putByte(call.scratch() + i - 1, DIGITS.charAt((int) (hash >>> 2 * Cell.STEPS - 5 * i) & 31));
        }
        Memory.putByte(call.scratch() + GEOHASH_LENGTH - 1, '0');
        call.reply().bulk(call.scratch(), GEOHASH_LENGTH);
    }

    /** Replies with an array that has an element for each member among the arguments; null for a missing member. */
    private static void forMembers(Call call, boolean arrays, Consumer<Cell> reply) {
        Collection set = call.open(call.key(), Record.SORTED_SET, Access.READ);
        call.reply().array(call.count() - 2);
        for (int i = 2; i < call.count(); i++) {
            long entry = set.find(call.address(i), call.length(i));
            if (entry != 0) {
                reply.accept(Cell.ofScore(set.score(entry)));
            } else if (arrays) {
                call.reply().nullArray();
            } else {
                call.reply().nullValue();
            }
        }
    }

    private static void distance(Call call) {
        if (call.count() > 5) {
            throw new CommandException(Errors.SYNTAX);
        }
        Unit unit = call.count() == 5 ? Unit.of(call, 4) : Unit.M;
        Collection set = call.open(call.key(), Record.SORTED_SET, Access.READ);
        long from = set.find(call.address(2), call.length(2));
        long to = set.find(call.address(3), call.length(3));
        if (from == 0 || to == 0) {
            call.reply().nullValue();
            return;
        }
        Cell a = Cell.ofScore(set.score(from));
        Cell b = Cell.ofScore(set.score(to));
        unit.reply(call, Earth.distance(a.longitude(), a.latitude(), b.longitude(), b.latitude()));
    }
}
