package dev.torc.jcache;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import java.util.Map;
import java.util.Set;
import javax.cache.Cache;
import javax.cache.CacheManager;
import javax.cache.Caching;
import javax.cache.configuration.MutableConfiguration;
import javax.cache.expiry.Duration;
import javax.cache.expiry.ModifiedExpiryPolicy;
import org.junit.jupiter.api.Test;

class ManyEntriesTest {
    @Test
    void areStoredAndRemovedWithoutReadingThem() {
        CacheManager manager = Caching.getCachingProvider().getCacheManager();
        Cache<String, Integer> cache = manager.createCache(
                "many",
                new MutableConfiguration<String, Integer>()
                        .setTypes(String.class, Integer.class)
                        .setExpiryPolicyFactory(ModifiedExpiryPolicy.factoryOf(Duration.ONE_HOUR)));
        try (RedisClient client = RedisClient.create(System.getProperty(TorcCachingProvider.URI_PROPERTY))) {
            RedisCommands<String, String> redis = client.connect().sync();
            redis.configResetstat();

            cache.putAll(Map.of("a", 1, "b", 2, "c", 3));
            cache.removeAll(Set.of("a", "b"));

            assertThat(redis.info("stats")).contains("keyspace_hits:0\r\n");
            assertThat(cache.getAll(Set.of("a", "b", "c"))).isEqualTo(Map.of("c", 3));
            assertThat(redis.ttl("many:c")).isBetween(3_000L, 3_600L);
        } finally {
            manager.destroyCache("many");
        }
    }
}
