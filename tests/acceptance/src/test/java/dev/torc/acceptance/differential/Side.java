package dev.torc.acceptance.differential;

import static org.awaitility.Awaitility.await;

import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * One of the two servers: its clients, and a connection of the harness by which it is put back into its first state.
 */
final class Side implements AutoCloseable {
    /** How long a server may take for anything that it is expected to do. */
    static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?:(id|addr|laddr):([a-z])|(now|nowms)([+-]\\d+)?)}");

    private static final Pattern BLOCKED = Pattern.compile(" flags=\\w*b");

    private final ServerUnderTest server;
    private final Map<String, RespConnection> clients = new HashMap<>();
    private final Map<String, String> ids = new HashMap<>();
    private final Map<String, String> settings = new HashMap<>();
    private final Set<String> changedSettings = new HashSet<>();
    private @Nullable RespConnection control;

    Side(ServerUnderTest server) {
        this.server = server;
        for (List<RespReply> setting : control().call("CONFIG", "GET", "*").entries()) {
            settings.put(setting.getFirst().text(), setting.getLast().text());
        }
    }

    ServerUnderTest server() {
        return server;
    }

    /** Connects at the first use of a name, and again after the server has closed the connection. */
    RespConnection client(String name, Script.Session session) {
        return clients.computeIfAbsent(name, _ -> {
            RespConnection connection = connect();
            if (session == Script.Session.RESP3) {
                connection.expect("HELLO", "3");
            }
            return connection;
        });
    }

    void closeClient(String name) {
        RespConnection connection = clients.remove(name);
        ids.remove(name);
        if (connection != null) {
            connection.close();
        }
    }

    /** Closes a client, and waits until the server has noticed it. */
    void hangUp(String name) {
        RespConnection connection = clients.get(name);
        if (connection != null) {
            String address = " addr=" + connection.localAddress() + " ";
            closeClient(name);
            awaitClients(list -> !list.contains(address));
        }
    }

    RespConnection control() {
        if (control == null) {
            control = connect();
        }
        return control;
    }

    private RespConnection connect() {
        try {
            return server.connect((int) PATIENCE.toMillis());
        } catch (IOException e) {
            throw new UncheckedIOException(server.name(), e);
        }
    }

    /** No key, no client, no statistics, every setting as it was at the start. */
    void reset() {
        clients.values().forEach(RespConnection::close);
        clients.clear();
        ids.clear();
        RespConnection connection = control();
        if (connection.call("CLIENT", "UNPAUSE").kind() == RespReply.CLOSED) {
            connection.close();
            control = null;
            connection = control();
        }
        List<List<String>> requests = new ArrayList<>();
        for (String setting : changedSettings) {
            String value = settings.get(setting);
            if (value != null) {
                requests.add(List.of("CONFIG", "SET", setting, value));
            }
        }
        changedSettings.clear();
        requests.add(List.of("FLUSHALL"));
        requests.add(List.of("CONFIG", "RESETSTAT"));
        requests.add(List.of("SLOWLOG", "RESET"));
        requests.add(List.of("LATENCY", "RESET"));
        awaitClients(list ->
                list.lines().count() <= 1); // before the statistics are reset: it is counted as often as it has to ask
        awaitSubscribers(Map.of());
        connection.callAll(requests);
    }

    /** Returns the number of subscribers of each channel, and of patterns, unless it is 0. */
    Map<String, String> subscribers() {
        Map<String, String> counts = new HashMap<>();
        counts.put("patterns", control().call("PUBSUB", "NUMPAT").text());
        for (String kind : List.of("", "SHARD")) {
            for (RespReply channel : control().call("PUBSUB", kind + "CHANNELS").items()) {
                RespReply count = control().call("PUBSUB", kind + "NUMSUB", channel.text());
                counts.put(kind + " " + channel.text(), count.items().getLast().text());
            }
        }
        counts.values().removeIf("0"::equals);
        return counts;
    }

    /** The nodes behind a proxy notice a closed subscriber after the proxy does, and PUBLISH counts it until then. */
    void awaitSubscribers(Map<String, String> expected) {
        await().atMost(PATIENCE).pollInSameThread().pollDelay(Duration.ZERO).until(this::subscribers, expected::equals);
    }

    /** Waits for a reply to CLIENT LIST, because the server notices closed connections at its own pace. */
    private void awaitClients(Predicate<String> isExpected) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        String list;
        while (!isExpected.test(list = control().call("CLIENT", "LIST").text())) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError(server.name() + " keeps a closed client:\n" + list);
            }
        }
    }

    /** Whether the client's command waits for a key, by the server's own account. */
    boolean isBlocked(String name) {
        RespConnection connection = clients.get(name);
        return connection != null
                && control()
                        .call("CLIENT", "LIST")
                        .text()
                        .lines()
                        .anyMatch(line -> line.contains(" addr=" + connection.localAddress() + " ")
                                && BLOCKED.matcher(line).find());
    }

    /** The client's id; one that is to wait is asked before. */
    String id(String name, Script.Session session) {
        return ids.computeIfAbsent(
                name, _ -> client(name, session).expect("CLIENT", "ID").text());
    }

    /** Waits until the client's command has replied or waits for a key; returns whether it waits. */
    boolean awaitReplyOrBlock(String name, Script.Session session) {
        RespConnection connection = client(name, session);
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (System.nanoTime() - end < 0) {
            if (connection.hasInput()) {
                return false;
            }
            if (isBlocked(name)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a client has a reply or message to read, once the server has seen all earlier commands. */
    boolean hasInputSoon(String name, Script.Session session) {
        awaitTurns();
        return client(name, session).hasInput();
    }

    /** Lets the server go round its event loop, so that it has seen what was sent to it before. */
    void awaitTurns() {
        control().call("PING");
        control().call("PING");
    }

    /** Remembers settings that a command changes, to set them back. */
    void noteSettings(List<String> words) {
        if (words.size() > 3
                && words.getFirst().equalsIgnoreCase("CONFIG")
                && words.get(1).equalsIgnoreCase("SET")) {
            for (int i = 2; i < words.size(); i += 2) {
                changedSettings.add(words.get(i).toLowerCase(Locale.ROOT));
            }
        }
    }

    /** Puts in what stands for ids, addresses and times. {@code nowMs} is the same on both sides. */
    List<String> resolve(List<String> words, long nowMs, Script.Session session) {
        boolean plain = words.stream().noneMatch(word -> word.indexOf('{') >= 0);
        return plain
                ? words
                : words.stream().map(word -> resolve(word, nowMs, session)).toList();
    }

    private String resolve(String word, long nowMs, Script.Session session) {
        return PLACEHOLDER.matcher(word).replaceAll(found -> Matcher.quoteReplacement(valueOf(found, nowMs, session)));
    }

    private String valueOf(MatchResult found, long nowMs, Script.Session session) {
        String clock = found.group(3);
        if (clock != null) {
            long now = clock.equals("now") ? nowMs / 1000 : nowMs;
            String change = found.group(4);
            return Long.toString(now + (change == null ? 0 : Long.parseLong(change)));
        }
        RespConnection connection = client(found.group(2), session);
        return switch (found.group(1)) {
            case "id" -> id(found.group(2), session);
            case "addr" -> connection.localAddress();
            default -> connection.remoteAddress();
        };
    }

    @Override
    public void close() {
        clients.values().forEach(RespConnection::close);
        if (control != null) {
            control.close();
        }
        server.close();
    }
}
