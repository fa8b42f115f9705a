package dev.torc.acceptance.partitions;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.topology.Node;
import dev.torc.topology.Request;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three managers, two shards with two replicas each, and a proxy. Each has a host; this JVM is the application. */
final class SplitCluster {
    static final int SHARDS = 2;
    static final String APPLICATION = "application";
    static final String PROXY = "proxy";
    static final List<String> MANAGERS = numbered("manager", 3);
    static final List<String> NODES = numbered("node", 3 * SHARDS);

    private static final String PASSWORD = "of-the-split-cluster";
    private static final int ZONES = 3;
    private static final String PROXY_ZONE = "zone1";
    private static final int SESSION_MS = 10_000;

    final Hosts hosts;
    private final String managers;

    /** The cluster as it was when it was last whole. */
    private volatile Topology topology = Topology.EMPTY;

    SplitCluster(Path home) throws IOException, InterruptedException {
        List<String> all = new ArrayList<>(MANAGERS);
        all.addAll(NODES);
        all.add(PROXY);
        hosts = new Hosts(home, APPLICATION, all);
        managers = MANAGERS.stream().map(hosts::endpoint).collect(Collectors.joining(","));
        Path passwordFile = Files.writeString(home.resolve("cluster-password"), PASSWORD);
        String ensemble = MANAGERS.stream()
                .map(manager -> hosts.endpoint(manager) + ":" + (Hosts.PORT + 1) + ":" + (Hosts.PORT + 2))
                .collect(Collectors.joining(","));
        for (String manager : MANAGERS) {
            start(
                    manager,
                    "manager --id %d --managers %s --dir . --shards %d --replicas 2 --password-file %s",
                    MANAGERS.indexOf(manager) + 1,
                    ensemble,
                    SHARDS,
                    passwordFile);
        }
        for (String node : NODES) {
            start(
                    node,
                    "server --port %d --bind 0.0.0.0 --protected-mode no --admin-port 0 --dir . --appendonly yes"
                            + " --maxmemory 100mb --event-loops 1 --cluster-managers %s --cluster-announce-ip %s"
                            + " --zone zone%d --cluster-password %s",
                    Hosts.PORT,
                    managers,
                    hosts.address(node),
                    NODES.indexOf(node) % ZONES,
                    PASSWORD);
        }
        awaitWhole(_ -> true);
        start(
                PROXY,
                "proxy --port %d --bind 0.0.0.0 --protected-mode no --threads 1 --hot-keys 20"
                        + " --cluster-managers %s --zone %s --cluster-password-file %s",
                Hosts.PORT,
                managers,
                PROXY_ZONE,
                passwordFile);
        hosts.await("the proxy serves", () -> Observer.isDone(Observer.expect(hosts, PROXY, "DBSIZE")));
    }

    private static List<String> numbered(String name, int count) {
        return IntStream.rangeClosed(1, count).mapToObj(i -> name + i).toList();
    }

    private void start(String host, String line, Object... values) throws IOException {
        hosts.start(host, List.of(line.formatted(values).split(" ")));
    }

    /** Returns a new observer, because an old one's connections have been through the faults. */
    private ClusterObserver observe() throws IOException {
        return new ClusterObserver(new CoordinationSettings(managers, "torc", PASSWORD, null, SESSION_MS), null);
    }

    /** Waits until every replica is in sync, and a further condition holds. */
    void awaitWhole(Predicate<ClusterReport> also) throws IOException, InterruptedException {
        AtomicReference<ClusterReport> last = new AtomicReference<>();
        try (ClusterObserver observer = observe()) {
            hosts.await(() -> "the cluster is whole: " + last, () -> {
                last.set(observer.look());
                return last.get().isComplete() && last.get().spares().isEmpty() && also.test(last.get());
            });
        }
        topology = last.get().topology();
    }

    /** Sets {@code min-replicas-to-ack}, and returns when the leases have it. */
    void setAcks(int acks) throws IOException, InterruptedException {
        for (String node : NODES) {
            Observer.expect(hosts, node, "CONFIG", "SET", "min-replicas-to-ack", Integer.toString(acks));
        }
        awaitWhole(report -> report.leases().values().stream().allMatch(lease -> lease.acks() == acks));
    }

    int shardOfSlot(int slot) {
        return topology.owner(slot);
    }

    private List<Node> nodes(int shard) {
        return topology.members(topology.shards().get(shard));
    }

    /**
     * Returns the hosts of a shard, the primary first. The next is the replica in the proxy's zone, if there is one.
     */
    List<String> members(int shard) {
        List<Node> nodes = new ArrayList<>(nodes(shard));
        nodes.subList(1, nodes.size())
                .sort(Comparator.comparing(node -> !node.zone().equals(PROXY_ZONE)));
        return nodes.stream().map(node -> hosts.at(node.host())).toList();
    }

    /** Returns the manager that has said last that it is active. */
    String activeManager() throws IOException {
        String active = MANAGERS.getFirst();
        String latest = "";
        for (String manager : MANAGERS) {
            for (String line : Files.readAllLines(hosts.log(manager))) {
                // Lines begin with their time.
                if (line.contains("this manager is active") && line.compareTo(latest) > 0) {
                    latest = line;
                    active = manager;
                }
            }
        }
        return active;
    }

    /** Asks the managers to make a replica the primary of its shard. */
    void requestFailover(int shard, String replica) throws IOException {
        Node next = nodes(shard).stream()
                .filter(node -> node.host().equals(hosts.address(replica)))
                .findFirst()
                .orElseThrow();
        try (ClusterObserver observer = observe()) {
            observer.request(topology.shards().get(shard).id(), new Request(Request.Kind.FAILOVER, next.id()));
        }
    }

    /** Whether a node names itself as a primary in CLUSTER NODES. */
    boolean thinksItLeads(String node) throws IOException {
        return Observer.expect(hosts, node, "CLUSTER", "NODES").text().contains("myself,master");
    }
}
