package dev.torc.protocol.reply;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;

/**
 * A queue of bytes outside the Java heap, written at the end and read at the beginning. An empty queue owns no memory.
 */
public final class Bytes {
    private static final int LEAST = 512;

    private final BufferPool pool;
    private long address;
    private int capacity;
    private int start;
    private int end;

    public Bytes(BufferPool pool) {
        this.pool = pool;
    }

    public int length() {
        return end - start;
    }

    /** Returns the bytes of memory that it owns. */
    public int capacity() {
        return capacity;
    }

    public boolean isEmpty() {
        return end == start;
    }

    /** Returns the address of the first byte, which is valid until more is appended. */
    public long first() {
        return address + start;
    }

    /** Appends bytes from memory. Returns false if there is no memory for them; nothing was appended then. */
    public boolean append(long from, int length) {
        if (!reserve(length)) {
            return false;
        }
        Memory.copy(from, address + end, length);
        end += length;
        return true;
    }

    /** Appends an array. Returns false if there is no memory. */
    public boolean append(byte[] from) {
        if (!reserve(from.length)) {
            return false;
        }
        Memory.copy(from, 0, address + end, from.length);
        end += from.length;
        return true;
    }

    /** Inserts bytes before the first. Returns false if there is no memory for them. */
    public boolean prepend(long from, int length) {
        if (length == 0 || !reserve(length)) {
            return length == 0;
        }
        Memory.copy(first(), first() + length, length());
        Memory.copy(from, first(), length);
        end += length;
        return true;
    }

    public boolean prepend(byte[] from) {
        try (NativeBuffer copy = NativeBuffer.copyOf(from)) {
            return prepend(copy.address(), from.length);
        }
    }

    /** Makes room for {@code length} bytes at {@link #room}. Returns false if there is no memory for them. */
    public boolean reserve(int length) {
        if (capacity - end >= length) {
            return true;
        }
        int used = end - start;
        if (capacity - used >= length && start >= capacity / 2) {
            Memory.copy(address + start, address, used);
        } else {
            long wanted = Math.max((long) used + length, Math.min(2L * used, used + (64L << 20)));
            long wider = wanted > Integer.MAX_VALUE - 64 ? 0 : pool.acquire((int) Math.max(wanted, LEAST));
            if (wider == 0) {
                return false;
            }
            if (address != 0) {
                Memory.copy(address + start, wider, used);
                pool.release(address);
            }
            address = wider;
            capacity = pool.capacity(wider);
        }
        start = 0;
        end = used;
        return true;
    }

    /** Returns the address for the next byte, after {@link #reserve}. */
    public long room() {
        return address + end;
    }

    public int roomLength() {
        return capacity - end;
    }

    /** Appends the {@code length} bytes that were written at {@link #room}. */
    public void added(int length) {
        end += length;
    }

    /** Removes bytes from the beginning. */
    public void drop(int length) {
        start += length;
        if (start == end) {
            release();
        }
    }

    /** Removes all bytes and frees the memory. */
    public void release() {
        if (address != 0) {
            pool.release(address);
        }
        address = 0;
        capacity = 0;
        start = 0;
        end = 0;
    }
}
