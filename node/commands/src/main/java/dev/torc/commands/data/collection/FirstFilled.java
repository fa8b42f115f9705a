package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.Options;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition.Access;
import dev.torc.values.Collection;

/**
 * Takes elements from the first of several keys that has any, and waits for one if asked to (LMPOP, BLPOP, BZPOPMIN).
 */
public record FirstFilled(int type, Taking taking) {
    /** Takes elements from the collection that was found. */
    public interface Taking {
        /**
         * Takes elements and replies with them.
         *
         * @param key the argument with the key's name
         */
        void take(Call call, int key, Collection from);
    }

    /** Makes the {@link FirstFilled} that takes up to {@code count} elements from one end. */
    public interface Several {
        FirstFilled of(boolean isNamedEnd, long count);
    }

    /**
     * Runs LMPOP, ZMPOP, BLMPOP or BZMPOP. Their arguments are the number of keys, the keys, the name of an end, and
     * perhaps a count.
     *
     * @param numkeys the argument with the number of keys; a timeout is the one before it
     * @param end the name of the end that {@code several} calls the named one
     */
    public static void popSeveral(Call call, int numkeys, String end, String otherEnd, Several several) {
        long keys = Options.atLeast(call, numkeys, 1, Errors.NUMKEYS_NOT_POSITIVE);
        int where = numkeys + 1 + (int) Math.min(keys, call.count());
        if (where >= call.count() || !call.is(where, end) && !call.is(where, otherEnd)) {
            throw new CommandException(Errors.SYNTAX);
        }
        long count = Options.countOption(call, where + 1);
        FirstFilled first = several.of(call.is(where, end), count);
        if (numkeys > 1) {
            first.takeOrWait(call, numkeys + 1, (int) keys, numkeys - 1);
        } else if (!first.find(call, numkeys + 1, (int) keys)) {
            call.reply().nullArray();
        }
    }

    /**
     * Replies with elements of the first key that has any, or waits for one.
     *
     * @param timeout the argument with the timeout
     */
    public void takeOrWait(Call call, int firstKey, int keys, int timeout) {
        long timeoutMs = Options.timeoutMs(call, timeout);
        if (!find(call, firstKey, keys)) {
            call.await(type, firstKey, keys, timeoutMs, (again, _) -> find(again, firstKey, keys));
        }
    }

    /** Takes elements from the first key that has any. Returns whether it has replied. */
    private boolean find(Call call, int firstKey, int keys) {
        for (int i = firstKey; i < firstKey + keys; i++) {
            Collection found = call.open(call.key(i), type, Access.WRITE);
            if (!found.isEmpty()) {
                taking.take(call, i, found);
                return true;
            }
        }
        return false;
    }
}
