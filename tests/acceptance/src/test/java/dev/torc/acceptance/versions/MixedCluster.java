package dev.torc.acceptance.versions;

import static dev.torc.acceptance.TorcProcess.HOST;
import static dev.torc.acceptance.TorcProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.failover.TestCluster;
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
final class MixedCluster extends TestCluster {
    static final int SHARDS = 2;

    MixedCluster(Path home, Build build) throws IOException {
        super(home, build, SHARDS, 1, List.of("--save", "", "--admin-port", "0"));
    }

    TorcProcess primary(int shard) throws IOException {
        return node(members(shard).get(0));
    }

    TorcProcess replica(int shard) throws IOException {
        return node(members(shard).get(1));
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
        awaitBalance();
    }

    /** Lets a shard's primary and replica change places. */
    @Override
    public void failOver(int shard) throws IOException {
        TorcProcess next = replica(shard);
        observer.request(
                topology().shards().get(shard).id(),
                new Request(Request.Kind.FAILOVER, node(shard, 1).id()));
        await("the failover, see " + home).until(() -> primary(shard).equals(next));
        awaitBalance();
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
        int port = node(0).port;
        for (int attempt = 0; attempt < 2 * SHARDS; attempt++) {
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
}
