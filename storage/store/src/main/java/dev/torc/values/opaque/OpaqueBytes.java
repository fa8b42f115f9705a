package dev.torc.values.opaque;

import dev.torc.memory.Memory;

/**
 * Reads bytes that somebody else owns, by their offsets. Numbers are little-endian. An access outside the bytes throws
 * a {@link DamagedValueException}. An object can be used for one value after another.
 */
public sealed class OpaqueBytes permits OpaqueBuffer {
    /** A value begins with the number of its type, in one byte. The type's own format follows at this offset. */
    public static final int BODY = 1;

    /** Bit of a value's first byte: the value goes in pieces, and the last one has not arrived. */
    public static final int INCOMPLETE = 0x80;

    long address;
    int length;

    /** Selects the bytes. Their owner must keep them as they are while they are selected. */
    public OpaqueBytes of(long start, int bytes) {
        address = start;
        length = bytes;
        return this;
    }

    public final int length() {
        return length;
    }

    /** Returns whether these bytes are a value of which only some pieces have arrived. No type may read it. */
    public final boolean isIncomplete() {
        return (getByte(0) & INCOMPLETE) != 0;
    }

    /** Returns the address of the bytes at an offset, after checking that there are so many. */
    public final long address(int offset, int bytes) {
        if ((offset | bytes) < 0 || bytes > length - offset) {
            throw outside(offset, bytes);
        }
        return address + offset;
    }

    private DamagedValueException outside(int offset, int bytes) {
        return new DamagedValueException(bytes + " bytes at " + offset + " (expected: within " + length + ")");
    }

    /** Returns a byte from 0 to 255. */
    public final int getByte(int offset) {
        return Memory.getUnsignedByte(address(offset, Byte.BYTES));
    }

    public final int getInt(int offset) {
        return Memory.getInt(address(offset, Integer.BYTES));
    }

    public final long getLong(int offset) {
        return Memory.getLong(address(offset, Long.BYTES));
    }

    public final byte[] toArray(int offset, int bytes) {
        return Memory.toArray(address(offset, bytes), bytes);
    }
}
