package dev.torc.sql.engine;

import dev.torc.sql.keys.KeySource;
import dev.torc.sql.keys.Limits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.calcite.avatica.AvaticaConnection;
import org.apache.calcite.avatica.Handler;
import org.apache.calcite.avatica.HandlerImpl;
import org.apache.calcite.jdbc.CalciteFactory;
import org.apache.calcite.jdbc.CalciteJdbc41Factory;
import org.apache.calcite.jdbc.CalciteSchema;
import org.apache.calcite.jdbc.Driver;
import org.apache.calcite.sql.parser.SqlParseException;

/** Opens connections of Calcite that have the cache's tables and nothing else. */
public final class Engine {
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
        if (cause instanceof SqlParseException) {
            return message + " Patterns and names that SQL reserves need double quotes: \"user:*\", \"count\".";
        }
        if (cause instanceof NumberFormatException) {
            return "a value is not a number (" + message + "): TRY_CAST makes NULL of such texts";
        }
        return message.startsWith("Object '")
                ? message + " (expected: keys, or a pattern such as \"user:*\")"
                : message;
    }
}
