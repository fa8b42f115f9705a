package dev.torc.search.schema;

import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Converts the strings of search, which have one character for each byte. */
public final class Latin1 {
    private static final int QUOTED_MAX = 128;

    private Latin1() {}

    public static String of(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the UTF-8 bytes of a Java string. */
    public static String encode(String unicode) {
        return of(unicode.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the Java string that the bytes spell in UTF-8, or null if they are no UTF-8. */
    public static @Nullable String decode(String text) {
        String unicode = new String(bytes(text), StandardCharsets.UTF_8);
        return encode(unicode).equals(text) ? unicode : null;
    }

    /** Returns a text in lower case. In a text that is no UTF-8, only ASCII letters change. */
    public static String lowerCase(String text) {
        byte[] bytes = bytes(text);
        boolean isAscii = true;
        for (int i = 0; i < bytes.length; i++) {
            isAscii &= bytes[i] >= 0;
            if (bytes[i] >= 'A' && bytes[i] <= 'Z') {
                bytes[i] = (byte) (bytes[i] - 'A' + 'a');
            }
        }
        String unicode = isAscii ? null : decode(text);
        if (unicode == null) {
            return of(bytes);
        }
        // Letter by letter, so that a word's prefix in lower case is a prefix of the word in lower case.
        StringBuilder lower = new StringBuilder(unicode.length());
        unicode.codePoints().forEach(letter -> lower.appendCodePoint(lowerCase(letter)));
        return encode(lower.toString());
    }

    private static int lowerCase(int letter) {
        return letter == 'ς' ? 'σ' : Character.toLowerCase(letter);
    }

    /** Returns a client's word as an error may repeat it: short, and on one line. */
    public static String quoted(String word) {
        return word.substring(0, Math.min(word.length(), QUOTED_MAX))
                .replace('\r', ' ')
                .replace('\n', ' ');
    }
}
