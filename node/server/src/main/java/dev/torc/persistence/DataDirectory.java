package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.settings.PersistenceSettings;
import dev.torc.storage.FileNames;
import dev.torc.storage.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The directory {@code dir}: where files lie, how snapshots are named until they are complete, and which files killed
 * processes have left. {@link JournalDirectory} knows the files of {@code appenddirname}.
 *
 * <pre>
 *   dbfilename             the snapshot
 *   temp-PID.rdb           one that is being written
 *   temp-sync-PID.rdb      one that is being written for a client, or sent to it
 *   appenddirname/         the journal's
 * </pre>
 *
 * <p><b>Threads.</b> Any: there is no state. The monitor is held while a journal is opened or a dump is installed.
 * Whoever opens a {@link Storage} closes it.
 */
final class DataDirectory {
    private static final Pattern UNFINISHED = Pattern.compile("temp-(?:sync-)?(\\d{1,10})\\.rdb");

    record SnapshotPlace(Path directory, String name) {}

    private final ServerState server;
    private final PersistenceSettings settings;
    private final DiskPersistence.StorageOpener opener;

    DataDirectory(ServerState server, DiskPersistence.StorageOpener opener) {
        this.server = server;
        this.settings = server.settings().persistence;
        this.opener = opener;
    }

    /** Opens the directory of the snapshots. Other processes may use it too. */
    Storage openSnapshots() throws IOException {
        return opener.open(FileNames.path(settings.directory.value()), false);
    }

    /**
     * Returns where the next snapshot will lie, as the settings say now.
     *
     * @throws IOException if no file can have that name
     */
    SnapshotPlace snapshotPlace() throws IOException {
        return new SnapshotPlace(FileNames.path(settings.directory.value()), snapshotName());
    }

    Storage open(SnapshotPlace place) throws IOException {
        return opener.open(place.directory(), false);
    }

    /**
     * Opens the journal's directory, which belongs to this process alone until it is closed.
     *
     * @throws IOException if it cannot be opened, or another process has it
     */
    Storage openJournal() throws IOException {
        return opener.open(FileNames.path(settings.directory.value(), settings.journalDirectory.value()), true);
    }

    /**
     * Opens the journal's directory to read it.
     *
     * @throws IOException if it is missing or cannot be opened
     */
    Storage lookIntoJournal() throws IOException {
        return opener.open(FileNames.path(settings.directory.value(), settings.journalDirectory.value()), false);
    }

    /**
     * Stores {@code dir} without symbolic links, so that it does not move when a link is changed. The setting stays if
     * no such path leads there.
     *
     * @throws IOException if the directory is missing
     */
    void resolve() throws IOException {
        Path directory = FileNames.path(settings.directory.value());
        Path real = directory.toRealPath();
        if (Files.isSameFile(directory, real)) { // links of /proc/PID/root lead to places without a path
            settings.directory.resolved(FileNames.value(real));
        }
    }

    /**
     * Checks a value of CONFIG SET dir. Returns the error in Redis's words, or null after storing the path without
     * links.
     */
    @Nullable String refusal() {
        try (Storage _ = openSnapshots()) {
            resolve();
            return null;
        } catch (NotDirectoryException e) {
            return "Not a directory";
        } catch (IOException e) {
            return "No such file or directory";
        }
    }

    /**
     * Returns the snapshot's file name.
     *
     * @throws IOException if no file can have that name
     */
    String snapshotName() throws IOException {
        return FileNames.path(settings.snapshotFile.value()).toString();
    }

    /**
     * Refuses a start that would find no data because something else has the snapshot's name.
     *
     * @throws IOException if that is so
     */
    void requireNoFolderInPlaceOfSnapshot() throws IOException {
        Path file = FileNames.path(settings.directory.value()).resolve(snapshotName());
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file)) {
            String what =
                    Files.isDirectory(file) ? "a directory" : Files.isSymbolicLink(file) ? "a broken link" : "no file";
            throw new IOException("snapshot " + file + " is " + what
                    + " (expected: a file, or none yet). Docker creates a directory when a file to mount is missing");
        }
    }

    /** Checks a value of CONFIG SET dbfilename. Returns the error, or null. */
    @Nullable String snapshotNameRefusal() {
        try {
            snapshotName();
            return null;
        } catch (IOException e) {
            return "dbfilename must be UTF-8, without NUL";
        }
    }

    /** Returns the name of a snapshot that is being written. */
    String unfinishedName() {
        return "temp-" + server.process().pid() + ".rdb";
    }

    /** Returns the name of a snapshot for a client. */
    String transferName() {
        return "temp-sync-" + server.process().pid() + ".rdb";
    }

    /** Removes incomplete snapshots of processes that have ended. */
    void removeUnfinished() throws IOException {
        try (Storage snapshots = openSnapshots()) {
            String snapshot = snapshotName();
            for (String name : snapshots.list()) {
                Matcher matcher = UNFINISHED.matcher(name);
                if (matcher.matches() && !name.equals(snapshot) && !isAlive(Long.parseLong(matcher.group(1)))) {
                    server.log().info("Removing incomplete file {}", name);
                    snapshots.delete(name);
                }
            }
        }
    }

    private boolean isAlive(long pid) {
        return pid != server.process().pid()
                && ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }
}
