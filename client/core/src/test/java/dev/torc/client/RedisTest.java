package dev.torc.client;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.client.error.ServerException;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import io.lettuce.core.RedisClient;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Large
class RedisTest {
    @Test
    void redisServesWithoutLeasesAndTags(@TempDir Path directory) throws Exception {
        AtomicInteger loads = new AtomicInteger();
        try (RedisServer server = RedisServer.start(directory);
                Torc torc = Torc.builder("redis://127.0.0.1:" + server.port())
                        .timeout(ofSeconds(60))
                        .connect();
                RedisClient others = RedisClient.create("redis://127.0.0.1:" + server.port())) {
            Cache<String, String> cache = torc.cache("c", String.class)
                    .expireAfterWrite(ofMinutes(1))
                    .nearCache(100)
                    .build(key -> "loaded " + loads.incrementAndGet());
            assertThat(cache.get("k")).isEqualTo("loaded 1");
            await().until(() -> {
                cache.get("k");
                return cache.statistics().nearHits() > 0;
            });
            others.connect().sync().set("c:k", "changed");
            await().until(() -> cache.get("k"), "changed"::equals);
            assertThat(cache.getAll(List.of("k", "l"))).hasSize(2);
            assertThat(loads).hasValue(2);
            cache.invalidate("k");
            assertThat(cache.getIfPresent("k")).isNull();
            assertThatThrownBy(cache::invalidateAll).isInstanceOf(ServerException.class);
        }
    }
}
