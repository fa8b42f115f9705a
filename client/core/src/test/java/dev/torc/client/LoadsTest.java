package dev.torc.client;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;

@Large
@Timeout(120)
class LoadsTest {
    private static LocalServer server;

    /** Two clients stand for two processes: they share nothing but the server. */
    private static Torc one;

    private static Torc other;

    private final AtomicInteger loads = new AtomicInteger();
    private String name;

    @BeforeAll
    static void start() throws IOException {
        server = new LocalServer();
        one = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect();
        other = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect();
        // On a busy machine the first connections take their time.
        for (Torc torc : List.of(one, other)) {
            Cache<String, String> cache = torc.cache("connected", String.class).build();
            await().atMost(ofSeconds(60)).ignoreExceptions().until(() -> {
                cache.put("k", "v");
                return true;
            });
        }
    }

    @AfterAll
    static void stop() {
        one.close();
        other.close();
        server.close();
    }

    @BeforeEach
    void nameCache(TestInfo test) {
        name = test.getTestMethod().orElseThrow().getName();
    }

    @Test
    void ofAllThreadsAndProcessesOneLoads() throws Exception {
        Loader<String, String> slow = key -> {
            Thread.sleep(200);
            return "value " + loads.incrementAndGet();
        };
        List<Cache<String, String>> caches = List.of(
                one.cache(name, String.class).build(slow),
                other.cache(name, String.class).build(slow));
        List<Future<String>> values = new ArrayList<>();
        ExecutorService threads = Executors.newFixedThreadPool(20);
        try {
            for (int i = 0; i < 20; i++) {
                Cache<String, String> cache = caches.get(i % 2);
                values.add(threads.submit(() -> cache.get("k")));
            }
            for (Future<String> value : values) {
                assertThat(value.get()).isEqualTo("value 1");
            }
        } finally {
            threads.shutdownNow();
        }
        assertThat(loads).hasValue(1);
    }

    @Test
    void aLoadThatBeganBeforeAnInvalidationStoresNothing() throws Exception {
        CountDownLatch loading = new CountDownLatch(1);
        CountDownLatch invalidated = new CountDownLatch(1);
        Cache<String, String> cache = one.cache(name, String.class).build(key -> {
            if (loads.incrementAndGet() > 1) {
                return "new";
            }
            loading.countDown();
            invalidated.await();
            return "old";
        });
        ExecutorService threads = Executors.newSingleThreadExecutor();
        try {
            Future<String> first = threads.submit(() -> cache.get("k"));
            loading.await();
            other.cache(name, String.class).build().invalidate("k");
            invalidated.countDown();
            assertThat(first.get()).isEqualTo("old");
        } finally {
            threads.shutdownNow();
        }
        assertThat(cache.get("k")).isEqualTo("new");
    }

    @Test
    void anOldValueIsUsedWhileANewOneIsLoaded() {
        Cache<String, String> cache = one.cache(name, String.class)
                .expireAfterWrite(ofMinutes(1))
                .refreshAfterWrite(ofMillis(50))
                .nearCache(100)
                .build(key -> "value " + loads.incrementAndGet());
        assertThat(cache.get("k")).isEqualTo("value 1");
        await().until(() -> cache.get("k"), "value 2"::equals);
        await().until(() -> cache.get("k"), "value 3"::equals);
        assertThat(cache.statistics().misses()).isEqualTo(1);
    }

    @Test
    void anExpiredValueHelpsWhileTheLoaderFails() throws IOException {
        Cache<String, String> cache = one.cache(name, String.class)
                .expireAfterWrite(ofMillis(50))
                .staleWhileFailing(ofMinutes(10))
                .build(key -> {
                    if (loads.incrementAndGet() > 1) {
                        throw new IllegalStateException("no database");
                    }
                    return "old";
                });
        cache.get("k");
        await().until(() -> cache.get("k").equals("old") && cache.statistics().staleHits() > 0);
        for (int i = 0; i < 100; i++) {
            assertThat(cache.get("k")).isEqualTo("old");
        }
        assertThat(loads).as("the database is spared while it fails").hasValueLessThan(50);

        try (RespConnection direct = new RespConnection("127.0.0.1", server.port, 60_000)) {
            assertThat(Long.parseLong(direct.expect("PTTL", name + ":k").text()))
                    .isBetween(400_000L, 600_000L);
            direct.expect("PEXPIREAT", name + ":k", "1"); // as if the ten minutes were over
        }
        assertThatThrownBy(() -> cache.get("k")).hasMessage("no database");
    }

    @Test
    void itIsRememberedThatThereIsNoValue() {
        Cache<String, String> forgetful = one.cache(name, String.class).build(key -> {
            loads.incrementAndGet();
            return null;
        });
        assertThat(forgetful.get("k")).isNull();
        assertThat(forgetful.get("k")).isNull();
        assertThat(loads).hasValue(2);

        Cache<String, String> cache = one.cache(name, String.class)
                .cacheNulls(ofMinutes(1))
                .build(key -> {
                    loads.incrementAndGet();
                    return null;
                });
        assertThat(cache.get("k")).isNull();
        assertThat(cache.get("k")).isNull();
        assertThat(cache.getAll(List.of("k"))).isEmpty();
        assertThat(cache.find("k").value()).isNull();
        assertThat(loads).hasValue(3);
    }

    @Test
    void missingValuesOfManyKeysAreLoadedAtOnce() {
        List<Set<String>> asked = new ArrayList<>();
        Cache<String, String> cache = one.cache(name, String.class)
                .bulkLoader(keys -> {
                    asked.add(Set.copyOf(keys));
                    Map<String, String> values = new HashMap<>();
                    keys.forEach(key -> values.put(key, "of " + key));
                    values.remove("3");
                    return values;
                })
                .build();
        cache.put("1", "here");
        assertThat(cache.getAll(List.of("1", "2", "3", "4"))).isEqualTo(Map.of("1", "here", "2", "of 2", "4", "of 4"));
        assertThat(cache.getAll(List.of("1", "2", "4"))).hasSize(3);
        assertThat(asked).containsExactly(Set.of("2", "3", "4"));
    }

    @Test
    void aValueIsWrittenToItsSourceFirst() {
        Map<String, String> database = new ConcurrentHashMap<>();
        Cache<String, String> cache = one.cache(name, String.class)
                .writeThrough((key, value) -> {
                    if (value == null) {
                        database.remove(key);
                    } else if (value.equals("bad")) {
                        throw new IllegalArgumentException("bad");
                    } else {
                        database.put(key, value);
                    }
                })
                .build(database::get);
        cache.put("k", "v");
        assertThat(database).containsEntry("k", "v");
        assertThatThrownBy(() -> cache.put("k", "bad")).hasMessage("bad");
        assertThat(cache.get("k")).isEqualTo("v");
        cache.invalidate("k");
        assertThat(database).isEmpty();
        assertThatThrownBy(() -> cache.putIfAbsent("k", "v")).isInstanceOf(UnsupportedOperationException.class);
        assertThat(cache.getIfPresent("k")).isNull();
    }

    @Test
    void processesOfTwoVersionsDoNotReadEachOthersValues() {
        Cache<String, String> old = one.cache(name, String.class).build(key -> "old");
        Cache<String, String> next = other.cache(name, String.class).version(2).build(key -> "new");
        assertThat(old.get("k")).isEqualTo("old");
        assertThat(next.get("k")).isEqualTo("new");
        assertThat(next.getIfPresent("k")).isEqualTo("new");
        assertThat(old.getIfPresent("k")).isNull();
    }
}
