package dev.torc.commands.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.state.StateKey;
import dev.torc.store.Notes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The libraries of functions that an event loop has loaded. Their texts are {@link Notes} of the keyspace, so they
 * survive restarts and failovers. Each event loop loads new libraries when they are next needed.
 */
final class LoadedLibraries {
    private static final StateKey<Call, LoadedLibraries> KEY = new StateKey<>(LoadedLibraries::new);

    private final Call call;
    private final Map<String, Library> byText = new TreeMap<>();
    private final Map<String, Library> byName = new TreeMap<>();
    private final Map<String, Function> functions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private List<Notes.Note> seen = List.of();

    private LoadedLibraries(Call call) {
        this.call = call;
    }

    /** Returns the current libraries. */
    static LoadedLibraries of(Call call) {
        LoadedLibraries libraries = call.states().get(KEY);
        libraries.follow();
        return libraries;
    }

    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    private void follow() {
        List<Notes.Note> now = call.keyspace().notes().all();
        if (now == seen) {
            return;
        }
        List<String> texts = new ArrayList<>();
        for (Notes.Note note : now) {
            if (note.text().startsWith(Notes.FUNCTION)) {
                texts.add(note.text().substring(Notes.FUNCTION.length()));
            }
        }
        byText.keySet().retainAll(texts);
        for (String text : texts) {
            if (!byText.containsKey(text)) {
                try {
                    byText.put(text, load(text));
                } catch (ScriptException e) {
                    // The library was valid when it was added, perhaps in another version of Torc.
                    call.server().log().error("A library of functions cannot be used: {}", e.reply());
                }
            }
        }
        byName.clear();
        byText.values().forEach(library -> byName.put(library.name(), library));
        functions.clear();
        byName.values().forEach(library -> functions.putAll(library.functions()));
        seen = now;
    }

    /** @throws ScriptException if the library is invalid */
    Library load(String text) {
        return ScriptMachine.of(call).load(text);
    }

    /** Returns the libraries, ordered by name. */
    Collection<Library> all() {
        return byName.values();
    }

    @Nullable Library library(String name) {
        return byName.get(name);
    }

    @Nullable Function function(String name) {
        return functions.get(name);
    }

    /**
     * Adds a library for all event loops and replicas. The caller has locked all partitions.
     *
     * @param replaces whether it may replace a library with the same name
     * @throws ScriptException if it cannot be added; then nothing has changed
     */
    void add(Library library, boolean replaces) {
        Library old = byName.get(library.name());
        if (old != null && !replaces) {
            throw new ScriptException("ERR Library " + library.name() + " already exists");
        }
        for (String name : library.functions().keySet()) {
            Function known = functions.get(name);
            if (known != null && (old == null || !old.functions().containsKey(known.name()))) {
                throw new ScriptException("ERR Function " + name + " already exists");
            }
        }
        if (old != null) {
            remove(old);
        }
        if (!call.keyspace().note(0, Notes.FUNCTION + library.source(), 1)) {
            if (old != null) {
                call.keyspace().note(0, Notes.FUNCTION + old.source(), 1);
            }
            throw new ScriptException("ERR no room for library '" + library.name() + "' (expected: at most "
                    + Notes.TEXT_MAX / 1_000 + " KB, and 4 MB of all libraries)");
        }
        byText.put(library.source(), library);
        follow();
    }

    /** Removes a library from all event loops and replicas. The caller has locked all partitions. */
    void remove(Library library) {
        call.keyspace().note(0, Notes.FUNCTION + library.source(), 0);
        follow();
    }
}
