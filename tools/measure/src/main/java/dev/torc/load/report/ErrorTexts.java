package dev.torc.load.report;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Counts the error replies of a run by their text. */
public final class ErrorTexts {
    /** Most texts that are kept apart. Servers put numbers into errors, so their texts are unlimited. */
    private static final int MAX_TEXTS = 20;

    private static final String OTHERS = "(other errors)";

    private final Map<String, Long> counts = new TreeMap<>();

    public void add(String text) {
        add(text, 1);
    }

    public void add(ErrorTexts other) {
        other.counts.forEach(this::add);
    }

    private void add(String text, long count) {
        int told = counts.size() - (counts.containsKey(OTHERS) ? 1 : 0);
        boolean kept = counts.containsKey(text) || told < MAX_TEXTS;
        counts.merge(kept ? text : OTHERS, count, Long::sum);
    }

    /** Returns the number of errors by text, in alphabetical order. */
    public Map<String, Long> counts() {
        return Collections.unmodifiableMap(counts);
    }

    /** Returns a line for each text, or an empty string. */
    public String text() {
        StringBuilder lines = new StringBuilder();
        counts.forEach((text, count) -> lines.append(String.format("%,d × error: %s%n", count, text)));
        return lines.toString();
    }
}
