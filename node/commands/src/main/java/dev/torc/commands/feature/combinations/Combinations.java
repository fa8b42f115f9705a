package dev.torc.commands.feature.combinations;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.notes.Notes;
import java.util.List;

/**
 * A node's table of combinations. Thread-safe.
 *
 * <p>A primary stores the table as one of the {@link Notes}, which replicas and restarts read. Commands find new
 * combinations under any locks, so they change only the table, and {@link #sync} stores it within a tick. A replica
 * keeps what its own readers have used until it becomes a primary.
 */
public final class Combinations {
    private static final StateKey<ServerState, Combinations> KEY = new StateKey<>(Combinations::new);

    private final ServerState server;
    private final Keyspace keyspace;
    private volatile CombinationTable table = CombinationTable.EMPTY;
    private volatile boolean isChanged;

    /** What this node has seen and the notes lack. */
    private CombinationTable unsaved = CombinationTable.EMPTY;

    /** The notes that the table is based on. */
    private List<Notes.Note> stored = List.of();

    /** All notes when {@link #stored} was compared with them. */
    private volatile List<Notes.Note> compared = List.of();

    private Combinations(ServerState server) {
        this.server = server;
        this.keyspace = server.keyspace();
    }

    public static Combinations of(ServerState server) {
        return server.states().get(KEY);
    }

    CombinationTable table() {
        return table;
    }

    synchronized List<Combination> list() {
        read();
        return table.combinations();
    }

    synchronized void add(Combination seen) {
        read();
        table = table.with(List.of(seen));
        unsaved = unsaved.with(List.of(seen));
        isChanged = true;
    }

    /** Returns whether the table had a combination with this ID. */
    synchronized boolean forget(String id) {
        read();
        List<Combination> forgotten = table.combinations().stream()
                .filter(each -> each.id().equals(id))
                .toList();
        for (Combination each : unsaved.combinations()) {
            if (forgotten.stream().anyMatch(gone -> gone.includes(each))) {
                unsaved = unsaved.without(each.id());
            }
        }
        table = table.without(id);
        isChanged |= !forgotten.isEmpty();
        return !forgotten.isEmpty();
    }

    /** Reads changed notes, and stores a changed table if this node may write. It waits for no partition. */
    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    public void sync() {
        if (keyspace.notes().all() != compared) {
            read();
        }
        Partition first = keyspace.partition(0);
        if (isChanged && keyspace.mayDelete() && first.tryLock()) {
            try {
                if (keyspace.mayDelete()) {
                    write();
                }
            } finally {
                first.unlock();
            }
        }
    }

    private synchronized void read() {
        compared = keyspace.notes().all();
        List<Notes.Note> now = keyspace.notes().of(Notes.COMBINATIONS);
        if (now.equals(stored)) {
            return;
        }
        stored = now;
        CombinationTable merged = CombinationTable.EMPTY;
        for (Notes.Note note : now) {
            try {
                merged = merged.with(CombinationTable.decode(note.text().substring(Notes.COMBINATIONS.length())));
            } catch (IllegalArgumentException e) {
                server.log().warn("Ignoring a damaged record of the keys that are used together", e);
            }
        }
        table = merged.with(unsaved.combinations());
    }

    /** Adds the new note before it removes the old one, so that a crash in between loses nothing. */
    private synchronized void write() {
        read();
        isChanged = false;
        String text = Notes.COMBINATIONS + table.encoded();
        if (!table.combinations().isEmpty() && !keyspace.note(0, text, 1)) {
            server.log().warn("No room to store which keys are used together: a restart or failover loses the latest");
            return;
        }
        stored.stream().filter(old -> !old.text().equals(text)).forEach(old -> keyspace.note(old.db(), old.text(), 0));
        stored = keyspace.notes().of(Notes.COMBINATIONS);
        unsaved = CombinationTable.EMPTY;
    }
}
