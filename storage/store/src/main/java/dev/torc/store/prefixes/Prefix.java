package dev.torc.store.prefixes;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A key prefix in one database.
 *
 * @param text printable characters: the literal start of the names followed by a star, or one whole name
 * @param isSerialized whether the names begin with the header of a serialized Java string, which the text omits
 */
public record Prefix(int db, String text, boolean isSerialized) {
    /** The text of the prefix that includes all others. Its row is a database's remainder. */
    public static final String REMAINDER = "*";

    /** Django's version, if any, and a word between its separators. */
    private static final Pattern FIRST_WORD =
            Pattern.compile("(:\\d\\d?:)?[:_./{}-]*([\\p{L}\\p{M}\\p{N}]+[:_./{}-]*)?");

    public Prefix(int db, String text) {
        this(db, text, false);
    }

    /** Returns this prefix up to its first word, such as {@code shop:*} for {@code shop:cart:*}. */
    Prefix firstWord() {
        Matcher word = FIRST_WORD.matcher(text);
        int end = word.lookingAt() ? word.end() : 0;
        return new Prefix(db, end == text.length() ? text : text.substring(0, end) + "*");
    }

    public boolean isRemainder() {
        return text.equals(REMAINDER);
    }

    /** Whether the text is a whole name rather than the start of many. */
    public boolean isWholeName() {
        return !text.endsWith("*");
    }

    /** Returns the next shorter prefix. The remainder is its own parent. */
    Prefix parent() {
        String shorter = PrefixReader.shorten(text);
        return new Prefix(db, shorter, isSerialized && !shorter.equals(REMAINDER));
    }

    /** Returns the longest of some prefixes that includes this one, or else the remainder. */
    public Prefix within(Set<Prefix> rows) {
        return isRemainder() || rows.contains(this) ? this : parent().within(rows);
    }

    /** Returns the bytes with which the names begin. For serialized names, there are two with opposite length bytes. */
    public List<byte[]> starts() {
        byte[] start =
                text.substring(0, text.length() - (isWholeName() ? 0 : 1)).getBytes(StandardCharsets.UTF_8);
        return isSerialized
                ? Stream.of(0, -1)
                        .map(length -> NameParts.serialized(length, start))
                        .toList()
                : List.of(start);
    }
}
