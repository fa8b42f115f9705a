package dev.torc.follow.schema;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A cursor over a statement of MySQL, in lower case and without its comments and strings. Any text makes one. */
final class SqlTokens {
    /** A comment that begins with an exclamation mark is code, so only its beginning is skipped. */
    private static final Pattern TOKEN = Pattern.compile("""
            (?<skip> /\\*[mM]?!\\d*+ | /\\*.*?\\*/ | \\*/ | (?:--\\s|\\#)[^\\n]*+ | \\s++ )
            | (?<string> '(?:[^'\\\\]++|\\\\.)*+' )
            | (?<quoted> `(?:[^`]++|``)*+` | "(?:[^"\\\\]++|\\\\.)*+" )
            | [\\w$\\P{ASCII}]++
            | .
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private record Token(String text, boolean isQuoted) {}

    private final Matcher matcher;

    /** Tokens are read on demand, because the beginning of a huge INSERT says enough. */
    private final List<Token> ahead = new ArrayList<>();

    SqlTokens(String sql) {
        matcher = TOKEN.matcher(sql);
    }

    private boolean has(int count) {
        while (ahead.size() < count && matcher.find()) {
            if (matcher.start("skip") < 0 && matcher.start("string") < 0) {
                String text = matcher.group().toLowerCase(Locale.ROOT);
                boolean isQuoted = matcher.start("quoted") >= 0;
                ahead.add(new Token(
                        isQuoted ? text.substring(1, text.length() - 1).replace("``", "`") : text, isQuoted));
            }
        }
        return ahead.size() >= count;
    }

    boolean hasMore() {
        return has(1);
    }

    /** Whether some keywords or signs come next. */
    boolean isAt(String... words) {
        for (int i = 0; i < words.length; i++) {
            if (!has(i + 1) || !ahead.get(i).equals(new Token(words[i], false))) {
                return false;
            }
        }
        return true;
    }

    /** Passes some keywords or signs if they come next. */
    boolean take(String... words) {
        boolean found = isAt(words);
        if (found) {
            ahead.subList(0, words.length).clear();
        }
        return found;
    }

    /** Passes one of some keywords if it comes next. */
    boolean takeAny(String... words) {
        return List.of(words).stream().anyMatch(this::take);
    }

    /** Passes optional keywords, in any order. */
    void skipAll(String... words) {
        while (Stream.of(words).anyMatch(this::isAt)) {
            next();
        }
    }

    /** Passes and returns the next token. At the end it is empty. */
    String next() {
        return hasMore() ? ahead.removeFirst().text : "";
    }

    /** Reads a table's name, and returns it as {@code DATABASE.TABLE}. */
    String table(String defaultDatabase) {
        take(".");
        String first = next();
        return take(".") ? first + "." + next() : defaultDatabase + "." + first;
    }

    /** Reads names in parentheses. The list is empty if none come next. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        if (take("(")) {
            while (hasMore() && !take(")")) {
                names.add(next());
                take(",");
            }
        }
        return names;
    }
}
