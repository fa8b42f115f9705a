package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Persistence.ReloadOption;
import dev.torc.commands.call.environment.ServerProcess;
import dev.torc.journal.Journal;
import dev.torc.protocol.reply.Errors;
import dev.torc.storage.Storage;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * DEBUG RELOAD and DEBUG LOADAOF: load the files into a server that runs, as a restart would.
 *
 * <p>Commands are refused first (after the snapshot that DEBUG RELOAD takes, during which those that write wait), then
 * those under way are waited for, then what {@link Saves} makes is given up. While the files are loaded the keyspace
 * has no sink, because what they have need not be written again. A dump may have other keys than the journal, and it
 * has other rows of streams. So the journal begins anew with a base of what was loaded.
 *
 * <p><b>Threads.</b> The event loop that read the command, holding {@link Quiesce} and no lock; CONFIG SET appendonly,
 * which would change the sink too, waits for the end ({@link JournalSwitch#follow}). Partitions are all locked for each
 * change of the sink.
 */
final class Reload {
    private final ServerState server;
    private final Keyspace keyspace;
    private final DataDirectory data;
    private final LoadingState loading;
    private final LiveJournal live;
    private final SnapshotMaker maker;
    private final Saves saves;
    private final JournalSwitch journalSwitch;
    private final Backpressure backpressure;
    private final Quiesce quiesce;
    private final Logger log;

    /** Whether the journal's files give exactly what was loaded last, so that they can go on. */
    private boolean fitsFiles;

    /** Whether the last load of the journal's files has failed, so that the keyspace has only a part of their data. */
    private boolean isPartial;

    Reload(
            ServerState server,
            DataDirectory data,
            LoadingState loading,
            LiveJournal live,
            SnapshotMaker maker,
            Saves saves,
            JournalSwitch journalSwitch,
            Backpressure backpressure,
            Quiesce quiesce) {
        this.server = server;
        this.keyspace = server.keyspace();
        this.data = data;
        this.loading = loading;
        this.live = live;
        this.maker = maker;
        this.saves = saves;
        this.journalSwitch = journalSwitch;
        this.backpressure = backpressure;
        this.quiesce = quiesce;
        this.log = server.log();
    }

    /** DEBUG RELOAD. Returns an error or null. */
    @Nullable String snapshot(Set<ReloadOption> options) {
        boolean save = !options.contains(ReloadOption.NOSAVE);
        boolean flush = !options.contains(ReloadOption.NOFLUSH);
        boolean merge = options.contains(ReloadOption.MERGE);
        return reload("Error trying to load the RDB dump", save, flush, recovery -> {
            DataDirectory.SnapshotPlace saved = maker.latest(); // CONFIG SET may have come meanwhile
            DataDirectory.SnapshotPlace place = save && saved != null ? saved : data.snapshotPlace();
            try (Storage snapshots = data.open(place)) {
                long nowMs = server.wallMs();
                recovery.loadSnapshot(snapshots, place.name(), merge, nowMs, nowMs);
            }
        });
    }

    /** DEBUG LOADAOF. Returns an error or null. */
    @Nullable String journal() {
        if (loading.now() != null) {
            return Errors.LOADING.text();
        }
        JournalSink current = live.sink();
        JournalDirectory directory = live.directory();
        if (current == null || directory == null) {
            return null; // Redis without an append-only file: nothing to load, and nothing said
        }
        if (!hasBase(directory)) {
            return "ERR the append-only file is still being created";
        }
        return reload(
                "Error trying to load the AOF files, check server logs.",
                false,
                true,
                recovery -> loadJournal(recovery, current, directory));
    }

    private void loadJournal(Recovery recovery, JournalSink current, JournalDirectory directory) throws IOException {
        fitsFiles = true; // after a failure too: a base of half the data must not replace the files
        isPartial = true;
        awaitWritten(current.journal());
        try (Storage snapshots = data.openSnapshots()) {
            fitsFiles = recovery.loadJournal(directory, snapshots, server.wallMs()) != null;
        }
        isPartial = false;
    }

    private boolean hasBase(JournalDirectory directory) {
        try {
            return directory.newestBase().isPresent()
                    && directory.unsettledBegin().isEmpty();
        } catch (IOException e) {
            log.error("{}", e.getMessage());
            return false;
        }
    }

    private void awaitWritten(Journal journal) {
        long end = journal.endPosition();
        while (journal.writtenPosition() < end && journal.refusal().isEmpty()) {
            live.wake();
            Thread.onSpinWait();
        }
    }

    /** Loads the files in question. */
    private interface Files {
        void load(Recovery recovery) throws IOException;
    }

    private @Nullable String reload(String complaint, boolean save, boolean flush, Files files) {
        if (journalSwitch.isReplica()) {
            return "ERR the data is the primary's (expected: no replica)";
        }
        if (loading.now() != null || !quiesce.begin()) {
            return Errors.LOADING.text();
        }
        try {
            if (!save) {
                loading.begin();
            } else if (!beginsWithSnapshot()) {
                return Errors.UNSPECIFIC.text();
            }
            quiesce.awaitLoops(); // commands that were not refused yet have ended
            saves.beginLoading();
            String error;
            boolean isKept;
            fitsFiles = false;
            isPartial = false;
            try {
                error = reloadNow(complaint, flush, files);
                if (error != null && !fitsFiles) {
                    goBackToJournal();
                }
            } finally {
                saves.endLoading();
                maker.loaded();
                isKept = endLoading();
            }
            return error != null || isKept
                    ? error
                    : "ERR the data is loaded, but the journal has no base of it yet; see the log";
        } finally {
            quiesce.end();
        }
    }

    /** Lets clients and replicas have what was loaded. Returns false if the files do not have it. */
    private boolean endLoading() {
        if (isPartial && journalSwitch.isForReplicas()) {
            log.error("Stopping, so that partial data cannot overwrite the files or the replicas");
            server.process().shutdown(new ServerProcess.ShutdownRequest(false, true, true, true));
            return false;
        }
        boolean isKept = journalSwitch.reloaded(fitsFiles);
        loading.end();
        journalSwitch.follow(); // CONFIG SET may have come meanwhile; if it fails the log says so
        return isKept;
    }

    /** Loads the journal's files after a dump has failed to load, because they still have all data. */
    private void goBackToJournal() {
        JournalSink current = live.sink();
        JournalDirectory directory = live.directory();
        if (current != null && directory != null && hasBase(directory)) {
            reloadNow("", true, recovery -> loadJournal(recovery, current, directory));
        }
    }

    /**
     * Takes the snapshot that is to be loaded, then refuses commands. From the snapshot's cut on nobody writes, because
     * those changes would be lost.
     */
    private boolean beginsWithSnapshot() {
        backpressure.holdWrites(() -> {
            keyspace.hold(Keyspace.Hold.LOADING, true); // what it deletes from the cut on would come back
            quiesce.awaitLoops(); // commands that do not wait have ended
            if (saves.saveNow(false)) {
                loading.begin();
            } else {
                keyspace.hold(Keyspace.Hold.LOADING, false);
            }
            return false; // those that wait are to hear that it loads
        });
        return loading.now() != null;
    }

    private @Nullable String reloadNow(String complaint, boolean flush, Files files) {
        JournalSink current = live.sink();
        keyspace.lockAll();
        keyspace.sink(null);
        keyspace.notes().forgetSpared();
        if (flush) {
            keyspace.clear();
            keyspace.freeDiscarded();
        }
        keyspace.unlockAll();
        try {
            files.load(new Recovery(keyspace, server.settings().persistence, loading, log));
            return null;
        } catch (IOException | RuntimeException e) {
            log.error("{}", e.getMessage());
            return "ERR " + complaint;
        } finally {
            keyspace.runAllLocked(() -> keyspace.sink(current));
        }
    }
}
