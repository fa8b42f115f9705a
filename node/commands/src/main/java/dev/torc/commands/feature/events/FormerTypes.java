package dev.torc.commands.feature.events;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.spec.KeyPositions;
import dev.torc.memory.Memory;
import dev.torc.store.Partition.Access;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.ValueType;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The types that a command's keys had before it ran, for the events "overwritten" and "type_changed". */
final class FormerTypes {
    private final Map<ByteBuffer, String> byName = new HashMap<>();

    /** Looks up the keys of a command that is about to run. */
    FormerTypes(Call call) {
        int db = targetDatabase(call);
        KeyPositions keys = call.keys();
        for (int i = 0; i < keys.count(); i++) {
            Key key = call.key(keys.position(i));
            long record = call.partition(key).find(db, key, call.nowMs(), Access.OBSERVE);
            if (record != 0) {
                replace(
                        Memory.toArray(key.address(), key.length()),
                        ValueType.ofRecord(record).name());
            }
        }
    }

    /** Returns the database to which a command writes: COPY may name one. */
    private static int targetDatabase(Call call) {
        int db = call.db();
        for (int i = 3; call.spec().fullName().equals("copy") && i + 1 < call.count(); i++) {
            if (call.is(i, "db")
                    && call.isInt(i + 1)
                    && call.integer(i + 1) >= 0
                    && call.integer(i + 1) < call.keyspace().databases()) {
                db = (int) call.integer(i + 1);
            }
        }
        return db;
    }

    /** Notes the type of a key's new value. Returns that of the value before, or null if there was none. */
    @Nullable String replace(byte[] key, String type) {
        return byName.put(ByteBuffer.wrap(key), type);
    }
}
