package dev.torc.app.warmup;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tells Linux that event loops come before compilers and rehearsals. Other systems, and a Linux that refuses, schedule
 * as they like.
 *
 * <p>No thread is put so low that it can starve. A saturated server needs its compiler most, and a pause of the JVM
 * waits for all threads that run Java.
 */
final class Priorities {
    /** The usual policy. */
    private static final int SCHED_OTHER = 0;

    /** The policy of threads that do not take the core from another when they wake up. */
    private static final int SCHED_BATCH = 3;

    /** A thread with this value gets a tenth of a core beside a usual one. */
    private static final int LOW_NICE = 10;

    /** The shortest time slice. From Linux 6.12 on, a thread that wakes up displaces one with a longer slice. */
    private static final int SHORT_SLICE_NS = 100_000;

    private static final int THIS_THREAD = 0;

    /** Size of {@code struct sched_attr}, and the offsets of its fields. */
    private static final int ATTRIBUTE_BYTES = 48;

    private static final int POLICY = 4;
    private static final int NICE = 16;
    private static final int SLICE = 24;

    /** Number of the system call, or 0. Most C libraries have no function for it. */
    private static final long SCHED_SETATTR =
            switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
                case "Linux amd64" -> 314;
                case "Linux aarch64" -> 274;
                default -> 0;
            };

    private Priorities() {}

    /** Ranks the threads that run now. The calling thread, and all that it starts later, give way too. */
    static void favourServing() {
        if (SCHED_SETATTR == 0) {
            return;
        }
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            int usual = nice(Path.of("/proc/self/stat"));
            int low = Math.min(usual + LOW_NICE, 19);
            set(THIS_THREAD, SCHED_BATCH, low, 0);
            for (Path thread : threads) {
                int id = Integer.parseInt(thread.getFileName().toString());
                String name = name(thread);
                if (name.startsWith("C2 ")) {
                    set(id, SCHED_BATCH, low, 0);
                } else if (name.startsWith("C1 ") || name.startsWith("torc-save")) {
                    set(id, SCHED_BATCH, usual, 0);
                } else if (name.startsWith("torc-loop") || name.startsWith("torc-tls")) {
                    set(id, SCHED_OTHER, usual, SHORT_SLICE_NS);
                }
            }
        } catch (IOException e) {
            // There is no /proc.
        }
    }

    /** Returns the nice value in a {@code stat} file: the 17th field behind the name, which may have blanks. */
    private static int nice(Path stat) throws IOException {
        String text = Files.readString(stat);
        return Integer.parseInt(text.substring(text.lastIndexOf(')') + 2).split(" ", -1)[16]);
    }

    private static String name(Path thread) {
        try {
            return Files.readString(thread.resolve("comm"));
        } catch (IOException ended) {
            return "";
        }
    }

    /** @param sliceNs 0 for the system's default */
    private static void set(int thread, int policy, int nice, int sliceNs) {
        try (NativeBuffer attributes = NativeBuffer.confined(ATTRIBUTE_BYTES + Integer.BYTES)) {
            attributes.putInt(0, ATTRIBUTE_BYTES);
            attributes.putInt(POLICY, policy);
            attributes.putInt(NICE, nice);
            attributes.putInt(SLICE, sliceNs);
            long address = attributes.address();
            MemorySegment errno =
                    MemorySegment.ofAddress(address + ATTRIBUTE_BYTES).reinterpret(Integer.BYTES);
            NativeCall.call(NativeCall.function("syscall"), errno, SCHED_SETATTR, thread, address, 0, 0, 0);
        }
    }
}
