package dev.torc.persistence;

import dev.torc.journal.CheckedReplay;
import dev.torc.journal.JournalCheck;
import dev.torc.journal.JournalDamagedException;
import dev.torc.journal.JournalFiles;
import dev.torc.memory.PageHeap;
import dev.torc.settings.PersistenceSettings;
import dev.torc.snapshot.RdbDamage;
import dev.torc.snapshot.SnapshotLoader;
import dev.torc.snapshot.UnsupportedKeys;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.storage.FileNames;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.text.Plural;
import java.io.IOException;
import java.util.OptionalLong;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Loads the files' data into a keyspace, which has no sink meanwhile. */
final class Recovery {
    private final Keyspace keyspace;
    private final PersistenceSettings settings;
    private final LoadingState loading;
    private final Logger log;
    private final Throttle throttle = new Throttle();

    Recovery(Keyspace keyspace, PersistenceSettings settings, LoadingState loading, Logger log) {
        this.keyspace = keyspace;
        this.settings = settings;
        this.loading = loading;
        this.log = log;
    }

    /**
     * Loads the snapshot {@code dbfilename}, if it exists.
     *
     * @throws IOException if it cannot be read or no server wrote it; the message names the file
     */
    void loadSnapshot(Storage directory, long nowMs) throws IOException {
        String name = FileNames.text(settings.snapshotFile.value());
        if (directory.list().contains(name)) {
            loadSnapshot(directory, name, false, nowMs, nowMs);
        }
    }

    /**
     * Loads the journal's directory.
     *
     * @return where the journal continues; null if there is no usable base, so that a new one must be written of the
     *     loaded data
     */
    @Nullable JournalCheck loadJournal(JournalDirectory directory, Storage snapshots, long nowMs) throws IOException {
        directory.settle();
        String orphan = directory.orphan().orElse("");
        if (!orphan.isEmpty()) {
            throw new IOException(
                    "journal file '" + orphan + "' in " + directory.storage().location()
                            + " has no base-*.rdb to start from (restore it, or move the journal's files away)");
        }
        String foreign = directory.foreign(snapshots).orElse("");
        if (!foreign.isEmpty()) {
            throw new IOException(foreign);
        }
        OptionalLong base = directory.newestBase();
        if (base.isEmpty()) {
            // Redis 7 would start empty here, and its next save would overwrite the dump.
            loadSnapshot(snapshots, nowMs);
            return null;
        }
        long journalBytes = JournalFiles.bytesFrom(directory.storage(), base.getAsLong());
        String name = JournalDirectory.baseName(base.getAsLong());
        // Expired keys too: the journal behind it may say that they live longer.
        SnapshotLoader.Result first = load(directory.storage(), name, false, nowMs, Long.MIN_VALUE, journalBytes);
        JournalLoad load = new JournalLoad(
                keyspace, first, (change, key, atMs) -> ChangeReplay.apply(keyspace, change, key, atMs));
        JournalCheck check = replay(load, directory.storage(), base.getAsLong(), nowMs);
        return tellOfMisfits(load.misfits(), directory.storage()) ? null : check;
    }

    /** Returns whether damaged keys were left out. */
    private boolean tellOfMisfits(CheckedReplay misfits, Storage storage) throws IOException {
        if (misfits.excused() > 0) {
            log.warn(
                    "An earlier version left {} out of the base, as tags were invalidated while it wrote."
                            + " The journal's changes of the old values are skipped",
                    Plural.of(misfits.excused(), "key"));
        }
        String damage = misfits.damage();
        if (damage.isEmpty()) {
            return false;
        }
        if (!settings.loadDamaged.isOn()) {
            throw new IOException("journal in " + storage.location() + ": " + damage
                    + " (journal-load-damaged yes starts without these keys)");
        }
        log.error("Journal in {}: {}. They are skipped because of journal-load-damaged", storage.location(), damage);
        return true;
    }

    private @Nullable JournalCheck replay(JournalLoad load, Storage storage, long from, long nowMs) throws IOException {
        loading.next("the journal");
        LoadTime time = new LoadTime();
        long[] replayed = new long[1];
        try {
            JournalCheck check = load.run(storage, from, Long.MAX_VALUE, nowMs, (groups, _, bytes) -> {
                for (long i = 0; i < groups && settings.loadKeyDelay.longValue() != 0; i++) {
                    delay();
                }
                replayed[0] += bytes;
                loading.reached(replayed[0]);
            });
            if (check.isTorn()) {
                tellOfTorn(check);
            }
            log.info(
                    "Journal replayed: {} in {}, {}",
                    Plural.of(check.effects(), "change"),
                    Plural.of(check.frames(), "group"),
                    time);
            return check;
        } catch (UnknownDatabaseException e) {
            throw new IOException("journal in " + storage.location() + ": " + e.getMessage(), e);
        } catch (JournalDamagedException e) {
            if (!settings.loadDamaged.isOn()) {
                throw new IOException(
                        storage.location() + ": " + e.getMessage()
                                + " (journal-load-damaged yes loads up to that point)",
                        e);
            }
            log.error(
                    "{}: {}. Loading up to that point because of journal-load-damaged",
                    storage.location(),
                    e.getMessage());
            return null;
        }
    }

    private void tellOfTorn(JournalCheck check) throws IOException {
        String what = "journal file '" + check.tornFile() + "' ends in the middle of a group: "
                + Plural.of(check.tornBytes(), "byte") + " from offset " + check.tornOffset() + " on, "
                + check.tornReason();
        if (!settings.loadTruncated.isOn()) {
            throw new IOException(what + " (aof-load-truncated yes truncates them)");
        }
        log.warn("The {}. They are truncated", what);
    }

    /**
     * Loads a snapshot.
     *
     * @param merge whether the keyspace may have keys of it already
     * @param expiredBeforeMs entries that expired before this time are left out; {@link Long#MIN_VALUE} for a base
     * @throws IOException if it is missing, cannot be read, or no server wrote it; the message names the file
     */
    SnapshotLoader.Result loadSnapshot(Storage storage, String name, boolean merge, long nowMs, long expiredBeforeMs)
            throws IOException {
        return load(storage, name, merge, nowMs, expiredBeforeMs, 0);
    }

    /** @param bytesAfter size of the files that the same load reads after the snapshot */
    private SnapshotLoader.Result load(
            Storage storage, String name, boolean merge, long nowMs, long expiredBeforeMs, long bytesAfter)
            throws IOException {
        LoadTime time = new LoadTime();
        int workers = Runtime.getRuntime().availableProcessors();
        try (PageHeap readAhead = new PageHeap(PageHeap.RANGE);
                StorageFile file = storage.openToLoad(name, readAhead);
                ExecutorService threads = loadThreads(workers)) {
            long size = file.size();
            loading.expect(size + bytesAfter);
            loading.next(name);
            SnapshotLoader loader = new SnapshotLoader(keyspace, threads, workers, nowMs, expiredBeforeMs, this::delay);
            if (expiredBeforeMs == Long.MIN_VALUE) {
                loader.takeAsBase();
            }
            FileSource source = new FileSource(file, loading::reached);
            SnapshotLoader.Result result = merge ? loader.merge(source) : loader.load(source);
            requireAll(result, name, storage);
            loading.loaded(result.loaded(), result.expired());
            log.info(
                    "{} loaded: {}, {} expired, {} bytes in {}",
                    name,
                    Plural.of(result.loaded(), "key"),
                    result.expired(),
                    size,
                    time);
            if (result.searchIndexes() > 0) {
                log.warn(
                        "{} has {} of Redis, which Torc does not load. FT.CREATE builds an index again",
                        name,
                        Plural.of(result.searchIndexes(), "search index", "search indexes"));
            }
            return result;
        } catch (RdbFormatException e) {
            throw new IOException(
                    "snapshot '" + name + "' in " + storage.location() + ": " + explain(e, storage, name), e);
        }
    }

    /** Returns why a snapshot cannot be loaded. It may read the whole file again. */
    static String explain(RdbFormatException problem, Storage storage, String name) throws IOException {
        try (PageHeap readAhead = new PageHeap(PageHeap.RANGE);
                StorageFile file = storage.openToLoad(name, readAhead)) {
            return RdbDamage.hasWrongChecksum(new FileSource(file, _ -> {}))
                    ? "the file is damaged: its checksum does not match, and loading failed at offset "
                            + problem.offset() + ". Restore it from a backup, or move it away to start empty"
                    : String.valueOf(problem.getMessage());
        }
    }

    private void requireAll(SnapshotLoader.Result result, String name, Storage storage) throws IOException {
        UnsupportedKeys unsupported = result.unsupported();
        if (unsupported.count() == 0) {
            return;
        }
        String what = "snapshot '" + name + "' in " + storage.location() + " has "
                + Plural.of(unsupported.count(), "key whose value", "keys whose values") + " Torc cannot store: "
                + unsupported;
        if (!settings.loadPartly.isOn()) {
            throw new IOException(what + " (snapshot-skip-unsupported yes starts without them)");
        }
        log.warn("The {}. They are skipped. {}", what, keep(result, name, storage));
    }

    /**
     * Gives a file that was loaded in part a second name, since the next snapshot takes its place. The name has the
     * snapshot's time, so that further starts from the same file keep it once.
     */
    private static String keep(SnapshotLoader.Result result, String name, Storage storage) {
        String time = result.aux().getOrDefault("ctime", "");
        String kept = name + ".kept-" + (time.matches("[0-9]{1,18}") ? time : "0");
        try {
            if (!storage.list().contains(kept)) {
                storage.link(name, kept);
                storage.syncDirectory();
            }
            return "The whole file stays there as '" + kept + "'";
        } catch (IOException e) {
            return "Copy the file away if you need them, since the next snapshot replaces it (it could not be kept as '"
                    + kept + "': " + e.getMessage() + ")";
        }
    }

    /** Waits after an entry of a file, because tests want loading to last. */
    private void delay() {
        long delay = settings.loadKeyDelay.longValue();
        if (delay != 0) {
            throttle.await(
                    Throttle.keyNs(delay), () -> loading.isGivenUp() || settings.loadKeyDelay.longValue() != delay);
        }
    }

    static ExecutorService loadThreads(int threads) {
        return Executors.newFixedThreadPool(
                threads, Thread.ofPlatform().name("torc-load-", 1).daemon().factory());
    }
}
