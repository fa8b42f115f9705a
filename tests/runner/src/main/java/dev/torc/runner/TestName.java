package dev.torc.runner;

import static java.util.stream.Collectors.joining;

import java.util.Arrays;
import java.util.regex.Pattern;

/**
 * Tests named on the command line: {@code GlobTest}, {@code proxy.SimulationTest} or {@code GlobTest#star*+empty}. A
 * star matches any text, and a plus separates methods.
 */
record TestName(String text) {
    boolean matchesClass(String className) {
        return className.matches("(.*\\.)?" + regex(text.split("#", 2)[0]));
    }

    /** Returns a regular expression for the selected methods. */
    String methods() {
        String[] parts = text.split("#", 2);
        return parts.length == 1
                ? ".*"
                : Arrays.stream(parts[1].split("\\+", -1)).map(TestName::regex).collect(joining("|"));
    }

    private static String regex(String glob) {
        return Arrays.stream(glob.split("\\*", -1)).map(Pattern::quote).collect(joining(".*"));
    }
}
