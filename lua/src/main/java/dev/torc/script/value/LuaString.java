package dev.torc.script.value;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** An immutable string of bytes, like all strings of Lua. Its array must not be changed after it was handed over. */
public final class LuaString implements Comparable<LuaString> {
    public static final LuaString EMPTY = new LuaString(new byte[0]);

    private final byte[] bytes;
    private int hash;

    private LuaString(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns a string that uses the array itself. Nobody may change the array afterwards. */
    public static LuaString wrap(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new LuaString(bytes);
    }

    /** Returns a string with one byte for each character. The text must only have characters up to 255. */
    public static LuaString of(String text) {
        return wrap(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns the array itself, which must not be changed. */
    public byte[] bytes() {
        return bytes;
    }

    public int length() {
        return bytes.length;
    }

    /** Returns the byte at an index from 0 on, as a number from 0 to 255. */
    public int at(int index) {
        return bytes[index] & 0xff;
    }

    /** Returns the bytes from {@code start} to before {@code end}, counted from 0. */
    public LuaString slice(int start, int end) {
        return start == 0 && end == bytes.length ? this : wrap(Arrays.copyOfRange(bytes, start, end));
    }

    /** Returns the bytes before the first zero byte, which is all that C's functions see of a string. */
    public LuaString upToNul() {
        int end = 0;
        while (end < bytes.length && bytes[end] != 0) {
            end++;
        }
        return slice(0, end);
    }

    /** Returns the string without white space at its ends. */
    public LuaString stripped() {
        int start = 0;
        int end = bytes.length;
        while (start < end && isSpace(bytes[start])) {
            start++;
        }
        while (end > start && isSpace(bytes[end - 1])) {
            end--;
        }
        return slice(start, end);
    }

    private static boolean isSpace(byte c) {
        return c == ' ' || c >= 9 && c <= 13;
    }

    /** Compares unsigned bytes, as Redis does, because its locale is C. */
    @Override
    public int compareTo(LuaString other) {
        return Arrays.compareUnsigned(bytes, other.bytes);
    }

    /** Returns Redis's hash of the string, which uses all bytes. It decides the order of {@code pairs}. */
    @Override
    public int hashCode() {
        int known = hash;
        return known != 0 ? known : computeHash();
    }

    private int computeHash() {
        int h = bytes.length;
        for (int i = bytes.length - 1; i >= 0; i--) {
            h ^= (h << 5) + (h >>> 2) + (bytes[i] & 0xff);
        }
        hash = h;
        return h;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || other instanceof LuaString string
                        && string.hashCode() == hashCode()
                        && Arrays.equals(bytes, string.bytes);
    }

    /** Returns a text with one character for each byte, the reverse of {@link #of}. */
    @Override
    public String toString() {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
