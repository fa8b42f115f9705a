package dev.torc.client;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import io.lettuce.core.RedisClient;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.StatusOutput;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls for many keys take few commands, and keep the promises of calls for one. */
@Large
@Timeout(120)
class ManyKeysTest {
    private static final List<String> KEYS =
            IntStream.range(0, 1_000).mapToObj(Integer::toString).toList();

    private final List<String> loaded = new CopyOnWriteArrayList<>();
    private LocalServer server;
    private Torc torc;
    private RedisClient lettuce;
    private RedisCommands<String, String> redis;

    @BeforeEach
    void start() throws IOException {
        server = new LocalServer();
        torc = connect(server.uri());
        lettuce = RedisClient.create(server.uri());
        redis = lettuce.connect().sync();
    }

    @AfterEach
    void stop() {
        lettuce.close();
        torc.close();
        server.close();
    }

    private static Torc connect(String uri) {
        return Torc.builder(uri).timeout(ofSeconds(30)).connect();
    }

    private String load(String key) {
        loaded.add(key);
        return "loaded";
    }

    private static Map<String, String> entries(List<String> keys, Function<String, String> value) {
        return keys.stream().collect(Collectors.toMap(key -> key, value));
    }

    /** Returns how often the server has run a command. */
    private long calls(String command) {
        Matcher calls = Pattern.compile("cmdstat_" + command + ":calls=(\\d+)").matcher(redis.info("commandstats"));
        return calls.find() ? Long.parseLong(calls.group(1)) : 0;
    }

    @Test
    void hitsTakeOneCommandAndOnlyMissesAFetch() {
        Cache<String, String> cache = torc.cache("c", String.class).build(this::load);
        cache.putAll(entries(KEYS.subList(2, 1_000), key -> "of " + key));

        assertThat(cache.getAllPresent(KEYS)).isEqualTo(entries(KEYS.subList(2, 1_000), key -> "of " + key));
        Map<String, String> all = cache.getAll(KEYS);

        assertThat(all.keySet()).containsExactlyElementsOf(KEYS);
        assertThat(all).contains(entry("1", "loaded"), entry("999", "of 999"));
        assertThat(loaded).containsExactly("0", "1");
        assertThat(List.of(calls("mfetch"), calls("fetch"))).containsExactly(2L, 2L);
        assertThat(List.of(cache.statistics().hits(), cache.statistics().misses()))
                .containsExactly(2 * 998L, 2 * 2L);
    }

    @Test
    void twoProcessesLoadEachMissingValueOnce() throws InterruptedException {
        try (Torc other = connect(server.uri())) {
            Cache<String, String> one = torc.cache("c", String.class).build(this::load);
            Cache<String, String> two = other.cache("c", String.class).build(this::load);
            List<String> keys = KEYS.subList(0, 100);
            Thread second = new Thread(() -> two.getAll(keys));
            second.start();

            assertThat(one.getAll(keys)).hasSize(100);
            second.join();

            assertThat(loaded).containsExactlyInAnyOrderElementsOf(keys);
        }
    }

    @Test
    void valuesThatAreNoLongerFreshAreUsedAndLoadedAgain() {
        Cache<String, String> cache =
                torc.cache("c", String.class).refreshAfterWrite(ofMillis(1)).build(this::load);
        cache.putAll(Map.of("a", "old", "b", "old"));

        await().until(() -> cache.getAll(List.of("a", "b")), Map.of("a", "loaded", "b", "loaded")::equals);

        assertThat(cache.statistics().misses()).isZero();
    }

    @Test
    void expiredValuesThatAreKeptForFailuresAreNotReturned() {
        Cache<String, String> cache = torc.cache("c", String.class)
                .expireAfterWrite(ofMinutes(10))
                .staleWhileFailing(ofHours(1))
                .build();
        cache.putAll(Map.of("a", "1", "b", "2"));
        redis.expire("c:a", ofMinutes(30));

        assertThat(cache.getAllPresent(List.of("a", "b"))).containsOnlyKeys("b");
    }

    @Test
    void aNearCacheIsFilledByOneCommandAndSeesChanges() {
        Cache<String, String> cache =
                torc.cache("c", String.class).nearCache(2_000).build(this::load);
        cache.putAll(entries(KEYS, key -> "old"));
        await().until(() ->
                cache.getAll(KEYS).size() == 1_000 && cache.statistics().nearHits() >= 1_000);
        assertThat(List.of(calls("fetch"), calls("pttl"))).containsOnly(0L);

        redis.set("c:7", "new");

        await().until(() -> cache.getAll(KEYS).get("7"), "new"::equals);
    }

    @Test
    void valuesBeyondTheSizeOfOneReplyComeToo() {
        Cache<String, String> cache =
                torc.cache("c", String.class).compressAbove(Integer.MAX_VALUE).build(this::load);
        Map<String, String> large = entries(KEYS.subList(0, 10), key -> key.repeat(300_000));
        cache.putAll(large);

        assertThat(large.equals(cache.getAll(large.keySet()))).isTrue();
        assertThat(large.equals(cache.getAllPresent(large.keySet()))).isTrue();
        assertThat(calls("fetch")).isEqualTo(7);
    }

    @Test
    void aUserWhoMayNotRunMfetchIsRefusedOnce() {
        redis.dispatch(
                CommandType.ACL,
                new StatusOutput<>(StringCodec.UTF8),
                new CommandArgs<>(StringCodec.UTF8).addValues("SETUSER ann on nopass ~* +@all -mfetch".split(" ")));
        try (Torc ann = connect(server.uri().replace("//", "//ann:any@"))) {
            Cache<String, String> cache = ann.cache("c", String.class).build(this::load);
            cache.putAll(Map.of("a", "1", "b", "2"));

            assertThat(cache.getAll(List.of("a", "b"))).isEqualTo(Map.of("a", "1", "b", "2"));
            assertThat(cache.getAllPresent(List.of("a", "b"))).hasSize(2);

            assertThat(redis.info("errorstats")).contains("errorstat_NOPERM:count=1\r\n");
            assertThat(cache.statistics().failures()).isZero();
        }
    }

    @Test
    void aServerThatLacksMfetchIsAskedOnce() throws IOException {
        List<String> refused = new CopyOnWriteArrayList<>();
        String info = "torc_version:0.1.0 cluster_enabled:0";
        Function<String, String> replies = command -> {
            if (command.startsWith("MFETCH")) {
                refused.add(command);
                return "-ERR unknown command 'MFETCH'\r\n";
            }
            return command.startsWith("FETCH") ? "*2\r\n$1\r\nv\r\n_\r\n" : "+" + info + "\r\n";
        };
        try (FakeNode older = new FakeNode(replies);
                Torc client = connect("redis://127.0.0.1:" + older.port())) {
            Cache<String, String> cache = client.cache("c", String.class).build(this::load);

            assertThat(cache.getAll(List.of("a", "b"))).isEqualTo(Map.of("a", "v", "b", "v"));
            assertThat(cache.getAll(List.of("a", "b"))).isEqualTo(Map.of("a", "v", "b", "v"));

            assertThat(refused).containsExactly("MFETCH FRESH c:a c:b");
            assertThat(cache.statistics().failures()).isZero();
        }
    }

    @Test
    void manyKeysAreRemovedByOneCommand() {
        Cache<String, String> cache = torc.cache("c", String.class).build();
        cache.putAll(entries(KEYS.subList(0, 600), key -> "v"));

        assertThat(cache.removeAll(KEYS)).isEqualTo(600);

        assertThat(cache.getAllPresent(KEYS)).isEmpty();
        assertThat(calls("del")).isEqualTo(1);
        assertThat(cache.statistics().removals()).isEqualTo(600);
    }

    @Test
    void aLoadIsNotStoredIfItsKeyWasRemovedWithOthers() {
        Cache<String, String> cache = torc.cache("c", String.class).build();

        cache.get("b", key -> {
            cache.invalidateAll(List.of("a", "b", "c"));
            return "outdated";
        });

        assertThat(cache.getIfPresent("b")).isNull();
    }
}
