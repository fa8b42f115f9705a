package dev.torc.commands.feature.server;

import dev.torc.commands.call.Call;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.Partition;
import dev.torc.store.Partition.Access;
import dev.torc.store.Record;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;

/**
 * DEBUG POPULATE: creates many string keys {@code prefix:n} with values {@code value:n}, cut or padded with zeros to a
 * size.
 */
final class DebugPopulate {
    private static final int NAME_ROOM = 32;

    private final Call call;
    private final byte[] prefix;
    private final int size;

    /** @param size length of each value; 0 for the length of its text */
    DebugPopulate(Call call, String prefix, int size) {
        this.call = call;
        this.prefix = (prefix + ":").getBytes(StandardCharsets.ISO_8859_1);
        this.size = size;
    }

    void create(long count) {
        try (NativeBuffer name = NativeBuffer.confined((long) prefix.length + NAME_ROOM);
                NativeBuffer value = NativeBuffer.confined(Math.max(size, NAME_ROOM))) {
            name.put(0, prefix);
            Key key = new Key();
            for (long n = 0; n < count; n++) {
                byte[] number = Long.toString(n).getBytes(StandardCharsets.US_ASCII);
                name.put(prefix.length, number);
                key.set(
                        name.address(),
                        prefix.length + number.length,
                        call.keyspace().hasher());
                createOne(key, value, number);
            }
        }
    }

    private void createOne(Key key, NativeBuffer value, byte[] number) {
        Partition partition = call.partition(key);
        partition.lock();
        try {
            if (partition.find(call.db(), key, call.nowMs(), Access.PEEK) == 0) {
                byte[] text =
                        ("value:" + new String(number, StandardCharsets.US_ASCII)).getBytes(StandardCharsets.US_ASCII);
                value.put(0, text);
                int length = size == 0 ? text.length : size;
                partition.set(call.db(), key, Record.STRING, 0, value.address(), length, Record.NEVER, call.nowMs());
            }
        } finally {
            partition.unlock();
        }
    }
}
