package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.clients.NpmFolder;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Lettuce and node-redis count up while all nodes of a shard restart, as by {@code torc cluster restart}. */
@Timeout(400)
class MaintenanceNoticesTest {
    private final Set<String> heardByLettuce = ConcurrentHashMap.newKeySet();
    private final Set<String> failuresOfLettuce = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean ends = new AtomicBoolean();

    @Test
    void aRollingRestartIsAnnouncedAndFailsNoCommand(@TempDir Path home, @TempDir Path npm) throws Exception {
        NpmFolder.install(npm);
        Path output = npm.resolve("restart.log");
        try (TestCluster cluster = TestCluster.calm(home, 1, 1);
                RedisClusterClient lettuce = lettuce(cluster);
                StatefulRedisClusterConnection<String, String> connection = lettuce.connect()) {
            connection.addListener((node, message) -> heardByLettuce.add(message.getType()));
            long first = connection.sync().incr("lettuce");
            Thread counter = Thread.ofPlatform().start(() -> count(connection, first));
            Process node = startNodeRedis(cluster, npm, output);
            try {
                TestCluster.await("node-redis counts")
                        .until(() -> Files.readString(output).contains("counting"));

                int primary = cluster.primary();
                restart(cluster, 1 - primary);
                cluster.failOver();
                restart(cluster, primary);

                node.getOutputStream().close();
                assertThat(node.waitFor(60, TimeUnit.SECONDS)).isTrue();
            } finally {
                node.destroyForcibly();
                ends.set(true);
                counter.join();
            }
        }
        assertThat(failuresOfLettuce).isEmpty();
        assertThat(heardByLettuce).contains("FAILING_OVER", "FAILED_OVER");
        assertThat(Files.readAllLines(output)).contains("failures: none", "FAILING_OVER", "FAILED_OVER");
    }

    private static void restart(TestCluster cluster, int node) throws Exception {
        try (RespConnection last = cluster.connect(node)) {
            assertThat(last.call("SHUTDOWN").kind()).isEqualTo(RespReply.CLOSED);
        }
        TestCluster.await("the process ends").until(() -> !cluster.node(node).isRunning());
        cluster.startNode(node);
        cluster.awaitComplete();
    }

    private static RedisClusterClient lettuce(TestCluster cluster) {
        RedisClusterClient client = RedisClusterClient.create(cluster.clientPorts().stream()
                .map(port -> RedisURI.create(TestCluster.HOST, port))
                .toList());
        client.setOptions(ClusterClientOptions.builder()
                .topologyRefreshOptions(ClusterTopologyRefreshOptions.builder()
                        .adaptiveRefreshTriggersTimeout(Duration.ofMillis(100))
                        .build())
                .build());
        return client;
    }

    private void count(StatefulRedisClusterConnection<String, String> connection, long first) {
        long count = first;
        while (!ends.get()) {
            try {
                long next = connection.sync().incr("lettuce");
                if (next != count + 1) {
                    failuresOfLettuce.add(next + " after " + count);
                }
                count = next;
            } catch (RedisException e) {
                failuresOfLettuce.add(e.toString());
            }
            LockSupport.parkNanos(1_000_000);
        }
    }

    private static Process startNodeRedis(TestCluster cluster, Path npm, Path output) throws Exception {
        List<String> line = new ArrayList<>(List.of("node", "restart.js"));
        cluster.clientPorts().forEach(port -> line.add(port.toString()));
        return new ProcessBuilder(line)
                .directory(npm.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }
}
