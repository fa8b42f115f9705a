package dev.torc.nodes;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import dev.torc.protocol.client.RespValue;
import dev.torc.topology.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of Torc or Redis that a user has named. A server without a cluster counts as one with a single primary.
 * This class knows who has which slot, and repeats work while that changes. It keeps no connection: a
 * {@link ClusterClient} does. Any thread may use it.
 */
public final class Cluster {
    private static final int ANSWER_MS = 10_000;
    private static final long PAUSE_NS = 100_000_000;

    private final ServerAddress address;
    private final NodeAccess access;
    private final Lookup lookup;
    private final Supplier<List<Node>> spares;
    private volatile @Nullable SlotMap last;
    private volatile boolean isOutdated;

    /** Work for the nodes of a map. */
    @FunctionalInterface
    public interface Attempt<T> {
        T run(SlotMap map) throws IOException;
    }

    /** Tells who has which slot, as one node knows it. */
    @FunctionalInterface
    public interface Lookup {
        SlotMap ask(NodeAccess access, Node node) throws IOException;
    }

    /** @param access the login; that of the address does not count */
    public Cluster(ServerAddress address, NodeAccess access) {
        this(address, access, Cluster::ask);
    }

    /** Creates a cluster whose slots are not known by CLUSTER SLOTS. */
    public Cluster(ServerAddress address, NodeAccess access, Lookup lookup) {
        this(address, access, lookup, List::of);
    }

    /** @param spares returns further nodes of the cluster, which are asked if no other answers */
    public Cluster(ServerAddress address, NodeAccess access, Lookup lookup, Supplier<List<Node>> spares) {
        this.spares = spares;
        this.address = address;
        this.access = access;
        this.lookup = lookup;
    }

    /** Creates the cluster at an address without TLS. */
    public static Cluster at(String address) {
        ServerAddress parsed = ServerAddress.parse(address);
        return new Cluster(parsed, new NodeAccess(parsed.password(), null, parsed.user()));
    }

    /** Creates a cluster of which these nodes are known. */
    public static Cluster of(NodeAccess access, List<Node> nodes) {
        List<ServerAddress.Host> hosts = nodes.stream()
                .map(node -> new ServerAddress.Host(node.host(), node.linkPort(access.tls() != null)))
                .toList();
        boolean isPlain = nodes.stream().allMatch(node -> node.tlsPort() == 0);
        return new Cluster(
                new ServerAddress(hosts, false, null, null, null, null),
                isPlain ? new NodeAccess(access.password(), null, access.user()).with(access.peers()) : access);
    }

    public Cluster with(Lookup other) {
        return new Cluster(address, access, other, spares);
    }

    public ServerAddress address() {
        return address;
    }

    public NodeAccess access() {
        return access;
    }

    /** Returns the database that the address names, or null. */
    public @Nullable Integer database() {
        return address.database();
    }

    /** Returns the nodes that can be asked: the last known primaries, those of the address, and known replicas. */
    public List<Node> nodes() {
        SlotMap known = address.group() == null ? last : null;
        Set<Node> nodes = new LinkedHashSet<>(known == null ? List.of() : known.primaries());
        for (ServerAddress.Host host : address.hosts()) {
            nodes.add(NodeAccess.node(host, access.tls() != null));
        }
        if (known != null) {
            known.primaries().forEach(primary -> nodes.addAll(known.replicas(primary)));
        }
        return new ArrayList<>(nodes);
    }

    /** Returns the last map. It asks for a new one at first, and after {@link #forget}. */
    public SlotMap map() throws IOException {
        SlotMap known = last;
        return known == null || isOutdated ? now() : known;
    }

    /** Notes that a node has failed or has lost a slot. */
    public void forget() {
        isOutdated = true;
    }

    /** Asks who has which slot now. It asks one node after the other, until one answers. */
    public SlotMap now() throws IOException {
        IOException problem = new IOException("no node is known");
        Set<Node> nodes = new LinkedHashSet<>(nodes());
        nodes.addAll(address.group() == null ? spares.get() : List.of());
        for (Node node : nodes) {
            try {
                SlotMap map = asKnownBy(address.group() == null ? node : primaryOf(address.group(), node));
                last = map;
                isOutdated = false;
                return map;
            } catch (IOException e) {
                problem = problem instanceof RefusedException ? problem : e; // a refusal says more than silence
            }
        }
        throw problem;
    }

    /** Asks one node. A primary knows first that it has got or lost a slot. */
    public SlotMap asKnownBy(Node node) throws IOException {
        return lookup.ask(access, node);
    }

    /** Asks a node by CLUSTER SLOTS. This is the usual {@link Lookup}. */
    public static SlotMap ask(NodeAccess access, Node node) throws IOException {
        try (NodeClient client = access.link(node, ANSWER_MS)) {
            return client.slots() instanceof RespValue reply ? SlotMap.of(reply, node) : SlotMap.alone(node);
        }
    }

    private Node primaryOf(String group, Node sentinel) throws IOException {
        try (NodeClient client = new NodeAccess(null, access.tls()).connect(sentinel, ANSWER_MS)) {
            RespValue found = client.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", group);
            if (found.isNull()) {
                throw new IOException(client.address() + ": no group '" + group + "' (expected: a name that this"
                        + " Sentinel monitors)");
            }
            return access.node(
                    found.item(0).text(), Integer.parseInt(found.item(1).text()));
        }
    }

    /**
     * Runs an attempt, and again with a new map if a node fails or {@linkplain RefusedException#isForTheMoment refuses
     * for the moment}. So the attempt must do no harm if it runs twice.
     *
     * @param patience for how long after the first failure it is tried again
     * @throws IOException the last failure; at once if the cluster has never answered
     */
    public <T> T retry(Duration patience, Attempt<T> attempt) throws IOException {
        return retry(patience, e -> !(e instanceof RefusedException refused) || refused.isForTheMoment(), attempt);
    }

    /** Runs an attempt like {@link #retry(Duration, Attempt)}, but again only after the failures that pass a test. */
    public <T> T retry(Duration patience, Predicate<IOException> passes, Attempt<T> attempt) throws IOException {
        long failedNs = 0;
        for (int tries = 0; ; tries++) {
            try {
                return attempt.run(map());
            } catch (IOException e) {
                boolean isRefusal = e instanceof RefusedException;
                if (!isRefusal || passes.test(e)) {
                    forget();
                }
                failedNs = tries == 0 ? System.nanoTime() : failedNs;
                if (!passes.test(e)
                        || last == null && !isRefusal
                        || System.nanoTime() - failedNs >= patience.toNanos()) {
                    throw e;
                }
                Work.pause(tries == 0 ? 1 : PAUSE_NS, NANOSECONDS); // after a redirect, the second try mostly works
            }
        }
    }

    /** Returns the address without user and password. */
    @Override
    public String toString() {
        return address.toString();
    }
}
