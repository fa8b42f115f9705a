package dev.torc.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ViewsTest {
    private static final Node A = new Node("a", 1, "10.0.0.1", 6379, 0, "", "");
    private static final Node B = new Node("b", 1, "10.0.0.2", 6379, 6380, "east", "");
    private static final Node SPARE = new Node("c", 1, "10.0.0.3", 6379, 0, "", "");

    @Test
    void anUnformedClusterServesNothing() {
        ClusterView view = Views.of(Topology.EMPTY, A, FailedNodes.NONE);
        assertThat(view.isOk()).isFalse();
        assertThat(view.owner(0)).isNull();
        assertThat(view.myself().id()).isEqualTo("a");
    }

    @Test
    void eachSlotHasItsShard() {
        int[] owners = new int[Topology.SLOTS];
        owners[7] = 1;
        Topology topology = Topology.EMPTY
                .withNodes(List.of(A, B, SPARE))
                .with(
                        List.of(
                                new Shard("one", 1, 3, "a", List.of(), Shard.State.SERVED),
                                new Shard("two", 1, 5, "b", List.of(), Shard.State.REVIEW)),
                        owners);
        ClusterView view = Views.of(topology, A, FailedNodes.NONE);
        assertThat(view.leads(6)).isTrue();
        assertThat(view.leads(7)).isFalse();
        assertThat(view.owner(7).id()).isEqualTo("two");
        assertThat(view.owner(7).served()).isFalse();
        assertThat(view.owner(7).primary().tlsPort()).isEqualTo(6380);
        assertThat(view.spares()).extracting(ClusterView.Node::id).containsExactly("c");
        FailedNodes failed = new FailedNodes(Set.of("b"));
        assertThat(Views.of(topology, A, failed).owner(7).primary().failed()).isTrue();
        assertThat(Views.of(topology, A, failed).owner(6).primary().failed()).isFalse();
        assertThat(Views.of(topology, SPARE, FailedNodes.NONE).myShard()).isNull();
    }
}
