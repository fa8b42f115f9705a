package dev.torc.proxy.client;

import dev.torc.commands.feature.maintenance.MaintenanceCommand;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.ReplyMode;
import java.util.Locale;

/** Runs the subcommands of CLIENT that a proxy runs in a way of its own. */
final class ClientCommand {
    private static final byte[] NOTHING = {};
    private static final long PAUSE_MAX_MS = 1L << 40;

    private ClientCommand() {}

    /** Returns false if the command must first wait for earlier replies. */
    static boolean run(Client client, CommandWords words) {
        if (words.is(1, "tracking")) {
            return client.tracking().turn(words);
        }
        if (words.is(1, "kill")) {
            KillCommand.run(client, words);
            return true;
        }
        return words.is(1, "unblock") ? UnblockCommand.run(client, words) : client.answer(answer(client, words));
    }

    private static byte[] answer(Client client, CommandWords words) {
        ClientLoop loop = client.loop();
        ClientState state = client.state();
        String subcommand = words.text(1).toLowerCase(Locale.ROOT);
        return switch (subcommand) {
            case "pause", "unpause" ->
                loop.settings().tenants().all().stream().allMatch(state::sees)
                        ? pause(loop, words)
                        : Answer.error("ERR a pause would affect other tenants, so only the default user can send it");
            case "reply" -> reply(client, words);
            // The proxy sends no notices: its clients keep their connections, and it sends their commands again.
            case "maint_notifications" ->
                ProxyCall.run(client, words, call -> MaintenanceCommand.answer(call, call.reply()));
            case "caching" -> client.tracking().caching(words);
            case "trackinginfo" -> client.tracking().info();
            case "getredir" ->
                new Answer(false).integer(client.tracking().isOn() ? 0 : -1).bytes();
            default ->
                Answer.error("ERR 'client " + subcommand + "' is not served by the proxy; send it directly to a node");
        };
    }

    private static byte[] pause(ClientLoop loop, CommandWords words) {
        if (words.is(1, "unpause")) {
            loop.proxy().pause().end();
            return Answer.OK;
        }

        if (words.count() > 4) {
            return Answer.error(Errors.wrongSubcommandArity(words.text(1), "CLIENT"));
        }
        boolean writesOnly = words.count() > 3 && words.is(3, "write");
        if (words.count() > 3 && !writesOnly && !words.is(3, "all")) {
            return Answer.error(Errors.BAD_PAUSE_MODE);
        }
        long millis;
        try {
            millis = Long.parseLong(words.text(2));
        } catch (NumberFormatException e) {
            return Answer.error(Errors.TIMEOUT_NOT_AN_INTEGER);
        }
        if (millis < 0 || millis > PAUSE_MAX_MS) {
            return Answer.error(millis < 0 ? Errors.TIMEOUT_NEGATIVE.text() : Errors.TIMEOUT_OUT_OF_RANGE.text());
        }
        loop.proxy().pause().begin(millis, writesOnly);
        return Answer.OK;
    }

    private static byte[] reply(Client client, CommandWords words) {
        ClientState state = client.state();
        if (!(state.replies.after(words.text(2)) instanceof ReplyMode mode)) {
            return Answer.error(Errors.SYNTAX);
        }
        state.replies = mode;
        if (mode != ReplyMode.ON) {
            return NOTHING;
        }
        client.queue().mute(false);
        return Answer.OK;
    }
}
