package dev.torc.client;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicyTest {
    @Large
    @Test
    void allServicesFollowOnePolicyWhichSurvivesTheLossOfItsKey() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect();
                RedisClient redis = RedisClient.create(server.uri())) {
            RedisCommands<String, String> commands = redis.connect().sync();
            Cache<String, String> cache = torc.cache("c", String.class)
                    .expireAfterWrite(ofMinutes(60))
                    .build();

            commands.set("torc-policy:c", "expire=1m near=10");
            await().untilAsserted(() -> {
                cache.put("k", "v");
                assertThat(commands.pttl("c:k")).isBetween(1L, 60_000L);
            });
            commands.del("torc-policy:c");
            await().until(() -> "expire=1m near=10".equals(commands.get("torc-policy:c")));

            torc.setPolicy("c", null);
            await().untilAsserted(() -> {
                cache.put("k", "v");
                assertThat(commands.pttl("c:k")).isGreaterThan(60_000L);
            });
        }
    }

    @Test
    void aPolicyIsText() {
        CachePolicy policy = CachePolicy.parse("expire=10m refresh=500ms near=7");
        assertThat(policy).isEqualTo(new CachePolicy(ofMinutes(10), java.time.Duration.ofMillis(500), 7));
        assertThat(CachePolicy.parse(policy.toString())).isEqualTo(policy);
        assertThat(CachePolicy.parse("")).isEqualTo(new CachePolicy(null, null, null));
        for (String bad : List.of("expire=10", "near=5m", "expire=0s", "ttl=5m", "expire=10m,near=3")) {
            assertThat(CachePolicy.parse(bad)).as(bad).isNull();
        }
    }

    @Test
    void readsOfManyKeysAreRecordedToo() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect()) {
            Cache<String, String> cache =
                    torc.cache("c", String.class).recordKeys().build();
            for (int i = 0; i < 200; i++) {
                cache.getAll(List.of("k"));
            }
            ((TorcClient) torc).usedKeys.forEach(UsedKeys::tell);
            assertThat(cache.mostUsedKeys(2)).containsExactly("k");
        }
    }

    @Test
    void theMostUsedKeysAreLoadedAheadOfTraffic() throws IOException {
        try (LocalServer server = new LocalServer();
                Torc torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect()) {
            UsedKeys used = new UsedKeys(((TorcClient) torc).servers, "c");
            for (int i = 0; i < 20_000; i++) {
                used.count(i % 4 == 0 ? "rare" + i : i % 4 == 1 ? "second" : "first");
            }
            used.tell();
            Cache<String, String> cache = torc.cache("c", String.class).build(key -> {
                if (key.equals("second")) {
                    throw new IOException("no database");
                }
                return "of " + key;
            });
            List<String> keys = cache.mostUsedKeys(2);
            assertThat(keys).containsExactly("first", "second");

            List<Integer> progress = new ArrayList<>();
            assertThat(cache.warm(keys, 1_000, (done, failed, total) -> progress.add(done)))
                    .isEqualTo(1);
            assertThat(progress).containsExactly(1, 2);
            assertThat(cache.getIfPresent("first")).isEqualTo("of first");
        }
    }
}
