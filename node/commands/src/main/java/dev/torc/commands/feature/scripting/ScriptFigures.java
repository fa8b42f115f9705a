package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import java.util.Collection;

/** How many scripts and functions a server has, and the bytes that they take, for INFO. Any thread. */
public final class ScriptFigures {
    private static final StateKey<ServerState, ScriptFigures> KEY = new StateKey<>(ScriptFigures::new);

    /**
     * The libraries of functions together.
     *
     * @param bytes of their texts
     */
    public record LibraryFigures(int count, int functions, long bytes) {}

    private final ServerState server;

    private ScriptFigures(ServerState server) {
        this.server = server;
    }

    public static ScriptFigures of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns how many scripts EVALSHA can name. */
    public int cachedScripts() {
        return ScriptCache.of(server).count();
    }

    /** Returns about how many bytes of the Java heap these scripts take. */
    public long cachedBytes() {
        return ScriptCache.of(server).heapBytes();
    }

    public LibraryFigures libraries() {
        Collection<Library> all = Libraries.of(server).loaded().all();
        return new LibraryFigures(
                all.size(),
                all.stream().mapToInt(library -> library.functions().size()).sum(),
                all.stream().mapToLong(library -> library.source().length()).sum());
    }
}
