package dev.torc.proxy.topology;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.coordination.ZooKeeperCoordination;
import dev.torc.protocol.client.InfoReply;
import dev.torc.protocol.client.RespClient;
import dev.torc.text.Plural;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.PatchingCoordination;
import dev.torc.topology.Paths;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.Topology;
import dev.torc.topology.Topology.SlotRange;
import dev.torc.topology.TopologyFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Learns the topology from the managers of a Torc cluster, which report each change at once. */
public final class WatchedManagers implements TopologySource {
    private static final Logger LOG = LoggerFactory.getLogger(WatchedManagers.class);

    private static final long FIRST_MS = 5_000;
    private static final long REFRESH_MS = 500;

    /**
     * Up to this many shards, the first has all subscribers, so PUBLISH counts them all. More shards share the load.
     */
    private static final int COUNTED_SHARDS_MAX = 4;

    private final ExecutorService answers = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("topology").daemon().factory());
    private final ZooKeeperCoordination coordination;
    private final PatchingCoordination tree;
    private final boolean tls;
    private final boolean hasKey;
    private final boolean allowsMultiSlot;
    private final @Nullable String zone;
    private final Consumer<Placement> listener;
    private final AtomicLong missedEpoch = new AtomicLong();
    private final CountDownLatch found = new CountDownLatch(1);
    private volatile Placement placement = ClusterPlacement.of(List.of());
    private volatile Runnable onHealth = () -> {};
    private volatile Topology known = Topology.EMPTY;
    private volatile int knownVersion = -1;
    private volatile FailedNodes failed = FailedNodes.NONE;
    private volatile long nodeTimeoutMs = SharedSettings.DEFAULT_TIMEOUT_MILLIS;

    /**
     * Begins to connect in the background.
     *
     * @param tls whether nodes are reached at their TLS ports
     * @param zone zone whose nodes are preferred for reads; null to read from primaries
     * @param listener gets each change, also the first placement
     */
    public WatchedManagers(
            CoordinationSettings managers, boolean tls, @Nullable String zone, Consumer<Placement> listener) {
        this(managers, tls, zone, false, listener);
    }

    /** @param allowsMultiSlot whether commands may span slots while there is only one shard */
    public WatchedManagers(
            CoordinationSettings managers,
            boolean tls,
            @Nullable String zone,
            boolean allowsMultiSlot,
            Consumer<Placement> listener) {
        this.allowsMultiSlot = allowsMultiSlot;
        this.tls = tls;
        this.hasKey = managers.peers().hasKey();
        this.zone = zone;
        this.listener = listener;
        this.coordination = new ZooKeeperCoordination(managers, answers);
        this.tree = new PatchingCoordination(coordination);
        coordination.watch(Paths.TOPOLOGY, this::read);
        coordination.watch(Paths.FAILED, () -> coordination.read(Paths.FAILED, this::takeFailed));
        coordination.watch(
                Paths.SETTINGS,
                () -> coordination.read(Paths.SETTINGS, (_, found) -> {
                    if (found != null) {
                        nodeTimeoutMs = SharedSettings.decode(found.value()).nodeTimeoutMillis();
                    }
                }));
    }

    @Override
    public long nodeTimeoutMs() {
        return nodeTimeoutMs;
    }

    /** Only a shard's members count, because a replaced node may have had the same address. */
    @Override
    public boolean isDown(NodeAddress address) {
        Topology topology = known;
        return failed.ids().stream()
                .anyMatch(id -> topology.shardOf(id) != null
                        && topology.node(id) instanceof Node node
                        && node.host().equals(address.host())
                        && port(node) == address.port());
    }

    @Override
    public void onHealth(Runnable action) {
        onHealth = action;
    }

    private void takeFailed(Outcome outcome, @Nullable Versioned value) {
        if (outcome == Outcome.DONE) {
            failed = value == null ? FailedNodes.NONE : FailedNodes.decode(value.value());
            onHealth.run();
        }
    }

    private void read() {
        tree.read(Paths.TOPOLOGY, this::answered);
    }

    private void answered(Outcome outcome, @Nullable Versioned value) {
        if (outcome != Outcome.DONE || value == null) {
            return; // the next notice comes once managers are connected, or the cluster exists
        }
        try {
            known = TopologyFormat.decode(value.value());
            knownVersion = value.version();
            known.nodes()
                    .forEach(node -> NodeAddress.of(node.host(), port(node)).markManaged());
            Placement now = placement(known);
            if (!now.equals(placement) && !now.shards().isEmpty()) {
                LOG.info("The topology has changed: {}", Plural.of(now.shards().size(), "shard"));
                placement = now;
                found.countDown();
                listener.accept(now);
            }
        } catch (IllegalArgumentException e) {
            LOG.error("The managers' topology cannot be read", e);
        }
    }

    private Placement placement(Topology topology) {
        List<ClusterPlacement.Range> ranges = new ArrayList<>();
        for (dev.torc.topology.Shard shard : topology.shards()) {
            NodeAddress primary = address(topology.node(shard.primary()));
            if (primary == null) {
                continue;
            }
            List<NodeAddress> replicas = new ArrayList<>();
            for (String id : shard.replicas()) {
                NodeAddress replica = address(topology.node(id));
                if (replica != null) {
                    replicas.add(replica);
                }
            }
            NodeAddress reader = reader(topology, shard, primary);
            for (SlotRange slots : topology.slots(shard.id())) {
                ranges.add(new ClusterPlacement.Range(slots.first(), slots.last(), primary, replicas, reader));
            }
        }
        ClusterPlacement found = ClusterPlacement.of(ranges).withRules(topology.placement());
        found = zone == null ? found : found.withZone();
        if (!ranges.isEmpty() && found.shards().size() <= COUNTED_SHARDS_MAX) {
            found = found.withChannelsAt(ranges.getFirst().primary());
        }
        // A second shard counts before it owns a slot, so MGET is split again before any key moves.
        return allowsMultiSlot && topology.shards().size() == 1 ? found.undivided() : found;
    }

    /** Returns the shard's first node in this proxy's zone. The primary comes first. */
    private NodeAddress reader(Topology topology, dev.torc.topology.Shard shard, NodeAddress primary) {
        for (String id : shard.members()) {
            Node node = topology.node(id);
            NodeAddress address = address(node);
            if (node != null && address != null && node.zone().equals(zone)) {
                return address;
            }
        }
        return primary;
    }

    private int port(Node node) {
        return tls || hasKey && node.port() == 0 ? node.tlsPort() : node.port();
    }

    private @Nullable NodeAddress address(@Nullable Node node) {
        int port = node == null ? 0 : port(node);
        if (node == null || port == 0) {
            return null;
        }
        NodeAddress address = NodeAddress.of(node.host(), port);
        address.lookUp();
        return address;
    }

    @Override
    public void suspect() {} // nothing to ask for: the managers report each change

    /** A notice may arrive after a node has acted on its change, so the managers are asked, or else a node. */
    @Override
    public void refresh(NodeLogin nodeLogin, Consumer<Boolean> then) {
        CompletableFuture<Boolean> isRead = new CompletableFuture<>();
        var _ = isRead.completeOnTimeout(false, REFRESH_MS, TimeUnit.MILLISECONDS)
                .thenAccept(isCurrent -> {
                    if (isCurrent) {
                        then.accept(true);
                    } else {
                        Thread.startVirtualThread(() -> then.accept(isConfirmedByNode(nodeLogin)));
                    }
                });
        coordination.catchUp(() -> tree.version(Paths.TOPOLOGY, (outcome, version) -> {
            if (outcome != Outcome.DONE || version == knownVersion) {
                isRead.complete(outcome == Outcome.DONE);
            } else {
                tree.read(Paths.TOPOLOGY, (read, value) -> {
                    answered(read, value);
                    isRead.complete(read == Outcome.DONE);
                });
            }
        }));
    }

    /** Whether the first primary that answers has no newer topology, as it has if only this proxy is cut off. */
    private boolean isConfirmedByNode(NodeLogin nodeLogin) {
        for (Shard shard : placement.shards()) {
            try (RespClient client = nodeLogin.connect(shard.primary())) {
                long epoch =
                        InfoReply.parse(client.call("CLUSTER", "INFO").text()).number("cluster_current_epoch");
                boolean isNewer = epoch > known.epoch();
                if (isNewer && missedEpoch.getAndSet(epoch) != epoch) {
                    LOG.warn(
                            "The topology has changed, but the managers do not answer. Check this proxy's link to them");
                }
                return !isNewer;
            } catch (IOException e) {
                LOG.debug("Cannot ask {} for its topology", shard.primary(), e);
            }
        }
        return false;
    }

    @Override
    public Placement first() {
        try {
            if (!found.await(FIRST_MS, TimeUnit.MILLISECONDS)) {
                String problem = coordination.problem();
                LOG.warn("No topology yet: {}", problem == null ? "the cluster is not formed" : problem);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return placement;
    }

    @Override
    public boolean isKnown() {
        return found.getCount() == 0;
    }

    @Override
    public void close() {
        coordination.close();
        answers.shutdownNow();
    }
}
