package dev.torc.snapshot.rdb;

import dev.torc.memory.Memory;

/**
 * Reads the parts of RDB's items from a window of memory: numbers, lengths and strings. Once the window has ended
 * within a part, the input is <em>starved</em>, and each further call reads nothing. {@link RdbReader} knows the items.
 */
public abstract class RdbInput {
    /** LZF's best ratio: three bytes stand for 264. */
    private static final int COMPRESSION_MAX = 88;

    /** The address of the next byte. */
    long at;

    /** The address behind the window. */
    long end;

    /** An address plus this is an offset in the file. */
    long base;

    boolean starved;

    /** Adds up the plain lengths of the strings that are read, except integers. */
    long stringBytes;

    RdbInput() {}

    /** Returns the offset in the file at which the next item starts. */
    public long offset() {
        return at + base;
    }

    /** Returns whether the window has ended within the current item. */
    boolean isStarved() {
        return starved;
    }

    boolean has(long bytes) {
        if (starved || bytes > end - at) {
            starved = true;
            return false;
        }
        return true;
    }

    int unsignedByte() {
        return has(1) ? Memory.getUnsignedByte(at++) : 0;
    }

    int fixedInt() {
        if (!has(4)) {
            return 0;
        }
        at += 4;
        return Memory.getInt(at - 4);
    }

    long fixedLong() {
        if (!has(8)) {
            return 0;
        }
        at += 8;
        return Memory.getLong(at - 8);
    }

    /** Skips {@code count} bytes and returns their address. */
    long bytes(int count) {
        if (!has(count)) {
            return at;
        }
        at += count;
        return at - count;
    }

    /** Reads an unsigned number of 64 bits. */
    long number() {
        if (at < end && Memory.getUnsignedByte(at) == Rdb.LENGTH_64) {
            at++;
            return Long.reverseBytes(fixedLong());
        }
        return length();
    }

    /** Reads a length. It is never negative. */
    long length() {
        long start = offset();
        int first = unsignedByte();
        if (first >= Rdb.INT_8) {
            throw RdbFormatException.expected("length's first byte", first, "a length", start);
        }
        return length(first, start);
    }

    private long length(int first, long start) {
        if (first < 0x40) {
            return first;
        }
        if (first < 0x80) {
            return (first & 0x3FL) << 8 | unsignedByte();
        }
        if (first == Rdb.LENGTH_32) {
            return Integer.toUnsignedLong(Integer.reverseBytes(fixedInt()));
        }
        if (first == Rdb.LENGTH_64) {
            long length = Long.reverseBytes(fixedLong());
            if (length >= 0) {
                return length;
            }
        }
        throw RdbFormatException.expected("length's first byte", first, "a length below 2^63", start);
    }

    void string(RdbString into, int lengthMax) {
        long start = offset();
        int first = unsignedByte();
        switch (first) {
            case Rdb.INT_8 -> into.integer((byte) unsignedByte());
            case Rdb.INT_16 -> into.integer((short) (unsignedByte() | unsignedByte() << 8));
            case Rdb.INT_32 -> into.integer(fixedInt());
            case Rdb.LZF -> {
                long stored = length();
                long length = length();
                checkLength(stored, lengthMax, start);
                checkLength(length, lengthMax, start);
                if (length > stored * COMPRESSION_MAX) {
                    throw RdbFormatException.expected(
                            "compressed string's length",
                            length,
                            "at most 88 times the " + stored + " bytes stored",
                            start);
                }
                if (has(stored)) {
                    into.compressed(at, (int) stored, (int) length, start);
                    at += stored;
                    stringBytes += length;
                }
            }
            default -> {
                if (first > Rdb.LZF) {
                    throw RdbFormatException.expected("string's first byte", first, "at most " + Rdb.LZF, start);
                }
                long length = length(first, start);
                checkLength(length, lengthMax, start);
                if (has(length)) {
                    into.plain(at, (int) length);
                    at += length;
                    stringBytes += length;
                }
            }
        }
    }

    private void checkLength(long length, int max, long start) {
        if (length > max && !starved) {
            throw RdbFormatException.expected("string length", length, "at most " + max, start);
        }
    }
}
