package dev.torc.proxy.link;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.PageHeap;
import dev.torc.server.session.NetworkMemory;

/**
 * Memory that the connections of one event loop share: the read buffer, and the budget for bytes that are kept longer.
 */
public final class LoopMemory {
    /** Size of the read buffer in bytes. */
    public static final int READ_BYTES = 64 << 10;

    private final NativeBuffer read = NativeBuffer.permanent(READ_BYTES);
    private final NetworkMemory pool;

    public LoopMemory(PageHeap pages, NetworkMemory.Budget budget) {
        this.pool = new NetworkMemory(pages, budget);
    }

    /** Returns the read buffer. Its content is valid until the next connection of the loop has its turn. */
    public long readAddress() {
        return read.address();
    }

    public NetworkMemory pool() {
        return pool;
    }

    /** Returns how many bytes of the budget no loop uses. */
    public long free() {
        return pool.free();
    }
}
