package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.environment.ChangeResult;
import dev.torc.store.notes.Notes;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The libraries as a command would leave them. A command that fails has changed only its draft.
 *
 * <p>Clients of Redis Cluster send each change to every primary. In a cluster, a draft therefore accepts a change that
 * has been made already.
 */
final class LibraryDraft {
    /** What a command does to the libraries. */
    @FunctionalInterface
    interface Edit {
        /** @throws CommandException in place of a failure */
        ChangeResult apply(LibraryDraft draft);
    }

    private final Map<String, Library> byName = new LinkedHashMap<>();

    /** The name of each function's library. */
    private final Map<String, String> owners = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private final Map<String, Library> added = new HashMap<>();
    private final Set<String> deleted = new HashSet<>();
    private final boolean inCluster;
    private final Predicate<String> wasDeletedElsewhere;
    private long bytes;

    /** @param wasDeletedElsewhere tells by its name whether another node has deleted a library lately */
    LibraryDraft(Collection<Library> libraries, boolean inCluster, Predicate<String> wasDeletedElsewhere) {
        this.inCluster = inCluster;
        this.wasDeletedElsewhere = wasDeletedElsewhere;
        libraries.forEach(this::add);
    }

    private static int size(Library library) {
        return Notes.FUNCTION.length() + library.source().length();
    }

    private void add(Library library) {
        byName.put(library.name(), library);
        library.functions().keySet().forEach(function -> owners.put(function, library.name()));
        bytes += size(library);
    }

    private boolean remove(String name) {
        Library old = byName.remove(name);
        if (old != null) {
            old.functions().keySet().forEach(function -> owners.remove(function, name));
            bytes -= size(old);
        }
        return old != null;
    }

    /** Returns whether a library can be added only with REPLACE. */
    boolean isInTheWay(Library library) {
        Library old = byName.get(library.name());
        return old != null && !(inCluster && old.source().equals(library.source()));
    }

    /** Adds a library, or replaces the one of its name. Throws a {@link CommandException} if it cannot. */
    void put(Library library) {
        remove(library.name());
        for (String function : library.functions().keySet()) {
            if (owners.putIfAbsent(function, library.name()) != null) {
                throw new CommandException("ERR Function " + function + " already exists");
            }
        }
        add(library);
        added.put(library.name(), library);
        if (size(library) > Notes.TEXT_MAX
                || bytes > Notes.DEFINITION_CHARACTERS_MAX
                || byName.size() > Notes.DEFINITIONS_MAX) {
            throw new CommandException(noRoom(library.name()));
        }
    }

    static String noRoom(String name) {
        return "ERR no room for library '" + name + "' (expected: at most " + Notes.TEXT_MAX / 1_000
                + " KB, and 4 MB of all libraries, which are 1,000 at most)";
    }

    /** Returns false if there is no such library. */
    boolean delete(String name) {
        deleted.add(name);
        return remove(name) || wasDeletedElsewhere.test(name);
    }

    void clear() {
        deleted.addAll(byName.keySet());
        byName.clear();
        owners.clear();
        bytes = 0;
    }

    /** Returns the libraries that were added or replaced, by name. */
    Map<String, Library> added() {
        return added;
    }

    /** Returns the names of the libraries that were deleted. Some may have been added again. */
    Set<String> deleted() {
        return deleted;
    }
}
