package dev.torc.acceptance.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.ClusterPipeline;
import redis.clients.jedis.Response;

/** Cluster clients find their way, also after nodes have changed their places. */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class ClusterClientsTest {
    private static final int KEYS = 200;

    private ThreeNodes nodes;

    @BeforeEach
    void start() throws IOException {
        nodes = new ThreeNodes();
    }

    @AfterEach
    void stop() {
        nodes.close();
    }

    private void assertSpread() {
        assertThat(nodes.keys(0)).isPositive();
        assertThat(nodes.keys(1)).isPositive();
        assertThat(nodes.keys(0) + nodes.keys(1)).isEqualTo(KEYS);
    }

    @Test
    void jedisFollowsMovedSlots() {
        try (var jedis = PatientJedis.cluster(nodes.port(2))) {
            for (int i = 0; i < KEYS; i++) {
                jedis.set("k" + i, "v" + i);
            }
            assertSpread();
            assertThat(jedis.mset("{tag}a", "1", "{tag}b", "2")).isEqualTo("OK");
            assertThat(jedis.mget("{tag}a", "{tag}b")).containsExactly("1", "2");
            List<Response<String>> replies = new ArrayList<>();
            try (ClusterPipeline pipeline = jedis.pipelined()) {
                for (int i = 0; i < KEYS; i++) {
                    replies.add(pipeline.get("k" + i));
                }
            }
            for (int i = 0; i < KEYS; i++) {
                assertThat(replies.get(i).get()).isEqualTo("v" + i);
            }

            nodes.primaries(1, 0);
            long before = nodes.moved();
            for (int i = 0; i < KEYS; i++) {
                assertThat(jedis.set("k" + i, "new")).isEqualTo("OK");
            }
            assertThat(nodes.moved()).isGreaterThan(before);
            assertThat(jedis.get("k7")).isEqualTo("new");
        }
    }

    @Test
    void lettuceFollowsMovedSlotsAndReadsFromReplicas() throws Exception {
        RedisClusterClient client = RedisClusterClient.create(
                RedisURI.builder().withHost("127.0.0.1").withPort(nodes.port(0)).build());
        try (StatefulRedisClusterConnection<String, String> connection = client.connect()) {
            List<RedisFuture<String>> sets = new ArrayList<>();
            for (int i = 0; i < KEYS; i++) {
                sets.add(connection.async().set("k" + i, "v" + i));
            }
            for (RedisFuture<String> set : sets) {
                assertThat(set.get(60, TimeUnit.SECONDS)).isEqualTo("OK");
            }
            assertSpread();
            assertThat(connection.sync().mget("k1", "k2", "k3", "k4")).hasSize(4);

            // "a" is in the second half. Lettuce reads only from replicas that say to have something.
            assertThat(connection.sync().set("a", "written")).isEqualTo("OK");
            await().atMost(Duration.ofMinutes(1)).until(() -> nodes.keys(2) == nodes.keys(1));
            client.refreshPartitions();
            assertThat(nodes.hasRun(2, "get")).isFalse();
            connection.setReadFrom(ReadFrom.REPLICA);
            assertThat(connection.sync().get("a")).isEqualTo("written");
            assertThat(nodes.hasRun(2, "get")).isTrue();

            nodes.primaries(1, 0);
            long before = nodes.moved();
            for (int i = 0; i < KEYS; i++) {
                assertThat(connection.sync().set("k" + i, "new")).isEqualTo("OK");
            }
            assertThat(nodes.moved()).isGreaterThan(before);
        } finally {
            client.shutdown(0, 1, TimeUnit.SECONDS);
        }
    }

    @Test
    void redisCliIsContentWithTheClusterAndFollowsIt() throws Exception {
        Programs.require("redis-cli", "redis-tools");
        await().until(() -> nodes.follows(2));
        String first = Integer.toString(nodes.port(0));
        assertThat(run("redis-cli", "--cluster", "check", "127.0.0.1:" + first))
                .contains("[OK] All nodes agree about slots configuration.")
                .contains("[OK] All 16384 slots covered.")
                .contains("1 additional replica(s)")
                .doesNotContain("[ERR]", "[WARNING]");
        assertThat(run("redis-cli", "-c", "-p", first, "set", "a", "1")).isEqualTo("OK\n");
        assertThat(run("redis-cli", "-p", first, "get", "a")).startsWith("MOVED 15495 127.0.0.1:" + nodes.port(1));
        assertThat(run("redis-cli", "-c", "-p", first, "get", "a")).isEqualTo("1\n");
    }

    /** Needs npm and its registry; skipped without them. */
    @Test
    void nodeRedisFollowsMovedSlots(@TempDir Path directory) throws Exception {
        Path packages = NpmFolder.installed().resolve("node_modules");
        Path script = directory.resolve("test.js");
        Files.writeString(script, """
                const { createCluster } = require('redis');
                (async () => {
                  const cluster = createCluster({ rootNodes: [{ url: 'redis://127.0.0.1:' + process.argv[2] }] });
                  cluster.on('error', () => {});
                  await cluster.connect();
                  const keys = Array.from({ length: 200 }, (_, i) => 'k' + i);
                  await Promise.all(keys.map(key => cluster.set(key, 'v')));
                  console.log((await Promise.all(keys.map(key => cluster.get(key)))).filter(v => v === 'v').length);
                  await new Promise(resolve => process.stdin.once('data', resolve));
                  console.log((await Promise.all(keys.map(key => cluster.set(key, 'new')))).filter(v => v === 'OK').length);
                  process.exit(0);
                })();
                """);
        ProcessBuilder builder = new ProcessBuilder("node", script.toString(), Integer.toString(nodes.port(0)));
        builder.environment().put("NODE_PATH", packages.toString());
        Process node = builder.redirectErrorStream(true).start();
        try (var output = node.inputReader(UTF_8);
                var input = node.outputWriter(UTF_8)) {
            assertThat(output.readLine()).isEqualTo("200");
            assertSpread();
            nodes.primaries(1, 0);
            input.write("go on\n");
            input.flush();
            assertThat(output.readLine()).isEqualTo("200");
        } finally {
            node.destroyForcibly();
        }
    }

    private static String run(String... words) throws IOException {
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        return new String(process.getInputStream().readAllBytes(), UTF_8);
    }
}
