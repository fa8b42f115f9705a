package dev.torc.server;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;

/**
 * How much memory this process may use: the machine's, or less in a container or control group with a limit. Reads
 * Linux's files, because asking the JVM would make each start longer; elsewhere it asks the JVM.
 */
public final class MachineMemory {
    private MachineMemory() {}

    /** Returns the bytes, or 0 if they are unknown. */
    public static long bytes() {
        long bytes = bytes(Path.of("/"));
        return bytes > 0 ? bytes : askJvm();
    }

    static long askJvm() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof com.sun.management.OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : 0;
    }

    /** @param root the directory of {@code proc} and {@code sys} */
    static long bytes(Path root) {
        long least = new ControlGroups(root).memoryBytes();
        for (String line : ControlGroups.lines(root.resolve("proc/meminfo"))) {
            if (line.startsWith("MemTotal:")) {
                long kilobytes = ControlGroups.number(line.replaceAll("[^0-9]", ""));
                least = Math.min(least, kilobytes / 4 * 4096); // whole pages
            }
        }
        return least == Long.MAX_VALUE ? 0 : least;
    }
}
