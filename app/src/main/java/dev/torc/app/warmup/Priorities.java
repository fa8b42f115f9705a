package dev.torc.app.warmup;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import dev.torc.memory.Platform;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Gives event loops a higher Linux scheduling priority than the compilers and the warm-up. It is best effort.
 *
 * <p>No thread is low enough to starve, because a saturated server needs its compiler most, and a safepoint waits for
 * every Java thread.
 */
public final class Priorities {
    /** The usual policy. */
    private static final int SCHED_OTHER = 0;

    /** The policy of threads that do not take the core from another when they wake up. */
    private static final int SCHED_BATCH = 3;

    /** A thread with this value gets a tenth of a core beside a usual one. */
    private static final int LOW_NICE = 10;

    /**
     * A compiler with this value gets a quarter of a core. If it loses the core while it replaces a method's code,
     * callers of that method spin until it is back. That takes up to three ticks of the scheduler at this rank, and
     * nine at {@link #LOW_NICE}.
     */
    private static final int COMPILER_NICE = 5;

    /** The shortest time slice. From Linux 6.12 on, a thread that wakes up displaces one with a longer slice. */
    private static final int SHORT_SLICE_NS = 100_000;

    /** A thread of low rank waits for the core in proportion to its slice. An event loop's must still be shorter. */
    private static final int COMPILER_SLICE_NS = 2 * SHORT_SLICE_NS;

    /** Threads that clients wait for. The one that follows a primary may start later, and inherits its rank then. */
    private static final List<String> SERVING =
            List.of("torc-loop", "torc-replicat", "torc-primary", "torc-cluster", "coordination");

    private static final int THIS_THREAD = 0;

    /** Size of {@code struct sched_attr}, and the offsets of its fields. */
    private static final int ATTRIBUTE_BYTES = 48;

    private static final int POLICY = 4;
    private static final int NICE = 16;
    private static final int SLICE = 24;

    /** Number of the system call, or 0. Most C libraries have no function for it. */
    private static final long SCHED_SETATTR =
            !Platform.HAS_LINUX_CALLS ? 0 : Platform.IS_X86_64 ? 314 : Platform.IS_ARM_64 ? 274 : 0;

    private Priorities() {}

    /** Ranks the threads that run now. The calling thread, and all that it starts later, give way too. */
    static void favourServing() {
        rank(0);
    }

    /**
     * Ranks the threads of a manager, for which clients wait in a failover. It has no hot code, so both compilers give
     * way to the calling thread and to all that it starts later.
     */
    public static void favourDeciding() {
        rank(COMPILER_NICE, SCHED_OTHER, 0, SHORT_SLICE_NS);
    }

    /**
     * Lets the calling thread leave the core to an event loop that wakes up. A background thread also gets no more of a
     * busy core than a compiler, but no less: it holds locks that searches wait for.
     */
    public static void giveWay(boolean isBackground) {
        try {
            if (SCHED_SETATTR != 0) {
                set(THIS_THREAD, SCHED_BATCH, nice(Path.of("/proc/self/stat")) + (isBackground ? COMPILER_NICE : 0), 0);
            }
        } catch (IOException e) {
            // There is no /proc.
        }
    }

    /** Lowers the first compiler too. A warm server has only code left for it that runs seldom. */
    static void lowerFirstCompiler() {
        rank(COMPILER_NICE);
    }

    /** @param firstCompiler its nice value above that of the process */
    private static void rank(int firstCompiler) {
        rank(firstCompiler, SCHED_BATCH, LOW_NICE, 0);
    }

    /** Also gives the calling thread a policy, a nice value above that of the process, and a slice. */
    private static void rank(int firstCompiler, int policy, int nice, int sliceNs) {
        if (SCHED_SETATTR == 0) {
            return;
        }
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            int usual = nice(Path.of("/proc/self/stat"));
            set(THIS_THREAD, policy, usual + nice, sliceNs);
            for (Path thread : threads) {
                int id = Integer.parseInt(thread.getFileName().toString());
                String name = name(thread);
                if (name.startsWith("C1 ")) {
                    set(id, SCHED_BATCH, usual + firstCompiler, COMPILER_SLICE_NS);
                } else if (name.startsWith("C2 ")) {
                    set(id, SCHED_BATCH, usual + COMPILER_NICE, COMPILER_SLICE_NS);
                } else if (name.startsWith("torc-save") || name.startsWith("torc-memory")) {
                    set(id, SCHED_BATCH, usual, 0);
                } else if (SERVING.stream().anyMatch(name::startsWith)) {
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
        try (NativeBuffer attributes = NativeBuffer.confined(ATTRIBUTE_BYTES)) {
            attributes.putInt(0, ATTRIBUTE_BYTES);
            attributes.putInt(POLICY, policy);
            attributes.putInt(NICE, Math.min(nice, 19));
            attributes.putInt(SLICE, sliceNs);
            NativeCall.callWithoutErrno(
                    NativeCall.function("syscall"), SCHED_SETATTR, thread, attributes.address(), 0, 0);
        }
    }
}
