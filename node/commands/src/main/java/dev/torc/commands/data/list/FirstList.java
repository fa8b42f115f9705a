package dev.torc.commands.data.list;

import dev.torc.commands.call.Call;
import dev.torc.commands.data.collection.FirstFilled;
import dev.torc.store.Record;

/** LMPOP, BLPOP, BRPOP and BLMPOP: pop elements from the first list that has any; the last three wait for one. */
final class FirstList {
    private static final FirstFilled LEFT = one(true);
    private static final FirstFilled RIGHT = one(false);

    private FirstList() {}

    private static FirstFilled one(boolean left) {
        return new FirstFilled(Record.LIST, (call, key, list) -> {
            call.reply().array(2);
            call.reply().bulk(call.address(key), call.length(key));
            ListCommands.popOne(call, list, left);
        });
    }

    private static FirstFilled several(boolean left, long count) {
        return new FirstFilled(Record.LIST, (call, key, list) -> {
            call.reply().array(2);
            call.reply().bulk(call.address(key), call.length(key));
            ListCommands.popSeveral(call, list, left, count);
        });
    }

    /** BLPOP and BRPOP. */
    static void popOrWait(Call call, boolean left) {
        (left ? LEFT : RIGHT).takeOrWait(call, 1, call.count() - 2, call.count() - 1);
    }

    /**
     * LMPOP and BLMPOP.
     *
     * @param numkeys the argument with the number of keys; BLMPOP's timeout is the one before it
     */
    static void popSeveral(Call call, int numkeys) {
        FirstFilled.popSeveral(call, numkeys, "left", "right", FirstList::several);
    }
}
