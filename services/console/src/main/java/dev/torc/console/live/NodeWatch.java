package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.console.http.Bytes;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** One node: a connection that stays open, and its newest figures. */
final class NodeWatch implements AutoCloseable {
    private static final int ANSWER_MS = 3_000;
    private static final long REPLY_MAX = 4 << 20;
    private static final String HOT_KEYS = "8";

    /** Only sections that cost little: this runs every two seconds. */
    private static final byte[][] INFO = words(
            "INFO",
            "server",
            "clients",
            "memory",
            "eviction",
            "stats",
            "replication",
            "keyspace",
            "objectives",
            "regions");

    /**
     * An entry of TORC HOTKEYS or TORC BIGKEYS.
     *
     * @param name as JSON, see {@link Bytes}
     */
    record RankedKey(Object name, long figure) {
        /** Returns the keys of a reply, each with one of its fields; none for an error. */
        static List<RankedKey> all(RespValue reply, String field) throws IOException {
            List<RankedKey> keys = new ArrayList<>();
            for (RespValue entry : reply.isError() ? List.<RespValue>of() : reply.items()) {
                if (entry.get("key") instanceof RespValue key && entry.get(field) instanceof RespValue figure) {
                    keys.add(new RankedKey(Bytes.toJson(key), figure.integer()));
                }
            }
            return keys;
        }
    }

    private final Node node;

    /** Held while the node is asked, so that a slow one is not asked twice. */
    private final ReentrantLock asking = new ReentrantLock();

    private @Nullable NodeClient client;
    private volatile FadingRate operations = FadingRate.UNKNOWN;
    private volatile @Nullable Counters last;
    private volatile List<RankedKey> hotKeys = List.of();
    private volatile String problem = "";

    /** Whether the problem is an error reply, such as to a login that has ended. Then the node is up. */
    private volatile boolean isRefusing;

    private volatile @Nullable Figures newest;

    NodeWatch(Node node) {
        this.node = node;
    }

    /** Asks the node how it is. If it does not answer, {@link #problem} says why. */
    void look(NodeAccess access, boolean isPrimary) {
        if (!asking.tryLock()) {
            return;
        }
        try {
            boolean wasConnected = client != null;
            // A connection that was closed says nothing about the node, but a refused new one does.
            if (!ask(access, isPrimary) && wasConnected) {
                ask(access, isPrimary);
            }
        } finally {
            asking.unlock();
        }
    }

    private boolean ask(NodeAccess access, boolean isPrimary) {
        try {
            NodeClient open = client != null ? client : access.connect(node, ANSWER_MS, REPLY_MAX);
            client = open;
            open.send(INFO);
            open.send(words("LATENCY", "HISTOGRAM"));
            if (isPrimary) {
                open.send(words("TORC", "HOTKEYS", "COUNT", HOT_KEYS));
            }
            long nanos = System.nanoTime();
            RespValue info = open.answer();
            Counters now = Counters.read(nanos, info, open.receive());
            Counters before = last;
            Figures figures = Figures.between(before == null ? now : before, now, System.currentTimeMillis());
            operations = before == null
                    ? FadingRate.UNKNOWN
                    : operations.after((nanos - before.nanos()) / 1e9, figures.operations());
            hotKeys = isPrimary ? RankedKey.all(open.receive(), "uses-per-second") : List.of();
            newest = figures;
            last = now;
            problem = "";
            return true;
        } catch (IOException e) {
            problem = String.valueOf(e.getMessage());
            isRefusing = e instanceof RefusedException;
            last = null;
            disconnect();
            return false;
        }
    }

    /** Returns what the round found that began at a time in Unix milliseconds. */
    NodeSample since(long unixMillis) {
        Figures figures = newest;
        return new NodeSample(
                problem.isEmpty() || isRefusing,
                info().getOrDefault("run_id", ""),
                figures != null && figures.at() >= unixMillis ? figures : null);
    }

    @Nullable Figures newest() {
        return newest;
    }

    /** Returns the keys with most uses a second, the hottest first. */
    List<RankedKey> hotKeys() {
        return hotKeys;
    }

    FadingRate operations() {
        return operations;
    }

    /** Returns why the node does not answer; empty if it does. */
    String problem() {
        return problem;
    }

    /** Returns INFO's fields; empty while the node does not answer. */
    Map<String, String> info() {
        Counters known = last;
        return known == null ? Map.of() : known.info().fields();
    }

    private void disconnect() {
        if (client != null) {
            client.close();
            client = null;
        }
    }

    @Override
    public void close() {
        asking.lock();
        try {
            disconnect();
        } finally {
            asking.unlock();
        }
    }
}
