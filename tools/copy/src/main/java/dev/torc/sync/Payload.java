package dev.torc.sync;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.snapshot.rdb.DumpPayload;
import dev.torc.store.PackedValue;
import dev.torc.values.Collection;
import java.io.ByteArrayOutputStream;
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
        return DumpPayload.withVersion(out.toByteArray(), version);
    }

    /** @param type the collection's type as a record */
    static byte[] of(int type, Collection collection, PageHeap pages) {
        try (PackedValue packed = new PackedValue(pages);
                NativeBuffer payload = DumpPayload.of(type, PLAIN, packed.of(collection), 0)) {
            return payload.toArray();
        }
    }
}
