package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.users.Commands;
import dev.torc.nodes.LoadMeter;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Gatherers;

/**
 * What keeps the nodes busy: one list each of hot keys, big keys, slow requests and clients, for all nodes. The lists
 * show others' data, so the nodes are asked as the user who wants them.
 */
final class Activity {
    private static final int SHOWN_MAX = 200;
    private static final int A_NODE = 50;

    /** Nodes that are asked together. */
    private static final int AT_A_TIME = 32;

    /** Uses a second from which a key is worth a line. */
    private static final int HOT = 10;

    /** CLIENT LIST of more clients would cost the node too much. */
    private static final int CLIENTS_MAX = 2_000;

    private static final Set<String> CLIENT_FIELDS =
            Set.of("id", "addr", "name", "age", "idle", "db", "cmd", "user", "tot-mem", "flags", "lib-name");

    private Activity() {}

    private static final class Lists {
        final List<Map<String, Object>> hotKeys = new ArrayList<>();
        final List<Map<String, Object>> bigKeys = new ArrayList<>();
        final List<Map<String, Object>> slow = new ArrayList<>();
        final List<Map<String, Object>> clients = new ArrayList<>();
        final List<Object> problems = new ArrayList<>();
    }

    static Map<String, Object> of(Watcher.View view, Commands commands) throws IOException {
        List<Members.Member> members = view.members().inShards().stream()
                .filter(member -> {
                    NodeWatch watch = view.watches().get(member.node());
                    return watch != null && watch.problem().isEmpty();
                })
                .toList();
        List<Lists> all = members.stream()
                .gather(Gatherers.mapConcurrent(AT_A_TIME, member -> ask(commands, member, view)))
                .toList();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("hotKeys", first(all, of -> of.hotKeys, "usesPerSecond"));
        data.put("bigKeys", first(all, of -> of.bigKeys, "bytes"));
        data.put("slow", first(all, of -> of.slow, "at"));
        data.put("clients", first(all, of -> of.clients, "tot-mem"));
        data.put("problems", all.stream().flatMap(of -> of.problems.stream()).toList());
        return data;
    }

    /** Returns the entries of one list of all nodes that have the largest values of a field. */
    private static List<Map<String, Object>> first(
            List<Lists> all, Function<Lists, List<Map<String, Object>>> list, String field) {
        return all.stream()
                .flatMap(of -> list.apply(of).stream())
                .sorted(Comparator.comparingLong((Map<String, Object> entry) -> number(entry, field))
                        .reversed())
                .limit(SHOWN_MAX)
                .toList();
    }

    private static long number(Map<String, Object> entry, String field) {
        return entry.get(field) instanceof Long number ? number : 0;
    }

    private static Lists ask(Commands commands, Members.Member member, Watcher.View view) {
        Lists lists = new Lists();
        Node node = member.node();
        String address = node.address();
        NodeWatch watch = view.watches().get(node);
        Figures figures = watch == null ? null : watch.newest();
        boolean hasMany = figures != null && figures.clients() > CLIENTS_MAX;
        try {
            List<RespValue> replies = commands.at(
                    node,
                    List.of(
                            words("SLOWLOG", "GET", A_NODE),
                            words("TORC", "HOTKEYS", "COUNT", A_NODE, "MIN", HOT),
                            words("TORC", "BIGKEYS", "COUNT", A_NODE),
                            hasMany ? words("PING") : words("CLIENT", "LIST")));
            for (RespValue reply : replies) {
                if (reply.isError() && !reply.text().startsWith("ERR unknown")) { // Redis has no TORC
                    lists.problems.add(address + ": " + reply.text());
                }
            }
            slow(replies.get(0), address, lists);
            if (member.isPrimary()) { // replicas have the same keys
                keys(replies.get(1), address, "uses-per-second", "usesPerSecond", lists.hotKeys);
                keys(replies.get(2), address, "bytes", "bytes", lists.bigKeys);
            }
            if (hasMany) {
                lists.problems.add(address + " has more than " + CLIENTS_MAX + " clients: they are not listed");
            } else {
                clients(replies.get(3), address, lists);
            }
        } catch (IOException e) {
            lists.problems.add(String.valueOf(e.getMessage()));
        }
        return lists;
    }

    private static void keys(RespValue reply, String node, String field, String shown, List<Map<String, Object>> into)
            throws IOException {
        for (RespValue entry : reply.isError() ? List.<RespValue>of() : reply.items()) {
            RespValue key = entry.get("key");
            RespValue value = entry.get(field);
            byte[] name = key == null ? null : key.bytes();
            if (name != null && value != null) {
                Map<String, Object> data = new LinkedHashMap<>();
                data.put("key", Bytes.toJson(name));
                data.put(shown, value.integer());
                data.put("node", node);
                into.add(data);
            }
        }
    }

    /** Whether a command is one of those by which replicas, consoles and monitors follow a server. */
    private static boolean isWatching(String command) {
        String name = command.toLowerCase(Locale.ROOT);
        return LoadMeter.isAboutTheServer(name) || name.equals("monitor");
    }

    /** An entry is id, Unix seconds, microseconds, words, client's address and name. */
    private static void slow(RespValue reply, String node, Lists into) throws IOException {
        for (RespValue entry : reply.isError() ? List.<RespValue>of() : reply.items()) {
            if (isWatching(entry.item(3).item(0).text())) {
                continue;
            }
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("at", entry.item(1).integer() * 1000);
            data.put("micros", entry.item(2).integer());
            List<Object> words = new ArrayList<>();
            for (RespValue word : entry.item(3).items()) {
                byte[] bytes = word.bytes();
                words.add(Bytes.toJson(bytes == null ? new byte[0] : bytes));
            }
            data.put("command", words);
            data.put("client", entry.items().size() > 4 ? entry.item(4).text() : "");
            data.put("node", node);
            into.slow.add(data);
        }
    }

    private static void clients(RespValue reply, String node, Lists into) throws IOException {
        for (String line :
                reply.isError() ? List.<String>of() : reply.text().lines().toList()) {
            Map<String, Object> data = new LinkedHashMap<>();
            for (String field : line.split(" ", -1)) {
                int equals = field.indexOf('=');
                if (equals > 0 && CLIENT_FIELDS.contains(field.substring(0, equals))) {
                    String value = field.substring(equals + 1);
                    boolean isNumber = value.matches("[0-9]{1,18}");
                    data.put(field.substring(0, equals), isNumber ? (Object) Long.parseLong(value) : value);
                }
            }
            data.put("node", node);
            into.clients.add(data);
        }
    }
}
