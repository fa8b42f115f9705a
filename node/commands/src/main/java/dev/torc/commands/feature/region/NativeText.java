package dev.torc.commands.feature.region;

import dev.torc.memory.NativeBuffer;
import java.nio.charset.StandardCharsets;

/** A Latin-1 text as bytes outside the Java heap, one after the other. */
final class NativeText {
    /** Memory beyond this size is given back with the next text. */
    private static final int KEPT_BYTES = 64 << 10;

    private NativeBuffer memory = NativeBuffer.EMPTY;
    private int length;

    /** Copies a text and returns its address, which is valid until the next call. */
    long of(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        return of(bytes);
    }

    long of(byte[] bytes) {
        length = bytes.length;
        if (memory.size() <= length || memory.size() > KEPT_BYTES) {
            memory = NativeBuffer.automatic(Math.max(length + 1L, 1 << 10));
        }
        return memory.put(0, bytes).address();
    }

    /** Returns bytes as text, each byte one character. */
    static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    int length() {
        return length;
    }
}
