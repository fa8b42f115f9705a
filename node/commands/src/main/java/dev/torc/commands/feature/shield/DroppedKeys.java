package dev.torc.commands.feature.shield;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.state.StateKey;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.hashing.Key;
import java.util.HashMap;
import java.util.Map;

/**
 * The keys whose values were not kept during the running transaction or script. Its later commands may build on such a
 * value, as APPEND does. What they leave would be half a value, so it goes at the end. One per event loop.
 */
public final class DroppedKeys {
    private static final StateKey<Call, DroppedKeys> KEY = new StateKey<>(call -> new DroppedKeys(call.keyspace()));

    private record Place(int db, long hash) {}

    private final Keyspace keyspace;
    private final Map<Place, byte[]> names = new HashMap<>();

    private DroppedKeys(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    public static DroppedKeys of(Call call) {
        return call.states().get(KEY);
    }

    void add(int db, Key key) {
        names.computeIfAbsent(new Place(db, key.hash()), _ -> key.toArray());
    }

    /** Ends a transaction or script, whose partitions are still locked. */
    public void removeAll() {
        if (names.isEmpty()) {
            return;
        }
        names.forEach((place, name) -> {
            try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
                Partition partition = keyspace.partitionOf(place.hash);
                partition.drop(place.db, new Key().set(copy.address(), name.length, place.hash));
            }
        });
        names.clear();
    }
}
