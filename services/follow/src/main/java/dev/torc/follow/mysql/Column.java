package dev.torc.follow.mysql;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A column, as the catalog describes it.
 *
 * @param type such as {@code int}
 * @param fullType such as {@code int(10) unsigned}
 * @param charset empty, like the collation, unless the column has text
 */
record Column(String type, String fullType, String charset, String collation, boolean isInPrimaryKey) {
    /** MySQL's character sets that Java has too. */
    private static final Map<String, String> CHARSETS = Map.ofEntries(
            Map.entry("utf8mb4", "UTF-8"),
            Map.entry("utf8mb3", "UTF-8"),
            Map.entry("utf8", "UTF-8"),
            Map.entry("ucs2", "UTF-16BE"),
            Map.entry("utf16", "UTF-16BE"),
            Map.entry("utf16le", "UTF-16LE"),
            Map.entry("utf32", "UTF-32BE"),
            Map.entry("latin1", "windows-1252"),
            Map.entry("latin2", "ISO-8859-2"),
            Map.entry("latin5", "ISO-8859-9"),
            Map.entry("latin7", "ISO-8859-13"),
            Map.entry("cp1250", "windows-1250"),
            Map.entry("cp1251", "windows-1251"),
            Map.entry("cp1257", "windows-1257"),
            Map.entry("koi8r", "KOI8-R"),
            Map.entry("gbk", "GBK"),
            Map.entry("euckr", "EUC-KR"),
            Map.entry("cp932", "windows-31j"));

    private static final Pattern WITHOUT_TEXT = Pattern.compile("vector|geom.*|.*(point|linestring|polygon)|json");

    /** Whether the type's values have one text, from which a key can be made. */
    boolean hasText() {
        return !WITHOUT_TEXT.matcher(type).matches();
    }

    boolean isUnsigned() {
        return fullType.contains("unsigned");
    }

    /** BOOLEAN is another name of this type. */
    boolean isBoolean() {
        return fullType.startsWith("tinyint(1)") || fullType.equals("bit(1)");
    }

    boolean ignoresCase() {
        return collation.endsWith("_ci") && !type.equals("enum") && !type.equals("set");
    }

    /** Whether equal values have the same text, also in a column that refers to this one. */
    boolean hasOneSpelling() {
        return type.matches("(tiny|small|medium|big)?int|uuid");
    }

    /** Returns another text that applications write for a value, or the same. */
    String otherSpelling(String text) {
        if (isBoolean()) {
            return String.valueOf(!text.equals("0"));
        }
        return ignoresCase() ? text.toLowerCase(Locale.ROOT) : text;
    }

    /** Returns the text of a string's bytes, or null if it is not known. Binary strings become hexadecimal. */
    @Nullable String decoded(byte[] bytes) {
        if (charset.isEmpty() || charset.equals("binary")) {
            return HexFormat.of().formatHex(bytes);
        }
        String known = CHARSETS.get(charset);
        if (charset.equals("swe7")) {
            return null; // the only set of single bytes that differs from ASCII below 128
        }
        try {
            return Charset.forName(known != null && Charset.isSupported(known) ? known : "US-ASCII")
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException _) {
            return null;
        }
    }
}
