package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.KeyWaiter;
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

    /** Replies with elements of the first key that has any, or that there are none. */
    public void take(Call call, int firstKey, int keys) {
        if (!find(call, firstKey, keys)) {
            call.reply().nullArray();
        }
    }

    /**
     * Replies with elements of the first key that has any, or waits for one.
     *
     * @param timeoutMs 0 for no timeout
     */
    public void takeOrWait(Call call, int firstKey, int keys, long timeoutMs) {
        if (!find(call, firstKey, keys)) {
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
