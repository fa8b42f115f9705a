package dev.torc.proxy.client;

import dev.torc.commands.call.HelpText;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Rejection;
import dev.torc.commands.feature.connection.ClientOptions;
import dev.torc.commands.feature.connection.ConnectionCall;
import dev.torc.protocol.reply.Errors;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.topology.NodeAddress;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the commands that the proxy answers itself. They concern the client's connection, or the server, which is the
 * proxy for its clients.
 */
final class LocalCommands {
    /** Names of the commands, and of containers all of whose subcommands are handled here. */
    static final Set<String> NAMES = Set.of("""
            asking auth client cluster commandlog discard echo exec hello info multi ping quit readonly readwrite reset
            role select slowlog unwatch wait waitaof watch""".split("\\s"));

    private final ClientLoop loop;
    private final KeyGroups keys = new KeyGroups();

    LocalCommands(ClientLoop loop) {
        this.loop = loop;
    }

    /** Runs the command. Returns false if it must first wait for earlier replies. */
    boolean run(Client client, CommandSpec spec, CommandWords words) {
        CommandSpec container = spec.container();
        Consumer<ConnectionCall> shared =
                spec.name().equals("help") && !spec.fullName().startsWith("cluster")
                        ? call -> HelpText.reply(spec, call.reply())
                        : ClientOptions.HANDLERS.get(spec.fullName());
        if (shared != null) {
            return client.answer(ProxyCall.run(client, words, shared));
        }
        String name = container == null ? spec.name() : container.name();
        return switch (name) {
            case "ping", "echo" -> client.answer(echo(spec, words));
            case "hello" -> mayLogIn(client, words) && client.answer(Logins.hello(client, words));
            case "auth" -> mayLogIn(client, words) && client.answer(Logins.auth(client, words));
            case "reset" -> maySwitch(client) && client.subscriptions().endForReset() && client.answer(reset(client));
            case "client" -> ClientCommand.run(client, words);
            case "slowlog", "commandlog" -> client.answer(ProxyCall.run(client, words, ProxySlowLog::run));
            case "info" -> new InfoText(loop).answer(client, words);
            case "role" -> client.answer(role(client).bytes());
            case "cluster", "readonly", "readwrite", "asking" -> client.refuse(Errors.NO_CLUSTER);
            case "select" -> new SelectCommand(loop).run(client, words);
            case "wait", "waitaof" -> client.writes().await(spec, words);
            case "multi" -> client.transaction().begin();
            case "exec" -> client.transaction().execute();
            case "watch" -> client.transaction().watch(spec, words, keys);
            case "discard" -> {
                if (!client.transaction().isOpen()) {
                    yield client.refuse(Errors.DISCARD_WITHOUT_MULTI);
                }
                client.transaction().discard();
                yield client.answer(Answer.OK);
            }
            case "unwatch" -> {
                client.transaction().unwatch();
                yield client.answer(Answer.OK);
            }
            case "quit" -> {
                client.closeAfterReplies();
                yield client.answer(Answer.OK);
            }
            default -> throw new IllegalStateException("no handler for " + spec);
        };
    }

    private Answer role(Client client) {
        Answer out = new Answer(false);
        if (loop.proxy().masterOf(client.connection()) instanceof NodeAddress master) {
            out.array(5).bulk("slave").bulk(master.host()).integer(master.port());
            return out.bulk("connected").integer(0);
        }
        return out.array(3).bulk("master").integer(0).array(0);
    }

    private static byte[] echo(CommandSpec spec, CommandWords words) {
        return switch (words.count()) {
            case 1 -> Answer.PONG;
            case 2 -> new Answer(false).bulk(words.text(1)).bytes();
            default -> Answer.error(Rejection.wrongArity(spec));
        };
    }

    /** Whether a command may end CLIENT TRACKING or a user's session now. If not, it waits for earlier replies. */
    private static boolean maySwitch(Client client) {
        return !client.tracking().isOn() && client.user() == null || !client.mustWaitForAll();
    }

    private static boolean mayLogIn(Client client, CommandWords words) {
        return maySwitch(client) && Logins.isReady(client, words);
    }

    private byte[] reset(Client client) {
        client.transaction().discard();
        client.subscriptions().close();
        client.tracking().close();
        client.state().reset(loop.settings().database());
        client.queue().mute(false);
        if (!client.state().begin(loop.settings().tenants())) {
            client.closeAfterReplies();
        }
        return "+RESET\r\n".getBytes(StandardCharsets.US_ASCII);
    }
}
