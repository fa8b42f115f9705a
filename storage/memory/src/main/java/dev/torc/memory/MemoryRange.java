package dev.torc.memory;

import java.util.Objects;

/**
 * Access by address to one range of memory that somebody else owns. The methods are those of {@link Memory}. They throw
 * an IndexOutOfBoundsException before they touch a byte outside the range. An object can be used for many ranges.
 */
public final class MemoryRange {
    private long start;
    private long length;

    /** Selects the range. Its owner must keep it alive while it is selected. */
    public MemoryRange set(long address, long bytes) {
        start = address;
        length = bytes;
        return this;
    }

    public MemoryRange set(NativeBuffer buffer) {
        return set(buffer.address(), buffer.size());
    }

    /** Returns the address, if so many bytes at it lie within the range. */
    public long require(long address, long bytes) {
        Objects.checkFromIndexSize(address - start, bytes, length);
        return address;
    }

    public int getUnsignedByte(long address) {
        return Memory.getUnsignedByte(require(address, Byte.BYTES));
    }

    public short getShort(long address) {
        return Memory.getShort(require(address, Short.BYTES));
    }

    public long getLong(long address) {
        return Memory.getLong(require(address, Long.BYTES));
    }

    public void putByte(long address, int value) {
        Memory.putByte(require(address, Byte.BYTES), value);
    }

    public void putShort(long address, int value) {
        Memory.putShort(require(address, Short.BYTES), value);
    }

    public void putInt(long address, int value) {
        Memory.putInt(require(address, Integer.BYTES), value);
    }

    public void putLong(long address, long value) {
        Memory.putLong(require(address, Long.BYTES), value);
    }

    /** Returns the range's bytes as text, each byte one character. */
    public String toLatin1() {
        return Memory.toLatin1(start, Math.toIntExact(length));
    }

    public byte[] toArray(long address, int bytes) {
        return Memory.toArray(require(address, bytes), bytes);
    }

    public void fill(long address, long bytes, int value) {
        Memory.fill(require(address, bytes), bytes, value);
    }

    /** Fills the range with zeros. */
    public void clear() {
        fill(start, length, 0);
    }

    /** Copies bytes from anywhere into the range. */
    public void copy(long from, long to, long bytes) {
        Memory.copy(from, require(to, bytes), bytes);
    }

    public void copy(byte[] from, int offset, long to, int bytes) {
        Memory.copy(from, offset, require(to, bytes), bytes);
    }
}
