package dev.torc.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.server.RunningServer;
import dev.torc.server.StandingClock;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Readers of shielded keys on real sockets. The server's clock stands, so no wait ends by itself. */
@Timeout(120)
class WaitingReadersTest {
    private final StandingClock clock = new StandingClock();
    private final int memcachedPort = FreePort.find();

    private RunningServer start(String transport) throws IOException {
        return new RunningServer(
                clock, "shield p:*", "event-loops 2", "transport " + transport, "memcached-port " + memcachedPort);
    }

    /** Sends a request, and returns when the server has run it and keeps it for another run. */
    private static void beginWait(TestClient reader, String request, TestClient control) throws IOException {
        long before = Long.parseLong(control.info("keyspace_misses"));
        reader.send(request + "\r\n");
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofMinutes(1))
                .until(() -> control.ask("client list")
                        .lines()
                        .anyMatch(line -> line.matches(".* qbuf=[1-9].* cmd=(get|memcached_ro) .*")));
        await().atMost(Duration.ofMinutes(1))
                .pollDelay(Duration.ZERO)
                .until(() -> Long.parseLong(control.info("keyspace_misses")) == before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "netty"})
    void waitEndsWithTheValueTheNextRequestOrTheTime(String transport) throws IOException {
        try (RunningServer server = start(transport);
                TestClient loader = server.connect();
                TestClient reader = server.connect();
                TestClient multiplexed = server.connect();
                TestClient memcached = new TestClient(memcachedPort)) {
            for (int i = 1; i <= 5; i++) {
                assertThat(loader.ask("get p:" + i)).isEqualTo("$-1");
            }

            beginWait(reader, "get p:1", loader);
            loader.ask("set p:1 v");
            assertThat(reader.reply()).isEqualTo("v");

            beginWait(memcached, "get p:2", loader);
            loader.ask("set p:2 v");
            assertThat(memcached.reply() + memcached.reply() + memcached.reply())
                    .isEqualTo("VALUE p:2 0 1vEND");

            beginWait(multiplexed, "get p:3", loader);
            assertThat(multiplexed.ask("set p:3 v")).isEqualTo("$-1");
            assertThat(multiplexed.reply()).isEqualTo("+OK");

            reader.send("ping\r\nget p:4\r\n");
            assertThat(reader.reply() + reader.reply()).isEqualTo("+PONG$-1");
            assertThat(memcached.ask("get p:5 p:4")).isEqualTo("END");

            beginWait(memcached, "get p:5", loader);
            assertThat(memcached.ask("mn")).isEqualTo("END");
            assertThat(memcached.reply()).isEqualTo("MN");

            beginWait(reader, "get p:4", loader);
            clock.advance(1_000);
            assertThat(reader.reply()).isEqualTo("$-1");
        }
    }
}
