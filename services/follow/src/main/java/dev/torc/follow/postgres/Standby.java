package dev.torc.follow.postgres;

import dev.torc.follow.apply.UnseenChanges;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A server that {@code --standby} names. It may be down, or be the primary after a failover. It holds its caller up for
 * one query at most, since another thread connects.
 *
 * <p>It is asked for a transaction and not for its place in the log, because Aurora's readers do not tell that.
 */
final class Standby implements UnseenChanges.Readers<Integer, SQLException>, AutoCloseable {
    /** Tells running servers apart, also a primary and its copies. */
    static final String IDENTITY = "extract(epoch FROM pg_postmaster_start_time()) || '/' || current_setting('port')";

    private static final int ANSWER_MS = 2_000;
    private static final long RETRY_MS = 1_000;

    /**
     * The log has the lower 32 bits of an id. A standby's snapshot does not list running transactions, so the status is
     * asked for. That is an error for an id in the future, and null for a very old one.
     */
    private static final String SEES = """
            SELECT pg_is_in_recovery(), :identity, CASE WHEN age BETWEEN 1 AND 2147483647
                THEN coalesce(pg_xact_status((next - age)::text::xid8) = 'committed', true) ELSE false END
            FROM (SELECT pg_snapshot_xmax(pg_current_snapshot())::text::int8) AS snapshot (next),
                LATERAL (SELECT (next - ?) & 4294967295) AS back (age)""".replace(":identity", IDENTITY);

    private final Database database;
    private final String primary;
    private CompletableFuture<Connection> connection;
    private @Nullable String failure;

    /** @param primary the {@link #IDENTITY} of the server that is followed */
    Standby(Database database, String primary) {
        this.database = database;
        this.primary = primary;
        this.connection = connectIn(0);
    }

    private CompletableFuture<Connection> connectIn(long delayMs) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        Connection opened = database.connect();
                        opened.setNetworkTimeout(Runnable::run, ANSWER_MS);
                        return opened;
                    } catch (SQLException e) {
                        throw new CompletionException(e);
                    }
                },
                CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Thread::startVirtualThread));
    }

    /** A standby shows commits in their order, so only the last one counts. */
    @Override
    public List<Integer> unseen(List<Integer> transactions) {
        return transactions.isEmpty() || sees(transactions.getLast()) ? List.of() : List.of(transactions.getLast());
    }

    private boolean sees(int transaction) {
        if (!connection.isDone()) {
            return false;
        }
        try (PreparedStatement query = connection.join().prepareStatement(SEES)) {
            query.setInt(1, transaction);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                boolean isStandby = row.getBoolean(1);
                if (!isStandby && !primary.equals(row.getString(2))) {
                    return fail("it is neither a standby nor the primary that is followed");
                }
                failure = null;
                return !isStandby || row.getBoolean(3); // the primary is asked anyway
            }
        } catch (SQLException e) {
            return fail(e.getMessage());
        } catch (CompletionException e) {
            return fail(e.getCause() instanceof SQLException cause ? cause.getMessage() : e.getMessage());
        }
    }

    private boolean fail(@Nullable String why) {
        failure = String.valueOf(why);
        close();
        connection = connectIn(RETRY_MS);
        return false;
    }

    boolean hasFailed() {
        return failure != null;
    }

    @Override
    public String complaint() {
        return "the standby " + database + (failure == null ? " has not replayed a commit yet" : " fails: " + failure);
    }

    @Override
    public void close() {
        var _ = connection.thenAccept(Database::close);
    }
}
