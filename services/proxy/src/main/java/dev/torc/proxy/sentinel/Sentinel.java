package dev.torc.proxy.sentinel;

import dev.torc.memory.PageHeap;
import dev.torc.protocol.reply.Errors;
import dev.torc.protocol.request.RequestParser;
import dev.torc.protocol.request.Requests;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.resp.Answer;
import dev.torc.proxy.sentinel.Group.Address;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.server.session.NetworkMemory;
import dev.torc.transport.Connection;
import dev.torc.transport.ConnectionHandler;
import dev.torc.transport.EventLoop;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A proxy's Sentinel port, served by the proxy's event loops. Thread-safe. */
public final class Sentinel {
    /** Anonymous clients have their own budget, so that they cannot take the applications' memory. */
    private static final long MEMORY_BYTES = 16 << 20;

    private static final long FORMER_MASTER_MS = 10_000;

    /** The buffers that the connections of one event loop share. */
    record Buffers(LoopMemory memory, Requests requests, RequestParser parser) {}

    private final DiscoverySettings settings;
    private final int port;
    private final int clientPort;
    private final PageHeap pages;
    private final BooleanSupplier isReady;
    private final Supplier<TopologySource> topology;
    private final Map<NodeAddress, Long> downSinceMs = new HashMap<>();
    private final NetworkMemory.Budget budget = new NetworkMemory.Budget(MEMORY_BYTES);
    private final Map<EventLoop, Buffers> buffers = new ConcurrentHashMap<>();
    private final Set<SentinelClient> clients = ConcurrentHashMap.newKeySet();
    private final long startedNs = System.nanoTime();
    private final AtomicLong ids = new AtomicLong();
    private @Nullable Shard announced;
    private volatile @Nullable Group machines;
    private volatile @Nullable Address formerMaster;

    /**
     * @param port the Sentinel port in use
     * @param clientPort this proxy's port for applications
     */
    public Sentinel(
            DiscoverySettings settings,
            int port,
            int clientPort,
            PageHeap pages,
            BooleanSupplier isReady,
            Supplier<TopologySource> topology) {
        this.settings = settings;
        this.port = port;
        this.clientPort = clientPort;
        this.pages = pages;
        this.isReady = isReady;
        this.topology = topology;
    }

    long uptimeSeconds() {
        return (System.nanoTime() - startedNs) / 1_000_000_000;
    }

    int clients() {
        return clients.size();
    }

    public int port() {
        return port;
    }

    /** Serves an accepted connection, on its loop. Returns null if there are too many. */
    public @Nullable ConnectionHandler open(Connection connection, int clientsMax) {
        if (clients.size() >= clientsMax) {
            connection.farewell(Answer.error(Errors.MAX_CLIENTS));
            return null;
        }
        Buffers shared = buffers.computeIfAbsent(connection.loop(), _ -> {
            Requests requests = new Requests(1);
            return new Buffers(new LoopMemory(pages, budget), requests, new RequestParser(requests));
        });
        SentinelClient client = new SentinelClient(this, connection, shared, ids.incrementAndGet());
        clients.add(client);
        return client;
    }

    void closed(SentinelClient client) {
        clients.remove(client);
    }

    /** Takes a new topology, of which clients are told the first shard. */
    public synchronized void moveTo(Placement placement) {
        if (!placement.shards().isEmpty()) {
            announced = Objects.requireNonNullElse(
                    placement.channelShard(), placement.shards().getFirst());
            refresh();
        }
    }

    /** Looks at the nodes' health again, and publishes what has changed. */
    public synchronized void refresh() {
        if (settings.ownNode() instanceof NodeAddress own && announced instanceof Shard shard) {
            Group before = machines;
            Group now = describe(shard, own);
            if (before != null && !before.master().isAt(now.master())) {
                formerMaster =
                        new Address(before.master().host(), before.master().port(), System.currentTimeMillis());
            }
            machines = now;
            if (before != null) {
                now.changesSince(before, (channel, text) -> clients.forEach(client -> client.publish(channel, text)));
            }
        }
    }

    private Group describe(Shard shard, NodeAddress own) {
        int replicaPort = settings.replicaPort() == 0 ? clientPort : settings.replicaPort();
        return new Group(
                settings.name(),
                shifted(shard.primary(), clientPort - own.port()),
                shard.replicas().stream()
                        .map(node -> shifted(node, replicaPort - own.port()))
                        .toList(),
                new Address(own.host(), port, 0),
                Stream.concat(Stream.of(shard.primary()), shard.replicas().stream())
                        .filter(node -> !node.equals(own))
                        .map(node -> shifted(node, port - own.port()))
                        .toList(),
                topology.get().nodeTimeoutMs());
    }

    private Address shifted(NodeAddress node, int distance) {
        Long sinceMs = downSinceMs.compute(
                node,
                (_, known) -> !topology.get().isDown(node)
                        ? null
                        : Objects.requireNonNullElseGet(known, System::currentTimeMillis));
        return new Address(node.host(), node.port() + distance, sinceMs == null ? 0 : sinceMs);
    }

    /**
     * Returns the last master's address right after a switch, which is then listed as a replica that is down. Its port
     * still says {@code role:master}, and StackExchange.Redis would keep writing there unless it looks at both.
     */
    List<Address> formerMasters(long nowMs) {
        return formerMaster instanceof Address former && Math.abs(nowMs - former.downSinceMs()) < FORMER_MASTER_MS
                ? List.of(former)
                : List.of();
    }

    /** Returns the announced master for a client of the replica port, and otherwise null. */
    public @Nullable NodeAddress masterOf(Connection client) {
        return client.socket().localPort() == settings.replicaPort() && machines instanceof Group group
                ? NodeAddress.of(group.master().host(), group.master().port())
                : null;
    }

    /** Returns null if this proxy's view may be outdated. */
    @Nullable Group group(Connection asking) {
        if (!isReady.getAsBoolean()) {
            return null;
        }
        if (settings.ownNode() != null) {
            return machines;
        }
        String host = asking.localAddress().replaceAll("^\\[|]?:\\d+$", "");
        return new Group(
                settings.name(),
                new Address(host, clientPort, 0),
                List.of(),
                new Address(host, port, 0),
                List.of(),
                topology.get().nodeTimeoutMs());
    }
}
