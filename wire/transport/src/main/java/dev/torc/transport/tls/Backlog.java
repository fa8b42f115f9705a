package dev.torc.transport.tls;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeCall;
import java.lang.foreign.MemorySegment;

/**
 * Bytes that one connection keeps between its turns. They lie outside the heap, and an empty backlog takes no memory.
 */
final class Backlog {
    private static final MemorySegment REALLOC = NativeCall.function("realloc");
    private static final MemorySegment FREE = NativeCall.function("free");

    private long memory;
    private int capacity;
    private int start;
    private int length;

    boolean isEmpty() {
        return length == 0;
    }

    long address() {
        return memory + start;
    }

    int length() {
        return length;
    }

    int capacity() {
        return capacity;
    }

    void add(long from, int bytes) {
        if (bytes > 0) {
            Memory.copy(from, extend(bytes), bytes);
        }
    }

    void add(byte[] from, int bytes) {
        if (bytes > 0) {
            Memory.copy(from, 0, extend(bytes), bytes);
        }
    }

    /** Returns the address of the added bytes. */
    private long extend(int bytes) {
        if (start + length + bytes > capacity) {
            resize(length + Math.max(bytes, length / 2));
        }
        length += bytes;
        return address() + length - bytes;
    }

    void remove(int bytes) {
        start += bytes;
        length -= bytes;
        if (length == 0) {
            clear();
        } else if (length < capacity / 4) {
            resize(length);
        }
    }

    private void resize(int bytes) {
        if (start > 0) {
            Memory.copy(address(), memory, length);
            start = 0;
        }
        long resized = NativeCall.callWithoutErrno(REALLOC, memory, bytes, 0, 0, 0);
        if (resized == 0) {
            throw new IllegalStateException("no memory for a TLS buffer of " + bytes + " bytes");
        }
        memory = resized;
        capacity = bytes;
    }

    void clear() {
        if (memory != 0) {
            NativeCall.callWithoutErrno(FREE, memory, 0, 0, 0, 0);
        }
        memory = 0;
        capacity = 0;
        start = 0;
        length = 0;
    }
}
