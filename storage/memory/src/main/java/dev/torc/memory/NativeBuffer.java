package dev.torc.memory;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A buffer of fixed size outside the Java heap, filled with zeros at first. It owns its memory. Its methods throw an
 * IndexOutOfBoundsException for a range beyond its ends, and an IllegalStateException after {@link #close}.
 *
 * <p>Whoever writes through {@link #address} is not checked. So in the {@link CheckedMode} the buffer has
 * {@link Guards}, which {@link #address} and {@link #close} verify, and freed memory is poisoned.
 */
public final class NativeBuffer implements AutoCloseable {
    private static final int CACHE_LINE = 64;
    private static final ValueLayout.OfInt INT = ValueLayout.JAVA_INT_UNALIGNED.withOrder(ByteOrder.LITTLE_ENDIAN);

    /** A buffer without bytes, for a field whose buffer is allocated later. */
    public static final NativeBuffer EMPTY = permanent(0);

    /** Frees the memory; null if the buffer cannot be closed. */
    private final @Nullable Arena arena;

    private final MemorySegment memory;
    private final long address;

    private NativeBuffer(@Nullable Arena arena, MemorySegment memory) {
        this.arena = arena;
        this.memory = memory;
        this.address = memory.address();
    }

    private static NativeBuffer closable(Arena arena, long size, int alignment) {
        return new NativeBuffer(arena, allocate(arena, size, alignment));
    }

    private static MemorySegment allocate(Arena arena, long size, int alignment) {
        if (!CheckedMode.ON) {
            return arena.allocate(size, alignment);
        }
        int before = Math.max(Guards.BYTES, alignment);
        MemorySegment inner =
                arena.allocate(before + size + Guards.BYTES, alignment).asSlice(before, size);
        Guards.surround(inner.address(), size);
        return inner;
    }

    /** Returns a buffer that only this thread uses and closes. It is aligned to 8 bytes. */
    public static NativeBuffer confined(long size) {
        return confined(size, Long.BYTES);
    }

    public static NativeBuffer confined(long size, int alignment) {
        return closable(Arena.ofConfined(), size, alignment);
    }

    /** Returns a {@link #confined} buffer that holds these bytes. */
    public static NativeBuffer copyOf(byte[] bytes) {
        return confined(bytes.length).put(0, bytes);
    }

    /** Returns a {@link #confined} buffer that holds a text, each character as one byte. */
    public static NativeBuffer copyOf(String latin1) {
        return copyOf(latin1.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Returns a buffer that any thread may use and close. Closing it takes some microseconds. */
    public static NativeBuffer shared(long size, int alignment) {
        return closable(Arena.ofShared(), size, alignment);
    }

    /** Returns a buffer that is never freed, for an event loop or the process. It begins at a cache line. */
    public static NativeBuffer permanent(long size) {
        return new NativeBuffer(null, allocate(Arena.global(), size, CACHE_LINE));
    }

    /**
     * Returns a buffer that the garbage collector frees. An address does not keep it alive: keep the buffer in a field,
     * and ask for its address at each use.
     */
    public static NativeBuffer automatic(long size) {
        MemorySegment memory = allocate(Arena.ofAuto(), size, Long.BYTES);
        if (CheckedMode.ON) {
            // The action refers to the memory, so the memory is freed only after the action has run.
            return new NativeBuffer(
                    null, memory.reinterpret(Arena.ofAuto(), _ -> Poison.spread(memory.address(), size)));
        }
        return new NativeBuffer(null, memory);
    }

    public long size() {
        return memory.byteSize();
    }

    /** Returns the address of the first byte. */
    public long address() {
        if (CheckedMode.ON) {
            verify();
        }
        return address;
    }

    private void verify() {
        if (!memory.scope().isAlive()) {
            throw new IllegalStateException("the buffer is closed");
        }
        Guards.verify(address);
    }

    /** Copies bytes into the buffer, and returns the buffer. */
    public NativeBuffer put(long offset, byte[] bytes) {
        MemorySegment.copy(bytes, 0, memory, ValueLayout.JAVA_BYTE, offset, bytes.length);
        return this;
    }

    /** Writes a number in little-endian order. */
    public void putInt(long offset, int value) {
        memory.set(INT, offset, value);
    }

    public int getInt(long offset) {
        return memory.get(INT, offset);
    }

    /** Returns a buffer of the first bytes, which takes this one's place: closing it frees all the memory. */
    public NativeBuffer prefix(long size) {
        MemorySegment first = memory.asSlice(0, size);
        if (CheckedMode.ON) {
            Guards.surround(address(), size);
        }
        return new NativeBuffer(arena, first);
    }

    /** Returns a view of the memory, for the JDK's channels. */
    public ByteBuffer asByteBuffer() {
        return memory.asByteBuffer();
    }

    public byte[] toArray() {
        return memory.toArray(ValueLayout.JAVA_BYTE);
    }

    public byte[] toArray(long offset, int length) {
        return memory.asSlice(offset, length).toArray(ValueLayout.JAVA_BYTE);
    }

    /** Frees a buffer that is {@link #confined} or {@link #shared}. */
    @Override
    public void close() {
        if (arena == null) {
            throw new UnsupportedOperationException("a permanent or automatic buffer cannot be closed");
        }
        try (arena) {
            if (CheckedMode.ON) {
                verify();
                Poison.spread(address, size());
            }
        }
    }
}
