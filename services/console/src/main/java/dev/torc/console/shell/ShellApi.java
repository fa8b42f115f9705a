package dev.torc.console.shell;

import static dev.torc.console.users.Commands.checked;
import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.http.Exchange;
import dev.torc.console.http.Problem;
import dev.torc.console.live.Watcher;
import dev.torc.console.users.Commands;
import dev.torc.console.users.User;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.RespType;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The part of the API that runs commands.
 *
 * <pre>
 * GET  /v1/commands   what there is, with syntax and summary
 * POST /v1/command    {"command": ["INCR", "visits"]}, at the node of its key, where its tips say, or at "node"
 * </pre>
 */
public final class ShellApi {
    private final Watcher watcher;
    private final CommandTable table;

    public ShellApi(Watcher watcher) {
        this.watcher = watcher;
        this.table = new CommandTable(watcher);
    }

    /** Serves {@code /v1/commands}. */
    public void commands(Exchange exchange, User user) throws IOException {
        exchange.reply(200, CommandDocs.read(user.commands()));
    }

    /** Serves {@code /v1/command}. */
    public void run(Exchange exchange, User user) throws IOException {
        Map<String, @Nullable Object> request = exchange.json();
        if (!(request.get("command") instanceof List<?> list) || list.isEmpty()) {
            throw Problem.badRequest("command (expected: {\"command\": [\"GET\", \"key\"]})");
        }
        List<byte[]> words = Bytes.allFromJson(list, "a word of the command");
        CommandTable.Info info = table.find(user.commands(), words);
        if (!info.changesNothing()) {
            user.requireChanges();
        }
        exchange.reply(200, run(user, info, words, request));
    }

    private Map<String, @Nullable Object> run(
            User user, CommandTable.Info info, List<byte[]> words, Map<String, @Nullable Object> request)
            throws IOException {
        String at = Objects.toString(request.get("node"), null);
        boolean isTyped = Exchange.flag(request, "typed");
        Commands commands = user.commands();
        byte[][] sent = words.toArray(byte[][]::new);
        byte[] key = at == null ? key(commands, info, words) : null;
        Map<String, @Nullable Object> data = new LinkedHashMap<>();
        List<RespValue> replies;
        if (key != null && info.keepsConnection()) {
            replies = List.of(checked(
                    Exchange.flag(request, "noTouch")
                            ? commands.together(key, List.<byte[][]>of(sent)).getFirst()
                            : commands.asApplication(key, sent)));
            data.put("node", commands.primaryOf(key).address());
        } else {
            Broadcast broadcast;
            if (at != null) {
                broadcast = new Broadcast(info, List.of(named(commands, at, info)));
            } else if (key != null) {
                broadcast = new Broadcast(info, List.of(commands.currentPrimaryOf(key)));
            } else {
                SlotMap map = commands.owners();
                broadcast = Broadcast.of(info, map);
                List<String> reached =
                        broadcast.nodes().stream().map(Node::address).toList();
                data.put("nodes", reached);
                List<String> listed =
                        Broadcast.allNodes(map).stream().map(Node::address).toList();
                List<String> unlisted = map.isCluster() ? watcher.nodesExcept(listed) : List.of();
                data.put("otherNodes", broadcast.otherNodes(map, unlisted.size()));
                if (map.isCluster() && broadcast.isFor("all_nodes")) {
                    data.put("missedNodes", unlisted);
                }
            }
            for (Node node : broadcast.nodes()) {
                LocalOnly.check(user, node, info, words);
            }
            replies = broadcast.run(commands, sent);
            data.put("node", broadcast.nodes().getFirst().address());
        }
        boolean hidesSecrets = user.isReadOnly() && info.name().equals("config|get");
        data.put("reply", hidesSecrets ? withoutSecrets(replies.getFirst()) : merged(info, replies, isTyped));
        return data;
    }

    /** Returns the replies of a {@link Broadcast} as one, in JSON. */
    private static @Nullable Object merged(CommandTable.Info info, List<RespValue> replies, boolean isTyped)
            throws IOException {
        String policy = info.tip("response_policy");
        if (replies.size() > 1 && policy.equals("agg_sum")) {
            long sum = 0;
            for (RespValue reply : replies) {
                sum += reply.integer();
            }
            return isTyped ? Map.of("integer", Long.toString(sum)) : sum;
        }
        if (replies.size() > 1 && policy.isEmpty() && replies.getFirst().type().hasItems()) {
            List<@Nullable Object> items = new ArrayList<>();
            for (RespValue reply : replies) {
                for (RespValue item : reply.items()) {
                    items.add(json(item, isTyped));
                }
            }
            return items;
        }
        return json(replies.getFirst(), isTyped);
    }

    /** Leaves the passwords out of a reply to CONFIG GET, because they would let a read-only session change things. */
    private static List<Object> withoutSecrets(RespValue settings) throws IOException {
        List<Object> pairs = new ArrayList<>();
        for (int i = 0; i + 1 < settings.items().size(); i += 2) {
            if (!isSecret(settings.item(i).text())) {
                pairs.add(Bytes.toJson(settings.item(i)));
                pairs.add(Bytes.toJson(settings.item(i + 1)));
            }
        }
        return pairs;
    }

    /** Goes by the setting's name, because the server may be Redis or Valkey. */
    private static boolean isSecret(String setting) {
        return setting.matches("(?i).*(pass(words?)?|auth)");
    }

    private static byte @Nullable [] key(Commands commands, CommandTable.Info info, List<byte[]> words)
            throws IOException {
        if (info.flags().contains("movablekeys")) {
            List<Object> question = new ArrayList<>(List.of("COMMAND", "GETKEYS"));
            question.addAll(words);
            RespValue keys = commands.askAny(words(question.toArray()));
            return keys.isError() || keys.items().isEmpty()
                    ? null
                    : keys.item(0).bytes();
        }
        return info.firstKey() > 0 && info.firstKey() < words.size() ? words.get(info.firstKey()) : null;
    }

    /** Only nodes of the cluster are asked, since a request must not make the console connect to other machines. */
    private Node named(Commands commands, String address, CommandTable.Info info) throws IOException {
        for (Node node : commands.primaries()) {
            if (address.equals(node.address())) {
                return node;
            }
        }
        // Activity also lists the clients of replicas, and of the nodes behind a proxy.
        if (info.name().equals("client|kill") && watcher.node(address) instanceof Node node) {
            return node;
        }
        throw Problem.badRequest("there is no primary " + address);
    }

    /**
     * Returns a reply as JSON: maps and sets of RESP are lists.
     *
     * @param isTyped whether a status, an error and an integer are objects that name their type, and hold text
     */
    private static @Nullable Object json(RespValue value, boolean isTyped) throws IOException {
        if (value.isNull()) {
            return null;
        }
        if (value.type().hasItems()) {
            List<@Nullable Object> items = new ArrayList<>();
            for (RespValue item : value.items()) {
                items.add(json(item, isTyped));
            }
            return items;
        }
        if (isTyped && (value.isError() || !value.type().hasBody())) {
            String type = value.isError() ? "error" : value.type() == RespType.INTEGER ? "integer" : "status";
            return Map.of(type, value.text());
        }
        return value.type() == RespType.INTEGER ? (Object) value.integer() : Bytes.toJson(value);
    }
}
