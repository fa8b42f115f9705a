package dev.torc.follow;

import dev.torc.follow.postgres.Database;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Real PostgreSQL servers for tests. */
public final class TestPostgres {
    /** With {@code -Dtorc.postgres=newer}, all tests use the newer PostgreSQL. */
    private static final boolean IS_ALWAYS_NEWER = "newer".equals(System.getProperty("torc.postgres"));

    private static final Map<Path, LocalPostgres> SHARED = new HashMap<>();

    private TestPostgres() {}

    /** Starts a server. It writes commits out at once, so that tests need not wait for them. */
    public static LocalPostgres start(String... settings) throws IOException {
        return start(usual(), settings);
    }

    private static Path usual() {
        if (IS_ALWAYS_NEWER) {
            return newer();
        }
        Path programs = LocalPostgres.programs();
        Programs.require(programs != null, "PostgreSQL is not installed (Debian's package postgresql)");
        return Objects.requireNonNull(programs);
    }

    private static Path newer() {
        Path server = Path.of(Objects.requireNonNullElse(System.getenv("TORC_NEWER_POSTGRES"), ""));
        Programs.require(
                Files.isRegularFile(server), "TORC_NEWER_POSTGRES names no PostgreSQL 18 (scripts/install-programs)");
        return Objects.requireNonNull(server.toAbsolutePath().getParent());
    }

    private static LocalPostgres start(Path programs, String... settings) throws IOException {
        return LocalPostgres.start(
                programs,
                FreePort.find(),
                Stream.concat(Stream.of("autovacuum=off", "max_replication_slots=50"), Stream.of(settings))
                        .toArray(String[]::new));
    }

    /**
     * Returns the server that all tests of this process share, without the tables, slots and publications of earlier
     * ones.
     */
    public static LocalPostgres empty() throws IOException {
        return empty(usual());
    }

    /** Like {@link #empty()}, for a test whose SQL needs this major version or a later one. */
    public static LocalPostgres empty(int version) throws IOException, SQLException {
        LocalPostgres usual = empty();
        return Integer.parseInt(ask(usual, "SHOW server_version_num").getFirst()) / 10_000 >= version
                ? usual
                : empty(newer());
    }

    private static synchronized LocalPostgres empty(Path programs) throws IOException {
        LocalPostgres shared = SHARED.get(programs);
        if (shared == null) {
            shared = start(programs);
            SHARED.put(programs, shared);
        }
        shared.run(
                "SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active",
                "DROP SCHEMA public CASCADE",
                "CREATE SCHEMA public",
                """
                DO $$ DECLARE name text; BEGIN
                    FOR name IN SELECT pubname FROM pg_publication LOOP EXECUTE format('DROP PUBLICATION %I', name); END LOOP;
                END $$""");
        return shared;
    }

    /** Returns the first column of a query's rows. */
    public static List<String> ask(LocalPostgres postgres, String sql) throws SQLException {
        try (Connection connection = postgres.database().connect();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(sql)) {
            List<String> column = new ArrayList<>();
            while (rows.next()) {
                column.add(rows.getString(1));
            }
            return column;
        }
    }

    public static int port(LocalPostgres postgres) {
        return URI.create(postgres.url()).getPort();
    }

    /** Returns a database as a follower reaches it through a forwarder. */
    public static Database through(Forwarder network, LocalPostgres postgres) {
        return Database.at(postgres.url().replace(":" + port(postgres), ":" + network.port()), null);
    }
}
