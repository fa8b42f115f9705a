package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripts that outlast the proxy's default timeouts. Beyond the cluster's node timeout, a replica would take over. */
@Nightly
@Timeout(300)
class ProxyScriptsTest {
    private static final String SCRIPT = """
            local stop = os.clock() + ARGV[1]
            redis.call('SET', KEYS[1], 'script')
            while os.clock() < stop do end
            return 'done'""";

    @ParameterizedTest
    @CsvSource({"1, 6", "0, 20"})
    void aLongScriptIsNoFailure(int replicas, int seconds, @TempDir Path home) throws IOException {
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 100, 0, 10_000, -1, new LinkSettings(null, null, false, 1_000, 5_000));
        try (TestCluster cluster = TestCluster.calm(home, 1, replicas);
                ProxyServer proxy = new ProxyServer(
                        "test",
                        new ProxySettings(
                                TestCluster.HOST,
                                -1,
                                0,
                                0,
                                0,
                                1,
                                64 << 20,
                                null,
                                null,
                                clients,
                                null,
                                -1,
                                DiscoverySettings.NONE,
                                true,
                                null),
                        listener -> new WatchedManagers(
                                CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
                RespConnection author = connect(proxy);
                RespConnection writer = connect(proxy);
                RespConnection subscriber = connect(proxy)) {
            subscriber.expect("SUBSCRIBE", "news");

            StringBuilder request = new StringBuilder();
            RespConnection.encode(List.of("EVAL", SCRIPT, "1", "key", Integer.toString(seconds)), request);
            author.send(request.toString());
            writer.send("SET other value\r\n");
            if (seconds > 6) {
                try (RespConnection late = connect(proxy)) {
                    TestCluster.await("the script runs")
                            .until(() -> late.call("SCRIPT", "KILL").text().startsWith("UNKILLABLE"));
                    assertThat(late.call("GET", "key").text()).startsWith("BUSY");
                }
            }
            assertThat(author.read().text()).isEqualTo("done");
            assertThat(writer.read().text()).isEqualTo("OK");
            assertThat(writer.call("WAIT", Integer.toString(replicas), "0").text())
                    .isEqualTo(Integer.toString(replicas));
            assertThat(writer.call("PUBLISH", "news", "over").text()).isEqualTo("1");
        }
    }

    private static RespConnection connect(ProxyServer proxy) throws IOException {
        return new RespConnection(TestCluster.HOST, proxy.port(), 120_000);
    }
}
