package dev.torc.commands.scripting;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.state.StateKey;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaTable;
import dev.torc.store.Notes;
import java.util.List;

/** How many scripts and functions a server has, and the bytes that they take, for INFO. Any thread. */
public final class ScriptFigures {
    private static final StateKey<ServerState, ScriptFigures> KEY = new StateKey<>(ScriptFigures::new);

    /**
     * The libraries of functions together.
     *
     * @param bytes of their texts
     */
    public record Libraries(int count, int functions, long bytes) {}

    private final ServerState server;
    private List<Notes.Note> seen = List.of();
    private Libraries libraries = new Libraries(0, 0, 0);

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

    @SuppressWarnings("ReferenceEquality") // each change of the notes makes another list
    public synchronized Libraries libraries() {
        List<Notes.Note> now = server.keyspace().notes().all();
        if (now != seen) {
            libraries = count(server.keyspace().notes().of(Notes.FUNCTION));
            seen = now;
        }
        return libraries;
    }

    /** Only a library that runs tells how many functions it registers. */
    private Libraries count(List<Notes.Note> notes) {
        int functions = 0;
        long bytes = 0;
        for (Notes.Note note : notes) {
            String source = note.text().substring(Notes.FUNCTION.length());
            bytes += source.length();
            try {
                functions += Library.load(source, new LuaState(new LoadBudget()), new LuaTable(), server.log())
                        .functions()
                        .size();
            } catch (ScriptException e) {
                server.log().debug("A library of functions cannot be counted: {}", e.reply());
            }
        }
        return new Libraries(notes.size(), functions, bytes);
    }
}
