package dev.torc.client;

import static java.time.Duration.ofSeconds;
import static java.util.concurrent.CompletableFuture.supplyAsync;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class AsyncCacheTest {
    private static LocalServer server;
    private static Torc torc;

    @BeforeAll
    static void start() throws IOException {
        server = new LocalServer();
        torc = Torc.builder(server.uri()).timeout(ofSeconds(60)).connect();
    }

    @AfterAll
    static void stop() {
        torc.close();
        server.close();
    }

    @Test
    void callsReturnBeforeTheirValueIsLoaded() {
        CountDownLatch loading = new CountDownLatch(1);
        AtomicInteger loads = new AtomicInteger();
        AsyncCache<String, String> cache = torc.cache("slow", String.class)
                .buildAsync((key, executor) -> supplyAsync(
                        () -> {
                            loads.incrementAndGet();
                            awaitIt(loading);
                            return "loaded";
                        },
                        executor));

        List<CompletableFuture<String>> values =
                IntStream.range(0, 1_000).mapToObj(i -> cache.get("k")).toList();

        assertThat(values).noneMatch(CompletableFuture::isDone);
        loading.countDown();
        assertThat(values).allSatisfy(value -> assertThat(value.join()).isEqualTo("loaded"));
        assertThat(loads).hasValue(1);
    }

    private static void awaitIt(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void changesAndReadsAreThoseOfTheCache() {
        AsyncCache<String, String> cache = torc.cache("all", String.class).buildAsync();
        cache.put("a", "1").join();
        cache.putAll(Map.of("b", "2", "c", "3")).join();

        assertThat(cache.getIfPresent("a").join()).isEqualTo("1");
        assertThat(cache.getAllPresent(List.of("a", "b", "x")).join()).isEqualTo(Map.of("a", "1", "b", "2"));
        assertThat(cache.remove("a").join()).isTrue();
        assertThat(cache.synchronous().getIfPresent("a")).isNull();
        cache.invalidateAll().join();
        assertThat(cache.getIfPresent("b").join()).isNull();
    }

    @Test
    void failureOfTheLoaderComesAsItIs() {
        AsyncCache<String, String> cache = torc.cache("failing", String.class).buildAsync();

        assertThatThrownBy(() -> cache.get("k", (key, executor) -> {
                            throw new IllegalArgumentException("no " + key);
                        })
                        .join())
                .hasCauseInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void valuesInMemoryAreThereAtOnce() {
        AsyncCache<String, String> cache =
                torc.cache("near", String.class).nearCache(10).buildAsync();
        cache.put("k", "v").join();

        await().until(() -> {
            CompletableFuture<String> value = cache.getIfPresent("k");
            boolean wasThere = value.isDone();
            return value.join().equals("v") && wasThere;
        });
    }
}
