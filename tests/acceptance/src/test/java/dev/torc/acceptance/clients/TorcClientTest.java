package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.client.Cache;
import dev.torc.client.Torc;
import dev.torc.peers.Large;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The Java client in a cluster. Its other tests are in its module. */
@Large
class TorcClientTest {
    @Test
    void aCacheLiesOnAllShards() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Torc torc = Torc.builder("redis://127.0.0.1:" + nodes.port(0))
                        .timeout(Duration.ofSeconds(60))
                        .connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).nearCache(1_000).build(key -> "loaded");
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < 100; i++) {
                values.put("k" + i, "v" + i);
            }
            cache.putAll(values);
            assertThat(nodes.keys(0)).isPositive().isLessThan(100);
            assertThat(cache.getAll(values.keySet())).isEqualTo(values);
            assertThat(cache.keys()).containsExactlyInAnyOrderElementsOf(values.keySet());

            Cache<String, String> fromReplicas =
                    torc.cache("c", String.class).readFromReplicas().build();
            await("the replica is read")
                    .until(() ->
                            fromReplicas.getAllPresent(values.keySet()).equals(values) && nodes.hasRun(2, "mfetch"));

            nodes.primaries(1, 1); // the first server's keys are gone with it
            await().until(() -> cache.get("k1") != null && cache.get("k2") != null && cache.get("k3") != null);
            cache.put("k1", "new");
            assertThat(cache.get("k1")).isEqualTo("new");

            cache.invalidateAll();
            assertThat(cache.getAllPresent(values.keySet())).isEmpty();
        }
    }

    @Test
    void aLoadingBulkReadTriesTheReplicasAndLoadsWhatTheyLack() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Torc torc = Torc.builder("redis://127.0.0.1:" + nodes.port(0))
                        .timeout(Duration.ofSeconds(60))
                        .connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).readFromReplicas().build(key -> "value of " + key);
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < 20; i++) {
                values.put("k" + i, "value of k" + i);
            }

            assertThat(cache.getAll(values.keySet())).isEqualTo(values);
            await("the replica is read")
                    .until(() -> cache.getAll(values.keySet()).equals(values) && nodes.hasRun(2, "mfetch"));
            assertThat(cache.statistics().loads()).isEqualTo(20);
        }
    }

    @Test
    void manyKeysTakeOneCommandAShardAndFollowTheirSlots() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes();
                Torc torc = Torc.builder("redis://127.0.0.1:" + nodes.port(0))
                        .timeout(Duration.ofSeconds(60))
                        .connect()) {
            Cache<String, String> cache = torc.cache("c", String.class).build(key -> "loaded");
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < 100; i++) {
                values.put("k" + i, "v" + i);
            }
            cache.putAll(values);
            assertThat(cache.getAll(values.keySet())).isEqualTo(values);
            assertThat(nodes.hasRun(0, "fetch") || nodes.hasRun(1, "fetch")).isFalse();
            assertThat(cache.removeAll(values.keySet())).isEqualTo(100);

            nodes.giveAllSlotsTo(1);
            cache.putAll(values);
            await().until(() -> {
                long before = nodes.moved();
                assertThat(cache.getAll(values.keySet())).isEqualTo(values);
                return nodes.moved() == before;
            });

            nodes.primaries(0, 1); // the client still sends all keys to the second server, which has lost half of them
            assertThat(cache.getAll(values.keySet())).hasSize(100);
            assertThat(cache.statistics().loads()).isPositive().isEqualTo(nodes.keys(0));
            assertThat(cache.statistics().failures()).isZero();
        }
    }
}
