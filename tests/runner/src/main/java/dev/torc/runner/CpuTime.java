package dev.torc.runner;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;

/** The CPU time of a process tree. Only Linux also accounts for children that have exited. */
final class CpuTime {
    private static final int TICK_MS = 10;

    private CpuTime() {}

    static long ofTreeMs(ProcessHandle root) {
        return Stream.concat(Stream.of(root), root.descendants())
                .mapToLong(CpuTime::ofProcessMs)
                .sum();
    }

    private static long ofProcessMs(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            String[] afterName = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            // utime, stime, cutime and cstime in proc(5)
            return TICK_MS
                    * Arrays.stream(afterName, 11, 15)
                            .mapToLong(Long::parseLong)
                            .sum();
        } catch (IOException _) {
            return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis();
        }
    }
}
