package dev.torc.server.hosting;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Encodes the fields of a frame: numbers in 8 bytes, flags in one, and Latin-1 text after its length. */
final class Fields {
    private ByteBuffer bytes = allocate(256);

    private static ByteBuffer allocate(int capacity) {
        return ByteBuffer.allocate(capacity).order(ByteOrder.LITTLE_ENDIAN);
    }

    private ByteBuffer room(int length) {
        if (bytes.remaining() < length) {
            bytes = allocate(2 * bytes.capacity() + length).put(bytes.flip());
        }
        return bytes;
    }

    Fields add(long number) {
        room(Long.BYTES).putLong(number);
        return this;
    }

    Fields add(boolean flag) {
        room(1).put((byte) (flag ? 1 : 0));
        return this;
    }

    Fields add(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.ISO_8859_1);
        return add(encoded.length).add(encoded);
    }

    Fields add(byte[] fields) {
        room(fields.length).put(fields);
        return this;
    }

    byte[] bytes() {
        byte[] copy = new byte[bytes.position()];
        bytes.get(0, copy);
        return copy;
    }

    static int integer(ByteBuffer from) {
        return Math.toIntExact(from.getLong());
    }

    static boolean flag(ByteBuffer from) {
        return from.get() != 0;
    }

    static String text(ByteBuffer from) {
        byte[] text = new byte[Objects.checkIndex(integer(from), from.remaining() + 1)];
        from.get(text);
        return new String(text, StandardCharsets.ISO_8859_1);
    }
}
