package dev.torc.terminal;

import java.util.stream.Collectors;

/** Escapes characters that a terminal would obey, so that a stored name or value cannot steer it. */
public final class VisibleText {
    private VisibleText() {}

    /** Whether this is a control character, one of Unicode's line breaks, or a change of the writing direction. */
    static boolean steers(int c) {
        return Character.isISOControl(c) || (c >= 0x2028 && c <= 0x202E) || (c >= 0x2066 && c <= 0x2069);
    }

    /** Returns a text on one line, with {@code \x1b} for an escape character. */
    public static String of(String text) {
        StringBuilder visible = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            if (steers(c) || Character.getType(c) == Character.SURROGATE) {
                visible.append((c <= 0xFF ? "\\x%02x" : "\\u%04x").formatted(c));
            } else {
                visible.appendCodePoint(c);
            }
        });
        return visible.toString();
    }

    /** Returns a text of which only the line ends are obeyed. */
    public static String ofLines(String text) {
        return text.lines().map(VisibleText::of).collect(Collectors.joining("\n"));
    }
}
