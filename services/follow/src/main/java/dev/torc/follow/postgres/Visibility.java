package dev.torc.follow.postgres;

import static dev.torc.follow.postgres.Database.ask;

import dev.torc.follow.apply.FollowStatus;
import dev.torc.nodes.Work;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Waits until readers see commits. PostgreSQL sends a commit when it is on disk, but shows it later: after a
 * synchronous standby has answered. Standbys show it later still. A load in that gap would put the old row back into
 * the cache.
 */
final class Visibility implements AutoCloseable {
    private static final long PAUSE_MIN_US = 100;
    private static final long PAUSE_MAX_US = 20_000;
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(5);

    private static final String WRITERS = """
            FROM pg_locks WHERE relation = ANY (?::oid[]) AND mode = 'RowExclusiveLock' AND granted
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())""";

    /** Something to do during a wait. It ends the wait by throwing. */
    @FunctionalInterface
    interface Meanwhile {
        void run() throws IOException, SQLException;
    }

    @FunctionalInterface
    private interface Condition {
        boolean holds() throws IOException, SQLException;
    }

    private final Connection primary;
    private final Map<Database, Connection> standbys = new LinkedHashMap<>();
    private final FollowStatus status;
    private final Meanwhile meanwhile;

    /** @param primary stays open after {@link #close} */
    Visibility(Connection primary, List<Database> standbys, FollowStatus status, Meanwhile meanwhile)
            throws IOException {
        this.primary = primary;
        this.status = status;
        this.meanwhile = meanwhile;
        for (Database standby : standbys) {
            try {
                this.standbys.put(standby, standby.connect());
            } catch (SQLException e) {
                close();
                throw standby.failure(e);
            }
        }
    }

    /** Waits until a new query at the primary sees some committed transactions. */
    void awaitPrimary(Collection<Integer> transactions) throws IOException, SQLException {
        await(
                () -> {
                    SeenTransactions now =
                            SeenTransactions.parse(String.valueOf(ask(primary, "SELECT pg_current_snapshot()")));
                    return transactions.stream().allMatch(now::sees);
                },
                "PostgreSQL does not show a commit yet. Does it wait for a synchronous standby?");
    }

    /** Waits for the transactions that have written to some relations and are still open. */
    void awaitWriters(Collection<Long> relations) throws IOException, SQLException {
        String oids = relations.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
        String writers = ask(primary, "SELECT array_agg(virtualtransaction) " + WRITERS, oids);
        if (writers != null) {
            String stillOpen = "SELECT 1 " + WRITERS + " AND virtualtransaction = ANY (?::text[])";
            await(
                    () -> ask(primary, stillOpen, oids, writers) == null,
                    "a transaction is still open that may have written to a table before the publication had it");
        }
    }

    /** Waits until all standbys have replayed the log up to a position. */
    void awaitStandbys(long position) throws IOException, SQLException {
        for (Map.Entry<Database, Connection> standby : standbys.entrySet()) {
            await(
                    () -> replayed(standby.getKey(), standby.getValue()) >= position,
                    "the standby " + standby.getKey() + " has not replayed a commit yet");
        }
    }

    private static long replayed(Database standby, Connection connection) throws IOException {
        try {
            String position = ask(connection, "SELECT pg_last_wal_replay_lsn() - '0/0' WHERE pg_is_in_recovery()");
            if (position == null) {
                throw new IOException(standby + " is no standby (expected: a server that replays the primary's log)");
            }
            return Long.parseLong(position);
        } catch (SQLException e) {
            throw standby.failure(e);
        }
    }

    private void await(Condition condition, String complaint) throws IOException, SQLException {
        long beginNs = System.nanoTime();
        for (long pauseUs = PAUSE_MIN_US; !condition.holds(); pauseUs = Math.min(2 * pauseUs, PAUSE_MAX_US)) {
            if (System.nanoTime() - beginNs > COMPLAIN_NS) {
                status.stoppedBy(complaint);
            }
            meanwhile.run();
            Work.pause(pauseUs, TimeUnit.MICROSECONDS);
        }
    }

    @Override
    public void close() {
        standbys.values().forEach(Database::close);
    }
}
