package dev.torc.commands.feature.combinations;

import dev.torc.memory.NativeBuffer;
import dev.torc.store.hashing.Identifiers;
import dev.torc.store.hashing.PlacementRules.Names;
import dev.torc.store.prefixes.NameParts;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixReader;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A set of key names.
 *
 * @param text one character for each byte
 */
public record NamePattern(Kind kind, String text) implements Comparable<NamePattern> {
    public enum Kind {
        PREFIX,
        /** Names that begin with an {@linkplain Identifiers identifier}. The text is empty. */
        IDENTIFIER,
        /**
         * Other names without a prefix, such as random tokens. The text is empty. Their rule covers all keys, but they
         * include no other pattern, so forgetting them leaves the rest of the record intact.
         */
        UNPREFIXED,
        KEY
    }

    /** A longer name is described by a prefix. */
    public static final int MAX_BYTES = 104;

    public static final NamePattern ALL = prefix("");
    public static final NamePattern IDENTIFIERS = new NamePattern(Kind.IDENTIFIER, "");
    public static final NamePattern UNPREFIXED = new NamePattern(Kind.UNPREFIXED, "");

    /** One digit after a word or after control characters numbers a few variants of a name, and is no identifier. */
    private static final Pattern VARIANT = Pattern.compile("((?<=[ -~])[\\x00-\\x1F]{1,2}|(?<=[g-zG-Z]))\\d\\z");

    private static final Pattern ESCAPE = Pattern.compile("\\\\x(\\p{XDigit}{2})");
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
        if (Identifiers.begin(name)) {
            return IDENTIFIERS;
        }
        String words = VARIANT.matcher(name).replaceFirst("");
        Prefix prefix = new PrefixReader().prefixOf(0, bytes(words));
        if (name.length() <= MAX_BYTES && !hasIdentifier(words)) {
            return key(name);
        }
        int length = Math.min(prefix.starts().getFirst().length, MAX_BYTES);
        return length == 0 ? UNPREFIXED : prefix(name.substring(0, length));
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

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Returns the patterns in order, without those that another one includes. */
    public static List<NamePattern> minimal(Collection<NamePattern> patterns) {
        TreeSet<NamePattern> kept = new TreeSet<>();
        for (NamePattern pattern : new TreeSet<>(patterns)) {
            if (kept.isEmpty()
                    || !kept.last().includes(pattern) && !kept.first().includes(pattern)) {
                kept.add(pattern);
            }
        }
        return List.copyOf(kept);
    }

    /** Whether every name of the other pattern matches this one. */
    public boolean includes(NamePattern other) {
        return switch (kind) {
            case PREFIX -> other.text.startsWith(text);
            case IDENTIFIER -> equals(other) || Identifiers.begin(other.text);
            case UNPREFIXED, KEY -> equals(other);
        };
    }

    public boolean overlaps(NamePattern other) {
        return reaches(other) || other.reaches(this);
    }

    private boolean reaches(NamePattern other) {
        return includes(other)
                || kind == Kind.UNPREFIXED
                || kind == Kind.IDENTIFIER && other.kind == Kind.PREFIX && Identifiers.mayBegin(other.text);
    }

    /** Returns the names of a placement rule for some patterns, of which none is {@link #UNPREFIXED}. */
    public static Names toNames(Collection<NamePattern> patterns) {
        return new Names(texts(patterns, Kind.PREFIX), texts(patterns, Kind.KEY), patterns.contains(IDENTIFIERS));
    }

    private static List<String> texts(Collection<NamePattern> patterns, Kind kind) {
        return patterns.stream()
                .filter(each -> each.kind == kind)
                .map(NamePattern::text)
                .toList();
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

    /** Returns the pattern as an option of {@code torc cluster placement}, quoted for a shell. */
    public String option() {
        if (kind == Kind.IDENTIFIER) {
            return "--identifiers";
        }
        boolean isAmbiguous = text.startsWith("-") || text.startsWith("@"); // an option, or an argument file
        String word = isAmbiguous
                ? "'\\x%02x".formatted((int) text.charAt(0))
                        + quote(text.substring(1)).substring(1)
                : quoted();
        return (kind == Kind.KEY ? "--key " : "--prefix ") + word;
    }

    private String quoted() {
        return SHELL_WORD.matcher(text).matches() ? text : quote(text);
    }

    /** Quotes a name for a shell, in printable ASCII. A shell cannot pass every byte, so {@link #unescape} decodes. */
    public static String quote(String text) {
        StringBuilder escaped = new StringBuilder();
        text.chars()
                .forEach(c -> escaped.append(
                        c < ' ' || c > '~' || c == '\'' || c == '\\' ? "\\x%02x".formatted(c) : Character.toString(c)));
        return "'" + escaped + "'";
    }

    /** Returns the name that a command-line argument stands for, with one character for each byte. */
    public static String unescape(String argument) {
        return ESCAPE.matcher(new String(argument.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1))
                .replaceAll(hex -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(hex.group(1), 16))));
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
            case UNPREFIXED -> "names without a prefix";
            case KEY -> text.isEmpty() ? "(scripts without KEYS)" : quoted();
        };
    }
}
