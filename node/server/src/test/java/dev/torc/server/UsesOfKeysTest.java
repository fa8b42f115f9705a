package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Redis 8.8 gives the same answers. */
    @ParameterizedTest
    @ValueSource(strings = {"allkeys-lrm", "volatile-lrm"})
    void onlyChangesCountUnderLrm(String policy) throws IOException {
        List<String> looks = List.of("GET k", "TOUCH k", "SETNX k 2", "PERSIST k", "GETEX k", "SADD s a", "SREM s x");
        List<String> changes = List.of("SET a 2", "INCR b", "APPEND c 2", "EXPIRE d 9999", "SADD t b");
        StandingClock clock = new StandingClock();
        try (RunningServer server = new RunningServer(clock, "maxmemory-policy " + policy);
                TestClient client = server.connect()) {
            for (String command : List.of("MSET k 1 a 1 b 1 c 1 d 1", "SADD s a", "SADD t a")) {
                client.ask(command);
            }
            clock.advance(100_000);
            await().until(() -> idleSeconds(client, "OBJECT k") > 50);

            for (String look : looks) {
                client.ask(look);
                assertThat(idleSeconds(client, look)).as(look).isGreaterThan(50);
            }
            for (String change : changes) {
                client.ask(change);
                assertThat(idleSeconds(client, change)).as(change).isZero();
            }
            assertThat(client.ask("OBJECT FREQ k")).startsWith("-ERR An LFU maxmemory policy is not selected");
        }
    }

    /** Returns the idle time of a command's key. */
    private static long idleSeconds(TestClient client, String command) throws IOException {
        return Long.parseLong(
                client.ask("OBJECT IDLETIME " + command.split(" ", -1)[1]).substring(1));
    }

    @Test
    void theDefaultPolicyAnswersWhoAsksForIdleTimes() throws IOException {
        try (RunningServer server = new RunningServer(new StandingClock(), "maxmemory-policy volatile-cache");
                TestClient client = server.connect()) {
            client.ask("SET key value");
            assertThat(client.ask("OBJECT IDLETIME key")).isEqualTo(":0");
            client.ask("CONFIG SET maxmemory-policy allkeys-tinylfu");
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
