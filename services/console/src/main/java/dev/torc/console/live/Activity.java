package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.console.users.Commands;
import dev.torc.nodes.LoadMeter;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What keeps the nodes busy: one list each of hot keys, big keys, slow requests and clients, for all nodes. The lists
 * show others' data, so the nodes are asked as the user who wants them.
 */
final class Activity {
    private static final int SHOWN_MAX = 200;
    private static final int A_NODE = 50;

    /** Uses a second from which a key is worth a line. */
    private static final int HOT = 10;

    /** CLIENT LIST of more clients would cost the node too much. */
    private static final int CLIENTS_MAX = 2_000;

    private static final Set<String> CLIENT_FIELDS =
            Set.of("id", "addr", "name", "age", "idle", "db", "cmd", "user", "tot-mem", "flags", "lib-name");

    private final Members.Member member;
    private final String address;
    private final List<Map<String, Object>> hotKeys = new ArrayList<>();
    private final List<Map<String, Object>> bigKeys = new ArrayList<>();
    private final List<Map<String, Object>> slow = new ArrayList<>();
    private final List<Map<String, Object>> clients = new ArrayList<>();
    private final List<Object> problems = new ArrayList<>();
    private long connections;

    private Activity(Members.Member member) {
        this.member = member;
        this.address = member.node().address();
    }

    static Map<String, Object> of(Watcher.View view, Commands commands) {
        List<Activity> all = view.askAll((member, watch) -> new Activity(member).ask(commands, watch));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("hotKeys", first(all, of -> of.hotKeys, "usesPerSecond"));
        data.put("bigKeys", first(all, of -> of.bigKeys, "bytes"));
        data.put("slow", first(all, of -> of.slow, "at"));
        data.put("clients", first(all, of -> of.clients, "tot-mem"));
        data.put("primaryConnections", connections(all, true));
        data.put("replicaConnections", connections(all, false));
        data.put("problems", all.stream().flatMap(of -> of.problems.stream()).toList());
        return data;
    }

    /** Returns the entries of one list of all nodes that have the largest values of a field. */
    private static List<Map<String, Object>> first(
            List<Activity> all, Function<Activity, List<Map<String, Object>>> list, String field) {
        return all.stream()
                .flatMap(of -> list.apply(of).stream())
                .sorted(Comparator.comparingLong((Map<String, Object> entry) -> number(entry, field))
                        .reversed())
                .limit(SHOWN_MAX)
                .toList();
    }

    /** Counts from the same samples as the overview. The list is truncated, and includes replication links. */
    private static long connections(List<Activity> all, boolean ofPrimaries) {
        return all.stream()
                .filter(of -> of.member.isPrimary() == ofPrimaries)
                .mapToLong(of -> of.connections)
                .sum();
    }

    private static long number(Map<String, Object> entry, String field) {
        return entry.get(field) instanceof Long number ? number : 0;
    }

    /** Fills the lists of one node. They stay empty if the watcher knows that it does not answer. */
    private Activity ask(Commands commands, @Nullable NodeWatch watch) {
        if (watch == null || !watch.problem().isEmpty()) {
            return this;
        }
        Figures figures = watch.newest();
        connections = figures == null ? 0 : figures.clients();
        boolean hasMany = connections > CLIENTS_MAX;
        try {
            List<RespValue> replies = commands.at(
                    member.node(),
                    List.of(
                            words("SLOWLOG", "GET", A_NODE),
                            words("TORC", "HOTKEYS", "COUNT", A_NODE, "MIN", HOT),
                            words("TORC", "BIGKEYS", "COUNT", A_NODE),
                            hasMany ? words("PING") : words("CLIENT", "LIST")));
            for (RespValue reply : replies) {
                if (reply.isError() && !reply.text().startsWith("ERR unknown")) { // Redis has no TORC
                    problems.add(address + ": " + reply.text());
                }
            }
            slow(replies.get(0));
            if (member.isPrimary()) { // replicas have the same keys
                keys(replies.get(1), "uses-per-second", "usesPerSecond", hotKeys);
                keys(replies.get(2), "bytes", "bytes", bigKeys);
            }
            if (hasMany) {
                problems.add(address + " has more than " + CLIENTS_MAX + " clients: they are not listed");
            } else {
                clients(replies.get(3));
            }
        } catch (IOException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        return this;
    }

    private void keys(RespValue reply, String field, String shown, List<Map<String, Object>> into) throws IOException {
        for (NodeWatch.RankedKey key : NodeWatch.RankedKey.all(reply, field)) {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("key", key.name());
            data.put(shown, key.figure());
            data.put("node", address);
            into.add(data);
        }
    }

    /** Whether a command is one of those by which replicas, consoles and monitors follow a server. */
    private static boolean isWatching(String command) {
        String name = command.toLowerCase(Locale.ROOT);
        return LoadMeter.isAboutTheServer(name) || name.equals("monitor");
    }

    /** An entry is id, Unix seconds, microseconds, words, client's address and name. */
    private void slow(RespValue reply) throws IOException {
        for (RespValue entry : reply.isError() ? List.<RespValue>of() : reply.items()) {
            if (isWatching(entry.item(3).item(0).text())) {
                continue;
            }
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("at", entry.item(1).integer() * 1000);
            data.put("micros", entry.item(2).integer());
            data.put("command", Bytes.toJson(entry.item(3).items()));
            data.put("client", entry.items().size() > 4 ? entry.item(4).text() : "");
            data.put("node", address);
            slow.add(data);
        }
    }

    private void clients(RespValue reply) throws IOException {
        for (String line :
                reply.isError() ? List.<String>of() : reply.text().lines().toList()) {
            Map<String, Object> data = new LinkedHashMap<>();
            for (String field : line.split(" ", -1)) {
                String[] parts = field.split("=", 2);
                if (parts.length == 2 && CLIENT_FIELDS.contains(parts[0])) {
                    boolean isNumber = parts[1].matches("[0-9]{1,18}");
                    data.put(parts[0], isNumber ? (Object) Long.parseLong(parts[1]) : parts[1]);
                }
            }
            data.put("node", address);
            clients.add(data);
        }
    }
}
