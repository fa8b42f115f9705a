package dev.torc.proxy.client;

import dev.torc.commands.call.HelpText;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.connection.ClientOptions;
import dev.torc.commands.feature.connection.ConnectionCall;
import dev.torc.commands.feature.connection.Hello;
import dev.torc.protocol.reply.Errors;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the commands that the proxy answers itself. They concern the client's connection, or the server, which is the
 * proxy for its clients.
 */
final class LocalCommands {
    @FunctionalInterface
    private interface Handler {
        /** Runs the command. Returns false if it must first wait for earlier replies. */
        boolean run(Client client, CommandWords words);
    }

    static final String WRONG_PING = "ERR wrong number of arguments for 'ping' command";

    private final Map<String, Handler> handlers = new HashMap<>();
    private final ClientLoop loop;
    private final KeyGroups keys = new KeyGroups();

    LocalCommands(ClientLoop loop) {
        this.loop = loop;
        ClientCommand ofClient = new ClientCommand(loop);
        InfoText info = new InfoText(loop);
        answers("ping", (client, words) -> switch (words.count()) {
            case 1 -> Answer.PONG;
            case 2 -> text(client, words.text(1));
            default -> Answer.error(WRONG_PING);
        });
        answers("echo", (client, words) -> text(client, words.text(1)));
        answersAlone("hello", Greetings::isReady, (client, words) -> ProxyCall.run(client, words, Hello::run));
        answersAlone("auth", Greetings::isReady, Greetings::auth);
        handlers.put("client", (client, words) -> {
            if (words.is(1, "tracking")) {
                return client.tracking().turn(words);
            }
            if (words.is(1, "kill")) {
                KillCommand.run(client, words);
            } else if (words.is(1, "unblock")) {
                UnblockCommand.run(client, words);
            } else {
                client.queue().answer(ofClient.run(client, words));
            }
            return true;
        });
        for (String name : Set.of("slowlog", "commandlog")) {
            answers(name, (client, words) -> ProxyCall.run(client, words, ProxySlowLog::run));
        }
        answers(
                "info",
                (client, words) -> new Answer(client.state().resp3)
                        .verbatim(info.text(words))
                        .bytes());
        answers(
                "role",
                (client, words) -> new Answer(false)
                        .array(3)
                        .bulk("master")
                        .integer(0)
                        .array(0)
                        .bytes());
        for (String name : Set.of("cluster", "readonly", "readwrite", "asking")) {
            answers(name, (client, words) -> Answer.error(Errors.NO_CLUSTER));
        }
        answers("quit", (client, words) -> {
            client.closeAfterReplies();
            return Answer.OK;
        });
        answersAlone("reset", (client, words) -> true, this::reset);
        handlers.put("select", new SelectCommand(loop)::run);
        for (String name : Set.of("wait", "waitaof")) {
            handlers.put(name, (client, words) -> client.writes().await(spec(name), words));
        }
        handlers.put("multi", (client, words) -> {
            client.transaction().begin();
            return true;
        });
        handlers.put("exec", (client, words) -> client.transaction().execute());
        answers("discard", (client, words) -> {
            if (!client.transaction().isOpen()) {
                return Answer.error(Errors.DISCARD_WITHOUT_MULTI);
            }
            client.transaction().discard();
            return Answer.OK;
        });
        answers("unwatch", (client, words) -> {
            client.transaction().unwatch();
            return Answer.OK;
        });
        handlers.put(
                "watch", (client, words) -> client.transaction().watch(words, keys.of(spec("watch"), words, client)));
    }

    private CommandSpec spec(String name) {
        CommandSpec spec = loop.proxy().commands().lookup(name);
        if (spec == null) {
            throw new IllegalStateException("no spec of " + name);
        }
        return spec;
    }

    @FunctionalInterface
    private interface Answering {
        byte[] answer(Client client, CommandWords words);
    }

    private void answers(String name, Answering answering) {
        handlers.put(name, (client, words) -> {
            client.queue().answer(answering.answer(client, words));
            return true;
        });
    }

    /**
     * Registers a command that may end CLIENT TRACKING or a user's session. It waits for the replies to all earlier
     * commands.
     */
    private void answersAlone(String name, Handler isReady, Answering answering) {
        handlers.put(name, (client, words) -> {
            if ((client.tracking().isOn() || client.user() != null) && client.mustWaitForAll()) {
                return false;
            }
            if (!isReady.run(client, words)) {
                return false;
            }
            client.queue().answer(answering.answer(client, words));
            return true;
        });
    }

    private static byte[] text(Client client, String text) {
        return new Answer(client.state().resp3).bulk(text).bytes();
    }

    /** Returns the names of commands, and of containers all of whose subcommands are handled here. */
    Set<String> names() {
        return handlers.keySet();
    }

    /** Runs the command. Returns false if it must first wait for earlier replies. */
    boolean run(Client client, CommandSpec spec, CommandWords words) {
        CommandSpec container = spec.container();
        Consumer<ConnectionCall> shared =
                spec.name().equals("help") && !spec.fullName().startsWith("cluster")
                        ? call -> HelpText.reply(spec, call.reply())
                        : ClientOptions.HANDLERS.get(spec.fullName());
        if (shared != null) {
            client.queue().answer(ProxyCall.run(client, words, shared));
            return true;
        }
        Handler handler = handlers.get(container == null ? spec.name() : container.name());
        if (handler == null) {
            throw new IllegalStateException("no handler for " + spec);
        }
        return handler.run(client, words);
    }

    private byte[] reset(Client client, CommandWords words) {
        client.transaction().discard();
        client.subscriptions().close();
        client.tracking().close();
        client.state().reset();
        if (!client.state().begin(loop.settings().tenants())) {
            client.closeAfterReplies();
        }
        return "+RESET\r\n".getBytes(StandardCharsets.US_ASCII);
    }
}
