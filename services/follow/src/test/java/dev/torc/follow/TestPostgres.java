package dev.torc.follow;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.FreePort;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Real PostgreSQL servers for tests. */
public final class TestPostgres {
    private static @Nullable LocalPostgres shared;

    private TestPostgres() {}

    /** Starts a server. It writes commits out at once, so that tests need not wait for them. */
    public static LocalPostgres start(String... settings) throws IOException {
        Programs.require(LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
        return LocalPostgres.start(
                FreePort.find(),
                Stream.concat(Stream.of("autovacuum=off", "max_replication_slots=50"), Stream.of(settings))
                        .toArray(String[]::new));
    }

    /**
     * Returns the server that all tests of this process share, without the tables, slots and publications of earlier
     * ones.
     */
    public static synchronized LocalPostgres empty() throws IOException {
        if (shared == null) {
            shared = start();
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

    /** Skips a test whose SQL needs a newer PostgreSQL. */
    public static void assumeVersion(LocalPostgres postgres, int least) throws SQLException {
        int version = Integer.parseInt(ask(postgres, "SHOW server_version_num").getFirst()) / 10_000;
        assumeTrue(version >= least, "PostgreSQL " + least + " or later is not first on the PATH");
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
}
