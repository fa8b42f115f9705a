package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Definitions;
import dev.torc.commands.call.environment.Definitions.Kind;
import dev.torc.commands.call.environment.Definitions.Subject;
import dev.torc.commands.call.state.StateKey;
import dev.torc.store.Notes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The texts of a server's libraries of functions. A single server keeps them as {@link Notes}, so that restarts and
 * replicas have them. A cluster has them among its {@link Definitions}. Thread-safe.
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

    /** Outlines by text. They are kept because only a run of its text tells what a library registers. */
    private Map<String, LibraryOutline> outlines = new HashMap<>();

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
        } catch (ScriptException e) {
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

    synchronized List<LibraryOutline> outlines() {
        Map<String, LibraryOutline> next = new HashMap<>();
        List<LibraryOutline> all = new ArrayList<>();
        for (String source : sources()) {
            LibraryOutline known = outlines.get(source);
            all.add(known != null ? known : LibraryOutline.of(source, server.log()));
            next.put(source, all.getLast());
        }
        outlines = next;
        return all;
    }

    private String apply(LibraryDraft.Edit edit, LibraryDraft draft) {
        try {
            String reply = edit.apply(draft);
            draft.added().values().forEach(library -> outlines.put(library.source(), library));
            return reply;
        } catch (ScriptException e) {
            return "-" + e.reply();
        }
    }

    // ---- a single server

    /** Makes a change whole or not at all, and returns its reply. The caller has locked all partitions. */
    synchronized String changeHere(LibraryDraft.Edit edit) {
        List<LibraryOutline> before = outlines();
        LibraryDraft draft = new LibraryDraft(before, false, _ -> false);
        String reply = apply(edit, draft);
        if (reply.startsWith("-")) {
            return reply;
        }
        List<LibraryOutline> gone = before.stream()
                .filter(old ->
                        draft.deleted().contains(old.name()) || draft.added().containsKey(old.name()))
                .toList();
        gone.forEach(old -> note(old, 0));
        for (LibraryOutline library : draft.added().values()) {
            if (!note(library, 1)) { // other notes take room too
                draft.added().values().forEach(each -> note(each, 0));
                gone.forEach(old -> note(old, 1));
                return "-" + LibraryDraft.noRoom(library.name());
            }
        }
        return reply;
    }

    private boolean note(LibraryOutline library, long number) {
        return server.keyspace().note(0, Notes.FUNCTION + library.source(), number);
    }

    // ---- a cluster

    /** A change as a {@link Definitions.Edit}. */
    synchronized String changeInCluster(LibraryDraft.Edit edit, Map<Subject, String> changes) {
        LibraryDraft draft = new LibraryDraft(outlines(), true, deletedElsewhere::contains);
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
            } else if (sharedByName.remove(name) != null) {
                deletedElsewhere.add(name);
            }
        }
        while (deletedElsewhere.size() > Notes.COUNT_MAX) {
            deletedElsewhere.removeFirst();
        }
        if (changed) {
            shared = List.copyOf(sharedByName.values());
        }
    }
}
