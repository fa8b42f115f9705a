package dev.torc.follow.postgres;

import static dev.torc.follow.postgres.Database.ask;
import static dev.torc.follow.postgres.Database.is;

import dev.torc.follow.apply.MissingSetup;
import java.sql.Connection;
import java.sql.SQLException;

/** Checks the settings of PostgreSQL and the rights of the follower's user. */
final class ServerCheck {
    /** The first version whose pgoutput passes messages on, which the heartbeat needs. */
    private static final int VERSION_MIN = 14;

    private static final String MAY_REPLICATE = """
            EXISTS (SELECT FROM pg_roles WHERE rolname = current_user AND (rolreplication OR rolsuper)
                OR rolname = 'rds_replication' AND pg_has_role(oid, 'member'))""";

    private ServerCheck() {}

    /** @throws SQLException also if this server cannot be followed at all */
    static MissingSetup of(Connection connection) throws SQLException {
        int version = connection.getMetaData().getDatabaseMajorVersion();
        if (version < VERSION_MIN) {
            throw new SQLException("version " + version + " (expected: " + VERSION_MIN + " or later; or use Debezium)");
        }
        if (is(connection, "pg_is_in_recovery()")) {
            throw new SQLException("this is a standby (expected: the primary; --standby names those that are read)");
        }
        MissingSetup needs = new MissingSetup();
        Hosting hosting = Hosting.of(connection);
        String level = ask(connection, "SHOW wal_level");
        if (!"logical".equals(level)) {
            hosting.needLogicalLog("wal_level is " + level + " (expected: logical)", needs);
        }
        if (is(connection, "current_setting('server_encoding') = 'SQL_ASCII'")) {
            needs.add("the encoding is SQL_ASCII, so rows may contain invalid text (expected: any other)");
        }
        if (waitsForFollower(connection)) {
            needs.add("by synchronous_standby_names, commits would wait for the follower"
                    + " (expected: the names of the standbys)");
        }
        if (!is(connection, MAY_REPLICATE)) {
            String user = String.valueOf(ask(connection, "SELECT quote_ident(current_user)"));
            needs.add("user " + user + " may not read the log", hosting.grantReplication(user));
        }
        return needs;
    }

    /** Checks that PostgreSQL bounds a slot. Nobody else can do that for a follower that is dead. */
    static MissingSetup ofSlotLimit(Connection connection) throws SQLException {
        MissingSetup needs = new MissingSetup();
        if (is(connection, "current_setting('max_slot_wal_keep_size') = '-1'")) {
            Hosting.of(connection)
                    .needSlotLimit(
                            "max_slot_wal_keep_size has no limit, so the slot of a stopped follower would fill the disk",
                            needs);
        }
        return needs;
    }

    /** Whether PostgreSQL may take the follower for a synchronous standby. Each would then wait for the other. */
    static boolean waitsForFollower(Connection connection) throws SQLException {
        return is(connection, "current_setting('synchronous_standby_names') ~* ?", "[*]|" + Database.APPLICATION);
    }
}
