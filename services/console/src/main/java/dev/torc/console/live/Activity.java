package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.torc.console.http.Bytes;
import dev.torc.console.users.Commands;
import dev.torc.nodes.LoadMeter;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What keeps the nodes busy: one list each of hot keys, big keys, slow requests and clients, for all nodes. The lists
 * show others' data, so the nodes are asked as the user who wants them.
 */
final class Activity {
    private static final int SHOWN_MAX = 200;
    private static final int A_NODE = 50;

    /** The default of slowlog-max-len. All entries are read, because those of monitors are dropped. */
    private static final int SLOW_LOG_LENGTH = 128;

    /** Uses a second from which a key is worth a line. */
    private static final int HOT = 10;

    /** CLIENT LIST of more clients would cost the node too much, unless somebody looks for one. */
    private static final int CLIENTS_MAX = 2_000;

    private static final Set<String> CLIENT_NUMBERS = Set.of("id", "age", "idle", "db", "tot-mem");
    private static final Set<String> CLIENT_TEXTS = Set.of("addr", "name", "cmd", "user", "flags", "lib-name");

    private final Members.Member member;

    /** Whether another node in the lists has the same keys. */
    private final boolean isCopy;

    private final String address;
    private final List<RankedKey> hotKeys = new ArrayList<>();
    private final List<RankedKey> bigKeys = new ArrayList<>();
    private final List<Map<String, Object>> slow = new ArrayList<>();
    private final List<Map<String, Object>> clients = new ArrayList<>();
    private final List<Object> problems = new ArrayList<>();

    /** The names of the lists to which this node has contributed what it knows. */
    private final Set<String> answered = new HashSet<>();

    private long connections;

    private Activity(Members.Member member, boolean isCopy) {
        this.isCopy = isCopy;
        this.member = member;
        this.address = member.node().address();
    }

    /** @param filter a text that each entry must contain, in any case; empty for all entries */
    static Map<String, Object> of(Watcher.View view, Commands commands, String filter) {
        Set<Members.Member> copies = view.members().shards().stream()
                .flatMap(shard -> shard.nodes().stream().skip(1))
                .collect(Collectors.toSet());
        List<Activity> nodes = view.askAll((member, watch) ->
                new Activity(member, copies.contains(member)).ask(commands, watch, !filter.isEmpty()));
        List<Activity> proxies = view.proxies().stream()
                .map(proxy -> new Activity(new Members.Member(proxy, false, "online"), false)
                        .askProxy(commands, !filter.isEmpty()))
                .toList();
        List<Activity> all = Stream.concat(nodes.stream(), proxies.stream()).toList();
        Map<String, Object> data = new LinkedHashMap<>();
        Map<String, Object> lists = new LinkedHashMap<>();
        for (Listing listing : List.of(
                new Listing("hotKeys", "usesPerSecond", keys(all, of -> of.hotKeys, "usesPerSecond")),
                new Listing("bigKeys", "bytes", keys(all, of -> of.bigKeys, "bytes")),
                new Listing("slow", "at", all.stream().flatMap(of -> of.slow.stream())),
                new Listing("clients", "tot-mem", all.stream().flatMap(of -> of.clients.stream())))) {
            List<Map<String, Object>> matching = listing.matching(filter.toLowerCase(Locale.ROOT));
            boolean isComplete = all.stream().allMatch(of -> of.answered.contains(listing.name));
            data.put(listing.name, matching.subList(0, Math.min(matching.size(), SHOWN_MAX)));
            lists.put(listing.name, Map.of("matches", matching.size(), "complete", isComplete));
        }
        data.put("lists", lists);
        data.put("primaryConnections", connections(nodes, true));
        data.put("replicaConnections", connections(nodes, false));
        data.put("proxyConnections", connections(proxies, false));
        data.put("problems", all.stream().flatMap(of -> of.problems.stream()).toList());
        return data;
    }

    /** One list of all nodes, and the field whose largest values come first. */
    private record Listing(String name, String order, Stream<Map<String, Object>> entries) {
        List<Map<String, Object>> matching(String lowerCase) {
            return entries.filter(entry -> entry.values().stream().anyMatch(value -> contains(value, lowerCase)))
                    .sorted(Comparator.comparingLong((Map<String, Object> entry) -> number(entry, order))
                            .reversed())
                    .toList();
        }

        private static boolean contains(Object value, String lowerCase) {
            return text(value).toLowerCase(Locale.ROOT).contains(lowerCase);
        }

        /** Decodes binary data as the filter was decoded, so that the text within it is found. */
        private static String text(Object value) {
            return switch (value) {
                case List<?> words -> words.stream().map(Listing::text).collect(Collectors.joining(" "));
                case Map<?, ?> binary ->
                    new String(Base64.getDecoder().decode(String.valueOf(binary.get("base64"))), UTF_8);
                default -> value.toString();
            };
        }
    }

    private static Stream<Map<String, Object>> keys(
            List<Activity> all, Function<Activity, List<RankedKey>> list, String field) {
        return RankedKey.sums(all.stream().flatMap(of -> list.apply(of).stream())).stream()
                .map(key -> key.toMap(field));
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
    private Activity ask(Commands commands, @Nullable NodeWatch watch, boolean isSearch) {
        if (watch == null || !watch.problem().isEmpty()) {
            problems.add(address + " does not answer");
            return this;
        }
        Figures figures = watch.newest();
        connections = figures == null ? 0 : figures.clients();
        boolean hasMany = connections > CLIENTS_MAX && !isSearch;
        try {
            List<RespValue> replies = commands.at(
                    member.node(),
                    List.of(
                            words("SLOWLOG", "GET", SLOW_LOG_LENGTH),
                            words("TORC", "HOTKEYS", "COUNT", A_NODE, "MIN", HOT),
                            words("TORC", "BIGKEYS", "COUNT", A_NODE),
                            hasMany ? words("PING") : words("CLIENT", "LIST")));
            for (int i = 0; i < replies.size(); i++) {
                RespValue reply = replies.get(i);
                if (!reply.isError()) {
                    answered.add(
                            List.of("slow", "hotKeys", "bigKeys", "clients").get(i));
                } else if (!reply.text().startsWith("ERR unknown")) { // Redis has no TORC
                    problems.add(address + ": " + reply.text());
                }
            }
            slow(replies.get(0));
            hotKeys.addAll(RankedKey.all(member.node(), replies.get(1), "uses-per-second"));
            if (!isCopy) {
                bigKeys.addAll(RankedKey.all(member.node(), replies.get(2), "bytes"));
            }
            if (hasMany) {
                answered.remove("clients");
                tooManyClients();
            } else {
                clients(replies.get(3));
            }
        } catch (IOException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        return this;
    }

    /** Fills the clients of a proxy. The nodes behind it provide the other lists. */
    private Activity askProxy(Commands commands, boolean isSearch) {
        answered.addAll(List.of("slow", "hotKeys", "bigKeys"));
        try {
            RespValue info = commands.ask(member.node(), words("INFO", "clients"));
            connections = InfoReply.parse(info.text()).number("connected_clients");
            if (connections > CLIENTS_MAX && !isSearch) {
                tooManyClients();
            } else {
                clients(commands.runAt(member.node(), words("CLIENT", "LIST")));
                answered.add("clients");
            }
        } catch (IOException e) {
            problems.add("the proxy " + address + ": " + e.getMessage());
        }
        return this;
    }

    private void tooManyClients() {
        problems.add(address + " has more than " + CLIENTS_MAX + " clients: type a filter to find one");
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
                if (parts.length == 2 && CLIENT_TEXTS.contains(parts[0])) {
                    data.put(parts[0], parts[1]);
                } else if (parts.length == 2 && CLIENT_NUMBERS.contains(parts[0])) {
                    boolean isNumber = parts[1].matches("[0-9]{1,18}");
                    data.put(parts[0], isNumber ? (Object) Long.parseLong(parts[1]) : parts[1]);
                }
            }
            data.put("node", address);
            clients.add(data);
        }
    }
}
