package dev.torc.topology.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Node;
import dev.torc.topology.Places;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MemberPlacementTest {
    private static Node node(int number, String host, String zone) {
        return new Node("n" + number, 1, host, 6379, 0, zone, "");
    }

    @Test
    void copiesAreOnDifferentHostsAndZonesIfPossible() {
        for (int seed = 0; seed < 50; seed++) {
            Random random = new Random(seed);
            int replicas = 1 + random.nextInt(2);
            int perZone = 2 + random.nextInt(6);
            List<Node> nodes = new ArrayList<>();
            for (int zone = 0; zone <= replicas; zone++) {
                for (int i = 0; i < perZone; i++) {
                    // Each host has two nodes.
                    nodes.add(node(nodes.size(), "host-" + zone + "-" + i / 2, "zone-" + zone));
                }
            }
            Collections.shuffle(nodes, random);
            List<List<Node>> groups = MemberPlacement.form(nodes, perZone, replicas, Places.NONE);
            assertThat(groups).as("seed %d", seed).hasSize(perZone).allSatisfy(group -> {
                assertThat(group).hasSize(1 + replicas);
                assertThat(group.stream().map(Node::zone)).doesNotHaveDuplicates();
                assertThat(group.stream().map(Node::host)).doesNotHaveDuplicates();
            });
            assertThat(groups.stream().flatMap(List::stream)).doesNotHaveDuplicates();
        }
    }

    @Test
    void oneMachineMayHaveAllCopies() {
        List<Node> nodes = List.of(node(1, "here", ""), node(2, "here", ""), node(3, "here", ""));
        assertThat(MemberPlacement.form(nodes, 2, 1, Places.NONE))
                .extracting(List::size)
                .containsExactly(2, 1);
    }

    @Test
    void theBestSpareSharesNeitherHostNorZone() {
        List<Node> members = List.of(node(1, "a", "x"), node(2, "b", "y"));
        List<Node> spares = List.of(node(3, "a", "z"), node(4, "c", "x"), node(5, "d", "z"));
        assertThat(MemberPlacement.best(members, spares, Places.NONE)).contains(spares.get(2));
    }
}
