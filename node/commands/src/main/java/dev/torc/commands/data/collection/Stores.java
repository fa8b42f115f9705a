package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.store.CollectionBuffer;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import dev.torc.values.Collection;
import java.util.function.Function;

/** Stores the result of SINTERSTORE and similar commands. */
public final class Stores {
    private Stores() {}

    /** Builds a result by {@link Call#build}, and stores it under the key in argument {@code i}. */
    public static void build(
            Call call, int i, Collection[] inputs, long visited, Function<Collection[], CollectionBuffer> work) {
        CollectionBuffer result = call.build(inputs, visited, work);
        if (result != null) {
            store(call, i, result);
        }
    }

    /**
     * Stores a result under the key in argument {@code i}, in place of any old value, and replies with its size. An
     * empty result deletes the key.
     */
    public static void store(Call call, int i, CollectionBuffer result) {
        Key key = call.key(i);
        int count = result.collection().count();
        if (count > 0) {
            result.store(call.db(), key, call.partition(key), Record.NEVER, call.nowMs());
        } else {
            call.delete(key);
        }
        call.reply().integer(count);
    }
}
