package dev.torc.follow.postgres;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.LogName;
import dev.torc.follow.rules.Rule;
import dev.torc.store.marks.Marks;
import dev.torc.store.marks.Marks.Mark;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.replication.LogSequenceNumber;
import org.postgresql.replication.PGReplicationStream;

/**
 * One stream of changes from the slot. Its marks have two offsets, both positions in PostgreSQL's log. All changes
 * before {@link #READ} were invalidated. Those before {@link #SETTLED} were invalidated after all readers saw them. The
 * two differ while a server lags: see {@link Visibility}.
 */
final class PostgresReading implements ChangeSource.Reading {
    static final int SETTLED = 0;
    static final int READ = 1;

    /** How long a batch takes more rows after its first one. */
    private static final long BATCH_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int STATUS_SECONDS = 5;

    private final PostgresSource source;
    private final Connection connection;
    private final LogName log;
    private final Visibility visibility;
    private final Heartbeat heartbeat = new Heartbeat();
    private final PgOutput output;
    private @Nullable PGReplicationStream stream;
    private long beginning;
    private long confirmed;
    private boolean hasGap;
    private volatile @Nullable IOException heartbeatsFailure;

    /** This object closes the connection. */
    PostgresReading(PostgresSource source, Connection connection, LogName log, Catalog catalog, List<Rule> rules)
            throws SQLException {
        this.source = source;
        this.connection = connection;
        this.log = log;
        Map<Integer, List<Rule>> byRelation = new HashMap<>();
        for (Rule rule : rules) {
            for (Catalog.Relation relation : catalog.of(rule)) {
                byRelation
                        .computeIfAbsent((int) relation.oid(), _ -> new ArrayList<>())
                        .add(rule);
            }
        }
        this.output = new PgOutput(byRelation, heartbeat::timeOf, source.decoderOf(connection));
        this.visibility = source.visibility();
    }

    /** Takes the slot. The driver must not confirm positions by itself: the cache may not have them. */
    void stream(String slot, String publication, long from) throws IOException {
        try {
            stream = connection
                    .unwrap(PGConnection.class)
                    .getReplicationAPI()
                    .replicationStream()
                    .logical()
                    .withSlotName(slot)
                    .withStartPosition(LogSequenceNumber.valueOf(from))
                    .withSlotOption("proto_version", 1)
                    .withSlotOption(
                            "publication_names", Database.quoted(publication).replace("'", "''"))
                    .withSlotOption("messages", true)
                    .withStatusInterval(STATUS_SECONDS, TimeUnit.SECONDS)
                    .withAutomaticFlush(false)
                    .start();
            // The stream is silent while PostgreSQL skips a large transaction. The heartbeat notices if it is dead.
            connection.setNetworkTimeout(Runnable::run, 0);
        } catch (SQLException e) {
            throw source.streamFailure(e, from);
        }
    }

    /** Notes where the stream begins. PostgreSQL skips what was confirmed, without an error. */
    void begin(long settled, long read, long confirmedAtStart) {
        confirmed = confirmedAtStart;
        beginning = Math.max(settled, confirmed);
        hasGap = read < confirmed;
    }

    Visibility visibility() {
        return visibility;
    }

    /**
     * Starts the heartbeat. If it fails, the stream is closed at once. That ends a waiting read, and lets PostgreSQL
     * shut down, which waits for all streams.
     */
    void beat(Database database, Heartbeat.Look look) {
        heartbeat.start(database, look, why -> {
            heartbeatsFailure = why;
            Database.abort(connection);
        });
    }

    private PGReplicationStream stream() {
        return Objects.requireNonNull(stream);
    }

    @Override
    public LogName log() {
        return log;
    }

    @Override
    public boolean hasGap() {
        return hasGap;
    }

    @Override
    public void read(ChangeBatch batch) throws IOException {
        try {
            boolean hasRepeated = visibility.repeat(batch);
            Mark before = place();
            readStream(batch, !hasRepeated);
            List<Integer> transactions = output.transactions();
            if (!transactions.isEmpty()) {
                visibility.expect(transactions, output.changes(), before);
                output.forget();
            }
        } catch (SQLException e) {
            throw reason(source.failure(e));
        }
        source.report(visibility.complaints());
    }

    private void readStream(ChangeBatch batch, boolean mayWait) throws IOException, SQLException {
        try {
            ByteBuffer message = next(mayWait);
            long beginNs = System.nanoTime();
            while (message != null) {
                output.read(message, batch);
                message = batch.isFull() || System.nanoTime() - beginNs > BATCH_NS ? null : next(false);
            }
        } catch (OutOfMemoryError e) {
            source.giveSlotUp(); // each reading would fail at the same row
            throw new IOException(
                    "a row is larger than the follower's memory (expected: a higher -Xmx in TORC_JAVA_OPTS)", e);
        }
    }

    private @Nullable ByteBuffer next(boolean mayWait) throws IOException {
        try {
            ByteBuffer message = mayWait ? stream().read() : stream().readPending();
            if (message == null && mayWait) {
                throw new SQLException("the change stream was closed");
            }
            return message;
        } catch (SQLException e) {
            throw reason(source.streamFailure(e, place().offset()));
        }
    }

    /** Returns the place behind all that was read. */
    private Mark place() {
        return new Mark(Math.max(beginning, output.position()), output.timeMs(), false);
    }

    /** Returns why the heartbeat has closed the stream, if it has. */
    IOException reason(IOException own) {
        return Objects.requireNonNullElse(heartbeatsFailure, own);
    }

    @Override
    public Marks position() {
        Mark settled = visibility.settled(place());
        Mark read = new Mark(place().offset(), settled.timeMs(), false);
        return new Marks(log.text(), 2, new TreeMap<>(Map.of(SETTLED, settled, READ, read)));
    }

    /** The slot does not wait for standbys, since one that is down would make the primary keep its log. */
    @Override
    public void stored(Marks position) throws IOException {
        long offset = visibility.settledAtPrimary(position.of(READ)).offset();
        long due = source.confirmations().stored(offset, System.nanoTime());
        if (due > confirmed) {
            confirmed = due;
            stream().setFlushedLSN(LogSequenceNumber.valueOf(due));
            stream().setAppliedLSN(LogSequenceNumber.valueOf(due));
            try {
                stream().forceUpdateStatus();
            } catch (SQLException e) {
                throw reason(source.failure(e));
            }
        }
    }

    @Override
    public void close() {
        heartbeat.close();
        Database.abort(connection);
        visibility.close();
    }
}
