package dev.torc.server.hosting;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Encodes the fields of a frame: numbers in 8 bytes, flags in one, and Latin-1 text after its length. */
final class Fields {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Fields add(long number) {
        return add(ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(number)
                .array());
    }

    Fields add(boolean flag) {
        bytes.write(flag ? 1 : 0);
        return this;
    }

    Fields add(String text) {
        byte[] encoded = text.getBytes(StandardCharsets.ISO_8859_1);
        return add(encoded.length).add(encoded);
    }

    Fields add(byte[] fields) {
        bytes.writeBytes(fields);
        return this;
    }

    byte[] bytes() {
        return bytes.toByteArray();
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
