package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.state.StateKey;
import dev.torc.script.formats.JsonSettings;
import dev.torc.script.value.RandomNumbers;

/**
 * All that Lua's libraries keep from one script to the next. The server has it once, so that no script can tell which
 * event loop runs it. Thread-safe.
 */
final class SharedLuaState {
    private static final StateKey<ServerState, SharedLuaState> KEY = new StateKey<>(SharedLuaState::new);

    private final ServerState server;
    private final RandomNumbers random;
    private final JsonSettings jsonOfScripts = new JsonSettings();
    private final JsonSettings jsonOfFunctions = new JsonSettings();
    private final long startNs;

    private SharedLuaState(ServerState server) {
        this.server = server;
        this.random = new RandomNumbers(server.random().getAsLong());
        this.startNs = server.nanoTime();
    }

    static SharedLuaState of(ServerState server) {
        return server.states().get(KEY);
    }

    /** Returns the generator. It starts at a random place, so a replica or a restart does not repeat its numbers. */
    RandomNumbers random() {
        return random;
    }

    JsonSettings json(ScriptKind kind) {
        return kind == ScriptKind.SCRIPT ? jsonOfScripts : jsonOfFunctions;
    }

    /**
     * Returns the seconds of {@code os.clock}, by which scripts time themselves. The processor time of the process
     * would include the work of all other event loops, so this clock counts real time.
     */
    double clock() {
        return (server.nanoTime() - startNs) / 1e9;
    }
}
