package dev.torc.acceptance.failover;

import static java.util.stream.Collectors.joining;

import dev.torc.follow.mysql.MysqlDatabase;
import dev.torc.follow.mysql.Session;
import dev.torc.follow.postgres.LocalPostgres;
import dev.torc.peers.FreePort;
import dev.torc.peers.MysqlServer;
import dev.torc.peers.MysqlServer.Kind;
import dev.torc.peers.Programs;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.stream.IntStream;

/** A running database with the table of {@link VersionedRows}. */
interface VersionedTable extends AutoCloseable {
    /** A connection of one thread. */
    interface Client extends AutoCloseable {
        int version(int id) throws IOException, SQLException;

        /** Commits the next version of a row, and returns it. */
        int raise(int id) throws IOException, SQLException;

        @Override
        void close() throws SQLException;
    }

    String url();

    /** Returns the database's name, which is the follower's too. */
    String name();

    Client connect() throws IOException, SQLException;

    /** Raises the version of all rows in a way of which the log has no rows. */
    void rewriteAll(int leap) throws IOException;

    /** Kills the database, and starts it again. */
    void restart() throws IOException;

    @Override
    void close() throws IOException;

    /** The table in PostgreSQL. */
    record InPostgres(LocalPostgres postgres) implements VersionedTable {
        static VersionedTable start() throws IOException {
            Programs.require(
                    LocalPostgres.programs() != null, "PostgreSQL is not installed (Debian's package postgresql)");
            LocalPostgres postgres = LocalPostgres.start(FreePort.find());
            postgres.run(VersionedRows.TABLE);
            return new InPostgres(postgres);
        }

        @Override
        public String url() {
            return postgres.url();
        }

        @Override
        public String name() {
            return postgres.database().name();
        }

        @Override
        public Client connect() throws SQLException {
            Connection connection = postgres.database().connect();
            return new Client() {
                private int ask(String sql) throws SQLException {
                    try (Statement statement = connection.createStatement();
                            ResultSet row = statement.executeQuery(sql)) {
                        row.next();
                        return row.getInt(1);
                    }
                }

                @Override
                public int version(int id) throws SQLException {
                    return ask("SELECT version FROM items WHERE id = " + id);
                }

                @Override
                public int raise(int id) throws SQLException {
                    return ask("UPDATE items SET version = version + 1 WHERE id = " + id + " RETURNING version");
                }

                @Override
                public void close() throws SQLException {
                    connection.close();
                }
            };
        }

        @Override
        public void rewriteAll(int leap) throws IOException {
            postgres.run("ALTER TABLE items ALTER version TYPE int USING version + " + leap);
        }

        @Override
        public void restart() throws IOException {
            postgres.restart();
        }

        @Override
        public void close() throws IOException {
            postgres.close();
        }
    }

    /** The table in MySQL or MariaDB. */
    record InMysql(MysqlServer server) implements VersionedTable {
        static VersionedTable start(Kind kind) {
            MysqlServer server = MysqlServer.start(kind);
            server.sql(
                    "CREATE DATABASE shop",
                    "CREATE TABLE shop.items (id int PRIMARY KEY, version int)",
                    IntStream.range(0, VersionedRows.ROWS)
                            .mapToObj(id -> "(" + id + ", 0)")
                            .collect(joining(", ", "INSERT INTO shop.items VALUES ", "")));
            return new InMysql(server);
        }

        @Override
        public String url() {
            return "mysql://root@127.0.0.1:" + server.port() + "/" + name();
        }

        @Override
        public String name() {
            return "shop";
        }

        @Override
        public Client connect() throws IOException {
            Session session = MysqlDatabase.at(url(), "").connect();
            return new Client() {
                @Override
                public int version(int id) throws IOException {
                    return Integer.parseInt(session.row("SELECT version FROM items WHERE id = " + id)
                            .text(0));
                }

                @Override
                public int raise(int id) throws IOException {
                    session.run("UPDATE items SET version = LAST_INSERT_ID(version + 1) WHERE id = " + id);
                    return Integer.parseInt(
                            session.row("SELECT LAST_INSERT_ID()").text(0));
                }

                @Override
                public void close() {
                    session.close();
                }
            };
        }

        @Override
        public void rewriteAll(int leap) {
            server.sql(
                    "USE shop",
                    "CREATE TABLE fresh LIKE items",
                    "INSERT INTO fresh SELECT id, version + " + leap + " FROM items",
                    "RENAME TABLE items TO old, fresh TO items",
                    "DROP TABLE old");
        }

        @Override
        public void restart() {
            server.kill();
            server.startAgain();
        }

        @Override
        public void close() {
            server.close();
        }
    }
}
