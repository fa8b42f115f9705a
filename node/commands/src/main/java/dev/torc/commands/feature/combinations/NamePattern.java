package dev.torc.commands.feature.combinations;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.prefixes.NameParts;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A set of key names.
 *
 * @param text one character for each byte
 */
public record NamePattern(Kind kind, String text) implements Comparable<NamePattern> {
    public enum Kind {
        PREFIX,
        /** All names that begin with a digit or with {@link #DIGEST_BYTES} hexadecimal digits. The text is empty. */
        IDENTIFIER,
        KEY
    }

    /** A longer name is described by a prefix. */
    public static final int MAX_BYTES = 104;

    public static final int DIGEST_BYTES = 8;
    public static final NamePattern ALL = prefix("");
    public static final NamePattern IDENTIFIERS = new NamePattern(Kind.IDENTIFIER, "");

    /** One digit after a word or after control characters numbers a few variants of a name, and is no identifier. */
    private static final Pattern VARIANT = Pattern.compile("((?<=[ -~])[\\x00-\\x1F]{1,2}|(?<=[g-zG-Z]))\\d\\z");

    private static final Pattern SHELL_WORD = Pattern.compile("\\w[\\w.:/@%+-]*");
    private static final Comparator<NamePattern> ORDER =
            Comparator.comparing(NamePattern::text).thenComparing(NamePattern::kind);

    public static NamePattern prefix(String text) {
        return new NamePattern(Kind.PREFIX, text);
    }

    public static NamePattern key(String name) {
        return new NamePattern(Kind.KEY, name);
    }

    /**
     * Returns the pattern of a name and of all that differ from it only in identifiers.
     *
     * @param name may be cut off after {@link #MAX_BYTES} + 1 bytes
     */
    public static NamePattern of(String name) {
        if (beginsWithIdentifier(bytes(name), name.length())) {
            return IDENTIFIERS;
        }
        String words = VARIANT.matcher(name).replaceFirst("");
        Prefix prefix = new PrefixReader().prefixOf(0, bytes(words));
        if (name.length() <= MAX_BYTES && !hasIdentifier(words)) {
            return key(name);
        }
        return prefix(name.substring(0, Math.min(prefix.starts().getFirst().length, MAX_BYTES)));
    }

    private static boolean hasIdentifier(String name) {
        NameParts parts = new NameParts();
        try (NativeBuffer copy = NativeBuffer.copyOf(name)) {
            parts.begin(copy.address(), name.length());
        }
        while (parts.next()) {
            if (parts.type() != NameParts.Type.WORD) {
                return true;
            }
        }
        return false;
    }

    static boolean beginsWithIdentifier(byte[] name, int length) {
        int at = 0;
        while (at < Math.min(length, DIGEST_BYTES) && (isDigit(name[at]) || (name[at] >= 'a' && name[at] <= 'f'))) {
            at++;
        }
        return at == DIGEST_BYTES || (at > 0 && isDigit(name[0]));
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the patterns in order, without those that another one includes. */
    public static List<NamePattern> minimal(Collection<NamePattern> patterns) {
        TreeSet<NamePattern> kept = new TreeSet<>();
        for (NamePattern pattern : new TreeSet<>(patterns)) {
            if (kept.isEmpty() || !kept.last().includes(pattern)) {
                kept.add(pattern);
            }
        }
        return List.copyOf(kept);
    }

    /** Whether every name of the other pattern matches this one. */
    public boolean includes(NamePattern other) {
        return switch (kind) {
            case PREFIX -> other.text.startsWith(text);
            case IDENTIFIER -> equals(other) || beginsWithIdentifier(bytes(other.text), other.text.length());
            case KEY -> equals(other);
        };
    }

    public boolean overlaps(NamePattern other) {
        return includes(other) || other.includes(this);
    }

    /** Returns the pattern as one word of a command or reply, such as {@code prefix queue:}. */
    public String encoded() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + text;
    }

    /** @throws IllegalArgumentException if the word is not one that {@link #encoded} returns */
    public static NamePattern decode(String word) {
        int space = word.indexOf(' ');
        if (space < 0 || word.length() - space - 1 > MAX_BYTES) {
            throw new IllegalArgumentException("not a key pattern");
        }
        return new NamePattern(
                Kind.valueOf(word.substring(0, space).toUpperCase(Locale.ROOT)), word.substring(space + 1));
    }

    /** Returns a key or prefix as an option of {@code torc cluster placement}, quoted for a shell. */
    public String option() {
        return (kind == Kind.KEY ? "--key" : "--prefix") + (text.startsWith("-") ? "=" : " ") + quoted();
    }

    private String quoted() {
        if (SHELL_WORD.matcher(text).matches()) {
            return text;
        }
        StringBuilder escaped = new StringBuilder();
        text.chars()
                .forEach(c -> escaped.append(
                        c < ' ' || c > '~' || c == '\'' || c == '\\' ? "\\x%02x".formatted(c) : Character.toString(c)));
        return (escaped.length() == text.length() ? "'" : "$'") + escaped + "'";
    }

    @Override
    public int compareTo(NamePattern other) {
        return ORDER.compare(this, other);
    }

    /** Returns printable ASCII for people. */
    @Override
    public String toString() {
        return switch (kind) {
            case PREFIX -> text.isEmpty() ? "all keys" : quoted() + "*";
            case IDENTIFIER -> "names that begin with an identifier";
            case KEY -> text.isEmpty() ? "(scripts without KEYS)" : quoted();
        };
    }
}
