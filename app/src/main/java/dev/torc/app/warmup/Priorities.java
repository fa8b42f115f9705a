package dev.torc.app.warmup;

import dev.torc.memory.NativeBuffer;
import dev.torc.memory.NativeCall;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells Linux which threads come first. Other systems, and a Linux that refuses, schedule as they like. */
final class Priorities {
    private static final int OTHER = 0;
    private static final int BATCH = 3;
    private static final int ATTRIBUTE_BYTES = 48;

    private static final long SCHED_SETATTR =
            switch (System.getProperty("os.name") + " " + System.getProperty("os.arch")) {
                case "Linux amd64" -> 314;
                case "Linux aarch64" -> 274;
                default -> 0;
            };

    private Priorities() {}

    static void favourServing() {
        try (DirectoryStream<Path> threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
            for (Path thread : threads) {
                int id = Integer.parseInt(thread.getFileName().toString());
                String name = Files.readString(thread.resolve("comm"));
                if (name.startsWith("C2 ")) {
                    set(id, Integer.getInteger("c2policy", BATCH), Integer.getInteger("c2", 10), 0);
                } else if (name.startsWith("C1 ")) {
                    set(id, BATCH, Integer.getInteger("c1", 0), 0);
                } else if (name.startsWith("torc-save")) {
                    set(id, BATCH, Integer.getInteger("save", 0), 0);
                } else if (name.startsWith("torc-loop")) {
                    set(id, OTHER, 0, Integer.getInteger("slice", 100_000));
                }
            }
        } catch (IOException e) {
            // Not Linux.
        }
        set(0, BATCH, Integer.getInteger("stage", 10), 0);
    }

    private static void set(int thread, int policy, int nice, int sliceNs) {
        if (SCHED_SETATTR == 0) {
            return;
        }
        try (NativeBuffer attributes = NativeBuffer.confined(ATTRIBUTE_BYTES + 8)) {
            attributes.putInt(0, ATTRIBUTE_BYTES);
            attributes.putInt(4, policy);
            attributes.putInt(16, nice);
            attributes.putInt(24, sliceNs);
            MemorySegment errno = MemorySegment.ofAddress(attributes.address() + ATTRIBUTE_BYTES)
                    .reinterpret(4);
            NativeCall.call(
                    NativeCall.function("syscall"), errno, SCHED_SETATTR, thread, attributes.address(), 0, 0, 0);
        }
    }
}
