package dev.torc.acceptance.failover;

import dev.torc.app.logging.Logging;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.operator.Resizing.Growth;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * One manager, some shards without replicas, and spare nodes; each a process. Nodes are numbered from 0, spare ones
 * last.
 */
final class GrowingCluster implements AutoCloseable {
    private static final String HOST = TestCluster.HOST;

    private final Path home;
    private final IntFunction<List<String>> settings;
    private final int managerPort = FreePort.find();
    private final TorcJvm manager;
    private final List<TorcJvm> nodes = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private final ClusterObserver observer;

    /** @param settings of each node, as options */
    GrowingCluster(Path home, int shards, int spares, String... settings) throws IOException {
        this(home, shards, spares, node -> List.of(settings));
    }

    /** @param settings returns the options of the node with a number */
    GrowingCluster(Path home, int shards, int spares, IntFunction<List<String>> settings) throws IOException {
        this.home = home;
        this.settings = settings;
        Logging.setLevel("nothing");
        String managers = HOST + ":" + managerPort + ":" + FreePort.find() + ":" + FreePort.find();
        manager = new TorcJvm(
                home.resolve("manager.log"),
                List.of(
                        "manager",
                        "--managers",
                        managers,
                        "--dir",
                        home.resolve("manager").toString(),
                        "--shards",
                        Integer.toString(shards),
                        "--replicas",
                        "0",
                        "--node-timeout",
                        Long.toString(TestCluster.CALM_MS)));
        startNodes(shards);
        observer = TestCluster.observe(HOST + ":" + managerPort, null);
        TestCluster.await("the cluster is formed, see " + home)
                .ignoreExceptions()
                .until(() -> observer.look().isComplete());
        startNodes(spares); // only now, or one of them could get a shard
        TestCluster.await("spare nodes, see " + home)
                .ignoreExceptions()
                .until(() -> observer.look().spares().size() == spares);
    }

    private void startNodes(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            int node = nodes.size();
            Files.createDirectories(home.resolve("node-" + node));
            ports.add(FreePort.find());
            nodes.add(new TorcJvm(home.resolve("node-" + node + ".log"), arguments(node)));
        }
    }

    private List<String> arguments(int node) {
        List<String> arguments = new ArrayList<>(List.of(
                "server",
                "--bind",
                HOST,
                "--port",
                ports.get(node).toString(),
                "--admin-port",
                "0",
                "--dir",
                home.resolve("node-" + node).toString(),
                "--maxmemory",
                "100mb",
                "--event-loops",
                "1",
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
                "--cluster-managers",
                HOST + ":" + managerPort));
        arguments.addAll(settings.apply(node));
        return arguments;
    }

    int port(int node) {
        return ports.get(node);
    }

    Topology topology() throws IOException {
        return observer.look().topology();
    }

    void addShard() throws IOException {
        Timing timing = Timing.of(observer.nodeTimeout());
        TestCluster.await("a spare node answers")
                .ignoreException(IllegalArgumentException.class)
                .until(
                        () -> observer.change(report -> Resizing.add(
                                report.topology(),
                                1,
                                0,
                                spares(report),
                                report.places(),
                                newestEpoch(report),
                                timing,
                                0)),
                        _ -> true);
    }

    private static List<Node> spares(ClusterReport report) {
        return report.spares().stream()
                .filter(node -> report.state(node) == NodeState.SPARE)
                .toList();
    }

    private static long newestEpoch(ClusterReport report) {
        return report.pulses().values().stream()
                .mapToLong(Pulse::journalEpoch)
                .max()
                .orElse(0);
    }

    /** Removes a shard, whose nodes can then be used again. */
    void removeShard(String shard) throws IOException {
        observer.change(report ->
                new Growth(Resizing.remove(report.topology(), shard, 0).withDrained(List.of()), List.of()));
    }

    /** Waits until slots move, or have all moved while this thread stood still. */
    void awaitMove() {
        TestCluster.await("slots move")
                .until(this::topology, now -> !now.moves().isEmpty() || now.isBalanced());
    }

    /** Waits until every slot is where it is to be, and served. */
    void awaitBalance() {
        TestCluster.await("all slots have moved, see " + home)
                .ignoreExceptions()
                .until(() -> {
                    ClusterReport report = observer.look();
                    return report.isComplete()
                            && report.topology().isBalanced()
                            && report.topology().shards().stream().allMatch(shard -> shard.weight() > 0);
                });
    }

    /** kill -9 of a shard's primary, which comes back at once. */
    void killPrimary(String shard) throws IOException {
        Topology topology = topology();
        Shard found = topology.shard(shard);
        Node primary = found == null ? null : topology.node(found.primary());
        int node = IntStream.range(0, ports.size())
                .filter(i -> primary != null && ports.get(i) == primary.port())
                .findFirst()
                .orElseThrow();
        nodes.get(node).kill();
        nodes.get(node).start(arguments(node));
    }

    /** Deletes all keys. Slots that move in between could bring some back, so it is repeated until none did. */
    void flushAll() throws IOException {
        long epoch;
        do {
            epoch = topology().epoch();
            for (Shard shard : topology().shards()) {
                try (RespConnection connection = connect(shard)) {
                    connection.expect("FLUSHALL");
                }
            }
        } while (topology().epoch() != epoch);
    }

    /** Keys that the shards show to clients. */
    long size() throws IOException {
        long size = 0;
        for (Shard shard : topology().shards()) {
            try (RespConnection connection = connect(shard)) {
                size += Long.parseLong(connection.call("DBSIZE").text());
            }
        }
        return size;
    }

    private RespConnection connect(Shard shard) throws IOException {
        return new RespConnection(
                HOST,
                java.util.Objects.requireNonNull(topology().node(shard.primary()))
                        .port());
    }

    @Override
    public void close() {
        observer.close();
        nodes.forEach(TorcJvm::close);
        manager.close();
    }
}
