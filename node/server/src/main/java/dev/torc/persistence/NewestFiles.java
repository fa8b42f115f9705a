package dev.torc.persistence;

import dev.torc.persistence.DumpMarks.Choice;
import dev.torc.persistence.DumpMarks.Mode;
import dev.torc.settings.PersistenceSettings;
import dev.torc.storage.Storage;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Makes a start load the newer of the dump and the journal, whatever {@code appendonly} was before. It keeps the
 * {@link DumpMarks} current, and deletes a journal that a dump has superseded. If a crash or a disk error interrupts
 * that, the next start is refused rather than wrong.
 *
 * <p><b>Threads.</b> The thread that starts the server, then the one that {@link Saves} lets write a snapshot.
 */
final class NewestFiles {
    private final PersistenceSettings settings;
    private final DataDirectory data;
    private final LiveJournal live;
    private final Logger log;

    /** The location of the journal that this server has loaded or written. Only that journal may be deleted. */
    private volatile String own = "";

    NewestFiles(PersistenceSettings settings, DataDirectory data, LiveJournal live, Logger log) {
        this.settings = settings;
        this.data = data;
        this.live = live;
        this.log = log;
    }

    /**
     * Returns whether a start must load the journal rather than the dump.
     *
     * @throws IOException if either may have the current data
     */
    boolean isJournalNewest(Storage snapshots, Mode mode) throws IOException {
        try (Storage journal = existingJournal()) {
            if (journal == null) {
                return false;
            }
            DumpMarks marks = new DumpMarks(journal, snapshots, data.snapshotName());
            Choice choice = marks.choose(mode);
            if (choice == Choice.CONFLICT) {
                throw new IOException(marks.conflict());
            }
            return choice == Choice.JOURNAL;
        }
    }

    Mode mode() {
        if (settings.appendOnly.isOn()) {
            return settings.isJournalUnasked() ? Mode.JOURNAL_BY_DEFAULT : Mode.JOURNAL_BY_SETTING;
        }
        return settings.save.value().isEmpty() ? Mode.NOTHING : Mode.DUMPS_ONLY;
    }

    private @Nullable Storage existingJournal() {
        try {
            return data.lookIntoJournal();
        } catch (IOException e) {
            return null;
        }
    }

    /** Called when a start has loaded the journal instead of the dump. */
    void journalLoaded(JournalDirectory directory) throws IOException {
        try (Storage snapshots = data.openSnapshots()) {
            DumpMarks marks = new DumpMarks(directory.storage(), snapshots, data.snapshotName());
            marks.add(marks.dumpName());
            marks.removeEarlier();
        }
        own = directory.storage().location();
    }

    /** Installs a base that does not continue an earlier one, and therefore supersedes the current dump. */
    void installFirstBase(JournalDirectory directory, long position) throws IOException {
        try (Storage snapshots = data.openSnapshots()) {
            DumpMarks marks = new DumpMarks(directory.storage(), snapshots, data.snapshotName());
            if (directory.newestBase().isEmpty()) {
                marks.reset(); // early only if no outdated base can claim the mark after a crash
            }
            directory.install(position);
            own = directory.storage().location();
            marks.reset();
        }
    }

    /** Makes a complete snapshot the dump. */
    void installDump(Storage snapshots, String unfinished, String name) throws IOException {
        synchronized (data) { // keeps a journal from being opened meanwhile
            try (Storage journal = existingJournal()) {
                Steps steps =
                        journal == null ? Steps.NONE : stepsBeside(new DumpMarks(journal, snapshots, name), unfinished);
                attempt(steps.before());
                snapshots.rename(unfinished, name);
                snapshots.syncDirectory();
                attempt(steps.after());
            }
        }
    }

    private Steps stepsBeside(DumpMarks marks, String unfinished) {
        JournalDirectory directory = new JournalDirectory(marks.journal());
        String location = marks.journal().location();
        try {
            if (directory.newestBase().isEmpty()) {
                return Steps.NONE;
            }
            if (live.directory() instanceof JournalDirectory open
                    && open.storage().location().equals(location)) {
                return directory.voidFrom() == Long.MAX_VALUE
                        ? new Steps(() -> marks.add(unfinished), marks::removeEarlier)
                        : new Steps(marks::addUnrelated, directory::deleteBeforeBegin);
            }
            return new Steps(marks::addUnrelated, location.equals(own) ? this::deleteJournal : () -> {});
        } catch (IOException e) {
            warn(e);
            return Steps.NONE;
        }
    }

    private void deleteJournal() throws IOException {
        own = "";
        try (Storage journal = data.openJournal()) {
            JournalDirectory directory = new JournalDirectory(journal);
            directory.settle();
            directory.clear();
            directory.settle();
            log.info("Deleted the journal in {}, because the new snapshot supersedes it", journal.location());
        }
    }

    private interface Step {
        void run() throws IOException;
    }

    /** What to do in the journal's directory before and after a new dump gets its name. */
    private record Steps(Step before, Step after) {
        static final Steps NONE = new Steps(() -> {}, () -> {});
    }

    /** A failing journal directory must not prevent a snapshot, which may then be the only good copy. */
    private void attempt(Step step) {
        try {
            step.run();
        } catch (IOException e) {
            warn(e);
        }
    }

    private void warn(IOException e) {
        log.warn("The next start may ask whether to load the snapshot or the journal: {}", e.getMessage());
    }
}
