package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The {@link Libraries} at one moment, with their functions by name. Never changed. */
final class LoadedLibraries {
    private final List<String> sources;
    private final Map<String, Library> byName = new TreeMap<>();
    private final Map<String, Function> functions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    LoadedLibraries(List<String> sources, Collection<Library> libraries) {
        this.sources = sources;
        for (Library library : libraries) {
            byName.put(library.name(), library);
            functions.putAll(library.functions());
        }
    }

    /** Returns the current libraries. */
    static LoadedLibraries of(Call call) {
        return Libraries.of(call.server()).loaded();
    }

    @SuppressWarnings("ReferenceEquality") // each change makes another list
    boolean areFrom(List<String> texts) {
        return sources == texts;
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

    int functionCount() {
        return functions.size();
    }
}
