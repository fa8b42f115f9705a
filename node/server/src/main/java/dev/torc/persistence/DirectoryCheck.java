package dev.torc.persistence;

import dev.torc.journal.JournalCheck;
import dev.torc.journal.JournalDamagedException;
import dev.torc.journal.JournalFiles;
import dev.torc.journal.LogSegment;
import dev.torc.journal.StringLengths;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;
import dev.torc.persistence.DirectoryReport.Found;
import dev.torc.persistence.DirectoryReport.Outcome;
import dev.torc.persistence.DirectoryReport.Start;
import dev.torc.snapshot.SnapshotLoader;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import dev.torc.store.Keyspace;
import dev.torc.text.Plural;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reports what {@link Recovery} would do with a directory, by loading the same files in the same way. It keeps keys and
 * collections in memory meanwhile, and of strings only their lengths. It changes no file.
 */
public final class DirectoryCheck {
    public interface Progress {
        void reached(String what, long bytes, long bytesTotal);
    }

    private static final String OF_REDIS = "Redis's append-only file, which Torc cannot load";
    private static final int PARTITIONS = 64;

    /** What a start does after it has loaded a snapshot. */
    private interface Next {
        Start after(Keyspace keyspace, SnapshotLoader.Result loaded, String text) throws IOException;
    }

    private final Storage snapshots;
    private final @Nullable Storage journal;
    private final String snapshotName;
    private final int databases;
    private final Progress progress;

    /** Findings by file name. */
    private final Map<String, String> contents = new HashMap<>();

    /**
     * @param snapshots the directory of {@code snapshotName}
     * @param journal the journal's directory, or null if it is missing
     * @param databases how many databases the server has that is to load the files
     */
    public DirectoryCheck(
            Storage snapshots, @Nullable Storage journal, String snapshotName, int databases, Progress progress) {
        this.snapshots = snapshots;
        this.journal = journal;
        this.snapshotName = snapshotName;
        this.databases = databases;
        this.progress = progress;
    }

    /**
     * Reads all files.
     *
     * @throws IOException if a file cannot be read; damage is a result, not an exception
     */
    public DirectoryReport run() throws IOException {
        Start snapshot = snapshot();
        Start withJournal =
                journal == null ? begun(RedisFiles.refusal(null, snapshots), snapshot) : journal(journal, snapshot);
        Start withoutJournal = snapshot;
        if (journal != null) {
            DumpMarks marks = new DumpMarks(journal, snapshots, snapshotName);
            Start conflict = new Start(Outcome.REFUSES, "refuses the directory: " + marks.conflict());
            withoutJournal = switch (marks.choose(DumpMarks.Mode.DUMPS_ONLY)) {
                case DUMP -> snapshot;
                case JOURNAL -> new Start(withJournal.outcome(), "reads the same files, because the journal is newer");
                case CONFLICT -> conflict;
            };
            if (marks.choose(DumpMarks.Mode.JOURNAL_BY_SETTING) == DumpMarks.Choice.CONFLICT) {
                withJournal = conflict;
            }
        }
        List<Found> inJournal = journal == null ? List.of() : found(journal, _ -> true, JournalDirectory::describe);
        List<Found> besideIt =
                found(snapshots, this::mayHaveData, _ -> "not loaded, since dbfilename is " + snapshotName);
        return new DirectoryReport(besideIt, inJournal, withJournal, withoutJournal);
    }

    /** Tells snapshots and append-only files from the other files in a server's directory. */
    private boolean mayHaveData(String name) {
        return name.equals(snapshotName)
                || name.endsWith(".rdb")
                || name.startsWith(snapshotName + ".kept-")
                || name.endsWith(".aof");
    }

    /** @param unloaded says what a file is that no start loads */
    private List<Found> found(Storage storage, Predicate<String> isListed, UnaryOperator<String> unloaded)
            throws IOException {
        List<Found> files = new ArrayList<>();
        for (String name : storage.list()) {
            if (isListed.test(name)) {
                String otherwise = RedisFiles.isAppendOnly(name) ? OF_REDIS : unloaded.apply(name);
                files.add(new Found(name, storage.size(name), contents.getOrDefault(name, otherwise)));
            }
        }
        return files;
    }

    private Start snapshot() throws IOException {
        return snapshots.list().contains(snapshotName)
                ? load(snapshots, snapshotName, "", (_, _, text) -> new Start(Outcome.LOADS, text))
                : new Start(Outcome.LOADS, "is empty (there is no " + snapshotName + ")");
    }

    /** Loads a snapshot's file. */
    private Start load(Storage storage, String name, String label, Next next) throws IOException {
        int workers = Runtime.getRuntime().availableProcessors();
        try (PageHeap pages = new PageHeap(PageHeap.RANGE);
                StorageFile file = storage.open(name);
                ExecutorService threads = Recovery.loadThreads(workers)) {
            Keyspace keyspace = new Keyspace(PARTITIONS, databases, pages, new SecureRandom()::nextLong, 0);
            keyspace.hold(Keyspace.Hold.LOADING, true);
            SnapshotLoader loader = new SnapshotLoader(keyspace, threads, workers, 0, Long.MIN_VALUE, () -> {});
            loader.keepLengthsOnly();
            if (!name.equals(snapshotName)) {
                loader.takeAsBase();
            }
            long size = file.size();
            SnapshotLoader.Result result =
                    loader.load(new FileSource(file, offset -> progress.reached(name, offset, size)));
            long keys = 0;
            long expiring = 0;
            for (int db = 0; db < databases; db++) {
                keys += keyspace.size(db);
                expiring += keyspace.volatileKeys(db);
            }
            contents.put(
                    name,
                    label + Plural.of(keys, "key") + ", " + expiring + " with an expiry, checksum "
                            + (result.hasChecksum() ? "good" : "not taken"));
            long unsupported = result.unsupported().count();
            if (unsupported > 0) {
                String names = Plural.of(unsupported, "key whose value", "keys whose values") + " Torc cannot store: "
                        + result.unsupported();
                contents.merge(name, names, (known, more) -> known + ", " + more);
                return new Start(
                        Outcome.REFUSES,
                        "refuses " + name + ": it has " + names
                                + " (snapshot-skip-unsupported yes starts without them)");
            }
            return next.after(keyspace, result, "loads " + name + " (" + Plural.of(keys, "key") + ")");
        } catch (RdbFormatException e) {
            contents.put(name, label + "DAMAGED or not for this version: " + e.getMessage());
            return new Start(Outcome.REFUSES, "refuses " + name + ": " + Recovery.explain(e, storage, name));
        } catch (MemoryExhaustedException e) {
            throw new IOException("no memory for the keys and collections of " + name + ": " + e.getMessage(), e);
        }
    }

    /** Reports a journal that begins with the snapshot's data, unless a file of another program prevents that. */
    private static Start begun(Optional<String> refusal, Start snapshot) {
        if (refusal.isPresent()) {
            return new Start(Outcome.REFUSES, "refuses the directory: " + refusal.get());
        }
        return snapshot.outcome() == Outcome.LOADS
                ? new Start(Outcome.LOADS, snapshot.text() + " and begins a journal")
                : snapshot;
    }

    private Start journal(Storage storage, Start snapshot) throws IOException {
        JournalDirectory directory = new JournalDirectory(storage);
        long voidFrom = directory.voidFrom();
        List<LogSegment> files = new ArrayList<>();
        for (LogSegment file : JournalFiles.list(storage)) {
            if (file.firstPosition() < voidFrom) {
                files.add(file);
            } else {
                contents.put(file.name(), "void: a journal was begun here and got no base");
            }
        }
        OptionalLong base = directory.newestBase();
        if (base.isEmpty()) {
            files.forEach(file -> contents.put(file.name(), "without a base snapshot"));
            if (!files.isEmpty()) {
                return new Start(
                        Outcome.REFUSES,
                        "refuses " + files.getFirst().name() + ": there is no base-*.rdb to start from");
            }
            return begun(directory.foreign(snapshots), snapshot);
        }
        long position = base.getAsLong();
        for (LogSegment file : files) {
            contents.put(file.name(), "from position " + file.firstPosition());
        }
        String baseName = JournalDirectory.baseName(position);
        return load(
                storage,
                baseName,
                "base at position " + position + ": ",
                (keyspace, loaded, text) -> replay(
                        new JournalLoad(keyspace, loaded, new StringLengths(keyspace)),
                        storage,
                        position,
                        voidFrom,
                        text));
    }

    private Start replay(JournalLoad load, Storage storage, long position, long voidFrom, String base)
            throws IOException {
        long bytesTotal = JournalFiles.bytes(storage);
        long[] read = new long[2];
        try {
            JournalCheck check = load.run(storage, position, voidFrom, 0, (groups, _, bytes) -> {
                read[0] += bytes;
                read[1] += groups;
                progress.reached("the journal", read[0], bytesTotal);
            });
            String damage = load.misfits().damage();
            if (!damage.isEmpty()) {
                return new Start(
                        Outcome.REFUSES,
                        "refuses the journal: " + damage + " (journal-load-damaged yes starts without these keys)");
            }
            int excused = load.misfits().excused();
            String loads =
                    base + " and " + Plural.of(check.effects(), "change") + " in " + Plural.of(check.frames(), "group")
                            + " of the journal, up to position " + Math.max(check.endPosition(), position)
                            + (excused == 0
                                    ? ""
                                    : ", and skips changes of " + Plural.of(excused, "invalidated key")
                                            + " that the base lacks");
            if (!check.isTorn()) {
                return new Start(Outcome.LOADS, loads);
            }
            String torn = Plural.of(check.tornBytes(), "byte") + " from offset " + check.tornOffset() + " on";
            contents.merge(
                    check.tornFile(),
                    "TORN: " + torn + ", " + check.tornReason(),
                    (known, more) -> known + ", " + more);
            return new Start(Outcome.CUTS, loads + ", and cuts off the torn end of " + check.tornFile() + ": " + torn);
        } catch (UnknownDatabaseException e) {
            return new Start(Outcome.REFUSES, "refuses the journal: " + e.getMessage());
        } catch (JournalDamagedException e) {
            contents.merge(e.file(), "DAMAGED at offset " + e.offset(), (known, more) -> known + ", " + more);
            return new Start(
                    Outcome.REFUSES,
                    "refuses " + e.getMessage() + " (journal-load-damaged yes starts with the "
                            + Plural.of(read[1], "group") + " before it)");
        }
    }
}
