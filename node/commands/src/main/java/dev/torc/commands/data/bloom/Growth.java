package dev.torc.commands.data.bloom;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.MemoryNeed;
import dev.torc.commands.call.OpaqueValues;
import dev.torc.protocol.reply.Errors;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import dev.torc.store.StringEditor;
import dev.torc.store.hashing.Key;
import dev.torc.store.types.BloomType;
import dev.torc.values.bloom.BloomFilter;
import dev.torc.values.bloom.Sizing;
import dev.torc.values.opaque.DamagedValueException;
import dev.torc.values.opaque.OpaqueBytes;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Says whether a filter may get another layer, and how much memory a command needs for new layers. */
final class Growth {
    private Growth() {}

    /**
     * Returns why a filter must not get a layer, or null. One that is larger than {@code maxmemory} is refused here, so
     * that nothing is evicted for it in vain.
     *
     * @param length the filter's bytes without that layer
     */
    static @Nullable String refusal(Call call, Sizing sizing, int layer, long length) {
        if (layer >= sizing.layersMax()) {
            return sizing.expansion() == 0 ? BloomErrors.FULL : BloomErrors.CANNOT_GROW;
        }
        long grown = length + sizing.bytesOf(layer);
        if (grown > BloomFilter.BYTES_MAX) {
            return layer == 0 ? BloomErrors.TOO_LARGE : BloomErrors.CANNOT_GROW;
        }
        long maxmemory = call.keyspace().memory().maxmemory();
        return maxmemory != 0 && grown > maxmemory ? Errors.OUT_OF_MEMORY.text() : null;
    }

    /** Returns the estimate for a command whose arguments a function reads. */
    static MemoryNeed need(Function<Call, Insertion> arguments) {
        return call -> {
            try {
                return bytes(call, arguments.apply(call));
            } catch (CommandException | DamagedValueException refused) {
                return 0;
            }
        };
    }

    private static long bytes(Call call, Insertion insertion) {
        Key key = call.key(1);
        Partition partition = call.partition(key);
        partition.lock();
        try {
            long record = partition.find(call.db(), key, call.nowMs(), Partition.Access.OBSERVE);
            if (call.client().hasAwaitedValues()) {
                // If the filter has left again, the command may not come a third time.
                record = partition.fetch(call.db(), key, record);
            }
            if (record == 0) {
                int items = Math.max(1, call.count() - insertion.firstItem());
                return insertion.creates() ? ofLayers(call, insertion.sizing(), 0, BloomFilter.HEADER, items) : 0;
            }
            if (Record.isOffloaded(record) || Record.type(record) != BloomType.TYPE.number()) {
                return 0; // the command fails, or is asked again when its filter is back from the SSD
            }
            return ofFilter(call, OpaqueValues.of(call).select(record), insertion.firstItem());
        } finally {
            partition.unlock();
        }
    }

    private static long ofFilter(Call call, OpaqueBytes filter, int firstItem) {
        long excess = call.count() - firstItem - BloomFilter.room(filter);
        for (int i = firstItem; i < call.count() && excess > 0; i++) {
            excess -= BloomFilter.mayContain(filter, BloomCommands.hash(call, i)) ? 1 : 0;
        }
        return excess <= 0
                ? 0
                : ofLayers(call, BloomFilter.sizing(filter), BloomFilter.layers(filter), filter.length(), excess);
    }

    /** Returns the bytes of the layers that so many items need, from one layer on, as far as they are allowed. */
    private static long ofLayers(Call call, Sizing sizing, int first, int length, long items) {
        long grown = length;
        long left = items;
        for (int layer = first; left > 0 && refusal(call, sizing, layer, grown) == null; layer++) {
            grown += sizing.bytesOf(layer);
            left -= sizing.capacityOf(layer);
        }
        return grown == length ? 0 : grown - length + StringEditor.appendRoom(grown);
    }
}
