package dev.torc.server;

import static java.lang.foreign.ValueLayout.JAVA_LONG;

import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;

/**
 * A clock that includes the time the machine sleeps, which {@link System#nanoTime} need not do. Linux has
 * CLOCK_BOOTTIME, which nobody can set; elsewhere it is the wall clock.
 */
final class BootTimeClock {
    private static final int CLOCK_BOOTTIME = 7;
    private static final MemorySegment CLOCK_GETTIME =
            Platform.HAS_LINUX_CALLS ? NativeCall.functionIfPresent("clock_gettime") : MemorySegment.NULL;

    /** Memory for the result: seconds and nanoseconds. */
    private static final ThreadLocal<MemorySegment> RESULT =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(2 * 8, 8));

    private static final boolean EXISTS = CLOCK_GETTIME.address() != 0 && read(RESULT.get());

    private BootTimeClock() {}

    /** Returns milliseconds since an unspecified moment. */
    static long millis() {
        if (!EXISTS) {
            return System.currentTimeMillis();
        }
        MemorySegment result = RESULT.get();
        read(result);
        return result.get(JAVA_LONG, 0) * 1_000 + result.get(JAVA_LONG, 8) / 1_000_000;
    }

    private static boolean read(MemorySegment result) {
        return (int) NativeCall.callWithoutErrno(CLOCK_GETTIME, CLOCK_BOOTTIME, result.address(), 0, 0, 0) == 0;
    }
}
