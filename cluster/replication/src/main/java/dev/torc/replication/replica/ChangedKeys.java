package dev.torc.replication.replica;

import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Sums up changes: which databases were flushed or swapped, and which keys differ after that. Each key is there once,
 * under the database in which it is at the end.
 */
final class ChangedKeys {
    /** What the Java heap takes for a key beside its name, or for a command, about. */
    private static final int OVERHEAD_BYTES = 100;

    /** FLUSHDB, if both databases are the same; otherwise SWAPDB. */
    record DatabaseCommand(int db, int other) {}

    private final long bytesMax;
    private final List<DatabaseCommand> commands = new ArrayList<>();
    private final Map<Integer, Set<String>> names = new TreeMap<>();
    private long bytes;
    private long changes;

    /** @param bytesMax how much of the Java heap the summary may take */
    ChangedKeys(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    void add(Change change) {
        changes++;
        if (change.db() == Keyspace.HIDDEN || isOverfull()) {
            return; // no command can write to the hidden database
        }
        switch (change.effect()) {
            case FLUSH -> {
                add(new DatabaseCommand(change.db(), change.db()));
                names.remove(change.db());
            }
            case SWAP -> swap(change.db(), change.offset());
            case NOTE -> {}
            case INVALIDATE -> {} // a command would need the tags' names
            case SET, SET_RANGE, DELETE, EXPIRE_AT, EDIT, EXTEND -> {
                if (namesOf(change.db()).add(new String(change.keyToArray(), StandardCharsets.ISO_8859_1))) {
                    bytes += OVERHEAD_BYTES + change.keyLength();
                }
            }
        }
    }

    private void swap(int db, int other) {
        if (db != other) {
            add(new DatabaseCommand(db, other));
            Set<String> moved = namesOf(db);
            names.put(db, namesOf(other));
            names.put(other, moved);
        }
    }

    private void add(DatabaseCommand command) {
        commands.add(command);
        bytes += OVERHEAD_BYTES;
    }

    private Set<String> namesOf(int db) {
        return names.computeIfAbsent(db, _ -> new LinkedHashSet<>());
    }

    /** Returns whether the summary has outgrown its memory. It is incomplete then. */
    boolean isOverfull() {
        return bytes > bytesMax;
    }

    /** Returns the number of changes that were added. */
    long changes() {
        return changes;
    }

    List<DatabaseCommand> commands() {
        return commands;
    }

    /** Returns the names of the changed keys by database, each byte as one character. */
    Map<Integer, Set<String>> names() {
        return names;
    }
}
