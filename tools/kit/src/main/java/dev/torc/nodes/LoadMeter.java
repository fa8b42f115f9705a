package dev.torc.nodes;

import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.load.ShardLoad;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Measures the load and the data size of a cluster's primaries. */
public final class LoadMeter {
    private static final int ANSWER_MS = 3_000;

    /** Time for which {@link #look} counts operations. */
    private static final long LOOK_MS = 500;

    /**
     * Commands about the server, which clients, managers and tools send. Even an idle cluster gets a dozen in a second.
     */
    private static final Set<String> ABOUT_THE_SERVER = Set.of(
            "auth",
            "client",
            "cluster",
            "command",
            "config",
            "hello",
            "info",
            "latency",
            "ping",
            "psync",
            "replconf",
            "slowlog",
            "sync",
            "torc");

    private static final Pattern CALLS = Pattern.compile("cmdstat_([^|:]+)[^:]*:calls=([0-9]{1,18}),.*");

    private final NodeAccess access;

    public LoadMeter(NodeAccess access) {
        this.access = access;
    }

    /**
     * Whether a command is about the server rather than about data.
     *
     * @param command in lower case, a subcommand behind a {@code |}
     */
    public static boolean isAboutTheServer(String command) {
        return ABOUT_THE_SERVER.contains(command.split("\\|", 2)[0]);
    }

    /** A shard and its primary. */
    public record Source(Shard shard, Node primary) {}

    /**
     * The current load of a shard.
     *
     * @param load null if the node did not answer
     * @param problem why the node did not answer
     */
    public record Reading(Source source, @Nullable ShardLoad load, String problem) {}

    /** Measures all shards at the same time. The readings are in the shards' order. */
    public List<Reading> look(List<Source> shards) throws IOException {
        return Work.together(shards, this::look, () -> {});
    }

    /** Returns how much state a shard holds. Under other policies than volatile-cache it has none, and no limit. */
    public ShardLoad state(Source source) throws IOException {
        try (NodeClient client = access.connect(source.primary(), ANSWER_MS)) {
            return state(source, info(client), 0);
        }
    }

    private Reading look(Source source) {
        try (NodeClient client = access.connect(source.primary(), ANSWER_MS)) {
            long startNanos = System.nanoTime();
            long before = operations(client);
            Work.pause(LOOK_MS, TimeUnit.MILLISECONDS);
            double elapsed = (System.nanoTime() - startNanos) / 1e9;
            double operations = Math.max(0, operations(client) - before) / elapsed;
            return new Reading(source, load(source, info(client), operations, true), "");
        } catch (IOException e) {
            return new Reading(source, null, String.valueOf(e.getMessage()));
        }
    }

    private static ShardLoad load(Source source, InfoReply info, double operations, boolean isFullWhenEvicting) {
        if (!isFullWhenEvicting && keepsState(info)) {
            return state(source, info, operations);
        }
        boolean counts = isFullWhenEvicting || info.text("maxmemory_policy").equals("noeviction");
        return new ShardLoad(
                source.shard().id(),
                source.shard().weight(),
                operations,
                info.number("used_memory"),
                counts ? info.number("maxmemory") : 0);
    }

    private static ShardLoad state(Source source, InfoReply info, double operations) {
        return new ShardLoad(
                source.shard().id(),
                source.shard().weight(),
                operations,
                info.number("state_bytes"),
                keepsState(info) ? info.number("maxmemory") : 0);
    }

    private static boolean keepsState(InfoReply info) {
        return info.text("maxmemory_policy").equals("volatile-cache");
    }

    /** Returns how many commands on data the node has run since its start. */
    private static long operations(NodeClient client) throws IOException {
        return operations(client.call("INFO", "commandstats").text());
    }

    /** Returns how many commands on data a reply to INFO commandstats counts. */
    public static long operations(String info) {
        long calls = 0;
        for (String line : info.lines().toList()) {
            Matcher parts = CALLS.matcher(line);
            if (parts.matches() && !ABOUT_THE_SERVER.contains(parts.group(1))) {
                calls += Long.parseLong(parts.group(2));
            }
        }
        return calls;
    }

    private static InfoReply info(NodeClient client) throws IOException {
        return InfoReply.parse(client.call("INFO").text());
    }

    // ---- by slot

    /**
     * The load over a measured time.
     *
     * @param shards in the order asked for; under volatile-cache only state counts as used memory, and a shard that
     *     evicts by another policy counts as one without a memory limit
     * @param bySlot operations in a second
     */
    public record Measured(List<ShardLoad> shards, double[] bySlot) {}

    /**
     * Counts the operations on every slot.
     *
     * @throws IOException if a primary does not answer
     */
    public Measured measure(List<Source> shards, int seconds) throws IOException {
        List<NodeClient> clients = new ArrayList<>();
        try {
            double[] bySlot = new double[Topology.SLOTS];
            for (Source shard : shards) {
                clients.add(access.connect(shard.primary(), ANSWER_MS));
            }
            long startNanos = System.nanoTime();
            for (NodeClient client : clients) {
                addOperations(client, -1, bySlot);
            }
            Work.pause(seconds, TimeUnit.SECONDS);
            List<ShardLoad> loads = new ArrayList<>();
            for (NodeClient client : clients) {
                addOperations(client, 1, bySlot);
            }
            double elapsed = (System.nanoTime() - startNanos) / 1e9;
            for (int slot = 0; slot < bySlot.length; slot++) {
                bySlot[slot] = Math.max(0, bySlot[slot] / elapsed); // the count begins anew if a node has restarted
            }
            for (int i = 0; i < shards.size(); i++) {
                InfoReply info = info(clients.get(i));
                loads.add(load(shards.get(i), info, info.number("instantaneous_ops_per_sec"), false));
            }
            return new Measured(loads, bySlot);
        } finally {
            clients.forEach(NodeClient::close);
        }
    }

    private static void addOperations(NodeClient client, int sign, double[] bySlot) throws IOException {
        List<RespValue> pairs = client.call("TORC", "LOAD").items();
        for (int i = 0; i + 1 < pairs.size(); i += 2) {
            int slot = Math.floorMod(pairs.get(i).integer(), Topology.SLOTS);
            bySlot[slot] += sign * (double) pairs.get(i + 1).integer();
        }
    }

    // ---- by key

    /**
     * A key that is used often.
     *
     * @param perSecond estimated uses in a second
     */
    public record HotKey(String name, long perSecond) {}

    /** Returns the most used key of a slot, or null if none stands out. */
    public @Nullable HotKey hottestKey(Node primary, int slot) throws IOException {
        try (NodeClient client = access.connect(primary, ANSWER_MS)) {
            for (RespValue key : client.call("TORC", "HOTKEYS", "COUNT", "100").items()) {
                if (key.item(5).integer() == slot) {
                    return new HotKey(key.item(1).text(), key.item(7).integer());
                }
            }
            return null;
        }
    }
}
