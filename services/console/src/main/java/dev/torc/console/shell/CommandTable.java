package dev.torc.console.shell;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Problem;
import dev.torc.console.live.Watcher;
import dev.torc.console.users.Commands;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** What COMMAND INFO says of each command: its flags, and where its keys are. */
final class CommandTable {
    /** Commands that make a connection something else, or concern only those that follow on it. */
    private static final Set<String> NEED_A_CONNECTION = Set.of(
            "asking",
            "auth",
            "client|caching",
            "client|reply",
            "client|setname",
            "client|tracking",
            "discard",
            "exec",
            "hello",
            "monitor",
            "multi",
            "psubscribe",
            "psync",
            "punsubscribe",
            "quit",
            "readonly",
            "readwrite",
            "replconf",
            "reset",
            "select",
            "ssubscribe",
            "subscribe",
            "sunsubscribe",
            "sync",
            "torc|feed",
            "torc|fetch",
            "torc|follow",
            "unsubscribe",
            "unwatch",
            "watch");

    /** Commands that change nothing, although they are not marked as reading keys. */
    private static final Set<String> HARMLESS = Set.of(
            "acl|cat",
            "acl|help",
            "acl|users",
            "acl|whoami",
            "client|id",
            "client|info",
            "client|list",
            "commandlog|get",
            "commandlog|len",
            "config|get",
            "echo",
            "hotkeys|get",
            "info",
            "invalidate|status",
            "lastsave",
            "latency|doctor",
            "latency|graph",
            "latency|histogram",
            "latency|history",
            "latency|latest",
            "memory|doctor",
            "memory|stats",
            "memory|usage",
            "ping",
            "role",
            "script|exists",
            "slowlog|get",
            "slowlog|len",
            "time",
            "torc|bigkeys",
            "torc|hotkeys",
            "torc|load",
            "torc|slots");

    private static final List<String> HARMLESS_GROUPS = List.of("command", "cluster|", "pubsub|");

    /** No command has a longer name. */
    private static final int NAME_MAX = 200;

    /** More are not names of commands. */
    private static final int KNOWN_MAX = 2_000;

    /**
     * A command or subcommand.
     *
     * @param firstKey position of its first key; 0 for none
     * @param tips such as {@code request_policy:all_shards}; Redis has them since 7.0
     */
    record Info(String name, Set<String> flags, int firstKey, List<String> tips) {
        /** Returns the value of a tip, or the empty string if the command lacks it. */
        String tip(String tip) {
            return tips.stream()
                    .filter(each -> each.startsWith(tip + ":"))
                    .map(each -> each.substring(tip.length() + 1))
                    .findFirst()
                    .orElse("");
        }

        boolean keepsConnection() {
            return !flags.contains("blocking") && !name.startsWith("client");
        }

        boolean changesNothing() {
            return flags.contains("readonly") || HARMLESS.contains(name) || isInHarmlessGroup();
        }

        private boolean isInHarmlessGroup() {
            boolean isAdmin = flags.contains("admin") || flags.contains("write");
            return !isAdmin && HARMLESS_GROUPS.stream().anyMatch(name::startsWith);
        }
    }

    private final Map<String, Info> known = new ConcurrentHashMap<>();
    private final Watcher watcher;

    /** @param watcher asks for users who may not run COMMAND, which is in neither @read nor @write */
    CommandTable(Watcher watcher) {
        this.watcher = watcher;
    }

    /** @throws Problem if there is no such command, or it needs a connection of its own */
    Info find(Commands commands, List<byte[]> words) throws IOException {
        String name = name(words, 0);
        String both = name + "|" + name(words, 1);
        Info found = known.getOrDefault(both, known.get(name));
        if (found == null) {
            found = ask(commands, name, both);
        }
        if (NEED_A_CONNECTION.contains(found.name)) {
            throw Problem.badRequest(found.name.replace('|', ' ').toUpperCase(Locale.ROOT)
                    + " needs a connection of its own (expected: a client such as redis-cli)");
        }
        return found;
    }

    private static String name(List<byte[]> words, int i) {
        byte[] word = i < words.size() ? words.get(i) : new byte[0];
        return new String(word, 0, Math.min(word.length, NAME_MAX), StandardCharsets.ISO_8859_1)
                .toLowerCase(Locale.ROOT);
    }

    private Info ask(Commands commands, String name, String both) throws IOException {
        byte[][] question = words("COMMAND", "INFO", name);
        RespValue reply = commands.askAny(question);
        boolean isLent = reply.isError() && reply.text().startsWith("NOPERM") && watcher.access() != null;
        reply = checked(isLent ? watcher.ask(question) : reply);
        if (reply.items().isEmpty() || reply.item(0).isNull()) {
            throw Problem.badRequest("unknown command '" + name + "'");
        }
        if (known.size() > KNOWN_MAX) {
            known.clear();
        }
        RespValue command = reply.item(0);
        List<RespValue> subcommands =
                command.items().size() > 9 ? command.item(9).items() : List.of();
        for (RespValue subcommand : subcommands) {
            Info info = info(subcommand);
            known.put(info.name, info);
        }
        if (subcommands.isEmpty()) {
            known.put(name, info(command));
        }
        return known.getOrDefault(both, info(command));
    }

    private static Info info(RespValue command) throws IOException {
        Set<String> flags = new HashSet<>(command.item(2).items(RespValue::text));
        List<String> tips = command.items().size() > 7 ? command.item(7).items(RespValue::text) : List.of();
        return new Info(command.item(0).text(), flags, (int) command.item(3).integer(), tips);
    }
}
