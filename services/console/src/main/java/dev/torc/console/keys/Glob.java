package dev.torc.console.keys;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/** Patterns as KEYS, SCAN and INVALIDATE MATCH have them. */
final class Glob {
    private Glob() {}

    /** Returns a pattern's part that matches exactly this text. */
    private static String quoted(String text) {
        return text.replaceAll("([\\\\*?\\[\\]])", "\\\\$1");
    }

    static byte[] startingWith(byte[] prefix) {
        return (quoted(new String(prefix, ISO_8859_1)) + "*").getBytes(ISO_8859_1);
    }
}
