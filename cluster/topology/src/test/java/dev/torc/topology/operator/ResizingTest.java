package dev.torc.topology.operator;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResizingTest {
    private static final Node A = new Node("a", 1, "10.0.0.1", 6379, 0, "", "");
    private static final Node B = new Node("b", 1, "10.0.0.2", 6379, 0, "", "");

    @Test
    void drainedNodesAreNamedIfSparesAreMissing() {
        Topology topology = Topology.EMPTY
                .withNodes(List.of(A, B))
                .with(List.of(new Shard("shard-1", 1, 1, "a", List.of(), Shard.State.SERVED)), new int[Topology.SLOTS])
                .withDrained(List.of("b"));
        assertThatThrownBy(() -> Resizing.add(topology, 1, 0, List.of(), Places.NONE, 1, Timing.DEFAULT, 0))
                .hasMessageContaining("this needs 1 spare node")
                .hasMessageEndingWith("torc cluster drain --undo: 10.0.0.2:6379");
    }
}
