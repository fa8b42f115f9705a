package dev.torc.persistence;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;

/**
 * Times a part of a load, and the processor time of the one thread that hands out its work. More cores cannot make the
 * part shorter than that. Only this thread uses the object.
 */
final class LoadTime {
    private static final int CLOCK_THREAD_CPUTIME_ID = Platform.IS_MAC ? 16 : 3;

    private final long startNs = System.nanoTime();
    private final long threadStartNs = threadNs();

    /** The JDK's way to a thread's time would load its management classes, which slows each start. */
    private static long threadNs() {
        try (NativeBuffer time = NativeBuffer.confined(2 * Long.BYTES)) {
            NativeCall.callWithoutErrno(
                    NativeCall.function("clock_gettime"), CLOCK_THREAD_CPUTIME_ID, time.address(), 0, 0, 0);
            MemoryRange fields = new MemoryRange().set(time);
            long seconds = fields.getLong(time.address());
            return seconds * 1_000_000_000 + fields.getLong(time.address() + Long.BYTES);
        }
    }

    /** Returns a text like "2400 ms (serial: 60 ms)". */
    @Override
    public String toString() {
        return (System.nanoTime() - startNs) / 1_000_000 + " ms (serial: " + (threadNs() - threadStartNs) / 1_000_000
                + " ms)";
    }
}
