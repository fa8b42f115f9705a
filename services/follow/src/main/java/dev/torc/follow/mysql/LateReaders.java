package dev.torc.follow.mysql;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.follow.apply.FollowStatus;
import dev.torc.follow.rules.Rule;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the changes that some readers do not see yet: those of a replica that lags or is down, and those of the primary
 * while MariaDB ends an XA transaction. Such changes are invalidated at once, and again when all readers see them. Only
 * then does the position pass them.
 */
final class LateReaders implements AutoCloseable {
    private static final int STEPS_MAX = 1_000;
    private static final long WEIGHT_MAX = 32 << 20;
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** How far the log was read, and the time before which all commits are in that part. */
    record Progress(Gtids start, long timeMs) {}

    private static final class Step {
        final Transactions.Piece piece;
        final long beginNs = System.nanoTime();
        Progress progress;

        Step(Transactions.Piece piece, Progress progress) {
            this.piece = piece;
            this.progress = progress;
        }
    }

    private final Session primary;
    private final List<Replica> replicas;
    private final FollowStatus status;
    private final Deque<Step> waiting = new ArrayDeque<>();
    private long weight;
    private Progress passed;
    private boolean owesTables;

    /** @param primary stays open after {@link #close} */
    LateReaders(Session primary, List<MysqlDatabase> replicas, Gtids start, FollowStatus status) throws IOException {
        this.primary = primary;
        String primaryId = Replica.idOf(primary);
        this.replicas = replicas.stream()
                .map(each -> Replica.watch(each, primary.dialect(), primaryId))
                .toList();
        this.passed = new Progress(start, 0);
        this.status = status;
    }

    /** Notes tables that are invalidated at the reading's beginning, which the replicas may not have reached. */
    void owe(List<Rule> tables) {
        if (!replicas.isEmpty() && !tables.isEmpty()) {
            Transactions.Piece piece = new Transactions.Piece();
            piece.changes.addTables(tables);
            piece.commits.addAll(passed.start);
            waiting.add(new Step(piece, passed));
            owesTables = true;
        }
    }

    boolean owesTables() {
        return owesTables;
    }

    Progress passed() {
        return passed;
    }

    /** Takes changes that are about to be invalidated for the first time. */
    void add(Transactions.Piece piece, Progress progress) throws IOException {
        if (piece.changes.isEmpty() || lateReader(piece) == null) {
            if (waiting.isEmpty()) {
                passed = progress;
                return;
            }
            piece = new Transactions.Piece();
        }
        if (weight + piece.changes.weight() > WEIGHT_MAX) {
            piece.changes.coarsen();
        }
        weight += piece.changes.weight();
        if (waiting.size() < STEPS_MAX && !piece.changes.isEmpty()) {
            waiting.add(new Step(piece, progress));
        } else {
            Step last = waiting.getLast();
            last.piece.changes.addAll(piece.changes);
            last.piece.commits.addAll(piece.commits);
            last.progress = progress;
            last.piece.xaCommits.addAll(piece.xaCommits);
        }
    }

    /** Adds the changes that all readers see by now. */
    void release(ChangeBatch batch) throws IOException {
        while (!waiting.isEmpty() && !batch.isFull()) {
            Step first = waiting.getFirst();
            String problem = lateReader(first.piece);
            if (problem != null) {
                if (System.nanoTime() - first.beginNs > COMPLAIN_NS) {
                    status.stoppedBy(problem);
                }
                return;
            }
            first.piece.changes.addTo(batch);
            weight -= first.piece.changes.weight();
            passed = first.progress;
            owesTables = false;
            waiting.removeFirst();
        }
    }

    /** Says who does not see some commits yet, or returns null. It forgets the XA transactions that have ended. */
    private @Nullable String lateReader(Transactions.Piece piece) throws IOException {
        if (primary.dialect() == Dialect.MARIADB && !piece.xaCommits.isEmpty()) {
            piece.xaCommits.retainAll(PreparedTransactions.at(primary));
        } else {
            piece.xaCommits.clear();
        }
        if (!piece.xaCommits.isEmpty()) {
            return "XA RECOVER still lists a transaction whose commit is logged";
        }
        return replicas.stream()
                .filter(replica -> !replica.shows(primary.dialect(), piece.commits))
                .map(Replica::problem)
                .findFirst()
                .orElse(null);
    }

    @Override
    public void close() {
        replicas.forEach(Replica::close);
    }
}
