package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.feature.blocking.WatchedKeys;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.maintenance.MaintenanceCommand;
import dev.torc.commands.feature.users.Users;
import dev.torc.protocol.reply.Errors;

/** Attaches the commands about connections, and runs the short ones. */
public final class ConnectionCommands {
    private ConnectionCommands() {}

    public static void register(CommandRegistry.Builder commands) {
        commands.on("ping", ConnectionCommands::ping)
                .on("echo", call -> call.reply().bulk(call.address(1), call.length(1)))
                .on("select", ConnectionCommands::select)
                .on("quit", ConnectionCommands::quit)
                .on("reset", ConnectionCommands::reset)
                .on("auth", Handshake::auth)
                .on("torc|host", Handshake::host)
                .on("hello", call -> Hello.run(new ServerCall(call)));
        ClientCommand.register(commands);
        MaintenanceCommand.register(commands);
        TrackingCommands.register(commands);
        ChangesCommands.register(commands);
    }

    private static void ping(Call call) {
        if (call.count() > 2) {
            call.reply().error(Rejection.wrongArity(call.spec()));
        } else if (call.client().subscribed() && call.client().protocol() == 2) {
            call.reply().array(2); // in the form of a message
            call.reply().bulk("pong");
            call.reply().bulk(call.address(call.count() - 1), call.count() == 2 ? call.length(1) : 0);
        } else if (call.count() == 2) {
            call.reply().bulk(call.address(1), call.length(1));
        } else {
            call.reply().simple("PONG");
        }
    }

    private static void select(Call call) {
        int db = call.requireInt(1);
        if (db != 0 && call.server().databases() == 1 && call.server().cluster() != null) {
            throw new CommandException(Errors.notInCluster("SELECT"));
        }
        if (db < 0 || db >= call.server().databases()) {
            throw new CommandException(Errors.DB_OUT_OF_RANGE);
        }
        if (call.client().inExec() && call.server().areApart(call.client().db(), db)) {
            // The commands that follow were admitted for the first database.
            throw new CommandException(Errors.CROSS_SLOT);
        }
        call.client().db(db);
        Maintenance.of(call.server()).selected(call.client());
        call.reply().ok();
    }

    private static void quit(Call call) {
        call.reply().ok();
        call.client().closeAfterReply(true);
    }

    private static void reset(Call call) {
        WatchedKeys.forget(call.client());
        call.server().forget(call.client());
        call.client().reset(Users.of(call.server()).gate().admitsEverybody());
        call.reply().output().resume();
        call.reply().protocol(2);
        call.reply().simple("RESET");
    }
}
