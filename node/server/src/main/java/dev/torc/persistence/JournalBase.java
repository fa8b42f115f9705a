package dev.torc.persistence;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Persistence.JournalState;
import dev.torc.journal.Journal;
import dev.torc.journal.JournalCheck;
import dev.torc.journal.JournalFiles;
import dev.torc.storage.Storage;
import dev.torc.store.Compression;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot that the journal continues, its base. BGREWRITEAOF writes a new one. {@code auto-aof-rewrite-percentage}
 * and INFO ask how much of the journal lies behind it.
 *
 * <p>A base is the keyspace at a position of the journal. {@link SnapshotJob} reads the position with all partitions
 * locked. {@link JournalDirectory#install} names the file once it is on the disk, and only then may older files go.
 *
 * <p><b>Threads.</b> There is no lock. The figures are volatile, with one writer at a time: the start before any client
 * is served, {@link JournalSwitch} under its lock while no rewrite runs, and the one rewrite that {@link Saves} allows.
 */
final class JournalBase {
    private static final long EPOCHS_WAIT_NS = 1_000_000;

    private final ServerState server;
    private final DataDirectory data;
    private final LiveJournal live;
    private final NewestFiles newest;

    private volatile long bytes;
    private volatile long bytesAfterRewrite;

    /** How much of {@link Journal#bytesWritten} the newest base replaces. */
    private volatile long writtenBefore;

    /** When the compression dictionaries of the base that is being written were trained. */
    private volatile List<Long> trainingTimes = List.of();

    JournalBase(ServerState server, DataDirectory data, LiveJournal live, NewestFiles newest) {
        this.server = server;
        this.data = data;
        this.live = live;
        this.newest = newest;
    }

    // ---- as the journal is opened

    /** Called when a start has loaded the newest base and the journal behind it, and has opened the journal. */
    void loaded(JournalDirectory directory, JournalCheck check) throws IOException {
        bytes = directory.storage().size(JournalDirectory.baseName(check.startPosition()));
        writtenBefore = check.startPosition() - check.endPosition();
        bytesAfterRewrite = bytes; // with the journal included, each restart would put off the next rewrite
    }

    /**
     * Writes the data in memory as the first base, before any client is served. It replaces all data of the files.
     *
     * @return the position at which the journal is to begin
     */
    long writeFirst(JournalDirectory directory, SnapshotJob job) throws IOException {
        long position = directory.positionBehind();
        bytes = job.run(directory.storage(), JournalDirectory.TEMPORARY, server.wallMs(), this::noteDictionaries);
        newest.installFirstBase(directory, position);
        dictionariesSaved();
        JournalFiles.setAside(directory.storage()); // the base has all of theirs that can be read
        writtenBefore = 0;
        bytesAfterRewrite = bytes;
        return position;
    }

    /** Called when the journal begins without a base. */
    void none() {
        bytes = 0;
        bytesAfterRewrite = 0;
        writtenBefore = 0;
    }

    // ---- a rewrite

    /** Whether the journal's directory exists; the log says why not. */
    boolean canRewrite() {
        JournalDirectory directory = live.directory();
        try (Storage parent = data.openSnapshots()) {
            Storage looked = directory == null ? parent : directory.storage();
            looked.list();
            return true;
        } catch (IOException e) {
            server.log().error("Rewriting the journal failed: {}", e.getMessage());
            return false;
        }
    }

    /** Writes a new base on the calling thread. */
    void rewrite(SnapshotJob job) throws IOException {
        JournalDirectory directory = live.directory();
        Journal journal = live.journal();
        if (directory == null || journal == null) {
            rewriteWithoutJournal(job);
        } else {
            rewrite(job, directory, journal);
        }
    }

    private void rewriteWithoutJournal(SnapshotJob job) throws IOException {
        long startMs = server.wallMs();
        try (Storage storage = data.openJournal()) {
            JournalDirectory directory = new JournalDirectory(storage);
            long position = directory.positionBehind();
            long written = job.run(storage, JournalDirectory.TEMPORARY, startMs, () -> {});
            newest.installFirstBase(directory, position);
            server.log().info("Journal's base written: {} bytes in {} ms", written, server.wallMs() - startMs);
        }
    }

    private void rewrite(SnapshotJob job, JournalDirectory directory, Journal journal) throws IOException {
        long startMs = server.wallMs();
        long[] cut = new long[2];
        long written = job.run(directory.storage(), JournalDirectory.TEMPORARY, startMs, () -> {
            if (live.directory() != directory) { // turned off just now: the position would be of memory given back
                job.cancel();
                return;
            }
            noteDictionaries();
            cut[0] = journal.endPosition();
            cut[1] = journal.bytesWritten() + journal.endPosition() - journal.writtenPosition();
        });
        awaitEpochs(journal, cut[0], job);
        if (bytes == 0) {
            newest.installFirstBase(directory, cut[0]);
        } else {
            directory.install(cut[0]);
        }
        journal.releaseBefore(cut[0]);
        dictionariesSaved();
        bytes = written;
        writtenBefore = cut[1];
        bytesAfterRewrite = journalBytes();
        server.log().info("Journal rewritten: base of {} bytes in {} ms", written, server.wallMs() - startMs);
    }

    /**
     * Waits until the files have the epochs before the base, see {@link Journal#hasEpochsBefore}. A base must not count
     * before that.
     */
    private void awaitEpochs(Journal journal, long position, SnapshotJob job) throws IOException {
        Throttle throttle = new Throttle();
        while (!journal.hasEpochsBefore(position)) {
            job.requireWanted();
            String refusal = journal.refusal();
            if (!refusal.isEmpty()) {
                throw new IOException("the journal cannot be written: " + refusal);
            }
            live.wake();
            throttle.await(EPOCHS_WAIT_NS, () -> false);
        }
    }

    // ---- compression dictionaries

    private void noteDictionaries() {
        trainingTimes = server.keyspace().compression() instanceof Compression used
                ? used.dictionaries().trainingTimes()
                : List.of();
    }

    private void dictionariesSaved() {
        if (server.keyspace().compression() instanceof Compression used) {
            used.dictionaries().saved(trainingTimes);
        }
    }

    /** Whether a rewrite would remove a dictionary that may have fragments of values which were deleted long ago. */
    boolean hasExpiredDictionary() {
        return server.keyspace().compression() instanceof Compression used
                && used.dictionaries().isRewriteDue(server.wallMs());
    }

    // ---- how much there is

    /** Returns the base's bytes; 0 if there is none yet, and then the journal does not count either. */
    long bytes() {
        return bytes;
    }

    /** Returns the bytes of the base and of the journal behind it; 0 without a journal. */
    long journalBytes() {
        Journal current = live.journal();
        return current == null || live.directory() == null
                ? 0
                : bytes + Math.max(0, current.bytesWritten() - writtenBefore);
    }

    /** Returns {@link #journalBytes} as it was after the last rewrite, or the size of the base that was loaded. */
    long bytesAfterRewrite() {
        return bytesAfterRewrite;
    }

    /** Returns the journal's state for INFO, or null if there is no journal. */
    @Nullable JournalState state() {
        Journal journal = live.journal();
        if (journal == null || live.directory() == null) {
            return null;
        }
        long end = journal.endPosition();
        return new JournalState(
                journal.refusal(),
                journalBytes(),
                bytes,
                end - journal.writtenPosition(),
                end - journal.syncedPosition());
    }
}
