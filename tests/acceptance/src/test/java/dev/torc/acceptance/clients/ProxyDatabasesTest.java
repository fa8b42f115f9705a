package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.ClusterClient.Request;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.protocol.client.RespValue;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A cluster may have several databases; clients of the proxy can use them. */
@Large
@Timeout(300)
class ProxyDatabasesTest {
    private static final int KEYS = 20;

    @Test
    void clientsUseTheDatabasesThatTheClusterHas() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes("cluster-databases 4");
                ProxyServer proxy = nodes.proxy();
                RespConnection first = new RespConnection("127.0.0.1", proxy.port());
                RespConnection second = new RespConnection("127.0.0.1", proxy.port())) {
            assertThat(first.call("SELECT", "3").text()).isEqualTo("OK");
            for (int i = 0; i < KEYS; i++) {
                assertThat(first.call("SET", "key" + i, "3").text()).isEqualTo("OK");
                assertThat(second.call("SET", "key" + i, "0").text()).isEqualTo("OK");
            }
            toolsSeeTheSameKeys(Cluster.at("redis://127.0.0.1:" + nodes.port(0) + "/3"));
            assertThat(second.call("SELECT", "4").text()).isEqualTo("ERR DB index is out of range");
            assertThat(second.call("GET", "key1").text()).isEqualTo("0");
            assertThat(second.call("SELECT", "3").text()).isEqualTo("OK");
            assertThat(second.call("GET", "key1").text()).isEqualTo("3");
            assertThat(second.call("FLUSHDB").text()).isEqualTo("OK");
            assertThat(first.call("DBSIZE").text()).isEqualTo("0");
            assertThat(first.call("SELECT", "0").text()).isEqualTo("OK");
            assertThat(first.call("DBSIZE").text()).isEqualTo(Integer.toString(KEYS));
        }
    }

    private static void toolsSeeTheSameKeys(Cluster cluster) throws IOException {
        List<Request> reads = new ArrayList<>();
        try (ClusterClient client = new ClusterClient(cluster, Duration.ofMinutes(1))) {
            client.scan(null, 5, keys -> keys.forEach(key -> reads.add(Request.on(key, "GET", key))));
            assertThat(cluster.map().primaries()).hasSizeGreaterThan(1);
            assertThat(client.call(reads))
                    .extracting(RespValue::text)
                    .hasSize(KEYS)
                    .containsOnly("3");
        }
    }

    @Test
    void aClusterWithOneDatabaseSaysSo() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes();
                ProxyServer proxy = nodes.proxy();
                RespConnection client = new RespConnection("127.0.0.1", proxy.port());
                RespConnection node = new RespConnection("127.0.0.1", nodes.port(0))) {
            assertThat(client.call("SELECT", "0").text()).isEqualTo("OK");
            assertThat(client.call("SELECT", "1").wire())
                    .isEqualTo(node.call("SELECT", "1").wire());
        }
    }
}
