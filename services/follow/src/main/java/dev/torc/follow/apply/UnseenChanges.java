package dev.torc.follow.apply;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The changes that were invalidated before some readers saw them, as on a replica that lags. A load in that gap may
 * have cached the stale row again, so each change is invalidated once more when the readers see its commit.
 *
 * @param <C> identifies commits
 * @param <P> a position in the database's log
 * @param <X> what a question to the database throws
 */
public final class UnseenChanges<C, P, X extends Exception> {
    /** Beyond this much memory, whole tables stand for their rows. */
    public static final long BYTES_MAX = 32 << 20;

    private static final int ENTRY_BYTES = 600;
    private static final long BATCH_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long COMPLAIN_NS = TimeUnit.SECONDS.toNanos(5);

    /** The servers from which applications load values. */
    public interface Readers<C, X extends Exception> {
        /** Returns the commits to ask for again, which may be condensed, or none if a new query sees them all. */
        List<C> unseen(List<C> commitsInOrder) throws X;

        /** Says why a commit may not be visible. */
        String complaint();
    }

    /** @param before the position before the changes */
    private record Entry<C, P>(List<C> commits, Changes changes, P before) {
        long bytes() {
            return ENTRY_BYTES + changes.weight();
        }
    }

    private final Readers<C, X> readers;
    private final Deque<Entry<C, P>> entries = new ArrayDeque<>();
    private long bytes;
    private long progressNs = System.nanoTime();

    public UnseenChanges(Readers<C, X> readers) {
        this.readers = readers;
    }

    public boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Keeps changes until the readers see some commits. The caller must not modify them afterwards. */
    public void add(List<C> commits, Changes changes, P before) throws X {
        entries.addLast(counted(new Entry<>(commits, changes, before)));
        if (bytes > BYTES_MAX && entries.size() > 1) {
            shrink();
        }
    }

    /** Like {@link #add}, for changes that have no position in the log. All others wait behind them. */
    public void addFirst(List<C> commits, Changes changes, P before) {
        entries.addFirst(counted(new Entry<>(commits, changes, before)));
    }

    private Entry<C, P> counted(Entry<C, P> entry) {
        progressNs = entries.isEmpty() ? System.nanoTime() : progressNs;
        bytes += entry.bytes();
        return entry;
    }

    /** The first entry stays as it is, so that a server that lags can reach it. */
    private void shrink() throws X {
        Entry<C, P> first = entries.removeFirst();
        Changes tables = new Changes();
        entries.forEach(entry -> tables.addAll(entry.changes));
        tables.coarsen();
        List<C> commits =
                entries.stream().flatMap(entry -> entry.commits.stream()).toList();
        Entry<C, P> rest = new Entry<>(readers.unseen(commits), tables, entries.getFirst().before);
        entries.clear();
        entries.addAll(List.of(first, rest));
        bytes = first.bytes() + rest.bytes();
    }

    /** Moves the oldest changes into a batch, as far as the readers see them now. Returns whether there were any. */
    public boolean moveSeenTo(ChangeBatch batch) throws X {
        long startNs = System.nanoTime();
        boolean hasMoved = false;
        while (progressNs - startNs < BATCH_NS
                && !batch.isFull()
                && !entries.isEmpty()
                && readers.unseen(entries.getFirst().commits).isEmpty()) {
            Entry<C, P> seen = entries.removeFirst();
            seen.changes.addTo(batch);
            bytes -= seen.bytes();
            progressNs = System.nanoTime();
            hasMoved = true;
        }
        return hasMoved;
    }

    /** Returns the position before the oldest of these changes, or {@code read} if there are none. */
    public P settled(P read) {
        return entries.isEmpty() ? read : entries.getFirst().before;
    }

    /** Returns what holds the oldest change up, if it has waited for some seconds. */
    public @Nullable String complaint() {
        return !entries.isEmpty() && System.nanoTime() - progressNs > COMPLAIN_NS ? readers.complaint() : null;
    }
}
