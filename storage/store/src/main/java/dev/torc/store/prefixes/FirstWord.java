package dev.torc.store.prefixes;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Cuts a name after its first word, for readers who must not see identifiers. It is stricter than {@link PrefixReader},
 * which accepts a token as a namespace: a word with digits, or a long one, must be pronounceable.
 */
final class FirstWord {
    private static final int MAX_LENGTH = 32;
    private static final String SEPARATOR = "[:_./{}-]";
    private static final Pattern DJANGO_VERSION = Pattern.compile("(:\\d\\d?:)?");
    private static final Pattern LETTERS =
            Pattern.compile(SEPARATOR + "*\\p{L}{1,20}(\\d{0,2}" + SEPARATOR + "+|\\*?$)");
    private static final Pattern NAMESPACE =
            Pattern.compile(SEPARATOR + "*(\\p{Alnum}{3," + MAX_LENGTH + "})" + SEPARATOR + "+");

    /** Such as {@code 2fa} or {@code i18n}, which is too short to identify anyone. */
    private static final Pattern NUMERONYM = Pattern.compile("(?=.{3,4}$)[a-z]?\\d{1,2}[a-z]+");

    private static final Pattern HEX = Pattern.compile("\\p{XDigit}{4,}");
    private static final Pattern CAMEL_CASE = Pattern.compile("[A-Z]{0,2}[a-z]{1,20}([A-Z][a-z]{2,20}|By|Id)*");

    /** Matches a word without vowels, or with consonants that no English word begins with or has in a row. */
    private static final Pattern UNPRONOUNCEABLE = Pattern.compile(
            "^[^aeiouy]*$|^.$|"
                    + "[^aeiouy]{4}|^(?![cpstw]h|[bcfgps]l|[bcdfgpt]r|s[ckmnpqtw])[^aeiouy]{2}|q(?!u)|[jx][^aeiouycpt]",
            Pattern.CASE_INSENSITIVE);

    private FirstWord() {}

    static String of(String name) {
        Matcher word = DJANGO_VERSION.matcher(name);
        int end = word.lookingAt() ? word.end() : 0;
        if (word.usePattern(LETTERS).region(end, name.length()).lookingAt()
                || word.usePattern(NAMESPACE).lookingAt() && isReadable(word.group(1))) {
            end = word.end();
        }
        return end == name.length() ? name : name.substring(0, end) + "*";
    }

    /** Accepts words with at most one short number between them, as in {@code oauth2client}. */
    private static boolean isReadable(String namespace) {
        if (HEX.matcher(namespace).matches()) {
            return false;
        }
        String[] sides = namespace.split("\\d{1,2}", 2);
        return NUMERONYM.matcher(namespace).matches() || isWords(sides[0]) && isWords(sides[sides.length - 1]);
    }

    private static boolean isWords(String letters) {
        if (!CAMEL_CASE.matcher(letters).matches()) {
            return false;
        }
        for (String word : letters.split("(?<=[a-z])(?=[A-Z])", -1)) {
            if (UNPRONOUNCEABLE.matcher(word).find()) {
                return false;
            }
        }
        return true;
    }
}
