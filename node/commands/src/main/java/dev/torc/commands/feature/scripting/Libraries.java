package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.ServerState;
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
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A server's libraries of functions. A single server keeps their texts as {@link Notes}, so that restarts and replicas
 * have them. A cluster has them among its {@link Definitions}. Thread-safe.
 */
public final class Libraries {
    private static final StateKey<ServerState, Libraries> KEY = new StateKey<>(Libraries::new);

    /** The libraries' texts, and the notes that they were found in. */
    private record Noted(List<Notes.Note> notes, List<String> sources) {}

    private final ServerState server;
    private volatile Noted noted = new Noted(List.of(), List.of());

    /** The texts of the cluster's libraries, or null while the notes count. */
    private volatile @Nullable List<String> shared;

    private final Map<String, String> sharedByName = new TreeMap<>();

    /** The libraries that other nodes have deleted last. */
    private final SequencedSet<String> deletedElsewhere = new LinkedHashSet<>();

    /** The libraries that have been run, by their texts. Each holds the variables that its functions keep. */
    private final Map<String, Library> byText = new HashMap<>();

    /** Null after a change that the texts may not show. */
    private volatile @Nullable LoadedLibraries loaded;

    private Libraries(ServerState server) {
        this.server = server;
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
    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    public List<String> sources() {
        List<String> ofCluster = shared;
        if (ofCluster != null) {
            return ofCluster;
        }
        Noted last = noted;
        List<Notes.Note> notes = server.keyspace().notes().all();
        if (notes != last.notes) {
            List<String> sources = notes.stream()
                    .filter(note -> note.text().startsWith(Notes.FUNCTION))
                    .map(note -> note.text().substring(Notes.FUNCTION.length()))
                    .toList();
            last = new Noted(notes, sources.equals(last.sources) ? last.sources : sources);
            noted = last;
        }
        return last.sources;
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
            server.log().error("A library of functions cannot be used: {}", e.reply());
            return new Library(nameIn(source), source, Map.of(), false);
        }
    }

    private String apply(LibraryDraft.Edit edit, LibraryDraft draft) {
        try {
            String reply = edit.apply(draft);
            draft.added().values().forEach(library -> byText.put(library.source(), library));
            loaded = null;
            return reply;
        } catch (CommandException e) {
            return "-" + e.reply();
        }
    }

    // ---- a single server

    /** Makes a change whole or not at all, and returns its reply. The caller has locked all partitions. */
    synchronized String changeHere(LibraryDraft.Edit edit) {
        Collection<Library> before = loaded().all();
        LibraryDraft draft = new LibraryDraft(before, false, _ -> false);
        String reply = apply(edit, draft);
        if (reply.startsWith("-")) {
            return reply;
        }
        List<Library> gone = before.stream()
                .filter(old ->
                        draft.deleted().contains(old.name()) || draft.added().containsKey(old.name()))
                .toList();
        gone.forEach(old -> note(old, 0));
        for (Library library : draft.added().values()) {
            if (!note(library, 1)) { // other notes take room too
                draft.added().values().forEach(each -> note(each, 0));
                gone.forEach(old -> note(old, 1));
                return "-" + LibraryDraft.noRoom(library.name());
            }
        }
        return reply;
    }

    private boolean note(Library library, long number) {
        return server.keyspace().note(0, Notes.FUNCTION + library.source(), number);
    }

    // ---- a cluster

    /** A change as a {@link Definitions.Edit}. */
    synchronized String changeInCluster(LibraryDraft.Edit edit, Map<Subject, String> changes) {
        LibraryDraft draft = new LibraryDraft(loaded().all(), true, deletedElsewhere::contains);
        String reply = apply(edit, draft);
        draft.deleted().forEach(name -> changes.put(new Subject(Kind.LIBRARY, name), Definitions.NONE));
        draft.added().forEach((name, library) -> changes.put(new Subject(Kind.LIBRARY, name), library.source()));
        return reply;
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
        return shared != null;
    }

    /** Takes over the definitions that have changed. From the first call on, the libraries {@link #areShared}. */
    public synchronized void take(Map<Subject, String> changes) {
        boolean changed = shared == null;
        for (Map.Entry<Subject, String> change : changes.entrySet()) {
            String name = change.getKey().name();
            if (change.getKey().kind() != Kind.LIBRARY) {
                continue;
            }
            changed = true;
            deletedElsewhere.remove(name);
            if (!change.getValue().equals(Definitions.NONE)) {
                sharedByName.put(name, change.getValue());
            } else if (sharedByName.containsKey(name)) {
                byText.remove(sharedByName.remove(name));
                deletedElsewhere.add(name);
            }
        }
        while (deletedElsewhere.size() > Notes.DEFINITIONS_MAX) {
            deletedElsewhere.removeFirst();
        }
        if (changed) {
            shared = List.copyOf(sharedByName.values());
        }
    }
}
