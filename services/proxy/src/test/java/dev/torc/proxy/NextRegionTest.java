package dev.torc.proxy;

import static dev.torc.proxy.TestProxy.asking;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.RegionChoice;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class NextRegionTest {
    @Test
    void aReadWaitsForTheFirstRegionThatAnswers(@TempDir Path one, @TempDir Path other) throws IOException {
        try (RedisServer home = RedisServer.start(one, "--save", "");
                RedisServer far = RedisServer.start(other, "--save", "");
                ProxyServer proxy = TestProxy.start(
                        TestProxy.settings(64 << 20, Tenants.open(), 0),
                        listener -> new RegionChoice(
                                List.of(asking(home.port()), asking(FreePort.find()), asking(far.port())),
                                new NodeLogin(null, null, null),
                                1_000,
                                listener));
                TestClient client = new TestClient(proxy.port())) {
            home.command("SET", "where", "home");
            home.command("SAVE");
            far.command("SET", "where", "far");
            assertThat(client.say("GET where")).contains("home");

            assertThatThrownBy(() -> home.command("SHUTDOWN")).isInstanceOf(IllegalStateException.class);
            assertThat(client.say("GET where")).contains("far");

            try (RedisServer _ = home.restart()) {
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> client.say("GET where").contains("home"));
            }
        }
    }
}
