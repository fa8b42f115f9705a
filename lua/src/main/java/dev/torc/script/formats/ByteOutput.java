package dev.torc.script.formats;

import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaString;
import java.util.Arrays;

/** A growing buffer for what libraries write. The script's budget is asked before each allocation. */
final class ByteOutput {
    private final LuaState lua;
    private byte[] bytes = new byte[64];
    private int length;

    ByteOutput(LuaState lua) {
        this.lua = lua;
    }

    int length() {
        return length;
    }

    void write(int octet) {
        reserve(1);
        bytes[length++] = (byte) octet;
    }

    void write(byte[] from, int start, int count) {
        reserve(count);
        System.arraycopy(from, start, bytes, length, count);
        length += count;
    }

    void write(LuaString string) {
        write(string.bytes(), 0, string.length());
    }

    void writeAscii(String text) {
        write(LuaString.of(text));
    }

    /** Writes the lowest {@code count} bytes of a number. Bytes beyond the eighth are zero. */
    void write(long number, int count, boolean bigEndian) {
        reserve(count);
        for (int i = 0; i < count; i++) {
            int octet = i < Long.BYTES ? (int) (number >>> (8 * i)) : 0;
            bytes[length + (bigEndian ? count - 1 - i : i)] = (byte) octet;
        }
        length += count;
    }

    void writeZeros(int count) {
        write(0, count, false);
    }

    LuaString toLuaString() {
        return LuaString.wrap(Arrays.copyOf(bytes, length));
    }

    private void reserve(int count) {
        long needed = (long) length + count;
        if (needed > bytes.length) {
            long size = Math.min(Math.max(needed, 2L * bytes.length), Integer.MAX_VALUE - 8);
            lua.allocate(size);
            bytes = Arrays.copyOf(bytes, (int) Math.max(size, needed));
        }
    }
}
