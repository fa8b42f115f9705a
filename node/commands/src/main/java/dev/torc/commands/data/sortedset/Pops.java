package dev.torc.commands.data.sortedset;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.commands.data.collection.Elements;
import dev.torc.commands.data.collection.EntriesReply;
import dev.torc.commands.data.collection.FirstFilled;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.reply.Reply;
import dev.torc.store.Record;
import dev.torc.values.Collection;

/** ZPOPMIN, ZPOPMAX, ZMPOP, BZPOPMIN, BZPOPMAX and BZMPOP; the last three wait for an element. */
final class Pops {
    private static final FirstFilled LEAST = one(false);
    private static final FirstFilled GREATEST = one(true);

    private Pops() {}

    static void pop(Call call, boolean greatest) {
        if (call.count() > 3) {
            throw new CommandException(Errors.SYNTAX);
        }
        boolean hasCount = call.count() == 3;
        long count = hasCount ? Options.positive(call, 2) : 1;
        Collection set = SortedSetCommands.write(call);
        int n = (int) Math.min(count, set.count());
        boolean nested = hasCount && call.reply().isResp3();
        call.reply().array(nested ? n : 2L * n);
        if (!hasCount) {
            pop(call, set, greatest, n, false);
            return;
        }
        int from = greatest ? set.count() - n : 0;
        EntriesReply.write(call, call.key(), set, from, from + n, greatest, RangeCommand::replyWithScore);
        set.cut(from, n);
    }

    /** BZPOPMIN and BZPOPMAX. */
    static void popOrWait(Call call, boolean greatest) {
        (greatest ? GREATEST : LEAST).takeOrWait(call, 1, call.count() - 2, call.count() - 1);
    }

    private static FirstFilled one(boolean greatest) {
        return new FirstFilled(Record.SORTED_SET, (call, key, set) -> {
            call.reply().array(3);
            call.reply().bulk(call.address(key), call.length(key));
            pop(call, set, greatest, 1, false);
        });
    }

    /**
     * ZMPOP and BZMPOP.
     *
     * @param numkeys the argument with the number of keys; BZMPOP's timeout is the one before it
     */
    static void popSeveral(Call call, int numkeys) {
        FirstFilled.popSeveral(call, numkeys, "max", "min", Pops::several);
    }

    private static FirstFilled several(boolean greatest, long count) {
        return new FirstFilled(Record.SORTED_SET, (call, key, set) -> {
            int n = (int) Math.min(count, set.count());
            call.reply().array(2);
            call.reply().bulk(call.address(key), call.length(key));
            call.reply().array(n);
            pop(call, set, greatest, n, true);
        });
    }

    private static void pop(Call call, Collection set, boolean greatest, int n, boolean nested) {
        Reply reply = call.reply();
        int size = set.count();
        for (int i = 0; i < n; i++) {
            if (nested) {
                reply.array(2);
            }
            Elements.replyNameAndScore(reply, set, set.entry(greatest ? size - 1 - i : i));
        }
        set.cut(greatest ? size - n : 0, n);
    }
}
