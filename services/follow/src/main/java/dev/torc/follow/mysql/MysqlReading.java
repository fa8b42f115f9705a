package dev.torc.follow.mysql;

import com.github.shyiko.mysql.binlog.network.ServerException;
import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.ChangeSource;
import dev.torc.follow.apply.ChangedException;
import dev.torc.follow.apply.Changes;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.apply.LogName;
import dev.torc.follow.apply.UnseenChanges;
import dev.torc.follow.mysql.LateReaders.Commits;
import dev.torc.follow.rules.Rule;
import dev.torc.follow.schema.RowEffects;
import dev.torc.nodes.Work;
import dev.torc.retry.Backoff;
import dev.torc.store.marks.Marks;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One stream of a primary's binary log.
 *
 * <p><b>Why no old value stays.</b> The server sends a commit before it shows it, with semi-synchronous replication
 * long before. So a piece of the log is handed over only when a new query sees its commits. Readers that see them later
 * still are the business of {@link LateReaders}. Where the log does not name rows, tables are invalidated: see
 * {@link LoggedStatement} and {@link RowEffects}. While the catalog or a setting is not as the rules need it, changes
 * are still invalidated as far as they are known, but the {@link Watermark} stands still.
 */
final class MysqlReading implements ChangeSource.Reading {
    /** How long a batch takes more rows after its first one. */
    private static final long BATCH_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final long BATCH_WEIGHT = 1 << 20;
    private static final long PAUSE_MIN_US = 100;
    private static final long PAUSE_MAX_US = 20_000;
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** How often the setup is checked again while something is wrong with it. */
    private static final long RECHECK_NS = TimeUnit.SECONDS.toNanos(2);

    /** The server cannot send its log from the wanted place on. */
    private static final int LOG_UNREADABLE = 1236;

    /**
     * How far the log was read, and the time before which all commits are in that part.
     *
     * @param owesTables whether the tables that were invalidated at the start still wait for a replica
     */
    private record Progress(Gtids start, long timeMs, boolean owesTables) {}

    private final MysqlSource source;
    private final Session primary;
    private final FollowStatus status;
    private final GtidMarks marks;
    private final Gtids start;
    private final boolean hasGap;
    private final LogName log;
    private final Events events;
    private final Transactions transactions;
    private final Watermark watermark;
    private final LateReaders late;
    private final UnseenChanges<Commits, Progress, IOException> unseen;
    private Progress progress;
    private MysqlSource.Setup setup;
    private long checkedNs = System.nanoTime();

    /** @param primary has the follower's lock. This object closes it, unless the constructor throws */
    MysqlReading(MysqlSource source, Session primary, Marks heard, FollowStatus status) throws IOException {
        this.source = source;
        this.primary = primary;
        this.status = status;
        Dialect dialect = primary.dialect();
        Gtids end = dialect.logged(primary); // definitions that change from now on are in the stream
        setup = source.setup(primary);
        log = setup.log();
        if (setup.server().identity().isGaleraNode()) {
            ServerIdentity.readCausally(primary); // so the watermark covers the commits of all nodes
        }
        marks = new GtidMarks(log.hasOriginOf(heard.log()) ? heard : Marks.NONE);
        Gtids known = marks.read(dialect.history(primary));
        hasGap = known == null || source.cannotGoOnFrom(dialect.start(known));
        start = known == null || hasGap ? end : dialect.start(known);
        if (hasGap || !log.text().equals(heard.log())) {
            awaitShown(start, setup.server().endOfLog());
        }
        events = new Events(source.database().connect(primary.host()), start);
        transactions = new Transactions(events, start);
        watermark = new Watermark(primary);
        try {
            late = new LateReaders(primary, source.replicas());
        } catch (IOException e) {
            events.close();
            throw e;
        }
        unseen = new UnseenChanges<>(late);
        progress = new Progress(start, 0, false);
        List<Rule> owed = setup.catalog().rules().stream()
                .filter(rule -> hasGap || marks.owesTables() || !log.agreesOn(rule, heard.log()))
                .toList();
        if (!owed.isEmpty() && !source.replicas().isEmpty()) {
            unseen.addFirst(
                    List.of(new Commits(start, Set.of(), System.nanoTime())),
                    Changes.ofTables(owed),
                    new Progress(start, 0, true));
        }
        setup.report(status);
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
            readPiece();
            boolean isDue = watermark.isDue();
            if (isDue && !watermark.probe()) {
                source.logWasReset();
                throw new ChangedException("the binary log was reset");
            }
            if (isDue && setup.server().hasNewUnloggedWrites()) {
                throw new ChangedException("the server's own replication has started or stopped");
            }
            Transactions.Piece next = transactions.piece();
            if (isDue || next.outdatesCatalog || !next.changes.isEmpty()) {
                handOver(transactions.take(), batch);
            }
            unseen.moveSeenTo(batch);
            if (unseen.complaint() instanceof String complaint) {
                status.stoppedBy(complaint);
            }
        } catch (ChangedException e) {
            throw e;
        } catch (IOException e) {
            if (e instanceof ServerException refusal && refusal.getErrorCode() == LOG_UNREADABLE) {
                source.wasRefusedFrom(start);
            }
            throw source.failure(e);
        }
    }

    private void readPiece() throws IOException {
        transactions.next(setup.catalog());
        long beginNs = System.nanoTime();
        Transactions.Piece piece = transactions.piece();
        while (!piece.outdatesCatalog
                && piece.changes.weight() < BATCH_WEIGHT
                && System.nanoTime() - beginNs < BATCH_NS
                && events.hasNext()) {
            transactions.next(setup.catalog());
        }
    }

    private void handOver(Transactions.Piece piece, ChangeBatch batch) throws IOException {
        awaitShown(piece.commits, transactions.place());
        if (piece.outdatesCatalog || (!setup.isWhole() && System.nanoTime() - checkedNs > RECHECK_NS)) {
            checkAgain();
        }
        piece.changes.addTo(batch);
        for (int i = 0; i < piece.rows; i++) {
            batch.countRow();
        }
        long timeMs = watermark.after(transactions.read(), transactions.isAtEnd());
        List<Commits> awaited = piece.changes.isEmpty()
                ? List.of()
                : late.unseen(List.of(new Commits(piece.commits, piece.xaCommits, System.nanoTime())));
        if (!awaited.isEmpty()) {
            unseen.add(awaited, piece.changes, progress);
        }
        progress = new Progress(transactions.start(), setup.isWhole() ? timeMs : 0, false);
    }

    private void checkAgain() throws IOException {
        MysqlSource.Setup now = source.setup(primary);
        if (!now.log().text().equals(log.text())) {
            throw new ChangedException("a table has changed");
        }
        setup = now;
        checkedNs = System.nanoTime();
        setup.report(status);
    }

    private void awaitShown(Gtids commits, LogPlace last) throws IOException {
        long beginNs = System.nanoTime();
        for (Backoff pauseUs = new Backoff(PAUSE_MIN_US, PAUSE_MAX_US);
                !commits.runs().isEmpty() && !primary.dialect().shows(primary, commits, last);
                pauseUs.increase()) {
            if (System.nanoTime() - beginNs > COMPLAIN_NS) {
                status.stoppedBy("the server does not show a commit yet. Does it wait for a semi-synchronous replica?");
                ServerCheck.requirePrimary(primary);
            }
            Work.pause(pauseUs.current(), TimeUnit.MICROSECONDS);
        }
    }

    @Override
    public Marks position() {
        Progress passed = unseen.settled(progress);
        return marks.write(log.text(), passed.start(), passed.timeMs(), passed.owesTables());
    }

    /** The server keeps its log by time, not for a reader. So it needs no word. */
    @Override
    public void stored(Marks position) {
        if (hasGap) {
            source.gapIsBridged();
        }
    }

    @Override
    public void close() {
        late.close();
        events.close();
        primary.close();
    }
}
