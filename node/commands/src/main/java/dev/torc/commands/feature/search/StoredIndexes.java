package dev.torc.commands.feature.search;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.ClusterChange;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.DefinitionFormat;
import dev.torc.commands.call.DefinitionStore;
import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.commands.call.environment.ChangeResult.Failure;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.notes.IndexDefinition;
import dev.torc.store.notes.Notes;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The definitions of FT.CREATE, in a {@link DefinitionStore}. The first one starts the threads of search. Thread-safe.
 * Its monitor is taken last, after the store's.
 */
public final class StoredIndexes {
    /** The only database that has indexes, as in Redis. */
    public static final int DB = 0;

    static final String EXISTS = "Index already exists";

    static final int COUNT_MAX = 1_000;

    /** Most bytes of all definitions. */
    static final int BYTES_MAX = 2_000_000;

    private static final int DEFINITION_BYTES_MAX = 200_000;

    /** How many bytes of a name an error repeats. */
    private static final int QUOTED_MAX = 128;

    public static final DefinitionFormat FORMAT =
            new DefinitionFormat.Text(Kind.INDEX, Notes.INDEX, IndexDefinition::nameIn);

    private static final String NO_ROOM =
            "ERR no room for this index among the metadata records (expected: fewer functions)";
    private static final StateKey<ServerState, StoredIndexes> KEY = new StateKey<>(StoredIndexes::new);

    private final ServerState server;

    final DefinitionStore store;

    private volatile @Nullable SearchState search;

    private boolean isClosed;

    private StoredIndexes(ServerState server) {
        this.server = server;
        this.store = new DefinitionStore(server.keyspace(), FORMAT, _ -> NO_ROOM, this::define);
        store.open();
    }

    /** The first call puts the stored indexes in force. */
    public static StoredIndexes of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the definitions' {@link IndexDefinition#text texts} by name. It is the same map until they change. */
    public SortedMap<String, String> all() {
        return store.all();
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

    private synchronized void define(Map<String, String> texts) {
        if (!isClosed) {
            search().define(texts);
        }
    }

    /** See {@link DefinitionStore#take}. */
    public void take(Map<Subject, String> changes) {
        store.take(changes);
    }

    /** FT.CREATE as a {@link Definitions.Edit}. */
    ChangeResult create(IndexDefinition definition, Map<Subject, String> changes) {
        Map<String, String> now = all();
        if (now.containsKey(definition.name())) {
            return new Failure(EXISTS);
        }
        String text = definition.text();
        int bytes = now.values().stream().mapToInt(String::length).sum();
        if (now.size() >= COUNT_MAX || text.length() > DEFINITION_BYTES_MAX || bytes + text.length() > BYTES_MAX) {
            return new Failure("ERR no room for another index of " + text.length() + " bytes (expected: at most "
                    + COUNT_MAX + " indexes, whose definitions have " + DEFINITION_BYTES_MAX / 1000 + " KB each and "
                    + BYTES_MAX / 1000 + " KB in all)");
        }
        changes.put(new Subject(Kind.INDEX, definition.name()), text);
        return ChangeResult.ok();
    }

    /** FT.DROPINDEX as a {@link Definitions.Edit}. */
    ChangeResult drop(String name, Map<Subject, String> changes) {
        changes.put(new Subject(Kind.INDEX, name), Definitions.NONE);
        return all().containsKey(name) ? ChangeResult.ok() : new Failure(missing(name));
    }

    private ChangeResult dropAll(Map<Subject, String> changes) {
        all().keySet().forEach(name -> changes.put(new Subject(Kind.INDEX, name), Definitions.NONE));
        return ChangeResult.ok();
    }

    /**
     * Empties {@link #DB} for FLUSHALL or FLUSHDB, drops all indexes, and replies. For handlers within
     * {@link ClusterChange#around}, with all partitions locked.
     */
    public void flush(Call call) {
        boolean changesCluster = !all().isEmpty() && ClusterChange.isNeeded(server);
        if (changesCluster && !call.mayWait()) {
            throw new CommandException("ERR a flush drops the cluster's indexes, which a transaction or a script cannot"
                    + " wait for (expected: the command alone, or FT.DROPINDEX first)");
        }
        if (changesCluster) {
            ClusterChange.begin(
                    call,
                    this::dropAll,
                    answer -> answer instanceof Failure(String error)
                            ? new Failure(
                                    "PARTIAL this shard's keys are deleted, but dropping the indexes failed: " + error)
                            : answer);
        } else {
            store.changeLocally(this::dropAll).writeTo(call.reply());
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
