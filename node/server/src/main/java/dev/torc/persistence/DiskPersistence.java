package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.ClientConnection;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.Persistence;
import dev.torc.commands.feature.search.StoredIndexes;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.journal.JournalCheck;
import dev.torc.journal.JournalEnd;
import dev.torc.settings.MemoryNeed;
import dev.torc.settings.PersistenceSettings;
import dev.torc.settings.Settings;
import dev.torc.settings.ShardLimit;
import dev.torc.storage.DirectoryInUseException;
import dev.torc.storage.Storage;
import dev.torc.store.Compression;
import dev.torc.store.KeyspaceMemory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Snapshots and the journal of one server, as commands and the server's life see them. Life: {@link #beginLoading},
 * {@link #load}, then any use, then {@link #close}.
 *
 * <p>It has no state of its own but its parts, each with one idea:
 *
 * <pre>
 *   DataDirectory                    where files lie, and unfinished ones
 *   NewestFiles, DumpMarks           whether the dump or the journal has the current data
 *   Recovery, Reload, LoadingState   loading: at a start, by DEBUG RELOAD and LOADAOF; how it gets on
 *   Saves, SaveRules                 when a snapshot or a rewrite is made, one at a time; when by itself
 *   SnapshotMaker, JournalBase       making it; what is known of the last one
 *   SnapshotJob, SnapshotCut, CopySlices one snapshot into a file; who cuts, who copies its records
 *   Throttle                         waits that slow a snapshot or a load down
 *   JournalSwitch, LiveJournal       appendonly: the journal opened and closed; the one that is open
 *   ReplicationJournal               the same for replicas, and on a replica
 *   Backpressure, LoopLog            what waits for the disk: commands, deletions, replies; as a loop asks
 *   SnapshotTransfers                SYNC
 *   Quiesce                       one thread at a time has the loops stand still
 * </pre>
 *
 * <p><b>Lock order</b>, outermost first; each class says what it guards:
 *
 * <pre>
 *   SnapshotTransfers' lock, or Quiesce ─▶ JournalSwitch's monitor ─▶ DataDirectory's monitor
 *       ─▶ partitions, ascending ─▶ Saves' lock
 * </pre>
 *
 * Files are written with no partition and not Saves' lock held. The threads {@code torc-save} and {@code torc-journal},
 * which others wait for with the monitor held, never take it.
 */
public final class DiskPersistence implements Persistence, AutoCloseable {
    public interface StorageOpener {
        /** @param alone whether the directory must belong to this process alone */
        Storage open(Path directory, boolean alone) throws IOException;
    }

    /** Waits until every event loop but the caller's has ended its current turn. */
    public interface Barrier {
        void await();
    }

    /** How the last snapshot ended. */
    public enum LastSave {
        TAKEN,
        FAILED,
        /** {@link #abortLastSave} came first. */
        ABORTED,
        /** Another shutdown or a reload is under way, so nothing was done. */
        TURNED_AWAY
    }

    private final PersistenceSettings settings;
    private final Logger log;
    private final ServerState server;
    private final DataDirectory data;
    private final LoadingState loading;
    private final Backpressure backpressure;
    private final LiveJournal live;
    private final NewestFiles newest;
    private final JournalBase base;
    private final SnapshotMaker maker;
    private final Saves saves;
    private final JournalSwitch journalSwitch;
    private final Quiesce quiesce;
    private final Reload reload;
    private final SnapshotTransfers transfers;
    private final ReplicationJournal replicationJournal;

    /** Whether the last snapshot is being taken and nobody has aborted it. */
    private final AtomicBoolean savingLast = new AtomicBoolean();

    /** @param loops how many event loops append to the journal */
    public DiskPersistence(ServerState server, StorageOpener opener, Barrier loopsBarrier, int loops) {
        settings = server.settings().persistence;
        log = server.log();
        this.server = server;
        data = new DataDirectory(server, opener);
        loading = new LoadingState(server.keyspace(), server::wallMs, server.log());
        backpressure = new Backpressure(server);
        live = new LiveJournal(server, backpressure, loops);
        newest = new NewestFiles(settings, data, live, log);
        base = new JournalBase(server, data, live, newest);
        maker = new SnapshotMaker(server, data, base, newest, backpressure);
        double patience = 2 + Math.floorMod(server.random().getAsLong(), 200) / 100.0;
        SaveRules rules =
                new SaveRules(settings, maker, live, base, server::wallMs, this::slotsMove, patience, server.log());
        saves = new Saves(maker, rules, settings, server::wallMs, server.log());
        journalSwitch = new JournalSwitch(server, data, loading, live, base, saves, loopsBarrier);
        quiesce = new Quiesce(loopsBarrier);
        reload = new Reload(server, data, loading, live, maker, saves, journalSwitch, backpressure, quiesce);
        transfers = new SnapshotTransfers(data, saves, server.log());
        replicationJournal = new ReplicationJournal(server, data, loading, live, base, saves, journalSwitch);
    }

    private boolean slotsMove() {
        Cluster cluster = server.cluster();
        return cluster != null && cluster.areSlotsMoving();
    }

    // ---- start and end

    /**
     * Makes clients hear that the server is loading, and follows CONFIG SET from now on. Called before the first client
     * is served.
     *
     * @throws IOException if {@code dir} is missing
     */
    public void beginLoading() throws IOException {
        data.resolve();
        settings.appendFsync.onChange(() -> {
            live.followFsync();
            return null;
        });
        settings.appendOnly.onChange(journalSwitch::follow);
        settings.directory.onChange(data::refusal);
        settings.snapshotFile.onChange(data::snapshotNameRefusal);
        loading.begin();
    }

    /**
     * Returns how much of a journal {@link #load} will find; null without {@code appendonly}, or if that is unknown.
     */
    public @Nullable JournalEnd storedJournal() {
        if (!settings.appendOnly.isOn()) {
            return null;
        }
        try (Storage files = data.lookIntoJournal()) {
            return JournalEnd.of(files);
        } catch (IOException e) {
            return null; // loading will report the error
        }
    }

    /**
     * Loads the data of the files, and continues the journal behind it. Another thread may close meanwhile.
     *
     * @throws IOException if files are damaged, in use or cannot be read; the message says which and how
     */
    public void load() throws IOException {
        live.followFsync();
        data.requireNoFolderInPlaceOfSnapshot();
        Shield shield = Shield.of(server); // it has to be there for the notes of recent deletes
        StoredIndexes.of(server); // from now on, a definition that is loaded makes its index
        Recovery recovery = new Recovery(server.keyspace(), settings, loading, log);
        DumpMarks.Mode mode = newest.mode();
        try (Storage snapshots = data.openSnapshots()) {
            boolean fromJournal = newest.isJournalNewest(snapshots, mode);
            if (mode.journals()) {
                continueJournal(recovery, snapshots, fromJournal);
            } else if (fromJournal) {
                log.info("Loading the journal although appendonly is no, because it is newer than the snapshot");
                try (Storage files = openJournal()) {
                    JournalDirectory directory = new JournalDirectory(files);
                    JournalCheck check = recovery.loadJournal(directory, snapshots, server.wallMs());
                    requireRoom(false);
                    if (check != null) { // a damaged journal is never deleted
                        newest.journalLoaded(directory);
                    }
                }
            } else {
                recovery.loadSnapshot(snapshots, server.wallMs());
                requireRoom(false);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        data.removeUnfinished();
        maker.loaded();
        if (loading.hasLoaded()) {
            shield.takeovers().addRestart();
        }
        loading.end();
        String refused = journalSwitch.follow(); // CONFIG SET may have come while data was loaded
        if (refused != null) {
            throw new IOException(refused);
        }
        saves.start();
    }

    private void continueJournal(Recovery recovery, Storage snapshots, boolean hasBase) throws IOException {
        Storage files = openJournal();
        try {
            JournalDirectory directory = new JournalDirectory(files);
            JournalCheck check = recovery.loadJournal(directory, snapshots, server.wallMs());
            requireRoom(!hasBase);
            if (check == null) {
                journalSwitch.openAt(directory, base.writeFirst(directory, maker.newFirstBase()));
            } else {
                newest.journalLoaded(directory);
                journalSwitch.open(directory, check);
                base.loaded(directory, check);
            }
        } catch (IOException | RuntimeException | Error e) {
            files.close();
            throw e;
        }
    }

    /** Opens the journal's directory at the start, where an error must say what to do. */
    private Storage openJournal() throws IOException {
        try {
            return data.openJournal();
        } catch (DirectoryInUseException e) {
            throw new IOException(e.getMessage() + ". Give each server its own dir", e);
        } catch (FileSystemException e) {
            throw new IOException(
                    "the journal cannot be written to " + e.getFile() + " ("
                            + Objects.requireNonNullElse(e.getReason(), "permission denied, or no directory")
                            + "). Set dir to a writable directory, or keep the data in memory only with save \"\" and"
                            + " appendonly no",
                    e);
        }
    }

    /**
     * Refuses data that a limit which nobody has chosen would evict, because the next save would make the loss
     * permanent. A replica evicts nothing, and a cluster node follows its shard's limit once it has data of its own.
     *
     * @param isImport whether the data is a dump from which a journal is about to begin
     */
    private void requireRoom(boolean isImport) throws IOException {
        Settings all = server.settings();
        KeyspaceMemory memory = server.keyspace().memory();
        boolean isNode = !all.cluster.managers.value().isEmpty();
        if (!all.replication.replicaOf.isDefault()
                || isNode && !isImport
                || !all.memory.isLimitDerived()
                || !memory.evictionPolicy().evicts()) {
            return;
        }
        while (!ShardLimit.fits(memory.usedBytesNow(), memory.maxmemory())
                && server.keyspace().compression() instanceof Compression compression
                && compression.hasBacklog()) {
            compression.hurry();
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(1));
        }
        long usedBytes = memory.usedBytesNow();
        if (!ShardLimit.fits(usedBytes, memory.maxmemory())
                && memory.excessWarning().isPresent()) {
            throw new IOException(MemoryNeed.ofThisProcess(all).shortage(usedBytes));
        }
    }

    /**
     * Takes the last snapshot. Commands that write wait from its cut on, until it has failed or the server ends.
     *
     * @param inTurn whether to wait for a reload or another shutdown's snapshot instead of being turned away; not on an
     *     event loop
     */
    public LastSave saveForShutdown(boolean inTurn) {
        if (inTurn) {
            quiesce.beginInTurn();
        } else if (!quiesce.begin()) {
            return LastSave.TURNED_AWAY;
        }
        savingLast.set(true);
        boolean taken = false;
        try {
            taken = backpressure.holdWrites(() -> {
                quiesce.awaitLoops(); // commands that do not wait have ended
                return savingLast.get() && saves.saveLast(savingLast::get) && savingLast.compareAndSet(true, false);
            });
            if (taken) {
                return LastSave.TAKEN;
            }
            return savingLast.compareAndSet(true, false) ? LastSave.FAILED : LastSave.ABORTED;
        } finally {
            if (!taken) {
                quiesce.end(); // otherwise commands stay stopped until the process ends
            }
        }
    }

    /** Makes {@link #saveForShutdown} fail soon on another thread. Returns false if none is under way. */
    public boolean abortLastSave() {
        boolean saving = savingLast.compareAndSet(true, false);
        if (saving) {
            saves.abortLast();
        }
        return saving;
    }

    /** Removes incomplete files, because the process ends at once. */
    public void abandon() {
        try {
            data.removeUnfinished();
        } catch (IOException e) {
            log.warn("{}", e.getMessage()); // the next start removes the file
        }
    }

    /** Makes a save or load fail soon that an event loop runs and that could not end otherwise. */
    public void giveUp() {
        loading.giveUp();
        maker.cancel();
    }

    /** Closes everything after the loops have ended. A last snapshot and {@link #giveUp} come before. */
    @Override
    public void close() {
        journalSwitch.forbid();
        saves.stop();
        journalSwitch.close();
    }

    // ---- replication

    /** Returns the journal as replication uses it. */
    public ReplicationJournal replicationJournal() {
        return replicationJournal;
    }

    // ---- what loops ask

    /** Creates the view of a new event loop. */
    public LoopLog newLoopLog() {
        return new LoopLog(live, maker, backpressure, server);
    }

    /** Called when waiting replies may go for another reason than a sync. From any thread. */
    public void replyGateMoved() {
        backpressure.synced();
    }

    /** Adds a listener for syncs and for {@link #replyGateMoved}. It only hands over to its loop. */
    public void onSynced(Runnable listener) {
        backpressure.onSynced(listener);
    }

    /** Adds a task that is run to have an event loop call {@link LoopLog#copySlice} until there is nothing to copy. */
    public void onCopying(Runnable listener) {
        maker.addLoop(listener);
    }

    @Override
    public @Nullable String writeRefusal() {
        String refusal = live.writeRefusal();
        return refusal != null ? refusal : saves.writeRefusal();
    }

    // ---- what commands want

    @Override
    public boolean save() {
        return saves.saveNow(true);
    }

    @Override
    public Answer saveInBackground(boolean schedule) {
        return saves.saveInBackground(schedule);
    }

    @Override
    public Cancelled cancelSave() {
        return saves.cancel();
    }

    @Override
    public void flushed() {
        saves.flushed();
    }

    @Override
    public Answer rewriteJournal() {
        return saves.rewrite();
    }

    @Override
    public boolean send(ClientConnection to) {
        return transfers.begin(to);
    }

    @Override
    public @Nullable String reload(Set<ReloadOption> options) {
        return reload.snapshot(options);
    }

    @Override
    public @Nullable String reloadJournal() {
        return reload.journal();
    }

    // ---- what INFO tells

    @Override
    public @Nullable Loading loading() {
        return loading.now();
    }

    @Override
    public long loadedExpired() {
        return loading.loadedExpired();
    }

    @Override
    public long loadedKeys() {
        return loading.loadedKeys();
    }

    @Override
    public long lastSaveMs() {
        return maker.lastSaveMs();
    }

    @Override
    public long changesSinceSave() {
        return maker.changesSinceSave();
    }

    @Override
    public Job saves() {
        return saves.saves();
    }

    @Override
    public Job rewrites() {
        return saves.rewrites();
    }

    @Override
    public void resetCounters() {
        saves.resetCounters();
    }

    @Override
    public boolean isRewriteScheduled() {
        return saves.isRewriteScheduled();
    }

    @Override
    public long rewriteFailuresInARow() {
        return saves.rewriteFailures();
    }

    @Override
    public Progress progress() {
        return maker.progress();
    }

    @Override
    public @Nullable JournalState journal() {
        return base.state();
    }
}
