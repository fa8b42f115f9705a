package dev.torc.acceptance.partitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What a run has played and checked, and how long service took to return. Prints tables in Markdown. */
class Figures {
    private final Map<String, List<Long>> returns = new TreeMap<>();
    private final Map<String, Long> counts = new TreeMap<>();

    /** Counts a fault, with the time from its end until service had returned. */
    final void returned(Object fault, long ns) {
        returns.computeIfAbsent(fault.toString(), _ -> new ArrayList<>()).add(ns);
    }

    final void count(String what) {
        count(what, 1);
    }

    final void count(String what, long times) {
        counts.merge(what, times, Long::sum);
    }

    /** @param service what has returned, as the head of a column */
    final String tables(String service) {
        StringBuilder text = new StringBuilder(head("fault", "times", service + ", median", "longest"));
        returns.forEach((fault, times) -> {
            List<Long> sorted = times.stream().sorted().toList();
            text.append(row(
                    fault, sorted.size(), Time.seconds(sorted.get(sorted.size() / 2)), Time.seconds(sorted.getLast())));
        });
        text.append('\n').append(head("checked", "number"));
        counts.forEach((what, count) -> text.append(row(what, count)));
        return text.toString();
    }

    static String head(String... columns) {
        return row((Object[]) columns) + "|---".repeat(columns.length) + "|\n";
    }

    static String row(Object... cells) {
        StringBuilder row = new StringBuilder();
        for (Object cell : cells) {
            row.append(String.format(Locale.ROOT, cell instanceof Number ? "| %,d " : "| %s ", cell));
        }
        return row + "|\n";
    }
}
