package dev.torc.replay.trace;

import dev.torc.terminal.UsageException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The meaning of a CSV trace's columns, counted from 1. 0 stands for a missing column. */
public record CsvColumns(int key, int size, int ttl) {
    /** libCacheSim's usual order: time, key, size. */
    public static final String DEFAULT = "key=2,size=3";

    private static final int MAX_COLUMN = 1000;

    /**
     * Headers of the key column, the most reliable first. Headers are compared in lower case, by their letters and
     * digits alone.
     */
    private static final List<String> KEYS = List.of("key", "cachekey", "object", "objectid", "objid", "obj", "id");

    private static final List<String> SIZES =
            List.of("size", "valuesize", "objectsize", "objsize", "bytes", "sizebytes", "valuebytes");
    private static final List<String> TTLS = List.of("ttl", "ttlseconds", "ttls", "timetolive");

    /**
     * Finds the columns by the names in a header.
     *
     * @throws IllegalArgumentException if no column, or more than one, can be the key, the size or the time to live
     */
    static CsvColumns named(List<String> header) {
        List<String> names = header.stream()
                .map(name -> name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", ""))
                .toList();
        int key = column(names, KEYS, header);
        if (key == 0) {
            throw ambiguous(header, "a column 'key'");
        }
        return new CsvColumns(key, column(names, SIZES, header), column(names, TTLS, header));
    }

    private static int column(List<String> names, List<String> wanted, List<String> header) {
        for (String name : wanted) {
            int first = names.indexOf(name);
            if (names.lastIndexOf(name) != first) {
                throw ambiguous(header, "one column '" + name + "'");
            }
            if (first >= 0) {
                return first + 1;
            }
        }
        return 0;
    }

    private static IllegalArgumentException ambiguous(List<String> header, String expected) {
        return new IllegalArgumentException("a header with the names " + String.join(", ", header) + " (expected: "
                + expected + "; --columns key=N,size=N says which it is)");
    }

    /**
     * Parses {@code key=2,size=3,ttl=5}. Only the key is required.
     *
     * @throws UsageException if the text is wrong; the message has it and the rule
     */
    public static CsvColumns parse(String text) {
        Map<String, Integer> columns = new HashMap<>();
        for (String item : text.split(",", -1)) {
            String[] parts = item.strip().split("=", -1);
            int column = parts.length == 2 && parts[1].matches("[1-9][0-9]{0,3}") ? Integer.parseInt(parts[1]) : 0;
            if (column == 0 || column > MAX_COLUMN || !parts[0].matches("key|size|ttl")) {
                throw wrong(text);
            }
            columns.put(parts[0], column);
        }
        if (!columns.containsKey("key")) {
            throw wrong(text);
        }
        return new CsvColumns(columns.get("key"), columns.getOrDefault("size", 0), columns.getOrDefault("ttl", 0));
    }

    private static UsageException wrong(String text) {
        return new UsageException(
                "columns '" + text + "' (expected: key=N[,size=N][,ttl=N], each from 1 to " + MAX_COLUMN + ")");
    }
}
