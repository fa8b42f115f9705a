package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.state.StateKey;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The {@link Libraries} as an event loop has loaded them. It loads new ones when they are next needed. */
final class LoadedLibraries {
    private static final StateKey<Call, LoadedLibraries> KEY = new StateKey<>(LoadedLibraries::new);

    private final Call call;
    private final Libraries libraries;
    private final Map<String, Library> byText = new HashMap<>();
    private final Map<String, Library> byName = new TreeMap<>();
    private final Map<String, Function> functions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private List<String> seen = List.of();

    private LoadedLibraries(Call call) {
        this.call = call;
        this.libraries = Libraries.of(call.server());
    }

    /** Returns the current libraries. */
    static LoadedLibraries of(Call call) {
        LoadedLibraries libraries = call.states().get(KEY);
        libraries.follow();
        return libraries;
    }

    @SuppressWarnings("ReferenceEquality") // each change makes another list
    private void follow() {
        List<String> now = libraries.sources();
        if (now == seen) {
            return;
        }
        Set<String> kept = new HashSet<>(now);
        List<Library> gone = byText.values().stream()
                .filter(old -> !kept.contains(old.source()))
                .toList();
        gone.forEach(old -> byText.remove(old.source()));
        if (!gone.isEmpty()) {
            byName.clear();
            functions.clear();
        }
        for (String text : now) {
            Library known = byText.get(text);
            if (known == null) {
                load(text);
            } else if (!gone.isEmpty()) {
                add(known);
            }
        }
        seen = now;
    }

    private void load(String text) {
        try {
            add(ScriptMachine.of(call).load(text));
        } catch (ScriptException e) {
            // The library was valid when it was added, perhaps in another version of Torc.
            call.server().log().error("A library of functions cannot be used: {}", e.reply());
        }
    }

    private void add(Library library) {
        byText.put(library.source(), library);
        byName.put(library.name(), library);
        functions.putAll(library.functions());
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
}
