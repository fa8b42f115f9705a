package dev.torc.tier;

import dev.torc.memory.NativeBuffer;

/** Memory for one value that is read from a {@link ValueLog}. One thread at a time. */
public final class ReadBuffer implements AutoCloseable {
    private final NativeBuffer memory;

    /** @param valueMax maximum length of a value, see {@link ValueLog#valueMax} */
    public ReadBuffer(int valueMax) {
        // The value's first and last blocks also have bytes of its neighbours.
        memory = NativeBuffer.shared(Entry.size(valueMax) + 2L * Drive.BLOCK, Drive.BLOCK);
    }

    /** Returns the address of memory that has room for the longest value. */
    public long address() {
        return memory.address();
    }

    @Override
    public void close() {
        memory.close();
    }
}
