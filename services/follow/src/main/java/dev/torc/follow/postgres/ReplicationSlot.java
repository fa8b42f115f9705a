package dev.torc.follow.postgres;

import static dev.torc.follow.postgres.Database.ask;
import static dev.torc.follow.postgres.Database.is;

import dev.torc.nodes.Work;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The follower's replication slot. The primary shows every commit before its confirmed position. */
record ReplicationSlot(String name) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationSlot.class);
    private static final long LOOK_MS = 20;
    private static final long SLOW_SECONDS = 5;

    private static final String STATE = """
            SELECT active_pid, wal_status = 'lost', database = current_database() AND plugin = 'pgoutput',
                confirmed_flush_lsn - '0/0', pg_current_wal_lsn() - restart_lsn,
                pg_size_bytes(current_setting('max_slot_wal_keep_size'))
            FROM pg_replication_slots WHERE slot_name = ?""";

    /**
     * @param reader the process that has the slot, or 0
     * @param confirmed PostgreSQL sends nothing from before this position
     * @param limitBytes the backlog at which PostgreSQL gives the slot up, or -1
     */
    record State(int reader, boolean isLost, long confirmed, long backlogBytes, long limitBytes) {
        boolean isInUse() {
            return reader != 0;
        }
    }

    /** Returns null if there is no such slot. */
    @Nullable State state(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(STATE)) {
            query.setString(1, name);
            try (ResultSet row = query.executeQuery()) {
                if (!row.next()) {
                    return null;
                }
                if (!row.getBoolean(3)) {
                    throw new SQLException("slot " + name + " serves another database or program (expected: another"
                            + " --name for this follower)");
                }
                return new State(row.getInt(1), row.getBoolean(2), row.getLong(4), row.getLong(5), row.getLong(6));
            }
        }
    }

    /**
     * Makes the slot. A commit before its beginning may still wait for a standby, unseen by readers. So the slot is
     * temporary until all such transactions have ended.
     *
     * @param ifSlow runs on another thread if that takes some seconds
     */
    void create(Database database, Runnable ifSlow) throws SQLException, InterruptedIOException {
        LOG.info("Creating replication slot {}, which waits for open write transactions", name);
        Future<?> complaint =
                CompletableFuture.runAsync(ifSlow, CompletableFuture.delayedExecutor(SLOW_SECONDS, TimeUnit.SECONDS));
        try (Connection connection = database.connectPatiently()) {
            String draft = "torc_draft_" + ask(connection, "SELECT pg_backend_pid()");
            ask(connection, "SELECT pg_create_logical_replication_slot(?, 'pgoutput', true)", draft);
            String newest = String.valueOf(ask(connection, "SELECT pg_current_xact_id()"));
            while (!is(connection, "pg_snapshot_xmin(pg_current_snapshot()) > ?::xid8", newest)) {
                Work.pause(LOOK_MS, TimeUnit.MILLISECONDS);
            }
            if (state(connection) == null) { // a second follower may have been faster
                ask(connection, "SELECT pg_copy_logical_replication_slot(?, ?, false)", draft, name);
            }
        } finally {
            complaint.cancel(false);
        }
    }

    void drop(Connection connection) throws SQLException {
        ask(connection, "SELECT pg_drop_replication_slot(?)", name);
    }
}
