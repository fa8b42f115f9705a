package dev.torc.follow.postgres;

import static dev.torc.follow.postgres.Database.ask;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.Changes;
import dev.torc.follow.apply.UnseenChanges;
import dev.torc.follow.rules.Rule;
import dev.torc.nodes.Work;
import dev.torc.retry.Backoff;
import dev.torc.store.marks.Marks.Mark;
import java.io.InterruptedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sees to it that each change is invalidated after readers see it. PostgreSQL sends a commit when it is on disk, but
 * shows it later: after a synchronous standby has answered. Standbys show it later still. A load in that gap would put
 * the old row back into the cache.
 *
 * <p>The usual gap is short, and is waited for. A server that takes longer must not hold the others up. So the change
 * is invalidated at once, and again when that server shows it: see {@link UnseenChanges}. The watermark stays before
 * the oldest such change.
 */
final class Visibility implements AutoCloseable {
    /** Stands for a place in the log while a transaction may have written rows that the log will never have. */
    static final Mark BEFORE_WRITERS = new Mark(1, 0, false);

    /** Stands for a place in the log while whole tables wait for a standby. */
    private static final Mark BEFORE_TABLES = new Mark(2, 0, false);

    private static final long PAUSE_MIN_US = 100;
    private static final long PAUSE_MAX_US = 20_000;
    private static final long ROWS_WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Whole tables are waited for longer, since it costs the database much to load them twice. */
    private static final long TABLES_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long WRITERS_LOOK_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final String WRITERS = """
            FROM pg_locks WHERE relation = ANY (?::oid[]) AND mode = 'RowExclusiveLock' AND granted
                AND database = (SELECT oid FROM pg_database WHERE datname = current_database())""";

    /** A standby that shows this commit shows all earlier ones. */
    private static final String COMMIT_NOW =
            "SELECT pg_current_xact_id() FROM pg_logical_emit_message(true, ?, ''::text)";

    @FunctionalInterface
    private interface Condition {
        boolean holds() throws SQLException;
    }

    /** Open transactions that wrote to some relations, and the tables of these. Both texts are arrays in SQL. */
    private record Writers(String transactions, String relations, List<Rule> tables) {}

    private record Primary(Connection connection) implements UnseenChanges.Readers<Integer, SQLException> {
        @Override
        public List<Integer> unseen(List<Integer> transactions) throws SQLException {
            SeenTransactions now =
                    SeenTransactions.parse(String.valueOf(ask(connection, "SELECT pg_current_snapshot()")));
            return transactions.stream().filter(id -> !now.sees(id)).distinct().toList();
        }

        @Override
        public String complaint() {
            return "PostgreSQL does not show a commit yet. Does it wait for a synchronous standby?";
        }
    }

    private final Primary primary;
    private final UnseenChanges<Integer, Mark, SQLException> atPrimary;
    private final Map<Standby, UnseenChanges<Integer, Mark, SQLException>> atStandbys = new LinkedHashMap<>();
    private final List<UnseenChanges<Integer, Mark, SQLException>> atAll = new ArrayList<>();
    private @Nullable Writers writers;
    private long writersLookNs = System.nanoTime();

    /** @param connection to the primary. It stays open after {@link #close} */
    Visibility(Connection connection, List<Database> standbys) throws SQLException {
        this.primary = new Primary(connection);
        this.atPrimary = new UnseenChanges<>(primary);
        String identity = String.valueOf(ask(connection, "SELECT " + Standby.IDENTITY));
        for (Database address : standbys) {
            Standby standby = new Standby(address, identity);
            atStandbys.put(standby, new UnseenChanges<>(standby));
        }
        atAll.add(atPrimary);
        atAll.addAll(atStandbys.values());
    }

    /**
     * Call this before changes of the stream are invalidated.
     *
     * @param transactions theirs, in the order of the commits
     * @param before the place in the log before the changes
     */
    void expect(List<Integer> transactions, Changes changes, Mark before) throws SQLException, InterruptedIOException {
        long endNs = System.nanoTime() + ROWS_WAIT_NS;
        if (!await(() -> primary.unseen(transactions).isEmpty(), endNs)) {
            atPrimary.add(primary.unseen(transactions), changes, before);
        }
        for (var at : atStandbys.entrySet()) {
            if (!at.getValue().isEmpty() || !awaitStandby(at.getKey(), transactions, endNs)) {
                at.getValue().add(List.of(transactions.getLast()), changes, before);
            }
        }
    }

    /**
     * Call this before whole tables are invalidated for changes that the primary shows, and the stream lacks.
     *
     * @return whether all standbys show these changes too
     */
    boolean expectTables(List<Rule> tables) throws SQLException, InterruptedIOException {
        if (atStandbys.isEmpty() || tables.isEmpty()) {
            return true;
        }
        long id = Long.parseLong(String.valueOf(ask(primary.connection, COMMIT_NOW, Heartbeat.PREFIX)));
        List<Integer> now = List.of((int) id);
        long endNs = System.nanoTime() + TABLES_WAIT_NS;
        boolean isSeen = true;
        for (var at : atStandbys.entrySet()) {
            if (!awaitStandby(at.getKey(), now, endNs)) {
                at.getValue().addFirst(now, Changes.ofTables(tables), BEFORE_TABLES);
                isSeen = false;
            }
        }
        return isSeen;
    }

    /** Has whole tables invalidated as soon as the standbys show all that the primary shows now. */
    void owe(List<Rule> tables) throws SQLException, InterruptedIOException {
        if (expectTables(tables)) {
            atPrimary.addFirst(List.of(), Changes.ofTables(tables), BEFORE_TABLES);
        }
    }

    /**
     * Call this before tables are invalidated because some of their relations have joined the publication. A row that
     * was written before that is never sent, even if its commit comes later.
     *
     * @return whether all transactions that had written to the relations have ended
     */
    boolean expectWriters(Collection<Long> relations, List<Rule> tables) throws SQLException, InterruptedIOException {
        String oids = relations.stream().map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
        String open = ask(primary.connection, "SELECT array_agg(virtualtransaction) " + WRITERS, oids);
        if (open != null) {
            Writers found = new Writers(open, oids, tables);
            writers = await(() -> haveEnded(found), System.nanoTime() + TABLES_WAIT_NS) ? null : found;
        }
        return writers == null;
    }

    private boolean haveEnded(Writers some) throws SQLException {
        String stillOpen = "SELECT 1 " + WRITERS + " AND virtualtransaction = ANY (?::text[])";
        return ask(primary.connection, stillOpen, some.relations, some.transactions) == null;
    }

    /** Adds changes that readers see by now to a batch, for their second invalidation. Returns whether it added any. */
    boolean repeat(ChangeBatch batch) throws SQLException, InterruptedIOException {
        Writers open = writers;
        if (open != null && System.nanoTime() - writersLookNs > WRITERS_LOOK_NS) {
            writersLookNs = System.nanoTime();
            if (haveEnded(open)) {
                expectTables(open.tables);
                atPrimary.addFirst(List.of(), Changes.ofTables(open.tables), BEFORE_WRITERS);
                writers = null;
            }
        }
        boolean hasAdded = false;
        for (var unseen : atAll) {
            hasAdded |= unseen.moveSeenTo(batch);
        }
        return hasAdded;
    }

    /** Returns how far the changes up to a place in the log need no second invalidation. */
    Mark settled(Mark read) {
        Mark place = writers == null ? read : BEFORE_WRITERS;
        for (var unseen : atAll) {
            place = earlier(place, unseen.settled(place));
        }
        return place;
    }

    /** Like {@link #settled}, for the primary's readers alone. */
    Mark settledAtPrimary(Mark read) {
        return earlier(read, atPrimary.settled(read));
    }

    private static Mark earlier(Mark one, Mark other) {
        return new Mark(Math.min(one.offset(), other.offset()), Math.min(one.timeMs(), other.timeMs()), false);
    }

    /** Returns what has kept {@link #settled} from rising for some seconds. */
    List<String> complaints() {
        List<String> complaints = new ArrayList<>();
        atAll.stream().map(UnseenChanges::complaint).filter(Objects::nonNull).forEach(complaints::add);
        if (writers != null) {
            complaints.add(
                    "a transaction is still open that may have written to a table before the publication had it");
        }
        return complaints;
    }

    private static boolean awaitStandby(Standby standby, List<Integer> transactions, long endNs)
            throws SQLException, InterruptedIOException {
        return await(() -> standby.unseen(transactions).isEmpty() || standby.hasFailed(), endNs)
                && !standby.hasFailed();
    }

    private static boolean await(Condition condition, long endNs) throws SQLException, InterruptedIOException {
        for (Backoff pauseUs = new Backoff(PAUSE_MIN_US, PAUSE_MAX_US); !condition.holds(); pauseUs.increase()) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            Work.pause(pauseUs.current(), TimeUnit.MICROSECONDS);
        }
        return true;
    }

    @Override
    public void close() {
        atStandbys.keySet().forEach(Standby::close);
    }
}
