package dev.torc.commands.feature.server;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.Modules;
import java.util.List;

/** MODULE, for clients that look for modules. Torc lists those that it has built in, and loads none. */
public final class ModuleCommands {
    private ModuleCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("module|list", call -> Modules.list(call.reply()));
        for (String name : List.of("module|load", "module|loadex", "module|unload")) {
            commands.on(name, call -> call.reply().error(ServerErrors.NO_MODULES));
        }
    }
}
