package dev.torc.acceptance.versions;

import static dev.torc.acceptance.versions.Program.HOST;
import static dev.torc.acceptance.versions.Program.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.logging.Logging;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.topology.Node;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.Request;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Resizing.Growth;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** One manager and two shards with a replica each. Each process may run another version. */
final class MixedCluster implements AutoCloseable {
    static final int SHARDS = 2;

    /** The node timeout. With the default, a node loses its lease while a busy machine starts a release beside it. */
    private static final int CALM_MS = 10_000;

    /** The longest session that the managers grant. A request has an unknown outcome if its session ends. */
    private static final int SESSION_MS = 10_000;

    final Program manager;
    private final Path home;
    private final List<Program> nodes = new ArrayList<>();
    private final ClusterObserver observer;

    MixedCluster(Path home) throws IOException {
        this.home = home;
        Logging.setLevel("nothing"); // ZooKeeper's client tells of each connection that fails
        manager = new Program(home, "manager");
        manager.with("manager", "--managers", manager.address() + ":" + FreePort.find() + ":" + FreePort.find())
                .with("--dir", manager.folder.toString(), "--shards", Integer.toString(SHARDS), "--replicas", "1")
                .with("--node-timeout", Integer.toString(CALM_MS));
        for (int i = 0; i < 2 * SHARDS; i++) {
            nodes.add(Program.server(home, "node-" + i, "--cluster-managers", manager.address()));
        }
        observer =
                new ClusterObserver(new CoordinationSettings(manager.address(), "torc", null, null, SESSION_MS), null);
        observer.waitAtLeast(Program.PATIENCE_S / 2);
    }

    void start(Build build) throws Exception {
        manager.launch(build);
        for (Program node : nodes) {
            node.launch(build);
        }
        awaitComplete();
    }

    /** Waits until each shard has a primary, and a replica that is in sync. */
    void awaitComplete() {
        await("every replica is in sync, see " + home).until(() -> {
            ClusterReport report = observer.look();
            return report.isComplete()
                    && report.spares().isEmpty()
                    && report.topology().isBalanced();
        });
    }

    Topology topology() throws IOException {
        return observer.look().topology();
    }

    Program primary(int shard) throws IOException {
        return member(shard, 0);
    }

    Program replica(int shard) throws IOException {
        return member(shard, 1);
    }

    private Program member(int shard, int index) throws IOException {
        int port = node(shard, index).port();
        return nodes.stream().filter(node -> node.port == port).findFirst().orElseThrow();
    }

    private Node node(int shard, int index) throws IOException {
        Topology topology = topology();
        return Objects.requireNonNull(
                topology.node(topology.shards().get(shard).members().get(index)));
    }

    /** Restarts a shard's replica with another version, and waits until it is in sync. Needs today's manager. */
    void restartReplica(int shard, Build build) throws Exception {
        long start = node(shard, 1).start();
        replica(shard).start(build);
        await("the next process is registered").until(() -> node(shard, 1).start() != start);
        await("the manager knows its format level").until(() -> {
            NodeFormats formats = observer.formats();
            return formats != null && formats.level(node(shard, 1).id()) == build.level;
        });
        awaitComplete();
    }

    /** Lets a shard's primary and replica change places. */
    void failOver(int shard) throws IOException {
        Program next = replica(shard);
        observer.request(
                topology().shards().get(shard).id(),
                new Request(Request.Kind.FAILOVER, node(shard, 1).id()));
        await("the failover, see " + home).until(() -> primary(shard).equals(next));
        awaitComplete();
    }

    /** Begins to move the slots of some keys to a shard. */
    void move(List<String> keys, int shard) throws IOException {
        List<Integer> slots = new ArrayList<>();
        for (String key : keys) {
            slots.add(
                    Integer.parseInt(primary(0).call("CLUSTER", "KEYSLOT", key).text()));
        }
        observer.change(report -> {
            Topology topology = report.topology();
            int[] goal = IntStream.range(0, Topology.SLOTS).map(topology::owner).toArray();
            slots.forEach(slot -> goal[slot] = shard);
            return new Growth(topology.withGoal(goal, 0), List.of());
        });
    }

    /** Sends a command to the node that has its key. */
    RespReply call(String... words) throws IOException {
        int port = nodes.getFirst().port;
        for (int attempt = 0; attempt < nodes.size(); attempt++) {
            try (RespConnection connection = new RespConnection(HOST, port)) {
                RespReply reply = connection.call(words);
                if (!reply.isError() || !reply.text().startsWith("MOVED ")) {
                    return reply;
                }
                port = Integer.parseInt(reply.text().substring(reply.text().lastIndexOf(':') + 1));
            }
        }
        throw new IOException("the nodes do not agree on who has the key of " + words[0]);
    }

    /** Waits until each replica has as many keys as its primary. Garbage keys would make it more. */
    void awaitEqualSizes() {
        await("replicas have their primaries' keys, see " + home).untilAsserted(() -> {
            for (int shard = 0; shard < SHARDS; shard++) {
                assertThat(replica(shard).call("DBSIZE"))
                        .isEqualTo(primary(shard).call("DBSIZE"));
            }
        });
    }

    @Override
    public void close() {
        observer.close();
        nodes.forEach(Program::close);
        manager.close();
    }
}
