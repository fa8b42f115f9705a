package dev.torc.follow.mysql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.torc.follow.rules.Rule;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A statement in the log, and the tables that it may have changed. It goes by words, not by a grammar, and errs towards
 * more tables. The text has one character for each byte, since the client's character set may be any.
 */
final class LoggedStatement {
    private static final int OPTIONS = Pattern.CASE_INSENSITIVE | Pattern.DOTALL;

    /** Spaces and comments, and the opening of a comment that the server runs. */
    private static final Pattern LEADING =
            Pattern.compile("(?:\\s++|/\\*M?!\\d*+|/\\*.*?\\*/|\\*/|(?:--\\s|#)[^\\n]*+)*+", OPTIONS);

    private static final Pattern WORD = Pattern.compile("[a-z_$][a-z0-9_$]*");
    private static final Pattern REFERENCE = Pattern.compile("\\bREFERENCES\\s+[\\w$`.]+\\s*\\(", OPTIONS);

    /** Statements that change no row of an application. Amazon RDS writes to tables of its own every few minutes. */
    private static final Pattern HARMLESS = Pattern.compile("""
            (ANALYZE|OPTIMIZE|FLUSH|GRANT|REVOKE|SAVEPOINT|RELEASE|ROLLBACK|SET\\s+(PASSWORD|DEFAULT\\s+ROLE))\\b
            | (CREATE|ALTER|DROP|RENAME)\\s+(OR\\s+REPLACE\\s+)?(ALGORITHM\\s*=|DEFINER\\s*=|(UNIQUE|FULLTEXT|SPATIAL|INDEX
                |USER|ROLE|VIEW|TRIGGER|PROCEDURE|FUNCTION|EVENT)\\b)
            | DROP\\s+(/\\*!\\d+\\s+)?TEMPORARY\\b
            | (INSERT\\s+INTO|DELETE\\s+FROM)\\s+mysql\\.rds_""", OPTIONS | Pattern.COMMENTS);

    private static final Pattern DEFINITION = Pattern.compile(
            "(SET\\s+STATEMENT\\s[\\w\\s=,.]*?\\sFOR\\s+)?(CREATE|ALTER|DROP|RENAME|TRUNCATE|REPAIR)\\b", OPTIONS);
    private static final Pattern WRITE = Pattern.compile("(INSERT|UPDATE|DELETE|REPLACE)\\b", OPTIONS);
    private static final Pattern NEW_TABLE = Pattern.compile("CREATE\\s+(TEMPORARY\\s+)?TABLE\\b", OPTIONS);
    private static final Pattern END_OF_SCHEMA =
            Pattern.compile("(DROP|CREATE\\s+OR\\s+REPLACE)\\s+(DATABASE|SCHEMA)\\b", OPTIONS);

    /** Without one of these, a statement about a parent cannot have ended or moved a foreign key. */
    private static final Set<String> MOVING = Set.of("drop", "rename", "replace", "change");

    private final String schema;
    private final String text;
    private @Nullable Set<String> words;

    /** @param schema the session's default */
    LoggedStatement(String schema, byte[] sql) {
        String all = new String(sql, ISO_8859_1);
        Matcher leading = LEADING.matcher(all);
        this.schema = schema;
        this.text = leading.lookingAt() ? all.substring(leading.end()) : all;
    }

    /** Returns the text behind leading comments. */
    String text() {
        return text;
    }

    private boolean begins(Pattern pattern) {
        return pattern.matcher(text).lookingAt();
    }

    /** Whether it writes rows that the log lacks. Through triggers, views and functions they may be any table's. */
    boolean hidesRows() {
        return !begins(HARMLESS) && (!begins(DEFINITION) || (begins(NEW_TABLE) && words().contains("select")));
    }

    /** Whether the catalog may have to be read again for a table. */
    boolean concerns(WatchedTable table) {
        if (begins(HARMLESS) || begins(WRITE)) {
            return false;
        }
        boolean hasSchema = mentions(table.name.schema());
        return begins(END_OF_SCHEMA)
                ? hasSchema
                : (hasSchema || schema.equalsIgnoreCase(table.name.schema())) && mentions(table.name.table());
    }

    /** Returns the rules whose values a definition may have changed. */
    Set<Rule> outdated(Collection<WatchedTable> tables) {
        Set<Rule> rules = new HashSet<>();
        for (WatchedTable table : tables) {
            if (!begins(NEW_TABLE) && concerns(table)) {
                rules.addAll(Collections.disjoint(words(), MOVING) ? table.rules : table.reachedRules());
            }
        }
        return rules;
    }

    /** Only a name's words of ASCII count, since the rest may have any encoding. */
    private boolean mentions(String name) {
        if (name.chars().allMatch(c -> c < 128)) {
            return words().containsAll(wordsOf(name));
        }
        String all = text.toLowerCase(Locale.ROOT);
        return wordsOf(name).stream().allMatch(all::contains) && all.chars().anyMatch(c -> c >= 128);
    }

    private Set<String> words() {
        if (words == null) {
            words = wordsOf(REFERENCE.matcher(text).replaceAll("("));
        }
        return words;
    }

    private static Set<String> wordsOf(String text) {
        return WORD.matcher(text.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
