package dev.torc.follow.rules;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.text.Digests;
import java.util.HexFormat;
import java.util.Locale;

/** What a template can do to a value, as in {@code {email|lower|md5}}. */
public enum Filter {
    LOWER(0),
    UPPER(0),
    MD5(32),
    SHA1(40);

    private final int digits;

    Filter(int digits) {
        this.digits = digits;
    }

    /** Returns the length of a digest in hexadecimal digits, or 0 if the filter takes no digest. */
    int digits() {
        return digits;
    }

    String apply(String text) {
        return switch (this) {
            case LOWER -> text.toLowerCase(Locale.ROOT);
            case UPPER -> text.toUpperCase(Locale.ROOT);
            case MD5 -> digest("MD5", text);
            case SHA1 -> digest("SHA-1", text);
        };
    }

    private static String digest(String algorithm, String text) {
        return HexFormat.of().formatHex(Digests.named(algorithm).digest(text.getBytes(UTF_8)));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
