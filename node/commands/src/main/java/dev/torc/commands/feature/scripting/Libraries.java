package dev.torc.commands.feature.scripting;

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
import dev.torc.store.notes.Notes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** A server's function libraries: their sources in a {@link DefinitionStore}, and their loaded code. Thread-safe. */
public final class Libraries {
    private static final StateKey<ServerState, Libraries> KEY = new StateKey<>(Libraries::new);

    public static final DefinitionFormat FORMAT =
            new DefinitionFormat.Text(Kind.LIBRARY, Notes.FUNCTION, Libraries::nameIn);

    private final ServerState server;
    final DefinitionStore store;
    private volatile List<String> sources = List.of();

    /** The libraries that other nodes have deleted last. */
    private final SequencedSet<String> deletedElsewhere = new LinkedHashSet<>();

    /** The libraries that have been run, by their texts. Each holds the variables that its functions keep. */
    private final Map<String, Library> byText = new HashMap<>();

    /** Null after a change that the texts may not show. */
    private volatile @Nullable LoadedLibraries loaded;

    private Libraries(ServerState server) {
        this.server = server;
        this.store = new DefinitionStore(
                server.keyspace(), FORMAT, LibraryDraft::noRoom, all -> sources = List.copyOf(all.values()));
        store.open();
    }

    public static Libraries of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the name that a library gives itself, or an empty string if it has none. */
    public static String nameIn(String source) {
        try {
            return Library.nameIn(source);
        } catch (CommandException e) {
            return "";
        }
    }

    /** Returns the libraries' texts. The list is the same object until they change. */
    public List<String> sources() {
        return sources;
    }

    /** Returns the current libraries. Runs those that have come from a file or from another node. */
    LoadedLibraries loaded() {
        LoadedLibraries last = loaded;
        return last != null && last.areFrom(sources()) ? last : loadNew();
    }

    private synchronized LoadedLibraries loadNew() {
        List<String> sources = sources();
        byText.keySet().retainAll(new HashSet<>(sources));
        sources.forEach(source -> byText.computeIfAbsent(source, this::load));
        LoadedLibraries next = new LoadedLibraries(sources, byText.values());
        loaded = next;
        return next;
    }

    /** An invalid library has no functions, so that it can still be deleted. */
    private Library load(String source) {
        try {
            return Library.load(source, server, new LoadBudget());
        } catch (CommandException e) {
            // The library was valid when it was added, perhaps in another version of Torc.
            server.log().error("Cannot load a function library: {}", e.reply());
            return new Library(nameIn(source), source, Map.of());
        }
    }

    /**
     * Turns a change of a draft into a change of the store.
     *
     * @param isForEachNode whether the client may send the same change to every node of a cluster
     */
    Definitions.Edit edit(LibraryDraft.Edit edit, boolean isForEachNode) {
        return changes -> apply(edit, isForEachNode, changes);
    }

    private synchronized ChangeResult apply(
            LibraryDraft.Edit edit, boolean isForEachNode, Map<Subject, String> changes) {
        LibraryDraft draft = new LibraryDraft(loaded().all(), isForEachNode, deletedElsewhere::contains);
        try {
            ChangeResult result = edit.apply(draft);
            draft.deleted().forEach(name -> changes.put(new Subject(Kind.LIBRARY, name), Definitions.NONE));
            draft.added().forEach((name, library) -> {
                changes.put(new Subject(Kind.LIBRARY, name), library.source());
                byText.put(library.source(), library);
            });
            loaded = null;
            return result;
        } catch (CommandException e) {
            return new Failure(e.reply());
        }
    }

    /** Called after a client of this node has changed these definitions. Each node accepts a deletion once. */
    public synchronized void madeHere(Collection<Subject> changed) {
        changed.stream()
                .filter(key -> key.kind() == Kind.LIBRARY)
                .map(Subject::name)
                .forEach(deletedElsewhere::remove);
    }

    /** Returns whether the libraries come from a cluster's definitions, so that the notes do not count. */
    public boolean areShared() {
        return store.isShared();
    }

    /** Takes over the definitions that have changed. From the first call on, the libraries {@link #areShared}. */
    public synchronized void take(Map<Subject, String> changes) {
        Map<String, String> before = store.isShared() ? store.all() : Map.of();
        store.take(changes);
        changes.forEach((subject, text) -> {
            if (subject.kind() == Kind.LIBRARY) {
                deletedElsewhere.remove(subject.name());
                if (text.equals(Definitions.NONE) && before.containsKey(subject.name())) {
                    byText.remove(before.get(subject.name()));
                    deletedElsewhere.add(subject.name());
                }
            }
        });
        while (deletedElsewhere.size() > Notes.DEFINITIONS_MAX) {
            deletedElsewhere.removeFirst();
        }
    }
}
