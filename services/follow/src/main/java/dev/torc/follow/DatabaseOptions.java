package dev.torc.follow;

import dev.torc.follow.mysql.MysqlDatabase;
import dev.torc.follow.postgres.Database;
import dev.torc.nodes.NodeAccess;
import dev.torc.terminal.UsageException;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that name a database and its follower. A picocli mixin. */
final class DatabaseOptions {
    /** A slot's name has 63 characters at most, and begins with {@code torc_}. */
    private static final int NAME_MAX = 58;

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = "postgresql://USER@HOST:PORT/DATABASE, or mysql:// or mariadb://; for TLS add"
                    + " ?sslmode=verify-full&sslrootcert=FILE")
    private @Nullable String url;

    @Option(
            names = "--database-password-file",
            paramLabel = "FILE",
            description = "file with the password (default: PGPASSWORD or ~/.pgpass; MYSQL_PWD)")
    private @Nullable Path passwordFile;

    @Option(
            names = "--name",
            paramLabel = "NAME",
            description = "follower name, used in its watermark database:NAME and its slot torc_NAME (default: the"
                    + " database name)")
    private @Nullable String name;

    boolean isGiven() {
        return url != null;
    }

    /** @throws UsageException if the address is missing or wrong */
    Database database() throws IOException {
        if (url == null) {
            throw new UsageException("--database is missing (expected: postgresql://USER@HOST/DATABASE, or mysql://)");
        }
        return Database.at(url, NodeAccess.firstLine(passwordFile));
    }

    /** Returns the database if the address is one of MySQL or MariaDB, and otherwise null. */
    @Nullable MysqlDatabase mysql() throws IOException {
        return url != null && MysqlDatabase.isOne(url)
                ? MysqlDatabase.at(url, NodeAccess.firstLine(passwordFile))
                : null;
    }

    /** Whether an address that is not {@link #mysql}'s is one for the built-in driver. */
    boolean isPostgres() {
        return url == null || !url.startsWith("jdbc:") || url.startsWith("jdbc:postgresql://");
    }

    /** Connects to PostgreSQL, or to another database by a driver on the class path. */
    Connection connectToAny() throws IOException, SQLException {
        if (isPostgres()) {
            return database().connect();
        }
        try {
            DriverManager.getDriver(url);
        } catch (SQLException _) {
            throw new IOException(
                    "no driver accepts this jdbc: address (expected: its jar in the directory TORC_PLUGINS)");
        }
        Properties login = new Properties();
        Optional.ofNullable(NodeAccess.firstLine(passwordFile)).ifPresent(line -> login.put("password", line));
        return DriverManager.getConnection(url, login);
    }

    /** Returns the follower's {@link #name}, or null if no option has it and the database's name makes none. */
    @Nullable String nameIfAny(String database) {
        try {
            return name(database);
        } catch (UsageException e) {
            if (name != null) {
                throw e;
            }
            return null;
        }
    }

    /**
     * Returns the follower's name.
     *
     * @param database what it is made of if no option has it
     */
    String name(String database) {
        String chosen = name != null
                ? name
                : database.toLowerCase(Locale.ROOT)
                        .replaceAll("[^a-z0-9]+", "-")
                        .replaceAll("^-|-$", "");
        if (!chosen.matches("[a-z0-9][a-z0-9-]*") || chosen.length() > NAME_MAX) {
            throw new UsageException(
                    "--name '" + chosen + "' (expected: 1 to " + NAME_MAX + " lowercase letters, digits and hyphens)");
        }
        return chosen;
    }
}
