package dev.torc.sql.engine;

import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Limits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.calcite.avatica.AvaticaConnection;
import org.apache.calcite.avatica.Handler;
import org.apache.calcite.avatica.HandlerImpl;
import org.apache.calcite.jdbc.CalciteFactory;
import org.apache.calcite.jdbc.CalciteJdbc41Factory;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.jdbc.Driver;
import org.apache.calcite.sql.parser.SqlParseException;
import org.apache.calcite.sql.parser.SqlParser;

/** Opens connections of Calcite that have the cache's tables and nothing else. */
public final class Engine {
    /** Finds the tokens that a syntax error names. */
    private static final Pattern UNEXPECTED =
            Pattern.compile("(?:Encountered|near the keyword) [\"'](.*?)[\"'] at line");

    /** Reserved words that nobody means as names. */
    private static final Set<String> CLAUSES = Set.of(
            "SELECT", "FROM", "WHERE", "BY", "HAVING", "JOIN", "ON", "AS", "AND", "OR", "NOT", "LIKE", "IN", "LIMIT");

    private static final String SCHEMA = "cache";

    /**
     * Callers add nothing to these properties, since others name classes to load and files to read. The libraries of
     * MySQL and Oracle stay out, since their XML functions can open URLs.
     */
    private static final Map<String, String> PROPERTIES = Map.of(
            "fun",
            "standard,postgresql,mssql",
            "conformance",
            "LENIENT",
            "caseSensitive",
            "false",
            "unquotedCasing",
            "UNCHANGED",
            "defaultNullCollation",
            "LAST",
            "materializationsEnabled",
            "false",
            "timeZone",
            "UTC");

    private Engine() {}

    /**
     * Opens a connection, for one thread at a time.
     *
     * @param url what the connection's metadata reports
     * @param sources is called for each execution of a query
     * @param onClose runs when the connection is closed
     */
    public static Connection connect(String url, Supplier<KeySource> sources, Limits limits, Runnable onClose)
            throws SQLException {
        CacheSchema cache = new CacheSchema(sources, limits);
        CalciteSchema root = CalciteSchema.createRootSchema(false, false);
        Prefix.addTo(root.plus().add(SCHEMA, cache));
        Driver driver = new Driver(() -> new QueryPlanner(cache)) {
            @Override
            protected Handler createHandler() {
                return new HandlerImpl() {
                    @Override
                    public void onConnectionClose(AvaticaConnection connection) {
                        onClose.run();
                    }
                };
            }
        };
        Properties properties = new Properties();
        properties.putAll(PROPERTIES);
        CalciteFactory factory = new CalciteJdbc41Factory();
        Connection connection = factory.newConnection(driver, factory, url, properties, root, new TypeFactory());
        connection.setSchema(SCHEMA);
        connection.setReadOnly(true);
        return JdbcGuard.of(connection);
    }

    /** Returns the reason why a query failed, without Calcite's wrappers and lists of tokens. */
    public static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null && !(cause instanceof SqlParseException)) {
            cause = cause.getCause();
        }
        String message = Objects.toString(cause.getMessage(), cause.toString())
                .lines()
                .findFirst()
                .orElse("");
        if (cause instanceof StackOverflowError || cause.getCause() instanceof StackOverflowError) {
            return "the query is nested too deeply";
        }
        if (cause instanceof SqlParseException && mayLackQuotes(message)) {
            return message + " Patterns and names that SQL reserves need double quotes: \"user:*\", \"count\".";
        }
        if (cause instanceof NumberFormatException) {
            return "a value is not a number (" + message + "): TRY_CAST makes NULL of such texts";
        }
        return message.startsWith("Object '")
                ? message + " (expected: keys, or a pattern such as \"user:*\")"
                : message;
    }

    /** Whether a parser's message is about a pattern, or about a reserved word that could be meant as a name. */
    private static boolean mayLackQuotes(String message) {
        Matcher found = UNEXPECTED.matcher(message);
        if (!found.find() || message.contains(" at line 1, column 1.")) { // no statement begins with a name
            return false;
        }
        return found.group(1).contains(":")
                || Stream.of(found.group(1).toUpperCase(Locale.ROOT).split(" ", -1))
                        .anyMatch(word -> !CLAUSES.contains(word)
                                && SqlParser.create("").getMetadata().isReservedWord(word));
    }
}
