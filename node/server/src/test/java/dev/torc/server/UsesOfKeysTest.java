package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What counts as a use of a key, and who may ask. */
class UsesOfKeysTest {
    @Test
    void touchCountsAlsoForAClientThatTouchesNothingElse() throws IOException {
        try (RunningServer server =
                        new RunningServer("maxmemory-policy allkeys-lfu", "lfu-log-factor 0", "lfu-decay-time 0");
                TestClient client = server.connect()) {
            client.ask("SET key value");
            assertThat(client.ask("CLIENT NO-TOUCH ON")).isEqualTo("+OK");
            long before = Long.parseLong(client.ask("OBJECT FREQ key").substring(1));
            client.ask("GET key");
            assertThat(client.ask("OBJECT FREQ key")).isEqualTo(":" + before);
            assertThat(client.ask("TOUCH key")).isEqualTo(":1");
            assertThat(client.ask("OBJECT FREQ key")).isEqualTo(":" + (before + 1));
        }
    }

    @Test
    void theDefaultPolicyAnswersWhoAsksForIdleTimes() throws IOException {
        try (RunningServer server = new RunningServer(new StandingClock(), "maxmemory-policy allkeys-tinylfu");
                TestClient client = server.connect()) {
            client.ask("SET key value");
            assertThat(client.ask("OBJECT IDLETIME key")).isEqualTo(":0");
            client.ask("CONFIG SET maxmemory-policy allkeys-lfu");
            assertThat(client.ask("OBJECT IDLETIME key")).startsWith("-ERR");
        }
    }

    @Test
    void execWithoutLoginIsAnAbortedTransaction() throws IOException {
        try (RunningServer server = new RunningServer("requirepass secret");
                TestClient client = server.connect()) {
            assertThat(client.ask("EXEC"))
                    .isEqualTo("-EXECABORT Transaction discarded because of: NOAUTH Authentication required.");
        }
    }
}
