package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.state.StateKey;

/**
 * SCRIPT DEBUG. Torc has no debugger, so it refuses the command and the connection's next script.
 *
 * <p>{@code redis-cli --ldb} ignores the first refusal, and sends its script. Its user expects Redis's debugger, which
 * takes all writes back.
 */
final class DebugRequest {
    private static final StateKey<Client, DebugRequest> KEY = new StateKey<>();
    private static final String NO_DEBUGGER = "ERR Torc has no debugger for scripts. Use redis.log() or 'torc script'";

    private DebugRequest() {}

    static void answer(Call call) {
        if (call.count() > 4 || call.count() == 4 && !call.is(3, "lua")) { // valkey-cli names the engine
            call.reply().error("ERR Use SCRIPT DEBUG YES/SYNC/NO [LUA]");
        } else if (call.is(2, "no")) {
            call.client().states().set(KEY, null);
            call.reply().ok();
        } else if (call.is(2, "yes") || call.is(2, "sync")) {
            call.client().states().set(KEY, new DebugRequest());
            call.reply().error(NO_DEBUGGER);
        } else {
            call.reply().error("ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
    }

    /** @throws CommandException once, if the client has asked to debug its next script */
    static void refuseScript(Client client) {
        if (client.states().find(KEY) != null) {
            client.states().set(KEY, null);
            throw new CommandException(NO_DEBUGGER + ". This script has not run");
        }
    }
}
