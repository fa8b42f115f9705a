package dev.torc.replay.trace;

import dev.torc.replay.workload.TraceRequest;
import dev.torc.text.Plural;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a trace in columns, with one request on each line, as libCacheSim and spreadsheets write it. The first line
 * determines the delimiter, and may name the columns.
 */
final class CsvLines implements LineParser {
    private static final List<Character> DELIMITERS = List.of(',', '\t', ';', '|');
    private static final char QUOTE = '"';

    private final CsvColumns columns;
    private final char delimiter;
    private final boolean hasHeader;

    /**
     * @param wanted null to take the columns that the header names, or else the usual ones
     * @throws IllegalArgumentException if the first line does not tell which column is the key
     */
    CsvLines(@Nullable CsvColumns wanted, String firstLine) {
        delimiter = delimiter(firstLine);
        List<String> first = split(firstLine, delimiter);
        hasHeader = first.stream().noneMatch(Fields::isNumber);
        if (wanted != null) {
            columns = wanted;
        } else if (hasHeader) {
            columns = CsvColumns.named(first);
        } else {
            columns = CsvColumns.parse(CsvColumns.DEFAULT);
            if (!first.getFirst().matches("[0-9.]*")) {
                throw new IllegalArgumentException("'" + first.getFirst()
                        + "' in the first column (expected: time, key, size; or --columns key=N,size=N)");
            }
        }
    }

    /** Returns the most frequent delimiter of a line, or a blank if it has none. */
    private static char delimiter(String line) {
        char most = Collections.max(DELIMITERS, Comparator.comparingLong(candidate -> count(line, candidate)));
        return count(line, most) == 0 ? ' ' : most;
    }

    private static long count(String line, char wanted) {
        boolean isQuoted = false;
        long count = 0;
        for (int i = 0; i < line.length(); i++) {
            isQuoted ^= line.charAt(i) == QUOTE;
            count += !isQuoted && line.charAt(i) == wanted ? 1 : 0;
        }
        return count;
    }

    /** Whether a trace's first line has columns: a delimiter, or names separated by blanks. */
    static boolean match(String line) {
        return delimiter(line) != ' '
                || split(line, ' ').stream().anyMatch(name -> name.equalsIgnoreCase("key"))
                        && split(line, ' ').size() > 1;
    }

    /** Splits a line. A column in double quotes may contain delimiters, and quotes if they are doubled. */
    static List<String> split(String line, char delimiter) {
        List<String> fields = new ArrayList<>();
        StringBuilder quoted = new StringBuilder();
        int at = 0;
        while (true) {
            while (at < line.length() && line.charAt(at) == ' ') {
                at++;
            }
            int end;
            if (at < line.length() && line.charAt(at) == QUOTE) {
                quoted.setLength(0);
                at++;
                while (at < line.length() && (line.charAt(at) != QUOTE || line.startsWith("\"\"", at))) {
                    at += line.charAt(at) == QUOTE ? 1 : 0;
                    quoted.append(line.charAt(at++));
                }
                end = line.indexOf(delimiter, at);
                fields.add(quoted.toString());
            } else {
                end = line.indexOf(delimiter, at);
                fields.add(line.substring(at, end < 0 ? line.length() : end).strip());
            }
            if (end < 0) {
                return fields;
            }
            at = end + 1;
        }
    }

    /** Whether the first line names the columns. Such a line has no number. */
    @Override
    public boolean isHeader(String firstLine) {
        return hasHeader;
    }

    @Override
    public TraceRequest parse(String line) {
        List<String> fields = split(line, delimiter);
        return TraceRequest.fetch(
                Fields.key(field(fields, "key", columns.key())),
                columns.size() == 0 ? 0 : Fields.size(field(fields, "size", columns.size())),
                columns.ttl() == 0 ? 0 : Fields.ttlSeconds(field(fields, "ttl", columns.ttl())));
    }

    private static String field(List<String> fields, String name, int column) {
        if (column > fields.size()) {
            throw new IllegalArgumentException(Plural.of(fields.size(), "column") + " (expected: " + name
                    + " in column " + column + "; see --columns)");
        }
        return fields.get(column - 1);
    }
}
