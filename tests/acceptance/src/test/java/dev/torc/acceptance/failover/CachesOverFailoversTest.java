package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.client.Cache;
import dev.torc.client.Torc;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What caches rely on, in a cluster of two shards, one of which loses its primary's process. */
@Nightly
class CachesOverFailoversTest {
    private static final int KEYS = 4;

    @TempDir
    private Path home;

    /** Names of keys that a node serves. */
    private static List<String> keysOf(RespConnection node) {
        List<String> keys = new ArrayList<>();
        for (int i = 0; keys.size() < KEYS; i++) {
            if (!node.call("SET", "key" + i, "1").isError()) {
                keys.add("key" + i);
            }
        }
        return keys;
    }

    /** The names that have changed since a position, without those of copies; an error if the node cannot say. */
    private static String missed(TestCluster cluster, int node, String position) throws Exception {
        try (RespConnection connection = cluster.connect(node)) {
            RespReply reply = connection.call("CLIENT", "MISSED", position);
            return reply.isError()
                    ? reply.text()
                    : String.join(
                            " ",
                            reply.items().get(1).items().stream()
                                    .map(RespReply::text)
                                    .filter(name -> !name.contains("hot:"))
                                    .sorted()
                                    .toList());
        }
    }

    /** Reads values of one shard until they come from memory. */
    private static List<String> keep(Cache<String, String> cache, RespConnection primary) {
        List<String> kept = new ArrayList<>();
        for (int i = 0; kept.size() < 20; i++) {
            String key = Integer.toString(i);
            if (!primary.call("SET", cache.name() + ":" + key, "v").isError()) {
                kept.add(key);
            }
        }
        TestCluster.await("the values are in memory").until(() -> {
            long before = cache.statistics().nearHits();
            kept.forEach(cache::getIfPresent);
            return cache.statistics().nearHits() == before + kept.size();
        });
        return kept;
    }

    @Test
    void invalidationsReachTheNextPrimaryAndNearCachesKeepWhatHasNotChanged() throws Exception {
        try (TestCluster cluster = new TestCluster(home, new TestCluster.Shape(1, 2, 1, false, false));
                Torc torc = Torc.builder(
                                "redis://127.0.0.1:" + cluster.clientPorts().getFirst())
                        .timeout(Duration.ofSeconds(5))
                        .connect()) {
            Cache<String, String> cache =
                    torc.cache("near", String.class).nearCache(100).build();
            List<String> kept;
            int old = cluster.members(0).getFirst();
            int next = cluster.members(0).get(1);
            int other = cluster.members(1).getFirst();
            List<String> keys;
            String position;
            try (RespConnection primary = cluster.connect(old)) {
                keys = keysOf(primary);
                kept = keep(cache, primary);
                position = primary.expect("CLIENT", "POSITION").text();
                assertThat(primary.expect("TORC", "SPREAD", keys.get(1)).text()).isEqualTo("8");
                primary.expect("SET", keys.get(1), "2");
                assertThat(primary.expect("WAIT", "1", "60000").text()).isEqualTo("1");
            }
            assertThat(missed(cluster, next, position)).startsWith("ERR this server does not act as primary");

            // What came since the last heartbeats may be lost with the primary, and is given up.
            TestCluster.await("heartbeats").pollDelay(Duration.ofMillis(3_500)).until(() -> true);
            cluster.node(old).kill();
            try (RespConnection connection = cluster.connect(other)) {
                TestCluster.await("all shards confirm").until(() -> {
                    String reply =
                            connection.call("INVALIDATE", "MATCH", keys.get(2)).text();
                    assertThat(reply).matches("OK|PARTIAL 1 of 2 shards did not confirm it in time.*");
                    return reply.equals("OK");
                });
            }
            TestCluster.await("the key is gone, and so named")
                    .until(() -> missed(cluster, next, position).equals(keys.get(1) + " " + keys.get(2)));

            long nearHits = cache.statistics().nearHits();
            TestCluster.await("the next primary watches").until(() -> {
                cache.getIfPresent(kept.getFirst());
                return cache.statistics().nearHits() > nearHits;
            });
            long hits = cache.statistics().hits();
            kept.forEach(key -> assertThat(cache.getIfPresent(key)).isEqualTo("v"));
            assertThat(cache.statistics().hits()).as("read from the server").isEqualTo(hits);

            try (RespConnection primary = cluster.connect(next);
                    RespConnection connection = cluster.connect(other)) {
                primary.expect("SET", keys.get(1), "3");
                TestCluster.await("the next primary keeps the copies")
                        .until(() -> IntStream.range(0, 8)
                                .mapToObj(i -> "{" + i + "}hot:" + keys.get(1))
                                .anyMatch(copy ->
                                        connection.call("GET", copy).text().equals("3")));
            }

            cluster.startNode(old);
            cluster.awaitComplete();
            assertThat(missed(cluster, old, position)).startsWith("ERR this server does not act as primary");
        }
    }
}
