package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.notes.IndexDefinition;
import dev.torc.store.notes.Notes;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of FT.CREATE. A single server keeps them as {@link Notes}, so that restarts and replicas have them. A
 * cluster has them among its {@link Definitions}. Thread-safe. Its monitor is taken last, behind partitions and notes.
 */
public final class StoredIndexes {
    /** The only database that has indexes, as in Redis. */
    public static final int DB = 0;

    static final String EXISTS = "Index already exists";

    static final int COUNT_MAX = 100;

    /** Most bytes of all definitions. */
    static final int BYTES_MAX = 200_000;

    /** How many bytes of a name an error repeats. */
    private static final int QUOTED_MAX = 128;

    private static final StateKey<ServerState, StoredIndexes> KEY = new StateKey<>(server -> {
        StoredIndexes made = new StoredIndexes(server);
        server.keyspace().notes().tellIndexes(made::noted);
        return made;
    });

    private final ServerState server;

    /** The {@link IndexDefinition#text texts} by the names of the indexes. The map is replaced, and never changed. */
    private volatile SortedMap<String, String> texts = Collections.emptySortedMap();

    private volatile @Nullable SearchState search;

    /** Whether the cluster's definitions count, and not the notes. */
    private boolean areShared;

    private boolean isClosed;

    private StoredIndexes(ServerState server) {
        this.server = server;
    }

    /** The first call puts the stored indexes in force. */
    public static StoredIndexes of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the definitions' {@link IndexDefinition#text texts} by name. It is the same map until they change. */
    public SortedMap<String, String> all() {
        return texts;
    }

    /** Returns the error for a missing index. Libraries look for its first three words, or for its last three. */
    static String missing(String name) {
        return "Unknown index name " + quoted(name) + ": no such index";
    }

    static String quoted(String name) {
        return "'" + name.substring(0, Math.min(name.length(), QUOTED_MAX)).replaceAll("\\p{Cntrl}", "?") + "'";
    }

    /** Returns the state of search, or null if it has never been used. */
    public @Nullable SearchState searchIfUsed() {
        return search;
    }

    SearchState search() {
        SearchState known = search;
        return known != null ? known : begin();
    }

    private synchronized SearchState begin() {
        SearchState known = Objects.requireNonNullElseGet(search, () -> new SearchState(server, this));
        search = known;
        return known;
    }

    private void replace(SortedMap<String, String> next) {
        if (!isClosed && !next.equals(texts)) {
            search().define(next);
            texts = Collections.unmodifiableSortedMap(next);
        }
    }

    private synchronized void noted(List<Notes.Note> notes) {
        if (!areShared) {
            SortedMap<String, String> next = new TreeMap<>();
            for (Notes.Note note : notes) {
                String text = note.text().substring(Notes.INDEX.length());
                next.put(IndexDefinition.nameIn(text), text);
            }
            replace(next);
        }
    }

    /** Takes over the cluster's definitions that have changed. From the first call on, the notes do not count. */
    public synchronized void take(Map<Subject, String> changes) {
        SortedMap<String, String> next = areShared ? new TreeMap<>(texts) : new TreeMap<>();
        areShared = true;
        changes.forEach((subject, text) -> {
            if (subject.kind() == Kind.INDEX) {
                next.compute(subject.name(), (_, _) -> text.equals(Definitions.NONE) ? null : text);
            }
        });
        replace(next);
    }

    /** FT.CREATE as a {@link Definitions.Edit}. */
    String create(IndexDefinition definition, Map<Subject, String> changes) {
        Map<String, String> now = texts;
        if (now.containsKey(definition.name())) {
            return "-" + EXISTS;
        }
        String text = definition.text();
        int bytes = now.values().stream().mapToInt(String::length).sum();
        if (now.size() >= COUNT_MAX || bytes + text.length() > BYTES_MAX) {
            return "-ERR no room for another index of " + text.length() + " bytes (expected: at most " + COUNT_MAX
                    + " indexes, whose definitions have " + BYTES_MAX / 1000 + " KB in all)";
        }
        changes.put(new Subject(Kind.INDEX, definition.name()), text);
        return "+OK";
    }

    /** FT.DROPINDEX as a {@link Definitions.Edit}. */
    String drop(String name, Map<Subject, String> changes) {
        changes.put(new Subject(Kind.INDEX, name), Definitions.NONE);
        return texts.containsKey(name) ? "+OK" : "-" + missing(name);
    }

    private String dropAll(Map<Subject, String> changes) {
        texts.keySet().forEach(name -> changes.put(new Subject(Kind.INDEX, name), Definitions.NONE));
        return "+OK";
    }

    /** Makes a change for the server and its replicas, or for its whole cluster, and replies. All is locked. */
    void change(Call call, Definitions.Edit edit) {
        if (ClusterChange.isNeeded(server)) {
            ClusterChange.begin(call, edit);
        } else {
            ClusterChange.write(changeNotes(edit), call.reply());
        }
    }

    private String changeNotes(Definitions.Edit edit) {
        Map<Subject, String> changes = new HashMap<>();
        String reply = edit.apply(changes);
        if (reply.startsWith("-")) {
            return reply;
        }
        for (Map.Entry<Subject, String> change : changes.entrySet()) {
            if (change.getValue().equals(Definitions.NONE)) {
                removeNotes(change.getKey().name());
            } else if (!server.keyspace().note(DB, Notes.INDEX + change.getValue(), 1)) {
                return "-ERR no room for this index among the metadata records (expected: fewer functions)";
            }
        }
        return reply;
    }

    /** A dump that was merged into the data may have brought a second note with the same name. */
    private void removeNotes(String name) {
        for (Notes.Note note : server.keyspace().notes().of(Notes.INDEX)) {
            if (IndexDefinition.nameIn(note.text().substring(Notes.INDEX.length()))
                    .equals(name)) {
                server.keyspace().note(note.db(), note.text(), 0);
            }
        }
    }

    /**
     * Empties {@link #DB} for FLUSHALL or FLUSHDB, drops all indexes, and replies. For handlers within
     * {@link ClusterChange#around}, with all partitions locked.
     */
    public void flush(Call call) {
        boolean changesCluster = !texts.isEmpty() && ClusterChange.isNeeded(server);
        if (changesCluster && !call.mayWait()) {
            throw new CommandException("ERR a flush drops the cluster's indexes, which a transaction or a script cannot"
                    + " wait for (expected: the command alone, or FT.DROPINDEX first)");
        }
        if (changesCluster) {
            ClusterChange.begin(
                    call,
                    this::dropAll,
                    answer -> answer.startsWith("-")
                            ? "-PARTIAL this shard's keys are deleted. To drop the indexes failed: "
                                    + answer.substring(1)
                            : answer);
        } else {
            ClusterChange.write(changeNotes(this::dropAll), call.reply());
        }
        server.keyspace().flush(DB);
    }

    /** Ends the threads of search, and frees the indexes. The event loops have ended. */
    public void close() {
        SearchState used;
        synchronized (this) {
            isClosed = true;
            used = search;
        }
        if (used != null) {
            used.close();
        }
    }
}
