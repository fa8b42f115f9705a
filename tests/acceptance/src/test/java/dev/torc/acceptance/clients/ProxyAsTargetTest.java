package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.copy.CopyAgainException;
import dev.torc.copy.Loss;
import dev.torc.copy.Losses;
import dev.torc.copy.TargetMonitor;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.proxy.ProxyServer;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A tool that copies keys through the proxy learns what the servers behind it have lost. */
@Large
@Timeout(300)
class ProxyAsTargetTest {
    private static ClusterClient client(ProxyServer proxy) throws IOException {
        return new ClusterClient(Cluster.at("redis://127.0.0.1:" + proxy.port()), Duration.ofMinutes(1));
    }

    @Test
    void noticesAFailover() throws IOException {
        try (ThreeNodes nodes = new ThreeNodes();
                ProxyServer proxy = nodes.proxy();
                ClusterClient target = client(proxy)) {
            await().until(() -> nodes.follows(2));
            TargetMonitor watch = new TargetMonitor(target);
            watch.check(new Losses());
            nodes.changePlaces();
            nodes.primaries(0, 2);
            assertThatThrownBy(() -> watch.check(new Losses())).isInstanceOf(CopyAgainException.class);
        }
    }

    @Test
    void countsTheEvictionsOfAllShards() throws IOException {
        int keys = 400;
        try (ThreeNodes nodes = new ThreeNodes("maxmemory 4mb", "maxmemory-policy allkeys-lru");
                ProxyServer proxy = nodes.proxy();
                ClusterClient target = client(proxy);
                RespConnection writer = new RespConnection("127.0.0.1", proxy.port())) {
            await().until(() -> nodes.follows(2));
            TargetMonitor watch = new TargetMonitor(target);
            for (int i = 0; i < keys; i++) {
                writer.expect("SET", "key" + i, CachedRecords.noise(50_000, i));
            }
            await().untilAsserted(() -> {
                Losses losses = new Losses();
                watch.check(losses);
                assertThat(losses.count(Loss.EVICTED)).isPositive().isEqualTo(keys - nodes.keys(0) - nodes.keys(1));
            });
            assertThat(writer.call("INFO", "nodes").text().lines()).hasSize(7);
        }
    }
}
