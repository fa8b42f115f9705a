package dev.torc.client;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import io.lettuce.core.RedisClient;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.sync.RedisCommands;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

@Large
class NearCacheTest {
    private static LocalServer server;
    private static Torc torc;
    private static RedisClient redis;

    /** Another program that knows nothing of this client. */
    private static RedisCommands<String, String> others;

    private Cache<String, String> cache;
    private String name;

    @BeforeAll
    static void start() throws IOException {
        server = new LocalServer();
        // No value gets too old during these tests, so only the server's messages can end one.
        torc = connect(ofHours(1));
        redis = RedisClient.create(server.uri());
        others = redis.connect().sync();
    }

    private static Torc connect(Duration bound) {
        return Torc.builder(server.uri())
                .nearStaleness(bound)
                .timeout(ofMinutes(1))
                .connect();
    }

    @AfterAll
    static void stop() {
        torc.close();
        redis.shutdown();
        server.close();
    }

    @BeforeEach
    void build(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
        cache = torc.cache(name, String.class).nearCache(1_000).build();
    }

    /** Reads until the value comes from memory. */
    private void keep(String key) {
        long before = cache.statistics().nearHits();
        await().until(() -> {
            cache.getIfPresent(key);
            return cache.statistics().nearHits() > before;
        });
    }

    @Test
    void aKeptValueIsForgottenWhenOthersChangeIt() {
        others.set(name + ":k", "old");
        keep("k");
        others.set(name + ":k", "new");
        await().until(() -> cache.getIfPresent("k"), "new"::equals);
    }

    @Test
    void aKeyThatBecomesADocumentIsNeitherKeptNorRead() {
        others.set(name + ":k", "old");
        keep("k");
        String replace = "redis.call('DEL', KEYS[1]) return redis.call('JSON.SET', KEYS[1], '$', '\"new\"')";
        others.eval(replace, ScriptOutputType.STATUS, name + ":k");
        others.rpush(name + ":list", "new");

        await().until(() -> !"old".equals(outcome("k")));
        long hits = cache.statistics().nearHits();
        assertThat(List.of(outcome("k"), outcome("k"))).containsOnly(outcome("list"));
        assertThat(cache.statistics().nearHits()).isEqualTo(hits);
    }

    /** Returns the value that a read gives, or the class of its failure. */
    private String outcome(String key) {
        try {
            return String.valueOf(cache.getIfPresent(key));
        } catch (RuntimeException e) {
            return e.getClass().getName();
        }
    }

    @Test
    void manyValuesAreKeptTogether() {
        cache.put("warm", "up");
        keep("warm"); // from then on the connection is there that tells of changes
        others.set(name + ":a", "1");
        others.set(name + ":b", "2");
        List<String> keys = List.of("a", "b", "none");
        Cache<String, String> loading =
                torc.cache(name, String.class).nearCache(1_000).build(key -> "loaded");
        for (Cache<String, String> one : List.of(cache, loading)) {
            Map<String, String> first = one == loading ? one.getAll(keys) : one.getAllPresent(keys);
            assertThat(first).containsEntry("a", "1").containsEntry("b", "2");
            long hits = one.statistics().nearHits();
            assertThat(one.getAllPresent(List.of("a", "b"))).isEqualTo(Map.of("a", "1", "b", "2"));
            assertThat(one.statistics().nearHits()).isEqualTo(hits + 2);
        }
        others.set(name + ":a", "new");
        await().until(() -> "new".equals(cache.getAllPresent(keys).get("a")));
        await().until(() -> "new".equals(loading.getAll(keys).get("a")));
    }

    @Test
    void ownChangesAreSeenAtOnce() {
        for (int i = 0; i < 200; i++) {
            String value = "value " + i;
            cache.put("k", value);
            assertThat(cache.getIfPresent("k")).isEqualTo(value);
            assertThat(cache.getIfPresent("k")).isEqualTo(value);
        }
        keep("k");
        cache.invalidateAll();
        assertThat(cache.getIfPresent("k")).isNull();

        cache.put("k", "tagged", PutOptions.tagged("t"));
        keep("k");
        cache.invalidateTag("t");
        assertThat(cache.getIfPresent("k")).isNull();
    }

    @Test
    void afterABrokenConnectionOnlyWhatHasChangedIsReadAgain() {
        cache.put("same", "same");
        cache.put("changed", "old");
        keep("same");
        keep("changed");
        cache.put("tagged", "old", PutOptions.tagged("team:7"));
        keep("tagged");
        for (int i = 0; i < 2; i++) {
            cache.invalidateTag("unused"); // ends with a heartbeat; values survive only after two of these
        }

        // Another client invalidates the tag. This one would forget all values if it did so while it reconnects.
        try (Torc other = connect(ofHours(1))) {
            Cache<String, String> same = other.cache(name, String.class).build();
            others.clientKill(io.lettuce.core.KillArgs.Builder.typeNormal().skipme());
            others.set(name + ":changed", "new");
            await().ignoreExceptions().until(() -> {
                same.invalidateTag("team:7"); // its connection may still be broken
                return true;
            });
        }
        await().until(() -> cache.getIfPresent("changed"), "new"::equals);
        await().until(() -> cache.getIfPresent("tagged") == null);

        keep("changed"); // the new connection is in use, so all values of the old one are taken over or dropped
        long hits = cache.statistics().hits();
        assertThat(cache.getIfPresent("same")).isEqualTo("same");
        assertThat(cache.statistics().hits()).as("read from the server").isEqualTo(hits);
    }

    @Test
    void heartbeatsKeepAValueForLongerThanTheBound() {
        Duration bound = ofMillis(900);
        others.set(name + ":k", "v");
        try (Torc beating = connect(bound)) {
            Cache<String, String> near =
                    beating.cache(name, String.class).nearCache(10).build();
            AtomicLong readNanos = new AtomicLong(System.nanoTime());
            await().until(() -> {
                long hits = near.statistics().nearHits();
                long ageNanos = System.nanoTime() - readNanos.get();
                near.getIfPresent("k");
                if (near.statistics().nearHits() > hits) {
                    return ageNanos > bound.toNanos();
                }
                readNanos.set(System.nanoTime());
                return false;
            });
        }
    }

    @Test
    void onlyHotKeysEnterIfSoConfigured() {
        Cache<String, String> hot =
                torc.cache(name, String.class).nearCache(1_000).onlyHotKeys().build(key -> key);
        for (int i = 0; i < 50; i++) {
            hot.get("cold" + i);
        }
        assertThat(hot.statistics().nearSize()).isLessThan(5);
        await().until(() -> {
            hot.get("hot");
            return hot.statistics().nearHits() > 0;
        });
    }

    @Test
    void aKeptValueExpiresWithTheServers() {
        await().until(() -> {
            others.set(name + ":k", "short", SetArgs.Builder.nx().px(1_500)); // it may expire before it is kept
            return "short".equals(cache.getIfPresent("k")) && cache.statistics().nearHits() > 0;
        });
        await().until(() -> cache.getIfPresent("k") == null);
    }
}
