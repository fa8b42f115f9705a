package dev.torc.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.FakeServer;
import dev.torc.topology.Node;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyEventsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void theThreadEndsThoughNobodyTakesItsKeys() throws Exception {
        String tooMany = IntStream.rangeClosed(0, KeyEvents.NAMES_MAX)
                .mapToObj(key -> "*4\r\n+pmessage\r\n+*\r\n+__keyevent@0__:set\r\n+" + key + "\r\n")
                .collect(Collectors.joining("", "+OK\r\n", ""));
        try (FakeServer server = new FakeServer()) {
            server.answer(words -> words.getFirst().equals("PSUBSCRIBE") ? tooMany : null);
            NodeAccess access = new NodeAccess(null, null);
            Node node = access.node("127.0.0.1", Integer.parseInt(server.port()));
            Optional<Thread> thread;
            try (NodeClient asked = access.connect(node);
                    NodeClient subscriber = access.connect(node);
                    KeyEvents _ = new KeyEvents(asked, subscriber)) {
                thread = await().atMost(PATIENCE).until(KeyEventsTest::waitingThread, Optional::isPresent);
            }

            assertThat(thread.orElseThrow().join(PATIENCE)).isTrue();
        }
    }

    private static Optional<Thread> waitingThread() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("sync-events") && thread.getState() == Thread.State.WAITING)
                .findAny();
    }
}
