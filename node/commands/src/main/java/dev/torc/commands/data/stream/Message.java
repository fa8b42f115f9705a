package dev.torc.commands.data.stream;

import dev.torc.commands.call.Call;
import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Xxh3;
import dev.torc.values.stream.Producers;
import dev.torc.values.stream.Stream;
import dev.torc.values.stream.StreamId;
import org.jspecify.annotations.Nullable;

/**
 * The producer and the idempotent id of an XADD with IDMP or IDMPAUTO.
 *
 * @param producer the argument with the producer's name
 * @param address where the idempotent id is
 */
record Message(int producer, long address, int length) {
    private static final int DIGEST_BYTES = 2 * Long.BYTES;

    /**
     * Returns the message of IDMPAUTO, which lies in the call's scratch memory. Its id is a digest of the fields,
     * whatever their order. Redis has the same one, so a message is still recognised after its stream has moved.
     */
    static Message ofFields(Call call, int producer, int firstField) {
        long sumLow = 0;
        long sumHigh = 0;
        long xorLow = 0;
        long xorHigh = 0;
        for (int i = firstField; i < call.count(); i += 2) {
            Xxh3.Wide hash = hash(call, i);
            sumLow += hash.low();
            sumHigh += hash.high();
            xorLow ^= hash.low();
            xorHigh ^= hash.high();
        }
        Memory.putLong(call.scratch(), sumLow ^ Long.rotateLeft(xorHigh, 1));
        Memory.putLong(call.scratch() + Long.BYTES, sumHigh ^ Long.rotateLeft(xorLow, 1));
        return new Message(producer, call.scratch(), DIGEST_BYTES);
    }

    /** Hashes a field's name, the name's length in 8 bytes, and its value. */
    private static Xxh3.Wide hash(Call call, int field) {
        int name = call.length(field);
        int length = Math.addExact(name + Long.BYTES, call.length(field + 1));
        try (NativeBuffer large = length <= Call.SCRATCH_BYTES ? null : NativeBuffer.confined(length)) {
            long to = large == null ? call.scratch() : large.address();
            Memory.copy(call.address(field), to, name);
            Memory.putLong(to + name, name);
            Memory.copy(call.address(field + 1), to + name + Long.BYTES, call.length(field + 1));
            return Xxh3.wide(to, length);
        }
    }

    /** Returns the entry that this message became before, and counts it as a duplicate. Null if the message is new. */
    @Nullable StreamId recognise(Call call, Stream stream) {
        Producers producers = stream.producers();
        long number = producers.find(call.address(producer), call.length(producer));
        StreamId entry = producers.entryOf(number, address, length, call.nowMs());
        if (entry != null) {
            producers.count(producers.added(), producers.duplicates() + 1);
        }
        return entry;
    }

    void remember(Call call, Stream stream, StreamId entry) {
        stream.producers().remember(Idempotency.producer(call, stream, producer), address, length, entry, 0);
    }
}
