package dev.torc.terminal;

import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Escapes characters that a terminal would obey, so that a stored name or value cannot steer it. */
public final class VisibleText {
    /** Control characters, line breaks of Unicode, changes of the writing direction, and halves of characters. */
    static final String STEERING = "\\p{Cc}\\p{Cs}\\u2028-\\u202E\\u2066-\\u2069";

    private static final Pattern ESCAPED = Pattern.compile("[" + STEERING + "]");

    private VisibleText() {}

    /** Returns a text on one line, with {@code \x1b} for an escape character. */
    public static String of(String text) {
        return ESCAPED.matcher(text).replaceAll(found -> {
            int c = found.group().charAt(0);
            return (c <= 0xFF ? "\\\\x%02x" : "\\\\u%04x").formatted(c);
        });
    }

    /** Returns a text of which only the line ends are obeyed. */
    public static String ofLines(String text) {
        return text.lines().map(VisibleText::of).collect(Collectors.joining("\n"));
    }
}
