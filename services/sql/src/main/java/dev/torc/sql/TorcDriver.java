package dev.torc.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.ServerAddress;
import dev.torc.sql.engine.Engine;
import dev.torc.sql.keys.Limits;
import dev.torc.sql.keys.ShardReader;
import dev.torc.sql.keys.Shards;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;
import java.util.Properties;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * The JDBC driver, for URLs such as {@code jdbc:torc://host:7000,host:7001?replicas=true}. Queries run in the caller's
 * process. A connection serves one thread at a time. Calcite is loaded by the first connection.
 */
public final class TorcDriver implements Driver {
    private static final String PREFIX = "jdbc:torc://";
    private static final String CANNOT_CONNECT = "08001";
    private static final List<String> OPTIONS = List.of(
            "user",
            "password",
            "database",
            "replicas",
            "timeout",
            "rate",
            "sample",
            "tlsTrusted",
            "tlsKeys",
            "tlsAnyName");

    static {
        try {
            DriverManager.registerDriver(new TorcDriver());
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public boolean acceptsURL(@Nullable String url) throws SQLException {
        if (url == null) {
            throw new SQLException("no URL (expected: " + PREFIX + "HOST:PORT)", CANNOT_CONNECT);
        }
        return url.startsWith(PREFIX);
    }

    @Override
    public @Nullable Connection connect(String url, @Nullable Properties info) throws SQLException {
        if (!acceptsURL(url)) {
            return null;
        }
        String[] parts = url.substring(PREFIX.length()).split("/?(\\?|$)", 2);
        try {
            Properties options = options(parts.length > 1 ? parts[1] : "", info);
            Limits limits = new Limits(
                    number(options, "timeout", Limits.DEFAULT.timeoutSeconds()),
                    Integer.MAX_VALUE,
                    number(options, "rate", Limits.DEFAULT.keysPerSecond()),
                    number(options, "sample", Limits.DEFAULT.sample()));
            ServerAddress address = ServerAddress.parse("redis://" + parts[0]);
            Shards shards = new Shards(
                    new Cluster(address, access(options, address)),
                    flag(options, "replicas"),
                    text(options, "database") == null ? null : number(options, "database", 0));
            shards.owners(); // reports a wrong address or password at once
            return Engine.connect(PREFIX + address, () -> new ShardReader(shards, limits), limits, shards::close);
        } catch (IOException | RuntimeException e) {
            throw new SQLException(e.getMessage(), CANNOT_CONNECT, e);
        }
    }

    /** Unknown options in a URL are mistakes. Unknown properties are ignored, since tools add their own. */
    private static Properties options(String query, @Nullable Properties info) {
        Properties options = new Properties(info);
        for (String option : query.isEmpty() ? new String[0] : query.split("&", -1)) {
            String[] pair = option.split("=", 2);
            if (pair.length < 2 || !OPTIONS.contains(pair[0])) {
                throw new IllegalArgumentException(
                        "option " + pair[0] + " (expected: NAME=VALUE, with one of " + OPTIONS + ")");
            }
            options.setProperty(pair[0], URLDecoder.decode(pair[1], UTF_8));
        }
        return options;
    }

    private static NodeAccess access(Properties options, ServerAddress address) throws IOException {
        NodeAccess files = NodeAccess.of(
                null,
                path(options, "tlsKeys"),
                path(options, "tlsTrusted"),
                !Boolean.parseBoolean(text(options, "tlsAnyName")));
        String password = text(options, "password");
        String user = text(options, "user");
        return new NodeAccess(
                password != null ? password : address.password(), files.tls(), user != null ? user : address.user());
    }

    private static @Nullable String text(Properties options, String name) {
        String text = options.getProperty(name, "");
        return text.isEmpty() ? null : text;
    }

    private static @Nullable Path path(Properties options, String name) {
        String text = text(options, name);
        return text == null ? null : Path.of(text);
    }

    private static boolean flag(Properties options, String name) {
        String text = text(options, name);
        if (text != null && !text.matches("true|false")) {
            throw new IllegalArgumentException(name + " " + text + " (expected: true or false)");
        }
        return Boolean.parseBoolean(text);
    }

    private static int number(Properties options, String name, int otherwise) {
        String text = text(options, name);
        if (text != null && !text.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(name + " " + text + " (expected: a whole number)");
        }
        return text == null ? otherwise : Integer.parseInt(text);
    }

    @Override
    public DriverPropertyInfo[] getPropertyInfo(String url, @Nullable Properties info) {
        return OPTIONS.stream()
                .map(name -> new DriverPropertyInfo(name, info == null ? null : info.getProperty(name)))
                .toArray(DriverPropertyInfo[]::new);
    }

    @Override
    public int getMajorVersion() {
        return 1;
    }

    @Override
    public int getMinorVersion() {
        return 0;
    }

    @Override
    public boolean jdbcCompliant() {
        return false;
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("the driver logs by SLF4J");
    }
}
