package dev.torc.server;

import dev.torc.memory.MemoryRange;
import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** This process's CPU time and resident memory. Monitoring polls them, so each takes only a few system calls. */
final class ProcessUsage {
    private static final MemorySegment GETRUSAGE = NativeCall.function("getrusage");
    private static final MemorySegment CLOCK_GETTIME = NativeCall.function("clock_gettime");
    private static final int PAGE_BYTES =
            (int) NativeCall.callWithoutErrno(NativeCall.function("getpagesize"), 0, 0, 0, 0, 0);

    private static final int RUSAGE_BYTES = 144;
    private static final int TIME_BYTES = 16;
    private static final int STATM_BYTES = 64;

    /** The low bits of the IDs of Linux's CPU clocks for one thread. */
    private static final int TOTAL_CLOCK = 4;

    private static final int USER_CLOCK = 5;

    private final String loopName;
    private List<Integer> loopThreads = List.of();
    private long loopSystemMicros;

    /** @param loopName how the names of the event loops' threads begin */
    ProcessUsage(String loopName) {
        this.loopName = loopName;
    }

    static long residentBytes() {
        try (InputStream statm = new FileInputStream("/proc/self/statm")) {
            byte[] text = new byte[STATM_BYTES];
            String pages = new String(text, 0, statm.read(text), StandardCharsets.US_ASCII).split(" ", 3)[1];
            return Long.parseLong(pages) * PAGE_BYTES;
        } catch (IOException _) { // not Linux
            return Runtime.getRuntime().totalMemory();
        }
    }

    static long userMicros() {
        return usageMicros(0);
    }

    static long systemMicros() {
        return usageMicros(TIME_BYTES);
    }

    private static long usageMicros(int offset) {
        try (NativeBuffer usage = NativeBuffer.confined(RUSAGE_BYTES)) {
            NativeCall.callWithoutErrno(GETRUSAGE, 0, usage.address(), 0, 0, 0);
            return seconds(usage, offset) * 1_000_000 + usage.getInt(offset + Long.BYTES);
        }
    }

    /** Returns the time of the event loops in user mode, or 0 on other systems than Linux. */
    synchronized long loopUserMicros(int loops) {
        return loopMicros(loops, USER_CLOCK);
    }

    /** The two clocks may tick between their readings, but a counter must never fall. */
    synchronized long loopSystemMicros(int loops) {
        loopSystemMicros = Math.max(loopSystemMicros, loopMicros(loops, TOTAL_CLOCK) - loopMicros(loops, USER_CLOCK));
        return loopSystemMicros;
    }

    private long loopMicros(int loops, int clock) {
        if (loopThreads.size() < loops && Platform.HAS_LINUX_CALLS) {
            loopThreads = findLoopThreads();
        }
        long micros = 0;
        for (int thread : loopThreads) {
            try (NativeBuffer time = NativeBuffer.confined(TIME_BYTES)) {
                NativeCall.callWithoutErrno(CLOCK_GETTIME, ~thread << 3 | clock, time.address(), 0, 0, 0);
                micros += seconds(time, 0) * 1_000_000 + time.getInt(Long.BYTES) / 1_000;
            }
        }
        return micros;
    }

    private List<Integer> findLoopThreads() {
        List<Integer> found = new ArrayList<>();
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                if (Files.readString(thread.resolve("comm")).startsWith(loopName)) {
                    found.add(Integer.valueOf(thread.getFileName().toString()));
                }
            }
        } catch (IOException _) {
            // A thread has just ended. The next call looks again.
        }
        return found;
    }

    private static long seconds(NativeBuffer buffer, int offset) {
        return new MemoryRange().set(buffer).getLong(buffer.address() + offset);
    }
}
