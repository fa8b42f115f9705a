package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Coordination;
import dev.torc.topology.NodeFormats;
import dev.torc.topology.Paths;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The managers publish which format level each node has. */
class FormatLevelsTest {
    private final World world = new World(1, 2, 1, 0, null);

    private NodeFormats published() {
        Coordination.Versioned found = world.coordination.newest(Paths.FORMATS);
        return found == null ? NodeFormats.NONE : NodeFormats.decode(found.value());
    }

    private void awaitLowest(int level) {
        world.await("level " + level, 20 * SECOND, () -> published().lowest() == level);
    }

    @Test
    void theLowestLevelFollowsANodeBackAndForth() {
        world.awaitWhole();
        awaitLowest(3);
        String node = world.nodeIds().getFirst();

        world.formatLevels.put(node, 1);
        world.kill(node);
        world.restart(node);
        awaitLowest(1);
        assertThat(published()).isEqualTo(new NodeFormats(3, Map.of(node, 1)));
        assertThat(published().oldest(world.nodeIds())).contains(node);

        world.formatLevels.clear();
        world.kill(node);
        world.restart(node);
        awaitLowest(3);
    }

    @Test
    void restartsOfNodesAndManagersChangeNothing() {
        world.awaitWhole();
        awaitLowest(3);
        Coordination.Versioned before = world.coordination.newest(Paths.FORMATS);
        String node = world.nodeIds().getFirst();

        world.kill(node);
        world.killActiveManager(SECOND);
        world.run(10 * SECOND);
        world.restart(node);
        world.awaitWhole();

        assertThat(world.coordination.newest(Paths.FORMATS))
                .extracting(Coordination.Versioned::version)
                .isEqualTo(before == null ? -1 : before.version());
    }

    @Test
    void aNewNodeKnowsThatAllOthersAreOldBeforeItsOwnLevelIsPublished() {
        NodeFormats formats = NodeFormats.of(Map.of("new", NodeFormats.UNKNOWN, "old", 1));

        assertThat(formats.oldest(List.of("new", "old"))).contains("old");
        assertThat(NodeFormats.NONE.oldest(List.of("new", "old"))).isEmpty();
    }

    @Test
    void aNodeThatHasNotAnsweredKeepsTheLowestLevelUnknown() {
        NodeFormats formats = NodeFormats.of(Map.of("a", 3, "b", NodeFormats.UNKNOWN, "c", 2));

        assertThat(formats.lowest()).isEqualTo(NodeFormats.UNKNOWN);
        assertThat(formats.oldest(List.of("a", "b", "c"))).contains("c");
        assertThat(formats.encode()).asString().isEqualTo("torc-formats 1 3\nb 0\nc 2\n");
    }
}
