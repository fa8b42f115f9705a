package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.acceptance.TestedTorc;
import dev.torc.peers.Large;
import dev.torc.peers.Programs;
import dev.torc.server.RunningServer;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.pubsub.RedisPubSubAdapter;
import io.lettuce.core.pubsub.StatefulRedisPubSubConnection;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisPubSub;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.csc.Cache;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.csc.CacheFactory;

/** Lettuce and Jedis subscribe, and keep values in caches of their own. */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class PubSubClientsTest {
    private RunningServer server;
    private Jedis other;

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        server = TestedTorc.inThisJvm(directory);
        other = PatientJedis.connect(server.port());
    }

    @AfterEach
    void stop() {
        other.close();
        server.close();
    }

    private RedisClient lettuce() {
        return RedisClient.create(RedisURI.create("127.0.0.1", server.port()));
    }

    @Test
    void lettuceHearsChannelsAndPatterns() {
        List<String> heard = new CopyOnWriteArrayList<>();
        try (RedisClient client = lettuce();
                StatefulRedisPubSubConnection<String, String> connection = client.connectPubSub()) {
            connection.addListener(new RedisPubSubAdapter<>() {
                @Override
                public void message(String channel, String message) {
                    heard.add(channel + " " + message);
                }

                @Override
                public void message(String pattern, String channel, String message) {
                    heard.add(pattern + " " + channel + " " + message);
                }
            });
            connection.sync().subscribe("news");
            connection.sync().psubscribe("n*");
            assertThat(other.publish("news", "one")).isEqualTo(2);
            connection.sync().unsubscribe("news");
            assertThat(other.publish("news", "two")).isEqualTo(1);
            await().untilAsserted(() -> assertThat(heard).containsExactly("news one", "n* news one", "n* news two"));
        }
    }

    @Test
    void jedisHearsChannels() throws Exception {
        List<String> heard = new CopyOnWriteArrayList<>();
        JedisPubSub subscriber = new JedisPubSub() {
            @Override
            public void onMessage(String channel, String message) {
                heard.add(channel + " " + message);
                unsubscribe();
            }
        };
        Thread thread = Thread.startVirtualThread(() -> {
            try (Jedis jedis = PatientJedis.connect(server.port())) {
                jedis.subscribe(subscriber, "news");
            }
        });
        await().until(() -> other.publish("news", "one") == 1);
        thread.join();
        assertThat(heard).containsExactly("news one");
    }

    @Test
    @SuppressWarnings("deprecation") // applications still use this API
    void lettuceKeepsValuesUntilTheyChange() {
        Map<String, String> cache = new ConcurrentHashMap<>();
        other.set("key", "old");
        try (RedisClient client = lettuce();
                StatefulRedisConnection<String, String> connection = client.connect()) {
            CacheFrontend<String, String> frontend =
                    ClientSideCaching.enable(CacheAccessor.forMap(cache), connection, TrackingArgs.Builder.enabled());
            assertThat(frontend.get("key")).isEqualTo("old");
            assertThat(cache).containsEntry("key", "old");
            other.set("key", "new");
            await().until(cache::isEmpty);
            assertThat(frontend.get("key")).isEqualTo("new");
        }
    }

    @Test
    void redisPyKeepsValuesUntilTheyChange() throws IOException, InterruptedException {
        String python = Objects.requireNonNullElse(System.getenv("TORC_REDIS_PY"), "");
        Programs.require(!python.isEmpty(), "TORC_REDIS_PY names no Python with conda-forge's package redis-py");
        String program = """
                import redis, sys, time
                from redis.cache import CacheConfig
                other = redis.Redis("127.0.0.1", int(sys.argv[1]))
                cached = redis.Redis("127.0.0.1", int(sys.argv[1]), protocol=3, cache_config=CacheConfig())
                other.set("key", "old")
                print(*(cached.get("key").decode() for _ in range(3)), other.info("stats")["keyspace_hits"])
                other.set("key", "new")
                end = time.monotonic() + 30
                while cached.get("key") == b"old" and time.monotonic() < end:
                    time.sleep(0.01)
                print(cached.get("key").decode())
                """;
        Process process = new ProcessBuilder(python, "-c", program, Integer.toString(server.port()))
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.lines()).containsExactly("old old old 1", "new");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroy();
        }
    }

    @Test
    void jedisKeepsValuesUntilTheyChange() {
        Cache cache = CacheFactory.getCache(CacheConfig.builder().maxSize(100).build());
        other.set("key", "old");
        try (redis.clients.jedis.RedisClient client = redis.clients.jedis.RedisClient.builder()
                .hostAndPort(new HostAndPort("127.0.0.1", server.port()))
                .clientConfig(
                        PatientJedis.config().protocol(RedisProtocol.RESP3).build())
                .cache(cache)
                .build()) {
            assertThat(client.get("key")).isEqualTo("old");
            assertThat(client.get("key")).isEqualTo("old");
            assertThat(cache.getStats().getHitCount()).isEqualTo(1);
            other.set("key", "new");
            await().until(() -> client.get("key").equals("new"));
            assertThat(cache.getStats().getInvalidationCount()).isEqualTo(1);
        }
    }
}
