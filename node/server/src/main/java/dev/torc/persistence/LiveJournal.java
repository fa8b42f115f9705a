package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.journal.Epoch;
import dev.torc.journal.EpochTable;
import dev.torc.journal.FsyncPolicy;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalCheck;
import dev.torc.journal.JournalSettings;
import dev.torc.protocol.reply.Errors;
import dev.torc.settings.PersistenceSettings;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The journal while it is open: its sink in the keyspace, its files if it has any, its thread, and {@code appendfsync}.
 *
 * <pre>
 *   journal    opened for appendonly, for replicas, or for both; null: there is none
 *   directory  its files; null: it is in memory only
 *   sink       tells it of the keyspace's changes; null: this is a replica, whose changes come with its primary's frames
 * </pre>
 *
 * <p><b>Threads.</b> {@link JournalSwitch} and {@link ReplicationJournal} alone change it, under the switch's lock.
 * Everybody reads without a lock: the sink is changed while all partitions are locked, so whoever holds one may append
 * to the journal behind it, and an event loop may ask it until its turn ends; only then is its memory given back.
 */
final class LiveJournal {
    private static final long SMALL_CAPACITY_BYTES = 2L << 30;

    /** How many threads besides the event loops may append: those that load and save, and those of tests. */
    private static final int OTHER_APPENDERS = 8;

    private final ServerState server;
    private final Keyspace keyspace;
    private final PersistenceSettings settings;
    private final Backpressure backpressure;
    private final int appenders;

    private volatile @Nullable Journal journal;
    private volatile @Nullable JournalDirectory directory;
    private volatile @Nullable JournalSink sink;
    private volatile @Nullable JournalThread thread;
    private volatile FsyncPolicy fsync = FsyncPolicy.EVERYSEC;

    /** The sink of the open journal, whether it is in use or not. */
    private @Nullable JournalSink itsSink;

    /** @param loops how many event loops append */
    LiveJournal(ServerState server, Backpressure backpressure, int loops) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.settings = server.settings().persistence;
        this.backpressure = backpressure;
        this.appenders = loops + OTHER_APPENDERS;
    }

    // ---- opening and closing

    /** Opens a journal that continues where the check has ended. Changes follow once {@link #lead} is called. */
    void open(JournalDirectory opened, JournalCheck check) throws IOException {
        Journal next =
                Journal.open(opened.storage(), settingsWithFiles(), check, this::wake, _ -> backpressure.synced());
        directory = opened;
        opened(next);
    }

    /** A small machine has no slack, so its journal stays within the budget of twice {@code repl-backlog-size}. */
    private JournalSettings settingsWithFiles() {
        JournalSettings usual = JournalSettings.defaults(appenders, fsync);
        long capacityBytes = server.settings().memory.capacityBytes();
        if (capacityBytes == 0 || capacityBytes >= SMALL_CAPACITY_BYTES) {
            return usual.keeping(Math.max(usual.ringBytes(), backlogBytes()));
        }
        long bytes = usual.keeping(backlogBytes()).ringBytes();
        return new JournalSettings(bytes, bytes, usual.segmentBytes(), usual.retainedBytes(), appenders, fsync);
    }

    /** Opens a journal that is in memory only and begins at a position. */
    void openInMemory(long position, EpochTable epochs) {
        JournalSettings small = JournalSettings.defaults(appenders, fsync).keeping(backlogBytes());
        server.log().info("The replication backlog is {} MB", small.ringBytes() >> 20);
        opened(Journal.inMemory(small, position, epochs, this::wake, _ -> backpressure.synced()));
    }

    private long backlogBytes() {
        return server.settings().replication.backlogSize.longValue();
    }

    private void opened(Journal next) {
        journal = next;
        itsSink = new JournalSink(
                next, keyspace, () -> server.replication().gate().guardsReads());
        backpressure.journalOpens();
        startThread(next);
    }

    void startThread(Journal driven) {
        JournalThread writer = new JournalThread(driven, () -> backpressure.afterRound(driven), server.log());
        thread = writer;
        writer.start();
    }

    private void stopThread() {
        JournalThread writer = thread;
        if (writer != null) {
            writer.stop();
            thread = null;
        }
    }

    /** Begins a new epoch. From now on every change is in the journal. */
    void lead(Epoch epoch) {
        Journal current = journal;
        if (current == null) {
            return;
        }
        keyspace.runAllLocked(() -> {
            current.beginEpoch(epoch);
            if (itsSink != null) {
                itsSink.beginEpoch();
                if (sink == null) {
                    itsSink.resume();
                }
            }
            sink = itsSink;
            keyspace.sink(itsSink);
        });
    }

    /** Stops adding changes to the journal. */
    void silence() {
        keyspace.runAllLocked(() -> {
            keyspace.sink(null);
            sink = null;
        });
    }

    /** Counts the files as closed, so that no rewrite begins. {@link #close} or {@link #detach} closes them. */
    @Nullable JournalDirectory leaveFiles() {
        JournalDirectory left = directory;
        directory = null;
        return left;
    }

    /**
     * Writes and syncs the journal after {@link #silence}, and closes its files, as Redis does before it answers.
     *
     * @param left what {@link #leaveFiles} returned
     * @return the journal, whose memory stays until it is closed; null if there was none
     */
    @Nullable Journal close(@Nullable JournalDirectory left) {
        Journal ending = journal;
        if (ending == null) {
            return null;
        }
        stopThread();
        flush(ending);
        closeDirectory(left);
        journal = null;
        itsSink = null;
        backpressure.journalClosed();
        return ending;
    }

    private void flush(Journal ending) {
        try {
            ending.flush();
        } catch (IOException e) {
            server.log()
                    .error(
                            "The journal's last {} bytes could not be written: {}",
                            ending.endPosition() - ending.writtenPosition(),
                            e.getMessage());
        }
        backpressure.synced();
    }

    private void closeDirectory(@Nullable JournalDirectory closing) {
        if (closing != null) {
            try {
                closing.storage().close();
            } catch (IOException e) {
                server.log().warn("closing the journal's directory failed: {}", e.getMessage());
            }
        }
    }

    // ---- files that come and go while replicas follow

    /** Pauses a journal until {@link #startThread}, and returns the position at which its files would begin. */
    long pause(Journal current) {
        stopThread();
        return current.writtenPosition();
    }

    /** Makes the paused journal write to files that begin at its position. */
    void attach(Journal current, JournalDirectory opened) throws IOException {
        current.attach(opened.storage());
        directory = opened;
    }

    /** Writes and syncs the journal, closes its files, and continues in memory. */
    void detach(Journal current, @Nullable JournalDirectory left) {
        stopThread();
        flush(current);
        try {
            current.detach();
        } catch (IOException e) {
            server.log().warn("closing the journal failed: {}", e.getMessage());
        }
        closeDirectory(left);
        startThread(current);
    }

    // ---- while it is open

    /** Wakes the journal's thread to look for work. */
    void wake() {
        JournalThread writer = thread;
        if (writer != null) {
            writer.wake();
        }
    }

    /** Applies {@code appendfsync}, at the start and after CONFIG SET. */
    void followFsync() {
        fsync = FsyncPolicy.valueOf(settings.appendFsync.choice().toUpperCase(Locale.ROOT));
        Journal current = journal;
        if (current != null) {
            current.fsync(fsync);
            wake();
        }
    }

    @Nullable Journal journal() {
        return journal;
    }

    @Nullable JournalSink sink() {
        return sink;
    }

    @Nullable JournalDirectory directory() {
        return directory;
    }

    boolean syncsEachSecond() {
        return fsync == FsyncPolicy.EVERYSEC;
    }

    /** Whether replies to writes wait for the disk. */
    boolean isAlways() {
        return fsync == FsyncPolicy.ALWAYS && directory != null;
    }

    /** Returns why commands that write are refused, in Redis's words; null while the disk accepts writes. */
    @Nullable String writeRefusal() {
        JournalSink current = sink;
        String refusal = current == null ? "" : current.journal().refusal();
        return refusal.isEmpty() ? null : Errors.appendOnlyFileFailed(refusal);
    }
}
