package dev.torc.member;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class EndedNodesTest {
    private static Node node(String id, long start, int port) {
        return new Node(id, start, "127.0.0.1", port, 0, "", "");
    }

    private static boolean hasEnded(Node node, List<Node> all, String... failed) {
        return EndedNodes.hasEnded(node, Topology.EMPTY.withNodes(all), new FailedNodes(Set.of(failed)));
    }

    @Test
    void aRefusalCountsOnlyIfTheManagersGetNoAnswerEither() {
        Node node = node("a", 1, FreePort.find());
        assertThat(hasEnded(node, List.of(node))).isFalse();
        assertThat(hasEnded(node, List.of(node), "a")).isTrue();
    }

    @Test
    void aSilentNodeThatTheOperatorHasDrainedCountsOnceItHasLeftItsShard() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Node node = node("a", 1, port.getLocalPort());
            Topology retired = Topology.EMPTY.withNodes(List.of(node)).withDrained(List.of("a"));
            Topology member = retired.with(
                    List.of(new Shard("shard-1", 1, 1, "a", List.of(), Shard.State.SERVED)), new int[Topology.SLOTS]);
            FailedNodes silent = new FailedNodes(Set.of("a"));

            assertThat(EndedNodes.hasEnded(node, member, silent)).isFalse();
            assertThat(EndedNodes.hasEnded(node, retired, FailedNodes.NONE)).isFalse();
            assertThat(EndedNodes.hasEnded(node, retired, silent)).isTrue();
        }
    }

    @Test
    void aPortThatIsOpenMayServeClientsUnlessALaterNodeAnswersThere() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            Node first = node("a", 1, port.getLocalPort());
            Node second = node("b", 2, port.getLocalPort());
            assertThat(hasEnded(first, List.of(first), "a")).isFalse();
            assertThat(hasEnded(first, List.of(first, second), "a")).isTrue();
            assertThat(hasEnded(second, List.of(first, second), "b")).isFalse();
        }
    }
}
