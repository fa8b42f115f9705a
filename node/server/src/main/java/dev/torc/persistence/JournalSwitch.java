package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalCheck;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Opens and closes the {@link LiveJournal}: for {@code appendonly}, at a start and on CONFIG SET, and for replicas
 * ({@link ReplicationJournal}); ends it with the server.
 *
 * <pre>
 *   appendonly   replicas follow, or this is one   journal
 *   yes          no                                in files, changes go to it
 *   yes          yes                               the same; a switch of either changes nothing for the other
 *   no           yes                               in memory only
 *   no           no                                none: changes cost nothing
 * </pre>
 *
 * <p>{@link ReplicationJournal} has the server's part in replication change:
 *
 * <table>
 * <caption>States</caption>
 * <tr><th>from</th><th>when</th><th>to</th></tr>
 * <tr><td>primary</td><td>the server starts as a replica, or follows a primary</td><td>following</td></tr>
 * <tr><td>primary, following</td><td>a full copy begins</td><td>copying</td></tr>
 * <tr><td>copying</td><td>the copy is complete, or given up</td><td>following</td></tr>
 * <tr><td>following</td><td>the server leads</td><td>primary</td></tr>
 * </table>
 *
 * <p><b>Lock.</b> This object's monitor, for all of a switch, so that there is never more than one journal;
 * {@link DiskPersistence} has its place in the order. Under it a rewrite and the journal's thread are waited for, so
 * neither may take it.
 *
 * <p><b>Threads.</b> The event loop that read CONFIG SET or DEBUG RELOAD, the thread that starts the server, the one
 * that ends it, and replication's.
 */
final class JournalSwitch {
    enum State {
        /** Changes of the keyspace go to the journal. */
        PRIMARY,
        /** The journal has a primary's frames and epochs, and no changes of its own. */
        FOLLOWING,
        /** Part of the data is another server's. There is no journal, and nothing is saved. */
        COPYING
    }

    private static final SecureRandom RANDOM = new SecureRandom();

    private final ServerState server;
    private final DataDirectory data;
    private final LoadingState loading;
    private final LiveJournal live;
    private final JournalBase base;
    private final Saves saves;
    private final DiskPersistence.Barrier loopsBarrier;
    private final Logger log;

    // All guarded by the monitor.

    private State state = State.PRIMARY;

    /** Whether the server ends, so that no journal is opened any more. */
    private boolean closed;

    /** The number of the newest epoch that this server has begun. */
    private long epochNumber;

    /** Whether replicas need a journal, whatever {@code appendonly} says. */
    private boolean isForReplicas;

    JournalSwitch(
            ServerState server,
            DataDirectory data,
            LoadingState loading,
            LiveJournal live,
            JournalBase base,
            Saves saves,
            DiskPersistence.Barrier loopsBarrier) {
        this.server = server;
        this.data = data;
        this.loading = loading;
        this.live = live;
        this.base = base;
        this.saves = saves;
        this.loopsBarrier = loopsBarrier;
        this.log = server.log();
    }

    // ---- the server's part in replication

    synchronized State state() {
        return state;
    }

    synchronized void enter(State next) {
        if (state == State.COPYING && next == State.PRIMARY) {
            throw new IllegalStateException("a server leads while it copies (expected: the copy ends first)");
        }
        if (next == State.COPYING) {
            saves.hold();
        } else if (state == State.COPYING) {
            saves.resume();
        }
        state = next;
    }

    synchronized boolean isForReplicas() {
        return isForReplicas;
    }

    synchronized void isForReplicas(boolean needed) {
        isForReplicas = needed;
    }

    // ---- on

    /**
     * Opens the journal where loading has ended.
     *
     * @throws IOException if that fails, or if the server ends
     */
    synchronized void open(JournalDirectory directory, JournalCheck check) throws IOException {
        if (closed) {
            throw new IOException("the server is shutting down");
        }
        live.open(directory, check);
        if (state == State.PRIMARY) {
            live.lead(epochToOpenWith());
        }
    }

    /** Opens a journal that is in memory only. */
    synchronized void openInMemory(long position, EpochTable epochs) throws IOException {
        if (closed) {
            throw new IOException("the server is shutting down");
        }
        live.openInMemory(position, epochs);
        if (state == State.PRIMARY) {
            live.lead(epochToOpenWith());
        }
    }

    /** Opens an empty journal at a position behind all earlier files. */
    void openAt(JournalDirectory directory, long position) throws IOException {
        open(directory, JournalCheck.none(position, EpochTable.EMPTY));
    }

    /**
     * Returns the epoch for a journal that is opened. The number stays, because nobody has given the server another
     * one.
     */
    private Epoch epochToOpenWith() {
        return epochNumber == 0 ? nextEpoch() : new Epoch(epochNumber, newId());
    }

    private static long newId() {
        return RANDOM.nextLong() | 1; // not 0
    }

    /** Called when this server becomes primary in an epoch that it was given. */
    synchronized void leads(Epoch epoch) {
        epochNumber = epoch.number();
    }

    /** Returns an epoch for this server to begin if nobody else gives it one. */
    synchronized Epoch nextEpoch() {
        Journal current = live.journal();
        long seen = current == null ? 0 : current.epochs().newest().number();
        epochNumber = Math.max(epochNumber, seen) + 1;
        return new Epoch(epochNumber, newId());
    }

    /** Does what {@code appendonly} says; waits while data is loaded or copied. Returns an error or null. */
    synchronized @Nullable String follow() {
        boolean on = server.settings().persistence.appendOnly.isOn();
        if (loading.now() != null || state == State.COPYING || on == (live.directory() != null)) {
            return null;
        }
        if (!on) {
            turnOff();
            return null;
        }
        try {
            begin();
            saves.rewrite();
            return null;
        } catch (IOException e) {
            log.error("appendonly cannot be turned on: {}", e.getMessage());
            return "Unable to turn on AOF. Check server logs.";
        }
    }

    /** Begins a journal beside data that is in no base. It counts once the base exists. */
    private void begin() throws IOException {
        saves.giveUpRewrite(); // without a journal it has the directory for itself
        JournalDirectory.handTo(data, directory -> {
            directory.settle();
            Journal inMemory = live.journal();
            if (inMemory != null && state == State.PRIMARY && !directory.isBefore(inMemory.writtenPosition())) {
                // Its positions are taken by what a crash would go back to: replicas copy in full.
                log.info("Starting a new journal, because the directory has one with the same positions");
                end(true);
                inMemory = null;
            }
            if (inMemory == null) {
                long position = directory.positionBehind();
                directory.begin(position);
                base.none();
                openAt(directory, position);
            } else {
                attach(inMemory, directory);
            }
        });
    }

    /** Gives files to a journal that was in memory only. */
    private void attach(Journal inMemory, JournalDirectory directory) throws IOException {
        long position = live.pause(inMemory);
        try {
            if (!directory.isBefore(position)) {
                directory.clear(); // a replica's positions are its primary's, which has the data too
            }
            directory.begin(position);
            base.none();
            live.attach(inMemory, directory);
        } finally {
            live.startThread(inMemory);
        }
    }

    /**
     * Begins the journal anew after the keyspace was loaded, which the journal does not show. Replicas copy in full
     * then. The new base is complete before any command runs, so no later write is lost with it.
     *
     * @param fitsFiles whether the keyspace was loaded from the journal's own files
     * @return false if the files do not have the keyspace's data
     */
    synchronized boolean reloaded(boolean fitsFiles) {
        if (live.journal() == null || fitsFiles && !isForReplicas) {
            return true;
        }
        log.info("Starting a new journal after a reload{}", isForReplicas ? "; replicas need a full sync" : "");
        boolean hadFiles = live.directory() != null;
        long end = Objects.requireNonNull(live.journal()).endPosition();
        end(true);
        try {
            if (!hadFiles) {
                openInMemory(end, EpochTable.EMPTY);
                return true;
            }
            begin();
        } catch (IOException e) {
            log.error("Cannot start a new journal: {}", e.getMessage());
            return false;
        }
        if (saves.rewriteNow()) {
            return true;
        }
        saves.rewrite();
        return false;
    }

    synchronized boolean isReplica() {
        return state != State.PRIMARY;
    }

    // ---- off

    /**
     * Writes and syncs the journal and closes its files, as Redis does before it answers. The directory can be opened
     * again at once.
     */
    private void turnOff() {
        Journal current = live.journal();
        if (current == null || !isForReplicas && state == State.PRIMARY) {
            end(true);
            return;
        }
        JournalDirectory left = live.leaveFiles();
        saves.giveUpRewrite(); // it reads the journal and would install a base of it
        live.detach(current, left);
    }

    /** Ends the journal, if there is one. */
    synchronized void end(boolean loopsRun) {
        live.silence();
        JournalDirectory left = live.leaveFiles();
        saves.giveUpRewrite(); // it reads the journal and would install a base of it
        Journal ended = live.close(left);
        if (ended == null) {
            return;
        }
        if (loopsRun) {
            // A loop may be about to ask the journal something: its memory has to wait for that.
            Thread.ofPlatform().name("torc-journal-end").start(() -> {
                loopsBarrier.await();
                free(ended);
            });
        } else {
            free(ended);
        }
    }

    private void free(Journal ended) {
        try {
            ended.close();
        } catch (IOException e) {
            log.warn("closing the journal failed: {}", e.getMessage());
        }
    }

    /** Forbids to open a journal, because the server ends. {@link #close} follows. */
    synchronized void forbid() {
        closed = true;
    }

    /** Ends the journal, if there is one, after the loops have ended. */
    void close() {
        end(false);
    }
}
