package dev.torc.commands.feature.connection;

import dev.torc.commands.call.Call;
import dev.torc.commands.call.CommandException;
import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.Options;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Pause;
import dev.torc.protocol.reply.Errors;

final class ClientCommand {
    private ClientCommand() {}

    static void register(CommandRegistry.Builder commands) {
        ClientOptions.HANDLERS.forEach(
                (name, handler) -> commands.on(name, call -> handler.accept(new ServerCall(call))));
        commands.on("client|kill", ClientKill::kill)
                .on("client|reply", ClientCommand::reply)
                .on("client|pause", Locking.NONE, ClientCommand::pause)
                .on("client|unpause", ClientCommand::unpause)
                .on("client|unblock", ClientCommand::unblock);
    }

    private static void reply(Call call) {
        Client client = call.client();
        if (call.is(2, "on")) {
            client.replyMode(Client.ReplyMode.ON);
            call.reply().output().resume();
            call.reply().ok();
        } else if (call.is(2, "off")) {
            client.replyMode(Client.ReplyMode.OFF);
        } else if (call.is(2, "skip")) {
            if (client.replyMode() != Client.ReplyMode.OFF) {
                client.replyMode(Client.ReplyMode.SKIP_NEXT);
            }
        } else {
            call.reply().error(Errors.SYNTAX);
        }
    }

    private static void pause(Call call) {
        if (call.count() > 4) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "CLIENT"));
        }
        boolean writesOnly = call.count() == 4 && call.is(3, "write");
        if (call.count() == 4 && !writesOnly && !call.is(3, "all")) {
            throw new CommandException(Errors.BAD_PAUSE_MODE);
        }
        long milliseconds = Options.integerTimeoutMs(call, 2);
        if (call.client().hosted() != null && !writesOnly) {
            call.server().pause().startForHosted(call.nowMs() + milliseconds, call.nowMs());
        } else {
            call.server().pause().start(Pause.Reason.COMMAND, call.nowMs() + milliseconds, writesOnly, call.nowMs());
        }
        call.reply().ok();
    }

    private static void unpause(Call call) {
        call.server().pause().end(Pause.Reason.COMMAND);
        call.reply().ok();
    }

    private static void unblock(Call call) {
        if (call.count() > 4) {
            throw new CommandException(Errors.wrongSubcommandArity(call.text(1), "CLIENT"));
        }
        if (call.count() == 4 && !call.is(3, "timeout") && !call.is(3, "error")) {
            throw new CommandException(Errors.BAD_UNBLOCK_REASON);
        }
        Client client = call.server().clients().get(call.requireInteger(2));
        boolean withError = call.count() == 4 && call.is(3, "error");
        boolean waited = client != null && call.client().sees(client) && client.unblock(withError);
        call.reply().integer(waited ? 1 : 0);
    }
}
