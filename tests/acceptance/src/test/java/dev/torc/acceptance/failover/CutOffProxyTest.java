package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.Forwarder;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A proxy that reaches the nodes but not the managers serves all shards or none. */
@Nightly
class CutOffProxyTest {
    private static final int PATIENCE_MS = 3_000;

    @Test
    void itFlushesUntilItHasMissedANewShard(@TempDir Path home) throws IOException {
        try (GrowingCluster cluster = new GrowingCluster(home, 1, 1);
                Forwarder toManager = new Forwarder(firstPort(cluster.managerServers()));
                ProxyServer proxy = proxy(toManager.address());
                RespConnection client = new RespConnection(TestCluster.HOST, proxy.port(), 60_000)) {
            client.expect("SET", "a", "1");
            toManager.pause();
            client.expect("FLUSHALL");
            assertThat(client.expect("KEYS", "*").items()).isEmpty();

            cluster.addShard();
            cluster.awaitMove();
            cluster.awaitBalance();
            client.expect("SET", "a", "1");
            client.expect("SET", "b", "1");

            assertThat(client.call("FLUSHALL").text()).startsWith("ERR not executed: cannot get the topology");
            assertThat(client.call("KEYS", "*").text()).startsWith("ERR not executed: cannot get the topology");
            assertThat(client.expect("EXISTS", "a", "b").text()).isEqualTo("2");
        }
    }

    @Test
    void aNodeThatRefusesClusterInfoConfirmsNothing(@TempDir Path home) throws IOException {
        try (GrowingCluster cluster = new GrowingCluster(home, 1, 0);
                Forwarder toManager = new Forwarder(firstPort(cluster.managerServers()));
                ProxyServer proxy = proxy(toManager.address());
                RespConnection node = new RespConnection(TestCluster.HOST, cluster.port(0), 60_000);
                RespConnection client = new RespConnection(TestCluster.HOST, proxy.port(), 60_000)) {
            client.expect("SET", "a", "1");
            node.expect("ACL", "SETUSER", "default", "-cluster|info");
            toManager.pause();

            assertThat(client.call("FLUSHALL").text()).startsWith("ERR not executed: cannot get the topology");
        }
    }

    private static int firstPort(String servers) {
        return Integer.parseInt(servers.split("[:,]", -1)[1]);
    }

    private static ProxyServer proxy(String manager) throws IOException {
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 10, 0, PATIENCE_MS, -1, new LinkSettings(null, null, false, 30_000, 60_000));
        return new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(CoordinationSettings.open(manager, "torc"), false, null, listener));
    }
}
