package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.commands.data.collection.Stores;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.values.Collection;
import org.jspecify.annotations.Nullable;

/** ZRANGE with all its options, ZRANGESTORE, and the older commands that are short forms of ZRANGE. */
final class RangeCommand {
    /** What the ends of a range are. */
    enum By {
        RANK,
        SCORE,
        LEX
    }

    private final Call call;
    private final int key;
    private final boolean stores;
    private @Nullable By by;
    private boolean reverse;
    private boolean withScores;
    private long skipped;
    private long limit = -1;

    private RangeCommand(Call call, int key, @Nullable By by, boolean reverse) {
        this.call = call;
        this.key = key;
        this.stores = key == 2;
        this.by = by;
        this.reverse = reverse;
    }

    /** @param by null if options give the kind and the direction of the range */
    static void range(Call call, @Nullable By by, boolean reverse) {
        new RangeCommand(call, 1, by, reverse).run();
    }

    static void store(Call call) {
        new RangeCommand(call, 2, null, false).run();
    }

    /** Reads the options. Returns what the ends of the range are. */
    private By readOptions() {
        boolean isFree = by == null;
        for (int i = key + 3; i < call.count(); i++) {
            if (!stores && call.is(i, "withscores")) {
                withScores = true;
            } else if (call.is(i, "limit") && i + 2 < call.count()) {
                skipped = call.requireInteger(i + 1);
                limit = call.requireInteger(i + 2);
                i += 2;
            } else if (isFree && !reverse && call.is(i, "rev")) {
                reverse = true;
            } else if (isFree && by == null && call.is(i, "bylex")) {
                by = By.LEX;
            } else if (isFree && by == null && call.is(i, "byscore")) {
                by = By.SCORE;
            } else {
                throw new CommandException(Errors.SYNTAX);
            }
        }
        by = by == null ? By.RANK : by;
        if (limit != -1 && by == By.RANK) {
            throw new CommandException(SortedSetErrors.LIMIT_BY_RANK);
        }
        if (by == By.RANK) {
            skipped = 0; // LIMIT with -1 has no limit
        }
        if (withScores && by == By.LEX) {
            throw new CommandException(SortedSetErrors.WITHSCORES_BY_LEX);
        }
        return by;
    }

    private void run() {
        By ends = readOptions();
        // Backwards by score or name the greater end comes first.
        boolean swapped = reverse && ends != By.RANK;
        Range range = new Range(call, ends, key + (swapped ? 2 : 1), key + (swapped ? 1 : 2));
        Collection set = call.open(call.key(key), Record.SORTED_SET, Access.READ);
        range.in(set, reverse);
        int from = range.first();
        int size = range.size();
        if (ends == By.RANK && reverse) {
            from = set.count() - from - size;
        }
        int skip = skipped < 0 ? size : (int) Math.min(skipped, size);
        int n = limit < 0 ? size - skip : (int) Math.min(limit, size - skip);
        int start = reverse ? from + size - 1 - skip : from + skip;
        if (stores) {
            Stores.build(call, 1, new Collection[] {set}, n, inputs -> result(inputs[0], start, n));
        } else {
            reply(set, start, n);
        }
    }

    private void reply(Collection set, int start, int n) {
        int from = reverse ? start - n + 1 : start;
        EntriesReply.write(call, call.key(key), set, from, from + n, reverse, beginReply(call.reply(), n, withScores));
    }

    /** Writes the header for {@code n} members, and returns what writes each of them. */
    static EntriesReply.EntryWriter beginReply(Reply reply, int n, boolean withScores) {
        reply.array(withScores && !reply.isResp3() ? 2L * n : n);
        return withScores ? RangeCommand::replyWithScore : Elements::replyName;
    }

    /** Writes a member with its score, in RESP3 as an array of two. */
    static void replyWithScore(Reply to, Collection set, long entry) {
        if (to.isResp3()) {
            to.array(2);
        }
        Elements.replyNameAndScore(to, set, entry);
    }

    private CollectionBuffer result(Collection set, int start, int n) {
        CollectionBuffer result = call.newCollection();
        result.begin(Record.SORTED_SET);
        int first = reverse ? start - n + 1 : start;
        for (int i = first; i < first + n; i++) {
            long entry = set.entry(i);
            result.builder().add(set, entry, set.score(entry));
        }
        result.builder().end();
        return result;
    }
}
