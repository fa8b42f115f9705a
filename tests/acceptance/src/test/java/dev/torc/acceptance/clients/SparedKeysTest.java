package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.server.RunningServer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.params.SetParams;

/** Locks and queues beside a cache: eviction takes the cache's keys only. */
@Large
@Timeout(300)
class SparedKeysTest {
    private static final int KEPT = 300;
    private static final int CACHED = 60_000;

    private static void fill(Jedis jedis, String prefix, int keys) {
        try (Pipeline pipeline = jedis.pipelined()) {
            for (int i = 0; i < keys; i++) {
                pipeline.set(
                        prefix + i,
                        CachedRecords.noise(200, i),
                        SetParams.setParams().ex(1_000));
            }
        }
    }

    private static long countKept(Jedis jedis) {
        return jedis.keys("lock:*").size() + (long) jedis.keys("queue:*").size();
    }

    static List<String> policies() {
        return Effort.of(
                List.of("allkeys-tinylfu"),
                List.of("allkeys-tinylfu", "volatile-cache", "allkeys-lru", "allkeys-random", "volatile-ttl"));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void eviction(String policy, @TempDir Path directory) throws Exception {
        try (RunningServer server = TestedTorc.inThisJvm(
                        directory,
                        "maxmemory 5mb",
                        "maxmemory-policy " + policy,
                        "maxmemory-spared-keys lock:* queue:*");
                Jedis jedis = PatientJedis.connect(server.port())) {
            fill(jedis, "lock:", KEPT);
            fill(jedis, "queue:", KEPT);
            fill(jedis, "cache:", CACHED);
            assertThat(countKept(jedis)).isEqualTo(2 * KEPT);
            assertThat(jedis.dbSize()).isBetween(5_000L, (long) CACHED / 2);

            jedis.configSet("maxmemory-spared-keys", "*");
            assertThatThrownBy(() -> {
                        for (int i = 0; i < CACHED; i++) {
                            jedis.set(
                                    "more:" + i,
                                    CachedRecords.noise(200, i),
                                    SetParams.setParams().ex(1_000));
                        }
                    })
                    .isInstanceOf(JedisDataException.class)
                    .hasMessageStartingWith("OOM ");
            assertThat(countKept(jedis)).isEqualTo(2 * KEPT);

            jedis.configSet("maxmemory-spared-keys", "");
            fill(jedis, "cache:", CACHED);
            assertThat(countKept(jedis)).as("no longer spared").isLessThan(2 * KEPT);
        }
    }
}
