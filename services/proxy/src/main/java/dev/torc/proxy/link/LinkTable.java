package dev.torc.proxy.link;

import dev.torc.proxy.topology.NodeAddress;
import dev.torc.transport.EventLoop;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of one event loop to nodes: a shared one for each node and {@link LinkKind}, and those that belong to
 * one client.
 */
public final class LinkTable {
    private static final Logger LOG = LoggerFactory.getLogger(LinkTable.class);

    /** What clients are told if a connection or a request finds no memory. */
    public static final String NO_MEMORY = "the proxy has no memory left";

    /** Pause between two attempts to reach a node. */
    private static final long RETRY_NS = 20_000_000;

    private static final int IDLE_MAX = 64;
    private static final long IDLE_NS = 10_000_000_000L;

    private final EventLoop loop;
    private final LoopMemory memory;
    private final @Nullable String user;
    private LinkSettings settings;

    /** Shared connections by the node's index, then by kind. */
    private @Nullable NodeLink[][] shared = new NodeLink[0][];

    private final Map<NodeAddress, NodeStats> stats;
    private final Set<NodeLink> all = new LinkedHashSet<>();

    /** Time at which nodes were last probed. */
    private long probedNs;

    private final BusyProbes busyProbes = new BusyProbes(this);

    private record Idle(NodeLink link, long sinceNs) {}

    /** Connections that clients have returned, the longest unused first. */
    private final List<Idle> idle = new ArrayList<>();

    public LinkTable(EventLoop loop, LoopMemory memory, LinkSettings settings) {
        this(loop, memory, settings, null, new ConcurrentHashMap<>());
    }

    private LinkTable(
            EventLoop loop,
            LoopMemory memory,
            LinkSettings settings,
            @Nullable String user,
            Map<NodeAddress, NodeStats> stats) {
        this.user = user;
        this.stats = stats;
        this.loop = loop;
        this.memory = memory;
        this.settings = settings;
        this.probedNs = loop.turnStartNs();
    }

    /** Returns a table for connections that a user of the nodes has for itself. Both know the same of each node. */
    public LinkTable of(String otherUser) {
        return new LinkTable(loop, memory, settings, otherUser, stats);
    }

    /** Sets the settings of connections that are opened from now on. */
    public void settings(LinkSettings now) {
        settings = now;
    }

    NodeStats stats(NodeAddress node) {
        return stats.computeIfAbsent(node, _ -> new NodeStats());
    }

    /** Returns the figures of each node. May be called from any thread. */
    public Map<NodeAddress, NodeStats> stats() {
        return stats;
    }

    LoopMemory memory() {
        return memory;
    }

    long nowNs() {
        return loop.turnStartNs();
    }

    /** Returns how many connections are open or being opened. */
    public int size() {
        return all.size();
    }

    /** Returns the shared connection to a node, or null if it cannot be opened now. */
    public @Nullable NodeLink shared(NodeAddress node, int kind) {
        int index = node.index();
        if (index >= shared.length) {
            shared = Arrays.copyOf(shared, Math.max(index + 1, 2 * shared.length));
        }
        @Nullable NodeLink[] ofNode = shared[index];
        if (ofNode == null) {
            ofNode = new NodeLink[kind + 1];
            shared[index] = ofNode;
        } else if (kind >= ofNode.length) {
            ofNode = Arrays.copyOf(ofNode, kind + 1);
            shared[index] = ofNode;
        }
        NodeLink link = ofNode[kind];
        if (link == null && stats(node).hasFailedWithin(RETRY_NS, nowNs())) {
            return null;
        }
        if (link == null) {
            link = open(node, kind, LinkKind.Use.SHARED);
            ofNode[kind] = link;
        }
        return link;
    }

    /** Opens a connection for one client, who must close it. Returns null if that is not possible now. */
    public @Nullable NodeLink open(NodeAddress node, int kind) {
        return open(node, kind, LinkKind.Use.OWN);
    }

    private @Nullable NodeLink open(NodeAddress node, int kind, LinkKind.Use use) {
        node.refresh();
        InetSocketAddress address = node.resolved();
        if (address == null) {
            return null;
        }
        NodeLink link = new NodeLink(this, node, kind, nowNs());
        if (!link.greet(settings, user, use)) {
            return null;
        }
        all.add(link);
        try {
            loop.connect(address, settings.tls(), settings.peers().to(node), link::opened);
        } catch (IllegalStateException e) {
            LOG.warn("No connection to {}: {}", node, e.getMessage());
            link.closed();
            return null;
        }
        return link;
    }

    /** Whether memory is the reason why this table has just given no connection to a node. */
    public boolean lacksMemoryFor(NodeAddress node) {
        return node.resolved() != null && !stats(node).hasFailedWithin(RETRY_NS, nowNs());
    }

    /** Returns why this table has just given no connection to a node. */
    public String problem(NodeAddress node) {
        return lacksMemoryFor(node) ? NO_MEMORY : node + " cannot be reached";
    }

    /** Returns the term to which a node's next acknowledgement belongs. */
    public Term term(NodeAddress node) {
        return stats(node).term(node);
    }

    void later(long delayNs, Runnable action) {
        loop.schedule(action, delayNs);
    }

    /** Whether the last attempt to reach a node failed. */
    public boolean isDoubtful(NodeAddress node) {
        return stats(node).isDoubtful();
    }

    /** Returns a connection for one client: one that was given back, or a new one. Null if it cannot be opened now. */
    public @Nullable NodeLink take(NodeAddress node, int kind) {
        for (Idle candidate : idle) {
            if (candidate.link.node() == node && candidate.link.kind() == kind && candidate.link.isUsable()) {
                idle.remove(candidate);
                return candidate.link;
            }
        }
        return open(node, kind, LinkKind.Use.BLOCKING);
    }

    /** Takes back a connection without unanswered requests and without watched keys. */
    void giveBack(NodeLink link) {
        if (idle.size() < IDLE_MAX && link.isUsable()) {
            idle.add(new Idle(link, nowNs()));
        } else {
            link.close();
        }
    }

    boolean isShared(NodeLink link) {
        int index = link.node().index();
        @Nullable NodeLink[] ofNode = index < shared.length ? shared[index] : null;
        return ofNode != null && link.kind() < ofNode.length && ofNode[link.kind()] == link;
    }

    void remove(NodeLink link) {
        idle.removeIf(candidate -> candidate.link == link);
        if (all.remove(link) && isShared(link)) {
            shared[link.node().index()][link.kind()] = null;
        }
    }

    /** Forgives all silence so far, because this event loop has neither sent nor read anything. */
    public void restartTimeouts(long nowNs) {
        all.forEach(link -> link.restartTimeout(nowNs));
    }

    /** Closes the connections of nodes that were silent for too long. */
    public void check(long nowNs) {
        while (!idle.isEmpty() && nowNs - idle.getFirst().sinceNs > IDLE_NS) {
            idle.removeFirst().link.close();
        }
        List<NodeLink> links = copy();
        for (NodeLink link : links) {
            link.check(nowNs, settings);
        }
        busyProbes.check(links, nowNs, settings);
        if (nowNs - probedNs > settings.answerMs() * 500_000) {
            probedNs = nowNs;
            probe(nowNs);
        }
    }

    /**
     * Probes the nodes of clients' own connections on the shared ones. Clients may wait on their own connections for an
     * element or a message without limit, and nothing tells them if the node's machine is gone.
     */
    private void probe(long nowNs) {
        Set<NodeAddress> asked = new HashSet<>();
        for (NodeLink link : copy()) {
            if (isShared(link) || link.isBusyProbe()) {
                continue;
            }
            NodeLink shared = asked.add(link.node()) ? shared(link.node(), link.kind()) : null;
            if (shared != null) {
                shared.probe();
            }
            if (stats(link.node()).isLostFor(link.silenceMaxNs(settings), nowNs)) {
                link.close("it gives no answer");
            }
        }
    }

    /** Closes the connections to nodes that are no longer needed. */
    public void retire(Predicate<NodeAddress> useless) {
        for (NodeLink link : copy()) {
            if (useless.test(link.node())) {
                link.close("it is not in charge any more");
            }
        }
    }

    private List<NodeLink> copy() {
        return all.isEmpty() ? List.of() : new ArrayList<>(all);
    }
}
