package dev.torc.protocol.text;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits and quotes lines as redis-cli and redis.conf have them. Each character is one byte. Blanks separate words. In
 * double quotes, {@code \n \r \t \b \a \\ \" \xHH} stand for their bytes. In single quotes, only {@code \'} is an
 * escape.
 */
public final class QuotedWords {
    private static final String BLANKS = " \t\n\r\0";
    private static final String ESCAPED = "nrtba";
    private static final String ESCAPES = "\n\r\t\b\u0007";

    private QuotedWords() {}

    /** Returns the words of a line, or null if its quotes are unbalanced or a closing quote touches the next word. */
    public static @Nullable List<String> split(String line) {
        List<String> words = new ArrayList<>();
        int i = 0;
        while (true) {
            while (i < line.length() && isSpace(line.charAt(i))) {
                i++;
            }
            if (i == line.length() || line.charAt(i) == '\0') {
                return words;
            }
            StringBuilder word = new StringBuilder();
            i = word(line, i, word);
            if (i < 0) {
                return null;
            }
            words.add(word.toString());
        }
    }

    /** Appends the word that begins at {@code start}. Returns where it ends, or -1 if its quotes are unbalanced. */
    public static int word(CharSequence line, int start, StringBuilder word) {
        int i = start;
        while (i < line.length() && BLANKS.indexOf(line.charAt(i)) < 0) {
            char c = line.charAt(i++);
            if (c == '"' || c == '\'') {
                i = quoted(line, i, c, word);
                return i < 0 || i == line.length() || isSpace(line.charAt(i)) ? i : -1;
            }
            word.append(c);
        }
        return i;
    }

    /** Reads to the closing quote and returns the index behind it, or -1. */
    private static int quoted(CharSequence line, int start, char quote, StringBuilder word) {
        int i = start;
        while (i < line.length()) {
            char c = line.charAt(i++);
            if (c == quote) {
                return i;
            }
            boolean last = i == line.length();
            if (c != '\\' || last || (quote == '\'' && line.charAt(i) != '\'')) {
                word.append(c);
            } else if (quote == '"' && isHexEscape(line, i)) {
                word.append((char) Integer.parseInt(line, i + 1, i + 3, 16));
                i += 3;
            } else {
                int escape = quote == '"' ? ESCAPED.indexOf(line.charAt(i)) : -1;
                word.append(escape < 0 ? line.charAt(i) : ESCAPES.charAt(escape));
                i++;
            }
        }
        return -1;
    }

    private static boolean isHexEscape(CharSequence line, int i) {
        return line.charAt(i) == 'x'
                && i + 2 < line.length()
                && HexFormat.isHexDigit(line.charAt(i + 1))
                && HexFormat.isHexDigit(line.charAt(i + 2));
    }

    /** Returns a word in double quotes, as {@code sdscatrepr} writes it. {@link #split} gives the same word back. */
    public static String quote(String word) {
        StringBuilder quoted = new StringBuilder(word.length() + 2).append('"');
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            int escape = ESCAPES.indexOf(c);
            if (c == '\\' || c == '"') {
                quoted.append('\\').append(c);
            } else if (escape >= 0) {
                quoted.append('\\').append(ESCAPED.charAt(escape));
            } else if (c >= ' ' && c <= '~') {
                quoted.append(c);
            } else {
                quoted.append("\\x").append(HexFormat.of().toHexDigits((byte) c));
            }
        }
        return quoted.append('"').toString();
    }

    public static boolean isSpace(int c) {
        return c == ' ' || (c >= '\t' && c <= '\r');
    }
}
