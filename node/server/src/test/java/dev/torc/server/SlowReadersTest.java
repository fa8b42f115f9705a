package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that ask for much and do not read. Those that read must not notice. */
@Large
@Timeout(60)
class SlowReadersTest {
    private static final int VALUE_BYTES = 1 << 20;
    private static final int ROUNDS = 40;

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void clientsThatReadAreServedWhileOthersDoNot(String transport) throws IOException {
        List<TestClient> slow = new ArrayList<>();
        List<TestClient> good = new ArrayList<>();
        try (RunningServer server = new RunningServer("network-memory 32mb", "transport " + transport);
                TestClient control = server.connect()) {
            control.ask("SETRANGE big " + (VALUE_BYTES - 1) + " x");
            for (int i = 0; i < 6; i++) {
                good.add(server.connect());
            }
            for (int i = 0; i < 60; i++) {
                TestClient client = server.connect();
                slow.add(client);
                client.send("GET big\r\n".repeat(8));
                if (i % 10 == 0) {
                    readBy(good);
                }
            }
            for (int round = 0; round < ROUNDS; round++) {
                readBy(good);
            }
        } finally {
            for (TestClient client : slow) {
                client.close();
            }
            for (TestClient client : good) {
                client.close();
            }
        }
    }

    private static void readBy(List<TestClient> clients) throws IOException {
        for (TestClient client : clients) {
            client.send("GET big\r\n");
        }
        for (TestClient client : clients) {
            assertThat(client.reply()).hasSize(VALUE_BYTES);
        }
    }

    /**
     * As memcached does: who asks for much gets it as it reads. The first clients may fill half of the memory before
     * the others ask, and clients are closed from three quarters on. So a quarter must hold two replies for each
     * client.
     */
    @Test
    void whoReadsSlowlyGetsEverything() throws IOException {
        List<TestClient> slow = new ArrayList<>();
        try (RunningServer server = new RunningServer("network-memory 192mb");
                TestClient control = server.connect()) {
            control.ask("SETRANGE big " + (VALUE_BYTES - 1) + " x");
            for (int i = 0; i < 20; i++) {
                TestClient client = server.connect();
                slow.add(client);
                client.send("GET big\r\n".repeat(15));
            }
            for (int reply = 0; reply < 15; reply++) {
                for (TestClient client : slow) {
                    assertThat(client.reply()).hasSize(VALUE_BYTES);
                }
            }
        } finally {
            for (TestClient client : slow) {
                client.close();
            }
        }
    }
}
