package dev.torc.commands.data.collection;

import dev.torc.commands.call.Call;
import dev.torc.heap.SharedHeap;
import dev.torc.store.KeyspaceWalks;
import dev.torc.store.Record;
import dev.torc.store.types.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Collects the keys for one reply of SCAN or CLUSTERSCAN. */
public final class KeyPage implements KeyspaceWalks.Visitor {
    /** Most heap for one page, whatever its COUNT. */
    private static final long BYTES_MAX = 16 << 20;

    private static final int WALKED_AT_ONCE = 1000;
    private static final int OBJECT_BYTES = 24;

    private final Call call;
    private final @Nullable String type;
    private final LongPredicate isShown;
    private final List<byte[]> keys = new ArrayList<>();
    private long bytes;

    /**
     * @param type the value of TYPE, or null
     * @param isShown tests a record
     */
    public KeyPage(Call call, @Nullable String type, LongPredicate isShown) {
        this.call = call;
        this.type = type;
        this.isShown = isShown;
    }

    /**
     * Visits about {@code count} keys. Returns the next position, or 0 at the database's end or one that is beyond the
     * range.
     */
    public long fill(long from, long count, LongPredicate isBeyondRange) {
        long position = from;
        for (long left = count; left > 0 && hasRoom(); left -= WALKED_AT_ONCE) {
            position = call.keyspace()
                    .walks()
                    .scan(call.db(), position, Math.min(left, WALKED_AT_ONCE), call.nowMs(), this);
            if (position == 0 || isBeyondRange.test(position)) {
                return 0;
            }
        }
        return position;
    }

    private boolean hasRoom() {
        return bytes < BYTES_MAX && (bytes < SharedHeap.SMALL_BYTES || SharedHeap.PROCESS.hasRoom(0, bytes));
    }

    @Override
    public void visit(long record) {
        if (isShown.test(record)
                && (type == null || ValueType.ofRecord(record).name().equalsIgnoreCase(type))) {
            byte[] key = Record.keyToArray(record);
            keys.add(key);
            bytes += key.length + OBJECT_BYTES;
        }
    }

    public void clear() {
        keys.clear();
        bytes = 0;
    }

    public void reply(String cursor) {
        call.reply().array(2);
        call.reply().bulk(cursor);
        call.reply().bulks(keys);
    }
}
