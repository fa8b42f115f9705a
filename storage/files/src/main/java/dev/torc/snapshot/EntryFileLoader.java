package dev.torc.snapshot;

import dev.torc.journal.Replay;
import dev.torc.snapshot.rdb.RdbFormatException;
import dev.torc.store.Change;
import dev.torc.store.DivergedValueException;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.util.concurrent.Executor;

/**
 * Loads an {@link EntryFile} into a keyspace, with the threads of a {@link Replay}. Expired entries are loaded too,
 * because a later effect may let them live longer.
 */
final class EntryFileLoader implements Replay.Applier {
    /** Minimum size of an entry in bytes. It limits how many keys are expected, as the file's facts may be wrong. */
    private static final int ENTRY_BYTES_MIN = 24;

    private final Keyspace keyspace;
    private final Replay.Applier applier;
    private final Runnable afterEntry;

    /** @param afterEntry called by the workers after each SET, with no partition locked */
    EntryFileLoader(Keyspace keyspace, Replay.Applier applier, Runnable afterEntry) {
        this.keyspace = keyspace;
        this.applier = applier;
        this.afterEntry = afterEntry;
    }

    /**
     * Applies all effects of a file.
     *
     * @param fileBytes the file's size, or 0 if it is unknown
     * @throws RdbFormatException if the file is damaged
     * @throws DivergedValueException if an effect cannot be applied
     */
    void load(EntryFileReader reader, long fileBytes, Executor executor, int workers, long nowMs) throws IOException {
        keyspace.bulkLoad().begin();
        try (Replay replay = new Replay(keyspace, this, executor, workers, nowMs)) {
            expectKeys(reader, fileBytes / ENTRY_BYTES_MIN);
            reader.replay(replay);
        } finally {
            keyspace.bulkLoad().end(executor);
        }
    }

    private void expectKeys(EntryFileReader reader, long most) {
        long left = most;
        for (int db = 0; db < keyspace.databases(); db++) {
            String text = reader.facts().getOrDefault(EntryFile.KEYS + db, "");
            if (text.matches("\\d{1,18}")) {
                long keys = Math.min(Long.parseLong(text), left);
                left -= keys;
                keyspace.bulkLoad().expect(db, keys);
            }
        }
    }

    @Override
    public void apply(Change change, Key key, long nowMs) {
        Change.Effect effect = change.effect();
        if (change.db() != Keyspace.HIDDEN || effect == Change.Effect.SWAP) {
            requireDatabase(change.db());
        }
        if (effect == Change.Effect.SWAP) {
            requireDatabase(change.offset());
        }
        applier.apply(change, key, nowMs);
        if (effect == Change.Effect.SET) {
            afterEntry.run();
        }
    }

    private void requireDatabase(int db) {
        if (db < 0 || db >= keyspace.databases()) {
            throw new DivergedValueException(
                    "database, " + db + " (expected: below " + keyspace.databases() + ", see the setting databases)");
        }
    }
}
