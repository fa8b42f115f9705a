package dev.torc.follow.postgres;

import dev.torc.follow.apply.ChangeBatch;
import dev.torc.store.marks.Marks.Mark;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The changes that were invalidated before one server's readers saw them. A load from that server may have stored the
 * old row again. So each change is invalidated once more when the server shows its commit.
 */
final class UnseenChanges {
    /** The memory for one server. Beyond it, whole tables stand for their rows. */
    static final long BYTES_MAX = 32 << 20;

    /** About the memory of a change or an entry, without a row's text. */
    private static final int OBJECT_BYTES = 200;

    private static final int QUERIES_A_BATCH = 50;
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** A server from which applications load values. */
    interface Server {
        /**
         * Returns the transactions to ask for again, or none if a new query sees them all.
         *
         * @param transactions in the order of their commits
         */
        List<Integer> unseen(List<Integer> transactions) throws SQLException;

        /** Says why the server may not show a commit. */
        String complaint();
    }

    /** @param before the place in the log before the changes */
    private record Entry(List<Integer> transactions, List<Change> changes, Mark before, long bytes) {
        Entry(List<Integer> transactions, List<Change> changes, Mark before) {
            this(
                    transactions,
                    changes,
                    before,
                    OBJECT_BYTES * (changes.size() + 1L)
                            + changes.stream().mapToLong(Change::characters).sum());
        }
    }

    private final Server server;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long bytes;
    private long progressNs = System.nanoTime();

    UnseenChanges(Server server) {
        this.server = server;
    }

    boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Keeps changes until the server shows some transactions. */
    void add(List<Integer> transactions, List<Change> changes, Mark before) throws SQLException {
        entries.addLast(counted(new Entry(transactions, changes, before)));
        if (bytes > BYTES_MAX && entries.size() > 1) {
            shrink();
        }
    }

    /** Like {@link #add}, for changes that have no place in the log. All others wait behind them. */
    void addFirst(List<Integer> transactions, List<Change> changes, Mark before) {
        entries.addFirst(counted(new Entry(transactions, changes, before)));
    }

    private Entry counted(Entry entry) {
        progressNs = entries.isEmpty() ? System.nanoTime() : progressNs;
        bytes += entry.bytes;
        return entry;
    }

    /** The first entry stays as it is, so that a server that lags can reach it. */
    private void shrink() throws SQLException {
        Entry first = entries.removeFirst();
        Entry rest = new Entry(
                server.unseen(entries.stream()
                        .flatMap(entry -> entry.transactions.stream())
                        .toList()),
                Change.ofTables(entries.stream()
                        .flatMap(entry -> entry.changes.stream())
                        .map(Change::rule)
                        .distinct()
                        .toList()),
                entries.getFirst().before);
        entries.clear();
        entries.addAll(List.of(first, rest));
        bytes = first.bytes + rest.bytes;
    }

    /** Moves the oldest changes into a batch, as far as the server shows them now. Returns whether there were any. */
    boolean moveSeenTo(ChangeBatch batch) throws SQLException {
        int moved = 0;
        while (moved < QUERIES_A_BATCH
                && !batch.isFull()
                && !entries.isEmpty()
                && server.unseen(entries.getFirst().transactions).isEmpty()) {
            Entry seen = entries.removeFirst();
            seen.changes.forEach(change -> change.addTo(batch));
            bytes -= seen.bytes;
            progressNs = System.nanoTime();
            moved++;
        }
        return moved > 0;
    }

    /** Returns the lower of a place in the log and the place before these changes. */
    Mark limit(Mark place) {
        Mark own = entries.isEmpty() ? place : entries.getFirst().before;
        return new Mark(Math.min(place.offset(), own.offset()), Math.min(place.timeMs(), own.timeMs()), false);
    }

    /** Returns what holds the oldest change up, if it has waited for some seconds. */
    @Nullable String complaint() {
        return !entries.isEmpty() && System.nanoTime() - progressNs > COMPLAIN_NS ? server.complaint() : null;
    }
}
