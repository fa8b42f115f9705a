package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.journal.JournalCheck;
import dev.torc.settings.PersistenceSettings;
import dev.torc.storage.Storage;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * Loads the files' data at a start through {@link Recovery}, and opens the journal behind it.
 *
 * <p><b>Threads.</b> The thread that starts the server, once, while commands are refused. {@link DiskPersistence#close}
 * may come from another thread meanwhile. There is no lock here; the journal is opened under {@link JournalSwitch}'s.
 */
final class StartLoad {
    private final ServerState server;
    private final PersistenceSettings settings;
    private final DataDirectory data;
    private final LoadingState loading;
    private final SnapshotMaker maker;
    private final JournalBase base;
    private final JournalSwitch journalSwitch;

    StartLoad(
            ServerState server,
            DataDirectory data,
            LoadingState loading,
            SnapshotMaker maker,
            JournalBase base,
            JournalSwitch journalSwitch) {
        this.server = server;
        this.settings = server.settings().persistence;
        this.data = data;
        this.loading = loading;
        this.maker = maker;
        this.base = base;
        this.journalSwitch = journalSwitch;
    }

    /**
     * Loads the files, then lets commands run.
     *
     * @throws IOException if files are damaged, in use or cannot be read; the message says which and how
     */
    void run() throws IOException {
        try {
            loadFiles();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void loadFiles() throws IOException {
        data.requireNoFolderInPlaceOfSnapshot();
        Recovery recovery = new Recovery(server.keyspace(), settings, loading, server.log());
        if (settings.appendOnly.isOn()) {
            loadJournal(recovery);
        } else {
            try (Storage snapshots = data.openSnapshots()) {
                recovery.loadSnapshot(snapshots, server.wallMs());
            }
        }
        data.removeUnfinished();
        loading.loaded(recovery);
        maker.loaded();
        loading.end();
        String refused = journalSwitch.follow(); // CONFIG SET may have come while data was loaded
        if (refused != null) {
            throw new IOException(refused);
        }
    }

    private void loadJournal(Recovery recovery) throws IOException {
        JournalDirectory.handTo(data, directory -> {
            JournalCheck check;
            try (Storage snapshots = data.openSnapshots()) {
                check = recovery.loadJournal(directory, snapshots, server.wallMs());
            }
            if (check == null) {
                journalSwitch.openAt(directory, base.writeFirst(directory, maker.newFirstBase()));
            } else {
                journalSwitch.open(directory, check);
                base.loaded(directory, check);
            }
        });
    }
}
