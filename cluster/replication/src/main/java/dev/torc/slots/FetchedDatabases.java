package dev.torc.slots;

import dev.torc.store.Keyspace;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Tells whether a flush at the target of a migration has deleted keys that the source still has. Any other flush leaves
 * the copy intact: one of a database without fetched keys, and one that the source has run too. Not thread-safe.
 */
@NullMarked
final class FetchedDatabases {
    private final Keyspace keyspace;

    /** For each database with fetched keys, its number of flushes before the first of them arrived. */
    private final Map<Integer, Integer> flushesBefore = new HashMap<>();

    FetchedDatabases(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    /** Called when a copy starts from scratch. */
    void reset() {
        flushesBefore.clear();
        willChange(keyspace.hidden()); // it is emptied when all data is replaced, which also affects fetched notes
    }

    /** Called before a key of the source is written. */
    void willChange(int db) {
        flushesBefore.putIfAbsent(db, keyspace.flushes(db));
    }

    /** Called after the source's flush was applied to the fetched keys. */
    void flushedAtSource(int db) {
        if (db != keyspace.hidden()) {
            flushesBefore.remove(db);
        }
    }

    boolean haveLostKeys() {
        return flushesBefore.entrySet().stream().anyMatch(db -> keyspace.flushes(db.getKey()) != db.getValue());
    }
}
