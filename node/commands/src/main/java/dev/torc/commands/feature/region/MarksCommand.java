package dev.torc.commands.feature.region;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.feature.stats.RegionClocks;
import dev.torc.commands.feature.stats.SourceMarks;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.marks.Marks;

/**
 * REGION MARKS: reads or changes how far this shard has heard a source. The first partition is locked. The reply has a
 * token, the shard's slots and its marks.
 *
 * <p>A relay or a database's follower reads the token, applies changes, and raises the marks with that token. If the
 * shard has lost data or got other slots in between, the token is void, and it begins again at the marks.
 *
 * <p>Marks need no other partition. The changes that they vouch for were acknowledged before they were sent, so the
 * journal has them in that order. A flush, a new epoch of the journal and the arrival of slots void the token with all
 * partitions locked, so none of them comes between its check and the write.
 */
final class MarksCommand {
    private MarksCommand() {}

    static void marks(Call call) {
        String source = call.text(2);
        if (!RegionClocks.isSource(source)) {
            throw new CommandException("ERR source (expected: the name of a region, or KIND:NAME, in lowercase)");
        }
        SourceMarks marks = SourceMarks.of(call.server());
        try {
            if (call.count() > 3) {
                change(call, marks, source);
            }
        } catch (IllegalArgumentException e) {
            throw new CommandException("ERR " + e.getMessage());
        }
        String token = marks.token(); // the rules must be no older than the token
        Homes homes = call.keyspace().homes();
        SlotSet slots = marks.slots();
        boolean showsRules = call.count() == 3 && !RegionClocks.isOutside(source) && homes.hasRules(RegionCommands.DB);
        call.reply().array(showsRules ? 5 : 3);
        call.reply().bulk(token);
        call.reply().bulk((showsRules ? homes.hashSlots(RegionCommands.DB, slots) : slots).toString());
        call.reply().bulk(marks.all().getOrDefault(source, Marks.NONE).toString());
        if (showsRules) {
            call.reply().bulk(slots.toString());
            call.reply().bulk(homes.text());
        }
    }

    private static void change(Call call, SourceMarks marks, String source) {
        Marks before = marks.all().getOrDefault(source, Marks.NONE);
        boolean raises = call.is(3, "raise") && call.count() == 6;
        Marks after;
        if (raises || call.is(3, "gap") && call.count() == 7) {
            Marks news = Marks.parse(call.text(5));
            requireNoFuture(news, call.nowMs());
            after = raises ? before.with(news) : before.afterGap(news, partitions(call, 6));
            if (!call.text(4).equals(marks.token()) || marks.awaitsKeys() || raises && !before.fit(after.log())) {
                throw new CommandException(
                        "CHANGED this shard has other data now (expected: its present token and log)");
            }
        } else if (call.is(3, "lower") && call.count() == 5) {
            Marks older = Marks.parse(call.text(4));
            after = before.equals(Marks.NONE) ? before : before.lowest(older); // it makes no source known
        } else if (call.is(3, "drop") && call.count() == 4) {
            after = Marks.NONE;
        } else {
            throw new IllegalArgumentException(
                    "change of marks (expected: RAISE token marks, GAP token marks partitions, LOWER marks, or DROP)");
        }
        if (!marks.put(source, after)) {
            throw new CommandException("ERR no room for the marks of '" + source + "' (expected: at most "
                    + SourceMarks.SOURCES_MAX + " sources, and fewer partitions or functions)");
        }
        if (!raises) {
            marks.voidToken();
            RegionClocks.of(call.server()).forget(source);
        }
        call.server().replication().checkWaits();
    }

    /** No time goes back, so a source's time in the future would vouch for all its changes until then. */
    private static void requireNoFuture(Marks news, long nowMs) {
        for (Marks.Mark mark : news.byPartition().values()) {
            if (mark.timeMs() > nowMs + Marks.MOST_AHEAD_MS) {
                throw new IllegalArgumentException("mark that is " + (mark.timeMs() - nowMs)
                        + " ms in the future (expected: at most " + Marks.MOST_AHEAD_MS + "; check the clocks)");
            }
        }
    }

    private static int partitions(Call call, int i) {
        if (!call.isInteger(i) || call.integer(i) < 1 || call.integer(i) > Marks.PARTITIONS_MAX) {
            throw new IllegalArgumentException("number of partitions (expected: 1 to " + Marks.PARTITIONS_MAX + ")");
        }
        return (int) call.integer(i);
    }
}
