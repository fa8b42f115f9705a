package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.KeyWaiter;
import dev.torc.commands.call.Options;
import dev.torc.store.Partition.Access;
import dev.torc.values.Collection;

/**
 * Takes elements from the first of several keys that has any, and waits for one if asked to (LMPOP, BLPOP, BZPOPMIN).
 */
public record FirstFilled(int type, Taking taking) implements KeyWaiter {
    /** Takes elements from the collection that was found. */
    public interface Taking {
        /**
         * Takes elements and replies with them.
         *
         * @param key the argument with the key's name
         */
        void take(Call call, int key, Collection from);
    }

    /**
     * Replies with elements of the first key that has any. Waits for one if the command has a timeout.
     *
     * @param numkeys the argument with the number of keys; a timeout is the one before it
     */
    public void takeOfCounted(Call call, int numkeys, int keys) {
        if (numkeys > 1) {
            takeOrWait(call, numkeys + 1, keys, numkeys - 1);
        } else if (!find(call, numkeys + 1, keys)) {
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
        if (timeoutMs != Options.INVALID && !find(call, firstKey, keys)) {
            call.await(type, firstKey, keys, timeoutMs, this);
        }
    }

    /** Takes elements from the first key that has any. Returns whether it has replied. */
    private boolean find(Call call, int firstKey, int keys) {
        for (int i = firstKey; i < firstKey + keys; i++) {
            Collection found = call.open(call.key(i), type, Access.WRITE);
            if (found == null) {
                return true;
            }
            if (!found.isEmpty()) {
                taking.take(call, i, found);
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean ready(Call call, int key) {
        return find(call, key, 1);
    }

    @Override
    public void timeOver(Call call) {
        call.reply().nullArray();
    }
}
