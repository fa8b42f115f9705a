package dev.torc.acceptance.failover;

import dev.torc.acceptance.Build;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.operator.Resizing;
import dev.torc.topology.operator.Resizing.Growth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A cluster without replicas that grows into its spare nodes, and shrinks again. Spare nodes have the last numbers. */
final class GrowingCluster extends TestCluster {
    /** @param settings of each node, as options */
    GrowingCluster(Path home, int shards, int spares, String... settings) throws IOException {
        super(
                home,
                Build.TODAY,
                shards,
                0,
                Stream.concat(Stream.of("--appendfsync", "always"), Stream.of(settings))
                        .toList());
        for (int i = 0; i < spares; i++) {
            addNode(Build.TODAY);
        }
        await("spare nodes, see " + home)
                .ignoreExceptions()
                .until(() -> report().spares().size() == spares);
    }

    int port(int node) {
        return node(node).port;
    }

    void addShard() throws IOException {
        Timing timing = Timing.of(observer.nodeTimeout());
        await("a spare node answers")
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
        await("slots move").until(this::topology, now -> !now.moves().isEmpty() || now.isBalanced());
    }

    /** Waits until every slot is where it is to be, and served. */
    @Override
    public void awaitBalance() {
        await("all slots have moved, see " + home).ignoreExceptions().until(() -> {
            ClusterReport report = observer.look();
            return report.isComplete()
                    && report.topology().isBalanced()
                    && report.topology().shards().stream().allMatch(shard -> shard.weight() > 0);
        });
    }

    /** kill -9 of a shard's primary, which comes back at once. */
    void killPrimary(String shard) throws IOException {
        startNode(primaryOf(topology().shard(shard)));
    }

    private int primaryOf(Shard shard) throws IOException {
        return clientPorts().indexOf(topology().node(shard.primary()).port());
    }

    /** Deletes all keys. Slots that move in between could bring some back, so it is repeated until none did. */
    void flushAll() throws IOException {
        long epoch;
        do {
            epoch = topology().epoch();
            for (Shard shard : topology().shards()) {
                try (RespConnection connection = connect(primaryOf(shard))) {
                    connection.expect("FLUSHALL");
                }
            }
        } while (topology().epoch() != epoch);
    }
}
