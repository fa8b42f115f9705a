package dev.torc.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Topology.SlotRange;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RuleChangeTest {
    private static final String NEXT = "0,5,pqueue%3A";
    private static final Move STEP = new Move(Move.OF_RULES + 1, List.of(new SlotRange(100, 199)), "b", "a", 0);

    /** The slots 0 to 99 belong to a, the next hundred to b, and all others to c. */
    private static Topology gathering() {
        List<String> names = List.of("a", "b", "c");
        return Topology.EMPTY
                .withNodes(names.stream().map(RuleChangeTest::node).toList())
                .with(
                        names.stream()
                                .map(name -> new Shard(name, 1, 1, name.repeat(40), List.of(), Shard.State.SERVED))
                                .toList(),
                        IntStream.range(0, Topology.SLOTS)
                                .map(slot -> Math.min(2, slot / 100))
                                .toArray())
                .withRules("", new RuleChange(NEXT, 5, true, List.of(new SlotRange(0, 99))))
                .with(STEP);
    }

    private static Node node(String name) {
        return new Node(name.repeat(40), 1, name, 6379, 0, "", "");
    }

    @Test
    void aStepSwitchesItsSlotsAndLeavesTheirOwner() {
        Topology before = gathering();
        assertThat(TopologyFormat.decode(TopologyFormat.encode(before))).isEqualTo(before);
        assertThat(before.placementOf(STEP)).isEqualTo("/" + NEXT + "/5/100-199");

        Topology after = before.moved(STEP);
        assertThat(after.placement()).isEqualTo("/" + NEXT + "/5/0-199");
        assertThat(after.owners()).isEqualTo(before.owners());
        assertThat(after.moves()).isEmpty();

        Topology done = after.switched(after.slots("c"));
        assertThat(done.placement()).isEqualTo(NEXT);
        assertThat(TopologyFormat.decode(TopologyFormat.encode(done))).isEqualTo(done);
    }

    @Test
    void aCancelledChangeWithdrawsItsStepAndReturnsOnlyWhatHasMoved() {
        Topology reversed = gathering().withRuleChangeReversed();
        assertThat(reversed.moves()).isEmpty();
        assertThat(reversed.placement()).isEqualTo(NEXT + "//5/100-16383");
        assertThat(TopologyFormat.decode(TopologyFormat.encode(reversed))).isEqualTo(reversed);
        assertThat(reversed.switched(reversed.slots("a")).placement()).isEmpty();
    }
}
