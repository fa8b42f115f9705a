package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.manager.ClusterReport;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Places;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TryPictureTest {
    @Test
    void showsEachNodeAndWhichShardHasWhichSlots() {
        Node node = new Node("a", 1, "127.0.0.1", 7000, 0, "", "");
        Topology topology = Topology.EMPTY
                .withNodes(List.of(node))
                .with(List.of(new Shard("shard-1", 1, 4, "a", List.of(), Shard.State.SERVED)), new int[Topology.SLOTS]);
        ClusterReport report =
                new ClusterReport(topology, Map.of(), Map.of(), Map.of(), List.of(), Places.NONE, null, Lineage.NONE);
        TryPlan plan = new TryPlan(1, 0, 1, 7000, Path.of("unused"), List.of());

        List<String> lines = new TryPicture(plan, _ -> 17).lines(report);

        assertThat(lines).hasSize(3);
        assertThat(lines.get(1))
                .startsWith("node-1")
                .contains("shard-1", "127.0.0.1:7000")
                .endsWith("17");
        assertThat(lines.getLast()).startsWith("ring  0 ").endsWith(" 16383");
    }
}
