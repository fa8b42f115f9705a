package dev.torc.follow.postgres;

import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.postgresql.Driver;

/** The address of a PostgreSQL database, with its login. Its text has neither password nor parameters. */
public final class Database {
    /** The name under which PostgreSQL shows the follower's connections. */
    static final String APPLICATION = "torc follow";

    private static final Pattern URL = Pattern.compile("(?:jdbc:)?postgres(?:ql)?://"
            + "(?:(?<user>[^:/?]*)(?::(?<password>[^?]*))?@)?(?<hosts>[^/?@]+)/(?<name>[^/?]+)(?<parameters>\\?.*)?");

    /** PostgreSQL refuses this setting on some systems. */
    private static final String END_WITH_CLIENT = """
            DO $$ BEGIN SET client_connection_check_interval = '5s'; EXCEPTION WHEN invalid_parameter_value THEN END $$""";

    private final String hosts;
    private final String name;
    private final String parameters;
    private final Properties login = new Properties();

    private Database(String hosts, String name, String parameters) {
        this.hosts = hosts;
        this.name = name;
        this.parameters = parameters;
    }

    private Database(Matcher url, @Nullable String password) {
        this(url.group("hosts"), url.group("name"), Objects.requireNonNullElse(url.group("parameters"), ""));
        logIn("user", decoded(url.group("user")));
        logIn("password", password == null ? decoded(url.group("password")) : password);
    }

    /**
     * @param password wins over one in the address
     * @throws UsageException if the address has another form. The message does not repeat it
     */
    public static Database at(String url, @Nullable String password) {
        Matcher parts = URL.matcher(url);
        if (!parts.matches() || Driver.parseURL(new Database(parts, password).jdbcUrl(), null) == null) {
            throw new UsageException("a database's address (expected: postgresql://USER@HOST:PORT/DATABASE)");
        }
        return new Database(parts, password);
    }

    private void logIn(String property, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            login.setProperty(property, value);
        }
    }

    private static @Nullable String decoded(@Nullable String text) {
        try {
            return text == null ? null : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new UsageException("the login in a database's address (expected: %25 for a %)");
        }
    }

    /**
     * Returns a standby of this database. It has the same login and parameters, such as TLS, unless it names its own.
     */
    public Database standby(String url) {
        Database standby = at(url.contains("?") ? url : url + parametersForAnyServer(), null);
        login.forEach(standby.login::putIfAbsent);
        return standby;
    }

    /** Returns an address for each host of this one, be it the primary or not. */
    List<Database> eachHost() {
        List<Database> all = new ArrayList<>();
        for (String host : hosts.split(",", -1)) {
            all.add(new Database(host, name, parametersForAnyServer()));
            all.getLast().login.putAll(login);
        }
        return all;
    }

    private String parametersForAnyServer() {
        return parameters.replaceAll("(?<=[?&])targetServerType=\\w*&?", "");
    }

    public String name() {
        return Objects.requireNonNull(decoded(name));
    }

    private String jdbcUrl() {
        return "jdbc:postgresql://" + hosts + "/" + name + parameters;
    }

    /** Opens a connection for short queries. Its commits wait for no standby. */
    public Connection connect() throws SQLException {
        return connect(
                Map.of("socketTimeout", "30"),
                "SET statement_timeout = '20s'",
                "SET synchronous_commit = local",
                "SET jit = off");
    }

    /** Opens a connection whose queries may wait for other transactions, until this process ends. */
    Connection connectPatiently() throws SQLException {
        return connect(Map.of(), "SET statement_timeout = 0", "SET synchronous_commit = local", END_WITH_CLIENT);
    }

    /** Opens a connection for the log. PostgreSQL frees the slot for another follower when this one falls silent. */
    Connection connectForLog() throws SQLException {
        return connect(
                Map.of(
                        "replication", "database",
                        "preferQueryMode", "simple",
                        "assumeMinServerVersion", "10",
                        "allowEncodingChanges", "true",
                        "socketTimeout", "30"),
                "SET wal_sender_timeout = '20s'");
    }

    private Connection connect(Map<String, String> more, String... settings) throws SQLException {
        Properties all = new Properties();
        all.putAll(Map.of("ApplicationName", APPLICATION, "tcpKeepAlive", "true", "connectTimeout", "10"));
        Optional.ofNullable(System.getenv("PGUSER")).ifPresent(user -> all.put("user", user));
        Optional.ofNullable(System.getenv("PGPASSWORD")).ifPresent(password -> all.put("password", password));
        all.putAll(login);
        all.putAll(more);
        Connection connection = Objects.requireNonNull(new Driver().connect(jdbcUrl(), all));
        try (Statement statement = connection.createStatement()) {
            statement.execute("SET TimeZone = 'UTC'"); // keys must not depend on the follower's machine
            for (String setting : settings) {
                statement.execute(setting);
            }
        } catch (SQLException e) {
            close(connection);
            throw e;
        }
        return connection;
    }

    /** Runs a query, and returns the first column of its first row. */
    static @Nullable String ask(Connection connection, String sql, String... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                query.setString(i + 1, parameters[i]);
            }
            try (ResultSet rows = query.executeQuery()) {
                return rows.next() ? rows.getString(1) : null;
            }
        }
    }

    /** Runs a query that returns a boolean. */
    static boolean is(Connection connection, String sql, String... parameters) throws SQLException {
        return ask(connection, "SELECT 1 WHERE " + sql, parameters) != null;
    }

    /** Closes a connection that may be broken. */
    static void close(@Nullable Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException _) {
            // The server ends its side when the socket closes.
        }
    }

    /** Returns a name as SQL needs it. */
    static String quoted(String identifier) {
        return '"' + identifier.replace("\"", "\"\"") + '"';
    }

    /** Turns the driver's exception into one that names this database. */
    public IOException failure(SQLException e) {
        return new IOException(this + ": " + e.getMessage(), e);
    }

    @Override
    public String toString() {
        return "postgresql://" + hosts + "/" + name;
    }

    /** Closes a connection's socket. An orderly close would first wait for a running query or transaction. */
    public static void abort(Connection connection) {
        try {
            connection.abort(Runnable::run);
        } catch (SQLException _) {
            // It is closed already.
        }
    }
}
