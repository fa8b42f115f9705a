package dev.torc.runner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Wall and CPU time per test class, stored as tab-separated text. */
final class Times {
    private static final String HEADER = "size\tmodule\tclass\twall seconds\tCPU seconds";

    // Assumed for a class that the table does not list.
    private static final long UNLISTED_QUICK_MS = 200;
    private static final long UNLISTED_LARGE_MS = 20_000;

    private record Time(double wallSeconds, double cpuSeconds) {}

    /** The key is a line's first three columns. */
    private final Map<String, Time> times = new TreeMap<>();

    static Times read(Path file) throws IOException {
        Times table = new Times();
        for (String line : Files.exists(file) ? Files.readAllLines(file) : List.<String>of()) {
            String[] cells = line.split("\t", -1);
            if (cells.length == 5 && !line.equals(HEADER)) {
                table.times.put(
                        String.join("\t", cells[0], cells[1], cells[2]),
                        new Time(Double.parseDouble(cells[3]), Double.parseDouble(cells[4])));
            }
        }
        return table;
    }

    long expectedMs(Size size, TestModule module, String className) throws IOException {
        if (size == Size.ALL) {
            return expectedMs(Size.QUICK, module, className) + expectedMs(Size.LARGE, module, className);
        }
        Time time = times.get(key(size, module, className));
        if (time != null) {
            return Math.round(time.wallSeconds * 1000);
        }
        return size == Size.LARGE && module.hasLargeTests(className) ? UNLISTED_LARGE_MS : UNLISTED_QUICK_MS;
    }

    /** Replaces the times of one size. */
    Times replace(Size size, List<Result> results) {
        times.keySet().removeIf(key -> key.startsWith(size + "\t"));
        for (Result result : results) {
            if (result.outcome().tests() > 0) {
                times.put(
                        key(size, result.job().module(), result.job().className()),
                        new Time(result.wallMs() / 1e3, result.cpuMs() / 1e3));
            }
        }
        return this;
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADER));
        times.forEach((key, time) ->
                lines.add(String.format(Locale.ROOT, "%s\t%.1f\t%.1f", key, time.wallSeconds, time.cpuSeconds)));
        Files.write(file, lines);
    }

    private static String key(Size size, TestModule module, String className) {
        return size + "\t" + module.name() + "\t" + className;
    }
}
