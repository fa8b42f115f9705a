package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class InvalidationOrderTest {
    /** Another client's command moves the element, perhaps on another event loop. */
    @Test
    void aWaitingCommandIsAnsweredBeforeItsOwnChangeIsAnnounced() throws IOException {
        try (RunningServer server = new RunningServer();
                TestClient other = server.connect()) {
            for (int i = 0; i < 40; i++) {
                try (TestClient client = server.connect()) {
                    client.send("HELLO 3\r\n");
                    client.send("CLIENT TRACKING ON\r\nLRANGE to 0 -1\r\nECHO begin\r\n");
                    readUpTo(client, "begin");
                    client.send("BLMOVE from to LEFT RIGHT 0\r\n");
                    while (!other.info("blocked_clients").equals("1")) {
                        Thread.onSpinWait();
                    }
                    other.ask("RPUSH from element");
                    assertThat(client.line()).as("try %d", i).isEqualTo("$7");
                    assertThat(client.line()).isEqualTo("element");
                    assertThat(client.line()).isEqualTo(">2");
                    other.ask("DEL to");
                }
            }
        }
    }

    private static void readUpTo(TestClient client, String text) throws IOException {
        String line = client.line();
        while (!line.equals(text)) {
            line = client.line();
        }
    }
}
