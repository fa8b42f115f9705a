package dev.torc.console.live;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.FakeServer;
import dev.torc.topology.Node;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MembersTest {
    @Test
    void aLoadingNodeOfAClusterIsNoSingleServer() throws IOException {
        NodeAccess access = new NodeAccess(null, null);
        try (FakeServer server = new FakeServer()) {
            server.answer(words -> words.contains("INFO") ? "+redis_mode:cluster\r\n" : "-LOADING the dataset\r\n");
            Node node = new Node("a", 1, "127.0.0.1", Integer.parseInt(server.port()), 0, "", "");
            try (NodeClient client = access.connect(node)) {
                assertThatThrownBy(() -> Members.ask(access, node, client)).hasMessageContaining("LOADING");
            }
        }
    }
}
