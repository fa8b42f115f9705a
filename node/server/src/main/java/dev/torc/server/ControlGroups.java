package dev.torc.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The limits that a container or a service manager sets for this process, from the files of Linux. */
public final class ControlGroups {
    private static final String TOP = "sys/fs/cgroup";

    private final Path root;

    /** @param root the directory of {@code proc} and {@code sys} */
    public ControlGroups(Path root) {
        this.root = root;
    }

    /** Returns the limit of memory, or {@link Long#MAX_VALUE}. */
    long memoryBytes() {
        long least = Long.MAX_VALUE;
        for (Path group : groups("memory")) {
            least = Math.min(least, number(word(group.resolve("memory.max"), 0)));
            least = Math.min(least, number(word(group.resolve("memory.limit_in_bytes"), 0)));
        }
        return least;
    }

    /** Returns how many cores' time the process may use before all its threads are held up, or infinity. */
    public double cores() {
        double least = Double.POSITIVE_INFINITY;
        for (Path group : groups("cpu")) {
            Path both = group.resolve("cpu.max");
            least = Math.min(least, share(word(both, 0), word(both, 1)));
            least = Math.min(
                    least,
                    share(word(group.resolve("cpu.cfs_quota_us"), 0), word(group.resolve("cpu.cfs_period_us"), 0)));
        }
        return least;
    }

    private static double share(String quota, String period) {
        long micros = number(quota);
        return micros <= 0 || micros == Long.MAX_VALUE ? Double.POSITIVE_INFINITY : (double) micros / number(period);
    }

    /**
     * Returns the folders of the process's groups, of version 1 and 2, and of their parents. Some may be missing: a
     * container may see its own group at the top, with a path that only its host has.
     */
    private List<Path> groups(String controller) {
        List<Path> groups = new ArrayList<>();
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            String[] parts = line.split(":", 3); // number, controllers, path
            if (parts.length == 3
                    && (parts[1].isEmpty() || List.of(parts[1].split(",")).contains(controller))) {
                Path top = root.resolve(TOP).resolve(parts[1].isEmpty() ? "" : controller);
                for (Path group = Path.of(parts[2]); group != null; group = group.getParent()) {
                    groups.add(top.resolve("." + group));
                }
            }
        }
        return groups;
    }

    /** Returns a word of a file's first line, or an empty string. */
    private static String word(Path file, int index) {
        List<String> lines = lines(file);
        String[] words = lines.isEmpty() ? new String[0] : lines.getFirst().split(" ", -1);
        return index < words.length ? words[index] : "";
    }

    /** Parses a limit. {@code max} and numbers too large for a long mean that there is none. */
    static long number(String text) {
        try {
            return Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            return Long.MAX_VALUE;
        }
    }

    /** Returns the lines of a file of the kernel; none if it cannot be read. */
    static List<String> lines(Path file) {
        try {
            return Files.isReadable(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            return List.of();
        }
    }
}
