package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.journal.Journal;
import dev.torc.store.Keyspace;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/**
 * Makes commands, deletions and replies wait for a slow, full or broken disk, and lets them go on.
 *
 * <p><b>Commands</b> that write ask their {@link LoopLog} before they run. They wait while the journal's ring or the
 * snapshot's buffer is full, and while the server takes its last snapshot.
 *
 * <p><b>Deletions</b> by expiry and eviction may use the quarter of the ring that commands leave free. They are held
 * when half of that quarter is full. So no thread ever waits for the disk with a partition locked.
 *
 * <p><b>Replies.</b> With {@code appendfsync always} sessions hold their replies until {@link LoopLog#mayTellOf}, and
 * hear of each sync through {@link #onSynced}. When the disk has refused writes for some seconds, replies wait no more.
 *
 * <p><b>Threads.</b> There is no lock: fields that others read are volatile, and each has one writer at a time. For
 * deletions and replies that is the journal's thread, or whoever opens or closes the journal while that thread does not
 * run; for writes it is the holder of {@link Quiesce}. {@link #releaseWaiting} waits for nothing and may be called with
 * any lock held.
 */
final class Backpressure {
    /** How long replies wait for a disk that refuses writes. */
    private static final long REFUSED_MAX_NS = 5_000_000_000L;

    private final ServerState server;
    private final Keyspace keyspace;
    private final List<Runnable> syncListeners = new CopyOnWriteArrayList<>();

    private volatile boolean deletionsHeld;

    /** Whether commands that write wait for a task, such as the last snapshot. */
    private volatile boolean writesHeld;

    private volatile boolean complete;

    /** Whether the disk has refused writes for so long that replies wait no more. */
    private volatile boolean repliesGivenUp;

    private long refusedSinceNs;
    private boolean wasRefused;

    Backpressure(ServerState server) {
        this.server = server;
        this.keyspace = server.keyspace();
    }

    // ---- the journal's life

    /** Called before the journal's thread starts. */
    void journalOpens() {
        refusedSinceNs = server.nanoTime();
    }

    /** Called by the journal's thread after each round of writing. */
    void afterRound(Journal journal) {
        long ring = journal.ringBytes();
        long room = journal.roomBytes();
        if (deletionsHeld ? room > ring / 4 : room < ring / 8) {
            deletionsHeld = !deletionsHeld;
            keyspace.hold(Keyspace.Hold.JOURNAL, deletionsHeld);
        }
        boolean refused = !journal.refusal().isEmpty();
        if (room >= ring / 4 || refused) {
            releaseWaiting();
        }
        long nowNs = server.nanoTime();
        refusedSinceNs = refused && wasRefused ? refusedSinceNs : nowNs;
        wasRefused = refused;
        repliesGivenUp = nowNs - refusedSinceNs > REFUSED_MAX_NS;
        if (repliesGivenUp) {
            synced();
        }
    }

    /**
     * Called when the journal's thread has ended and nobody uses the journal any more. Lets all go on that wait for it.
     */
    void journalClosed() {
        deletionsHeld = false;
        repliesGivenUp = false;
        keyspace.hold(Keyspace.Hold.JOURNAL, false);
        releaseWaiting();
    }

    // ---- replies

    /** Adds a listener for syncs. The journal's thread calls it mostly, so it only hands over to its loop. */
    void onSynced(Runnable listener) {
        syncListeners.add(listener);
    }

    /** Called when more of the journal is synced, or when there is nothing left to wait for. */
    void synced() {
        syncListeners.forEach(Runnable::run);
    }

    boolean repliesGivenUp() {
        return repliesGivenUp;
    }

    // ---- commands that write

    /**
     * Holds commands that write while a task runs. If the task has taken the last snapshot, they are held for ever.
     *
     * @param task returns whether it has taken the last snapshot
     * @return what the task returned
     */
    boolean holdWrites(BooleanSupplier task) {
        writesHeld = true;
        try {
            complete = task.getAsBoolean();
            return complete;
        } finally {
            writesHeld = complete;
            releaseWaiting();
        }
    }

    /** Writes also wait while deletions are held, because they could not evict. */
    boolean holdsWrites() {
        return writesHeld || keyspace.isHeld(Keyspace.Hold.JOURNAL);
    }

    /** Whether the last snapshot has been taken. */
    boolean isComplete() {
        return complete;
    }

    /** Has the commands that wait for room check again. */
    void releaseWaiting() {
        boolean inVain = writesHeld && !complete;
        if (server.waitingForRoom().count() > 0 && !inVain) {
            server.waitingForRoom().release();
        }
    }
}
