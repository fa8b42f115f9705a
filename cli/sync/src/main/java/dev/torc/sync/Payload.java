package dev.torc.sync;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.Crc64;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.snapshot.rdb.RdbWriter;
import dev.torc.store.PackedValue;
import dev.torc.values.Collection;
import java.io.ByteArrayOutputStream;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Builds a payload for RESTORE in the plain encodings of docs/format/rdb.md, which all servers load. */
final class Payload {
    static final int STRING = 0;
    static final int LIST = 1;
    static final int SET = 2;
    static final int HASH = 4;
    static final int SORTED_SET = 5;

    /** Valkey's type for a hash whose fields expire. It needs {@link #VERSION_VALKEY}. */
    static final int EXPIRING_HASH_VALKEY = 22;

    static final int VERSION_REDIS_5 = 9;
    static final int VERSION_VALKEY = 80;
    static final int CHECKSUM_BYTES = 8;

    private static final int SHORT_LENGTH_MAX = 63;
    private static final int LENGTH_32 = 0x80;

    /** Asks for no compact encoding. Some servers do not know the newer compact encodings. */
    private static final int PLAIN = -1;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    Payload(int type) {
        out.write(type);
    }

    Payload length(int length) {
        if (length <= SHORT_LENGTH_MAX) {
            out.write(length);
        } else {
            out.write(LENGTH_32);
            out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
        }
        return this;
    }

    Payload string(byte[] bytes) {
        length(bytes.length);
        out.writeBytes(bytes);
        return this;
    }

    /** Adds eight bytes: a time, or the bits of a score. */
    Payload fixed(long value) {
        out.writeBytes(ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(value)
                .array());
        return this;
    }

    byte[] finish(int version) {
        out.writeBytes(new byte[DumpPayload.FOOTER_BYTES]);
        return withVersion(out.toByteArray(), version);
    }

    /** Returns a copy of a payload with another version, and the checksum for it. */
    static byte[] withVersion(byte[] payload, int version) {
        try (Arena arena = Arena.ofConfined()) {
            long at = copy(payload, arena);
            long footer = at + payload.length - DumpPayload.FOOTER_BYTES;
            Memory.putShort(footer, version);
            Memory.putLong(footer + 2, Crc64.update(0, at, payload.length - CHECKSUM_BYTES));
            return Memory.toArray(at, payload.length);
        }
    }

    /** @param type the collection's type as a record */
    static byte[] of(int type, Collection collection, PageHeap pages) {
        try (Arena arena = Arena.ofConfined();
                PackedValue packed = new PackedValue(pages)) {
            packed.of(collection);
            RdbWriter writer = new RdbWriter(false);
            long to = arena.allocate(DumpPayload.room(writer, type, packed.address(), packed.length()), 8)
                    .address();
            DumpPayload.write(writer.to(to), type, PLAIN, packed.address(), packed.length(), 0);
            return Memory.toArray(to, (int) (writer.position() - to));
        }
    }

    /** Copies bytes out of the Java heap, and returns their address. */
    static long copy(byte[] bytes, Arena arena) {
        long at = arena.allocate(bytes.length + (long) Long.BYTES, 8).address();
        Memory.copy(bytes, 0, at, bytes.length);
        return at;
    }
}
