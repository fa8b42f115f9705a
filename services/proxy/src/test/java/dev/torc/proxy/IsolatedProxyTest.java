package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FakeServer;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.sentinel.DiscoverySettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.IsolationWatch;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedSource;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;

class IsolatedProxyTest {
    private static final String DOWN = "-CLUSTERDOWN The cluster is down\r\n";
    private static final String OK = "+OK\r\n";

    private static Placement cluster(FakeServer first, FakeServer second) {
        return ClusterPlacement.of(List.of(
                new ClusterPlacement.Range(0, 99, NodeAddress.parse("127.0.0.1:" + first.port()), List.of()),
                new ClusterPlacement.Range(100, 16_383, NodeAddress.parse("127.0.0.1:" + second.port()), List.of())));
    }

    @Test
    void neitherOneShardNorAFailoverIsolatesAProxy() throws Exception {
        List<Boolean> told = new ArrayList<>();
        try (FakeServer first = new FakeServer().answer(_ -> DOWN);
                FakeServer second = new FakeServer().answer(_ -> OK);
                IsolationWatch watch = new IsolationWatch(
                        () -> new NodeLogin(null, null, null), () -> cluster(first, second), () -> 12_000, told::add)) {
            checkAt(watch, 0, 20);
            second.answer(_ -> "-BUSY running a script\r\n");
            checkAt(watch, 40, 60);
            second.answer(_ -> DOWN);
            checkAt(watch, 60, 71);
            assertThat(told).isEmpty();

            checkAt(watch, 72, 73);
            assertThat(told).containsExactly(true);

            second.answer(_ -> OK);
            checkAt(watch, 80, 81);
            second.answer(_ -> DOWN);
            checkAt(watch, 82);
            assertThat(told).as("after a change of roles that found no primary").containsExactly(true);

            second.answer(_ -> OK);
            checkAt(watch, 83, 85);
            assertThat(told).containsExactly(true, false);
        }
    }

    private static void checkAt(IsolationWatch watch, int... seconds) throws InterruptedException {
        for (int second : seconds) {
            watch.check(TimeUnit.SECONDS.toNanos(second));
        }
    }

    @Test
    void anIsolatedProxySendsItsClientsAwayUntilAPrimaryWorks() throws Exception {
        try (FakeServer node = new FakeServer()
                        .answer(words ->
                                Collections.disjoint(words, List.of("jobs", "news", "torc:answered")) ? OK : "");
                ProxyServer proxy = start(node, 2_000);
                TestClient subscriber = new TestClient(proxy.port());
                TestClient blocked = new TestClient(proxy.port())) {
            subscriber.queue("SUBSCRIBE", "news");
            subscriber.flush();
            blocked.queue("BLPOP", "jobs", "0");
            blocked.flush();
            await().until(() -> node.seen().stream()
                            .filter(words -> words.contains("news") || words.contains("jobs"))
                            .count()
                    == 2);
            assertThat(health(proxy, "ready")).isEqualTo(200);

            node.answer(words -> words.contains("SCAN") ? DOWN : OK);
            await().until(() -> proxy.clients() == 0);
            assertThat(health(proxy, "ready")).isEqualTo(503);
            assertThat(ping(proxy)).startsWith("-CLUSTERDOWN this proxy");

            node.answer(_ -> OK);
            await().until(() -> health(proxy, "ready") == 200);
            assertThat(ping(proxy)).isEqualTo("+PONG ");
        }
    }

    @Test
    void aMachineStopsClaimingThePrimaryAsSoonAsItsNodeStopsServing() throws Exception {
        try (FakeServer node = new FakeServer().answer(_ -> OK);
                ProxyServer proxy = start(node, 600_000)) {
            assertThat(health(proxy, "primary")).isEqualTo(200);

            node.answer(words -> words.contains("SCAN") ? DOWN : OK);
            await().until(() -> health(proxy, "primary") == 503);
            assertThat(health(proxy, "ready")).isEqualTo(200);

            node.answer(_ -> OK);
            await().until(() -> health(proxy, "primary") == 200);
        }
    }

    /** Starts a proxy on the machine of the only primary. */
    private static ProxyServer start(FakeServer node, int isolationTimeoutMs) throws IOException {
        ClientSettings clients = TestProxy.settings(64 << 20, Tenants.open(), 0).clients();
        DiscoverySettings discovery =
                new DiscoverySettings(0, DiscoverySettings.DEFAULT_NAME, NodeAddress.parse("127.0.0.1:" + node.port()));
        return TestProxy.start(
                new ProxySettings(
                        "127.0.0.1",
                        -1,
                        0,
                        0,
                        -1,
                        2,
                        64 << 20,
                        null,
                        null,
                        clients,
                        null,
                        isolationTimeoutMs,
                        discovery,
                        true,
                        null),
                listener -> new RoutedSource(List.of(cluster(node, node)), List.of(), List.of(), null, listener));
    }

    private static ConditionFactory await() {
        return Awaitility.await().atMost(1, TimeUnit.MINUTES);
    }

    private static String ping(ProxyServer proxy) {
        try (TestClient client = new TestClient(proxy.port())) {
            return client.ask("PING");
        }
    }

    private static int health(ProxyServer proxy, String check) throws IOException {
        URI page = URI.create("http://127.0.0.1:" + proxy.adminPort() + "/health/" + check);
        return ((HttpURLConnection) page.toURL().openConnection(Proxy.NO_PROXY)).getResponseCode();
    }
}
