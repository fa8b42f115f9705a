package dev.torc.proxy.zone;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Node;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import dev.torc.store.hashing.Slots;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NearestNodesTest {
    @ParameterizedTest
    @CsvSource({"3, b, 3", "4, b, 2", "4, a, 1", "4, c, 1", "4, '', 1", "5, a, 5"})
    void aNodePrefersItselfThenItsZoneThenThePrimary(int self, String zone, int nearest) {
        List<Node> replicas = List.of(node(2, "b"), node(3, "b"), node(5, "a"), node(6, ""));
        ClusterView.Shard members = new ClusterView.Shard("s", 1, node(1, "a"), replicas, true);
        ClusterView view = new ClusterView(1, node(self, zone), List.of(members), List.of(), new short[Slots.COUNT]);
        Shard shard = new Shard(
                0, at(1), replicas.stream().map(node -> at(node.port())).toList(), at(1));

        assertThat(new NearestNodes().of(shard, view)).isEqualTo(at(nearest));
    }

    private static Node node(int port, String zone) {
        return new Node("n" + port, "127.0.0.1", "", port, 0, zone, false);
    }

    private static NodeAddress at(int port) {
        return NodeAddress.of("127.0.0.1", port);
    }
}
