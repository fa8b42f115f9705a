package dev.torc.acceptance.architecture.offender;

import dev.torc.memory.Memory;
import dev.torc.memory.NativeBuffer;
import java.lang.foreign.Arena;

/** Keeps addresses of memory that the garbage collector frees. Never run: the rules must find it. */
public final class AddressKeeper {
    private NativeBuffer kept = NativeBuffer.EMPTY;
    private long address;

    void dropArena() {
        address = Arena.ofAuto().allocate(8).address();
    }

    void dropBuffer() {
        address = NativeBuffer.automatic(8).address();
    }

    void keepBuffer() {
        kept = NativeBuffer.automatic(8);
        address = kept.address();
    }

    void write() {
        Memory.putLong(address, 1);
    }
}
