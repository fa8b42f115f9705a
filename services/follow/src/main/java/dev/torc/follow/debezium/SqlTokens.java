package dev.torc.follow.debezium;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cursor over a statement of MySQL, in lower case and without its comments and strings. Any text makes one. */
final class SqlTokens {
    /** A comment that begins with an exclamation mark is code, so only its beginning is skipped. */
    private static final Pattern TOKEN = Pattern.compile("""
            (?<skip> /\\*m?!\\d*+ | /\\*.*?\\*/ | \\*/ | (?:--\\s|\\#)[^\\n]*+ | \\s++ )
            | (?<string> '(?:[^'\\\\]++|\\\\.)*+' )
            | (?<quoted> `(?:[^`]++|``)*+` | "(?:[^"\\\\]++|\\\\.)*+" )
            | [\\w$\\P{ASCII}]++
            | .
            """, Pattern.COMMENTS | Pattern.DOTALL);

    private record Token(String text, boolean isQuoted) {}

    private final List<Token> tokens = new ArrayList<>();
    private int at;

    SqlTokens(String sql) {
        Matcher matcher = TOKEN.matcher(sql.toLowerCase(Locale.ROOT));
        while (matcher.find()) {
            String text = matcher.group();
            if (matcher.start("quoted") >= 0) {
                tokens.add(new Token(text.substring(1, text.length() - 1).replace("``", "`"), true));
            } else if (matcher.start("skip") < 0 && matcher.start("string") < 0) {
                tokens.add(new Token(text, false));
            }
        }
    }

    boolean hasMore() {
        return at < tokens.size();
    }

    /** Whether some keywords or signs come next. */
    boolean isAt(String... words) {
        for (int i = 0; i < words.length; i++) {
            if (at + i >= tokens.size() || !tokens.get(at + i).equals(new Token(words[i], false))) {
                return false;
            }
        }
        return true;
    }

    /** Passes some keywords or signs if they come next. */
    boolean take(String... words) {
        boolean found = isAt(words);
        at += found ? words.length : 0;
        return found;
    }

    /** Passes one of some keywords if it comes next. */
    boolean takeAny(String... words) {
        return List.of(words).stream().anyMatch(this::take);
    }

    /** Passes and returns the next token. At the end it is empty. */
    String next() {
        return hasMore() ? tokens.get(at++).text : "";
    }

    /** Reads a table's name, and returns it as {@code DATABASE.TABLE}. */
    String table(String defaultDatabase) {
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
