package dev.torc.persistence;

import dev.torc.journal.CheckedReplay;
import dev.torc.journal.Effects;
import dev.torc.journal.FrameHandler;
import dev.torc.journal.JournalCheck;
import dev.torc.journal.JournalDamagedException;
import dev.torc.journal.JournalScan;
import dev.torc.journal.Replay;
import dev.torc.snapshot.SnapshotLoader;
import dev.torc.storage.Storage;
import dev.torc.store.Keyspace;
import java.io.IOException;
import java.util.concurrent.ExecutorService;

/** Applies the journal to a keyspace that has loaded its base. A start and {@link DirectoryCheck} both use this. */
final class JournalLoad {
    /** The field that is 1 in a base that has every key of its moment; see {@link CheckedReplay}. */
    static final String EXACT = "torc-exact";

    private final Keyspace keyspace;
    private final CheckedReplay misfits;

    JournalLoad(Keyspace keyspace, SnapshotLoader.Result base, Replay.Applier applier) {
        this.keyspace = keyspace;
        this.misfits =
                new CheckedReplay(keyspace, applier, "1".equals(base.aux().get(EXACT)));
    }

    /**
     * Applies all groups from a position on. Afterwards {@link #misfits} knows the keys that were left out.
     *
     * @param voidFrom files that begin at or behind this position do not count
     * @throws JournalDamagedException if a file is damaged; the groups before the damage are applied
     * @throws UnknownDatabaseException if the keyspace has too few databases
     */
    JournalCheck run(Storage storage, long from, long voidFrom, long nowMs, JournalScan.Progress progress)
            throws IOException {
        misfits.prepare(storage, from, voidFrom);
        Effects effects = new Effects();
        FrameHandler checkDatabases = (frame, _, position, _) ->
                UnknownDatabaseException.check(effects.of(frame), keyspace.databases(), position);
        int workers = Runtime.getRuntime().availableProcessors();
        try (ExecutorService threads = Recovery.loadThreads(workers)) {
            keyspace.bulkLoad().begin();
            try (Replay replay = new Replay(keyspace, misfits, threads, workers, nowMs)) {
                try {
                    return JournalScan.replay(storage, from, voidFrom, replay, checkDatabases, progress);
                } finally {
                    replay.finish();
                    misfits.finish();
                }
            } finally {
                keyspace.bulkLoad().end(threads);
            }
        }
    }

    CheckedReplay misfits() {
        return misfits;
    }
}
