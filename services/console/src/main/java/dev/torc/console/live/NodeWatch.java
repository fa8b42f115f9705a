package dev.torc.console.live;

import static dev.torc.nodes.NodeClient.words;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.RefusedException;
import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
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
            "commandstats",
            "replication",
            "keyspace",
            "objectives",
            "regions");

    private final Node node;

    /** Held while the node is asked, so that a slow one is not asked twice. */
    private final ReentrantLock asking = new ReentrantLock();

    private @Nullable NodeClient client;
    private @Nullable NodeAccess connectedAs;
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
    void look(NodeAccess access) {
        if (!asking.tryLock()) {
            return;
        }
        try {
            if (!access.equals(connectedAs)) {
                disconnect();
                connectedAs = access;
            }
            boolean wasConnected = client != null;
            // A connection that was closed says nothing about the node, but a refused new one does.
            if (!ask(access) && wasConnected) {
                ask(access);
            }
        } finally {
            asking.unlock();
        }
    }

    private boolean ask(NodeAccess access) {
        try {
            NodeClient open = client != null ? client : access.connect(node, ANSWER_MS, REPLY_MAX);
            client = open;
            open.send(INFO);
            open.send(words("LATENCY", "HISTOGRAM"));
            open.send(words("TORC", "HOTKEYS", "COUNT", HOT_KEYS));
            long nanos = System.nanoTime();
            RespValue info = open.answer();
            Counters now = Counters.read(nanos, info, open.receive());
            Counters before = last;
            Figures figures = Figures.between(before == null ? now : before, now, System.currentTimeMillis());
            operations = before == null
                    ? FadingRate.UNKNOWN
                    : operations.after((nanos - before.nanos()) / 1e9, figures.operations());
            hotKeys = RankedKey.all(node, open.receive(), "uses-per-second");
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
