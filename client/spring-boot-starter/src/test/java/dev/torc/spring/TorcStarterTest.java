package dev.torc.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.client.KeyCodec;
import dev.torc.client.Torc;
import dev.torc.client.error.LoadException;
import dev.torc.client.error.TorcException;
import dev.torc.client.value.FieldJson;
import dev.torc.peers.Large;
import dev.torc.testing.TorcExtension;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.cache.metrics.CacheMetricsRegistrar;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.test.util.AopTestUtils;

/** An application with the starter and Spring's annotations, twice: what one process caches the other one finds. */
@Large
class TorcStarterTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    record Product(int id, String name, List<String> colours) {}

    static class Shop {
        final AtomicInteger asked = new AtomicInteger();

        @Cacheable("products")
        public @Nullable Product product(int id) {
            asked.incrementAndGet();
            return id < 0 ? null : new Product(id, "chair " + id, List.of("red", "blue"));
        }

        @Cacheable(cacheNames = "slow", sync = true)
        public Product slowProduct(int id) throws InterruptedException {
            asked.incrementAndGet();
            Thread.sleep(200);
            return new Product(id, "slow " + id, List.of());
        }

        @Cacheable(cacheNames = "failing", sync = true)
        public Product failing(int id) {
            throw new IllegalArgumentException("no product " + id);
        }

        @Cacheable("futures")
        public CompletableFuture<Product> later(int id) {
            asked.incrementAndGet();
            return CompletableFuture.supplyAsync(() -> new Product(id, "future", List.of()));
        }

        @Cacheable(cacheNames = "loaded-futures", sync = true)
        public CompletableFuture<Product> laterOnce(int id) {
            asked.incrementAndGet();
            return id < 0
                    ? CompletableFuture.failedFuture(new IllegalArgumentException("no product " + id))
                    : CompletableFuture.supplyAsync(() -> new Product(id, "future", List.of()));
        }

        @Cacheable("pages")
        @CacheTags({"'product:' + #product", "#result.contains('sale') ? 'sale' : null"})
        public String page(int product, String text) {
            asked.incrementAndGet();
            return "<p>" + text;
        }

        @InvalidateTags("'product:' + #id")
        public void save(int id, boolean fails) {
            if (fails) {
                throw new IllegalStateException("not saved");
            }
        }

        @InvalidateTags("'product:' + #product")
        public void misspelt(int id) {}

        @CachePut(cacheNames = "products", key = "#product.id")
        public Product rename(Product product) {
            return product;
        }

        @CacheEvict(cacheNames = "products", allEntries = true)
        public void forgetAll() {}
    }

    /** The specification wants a cause; without one callers would hear nothing. */
    @Test
    void callersHearThatThereAreTooManyLoads() {
        FieldJson json = new FieldJson(getClass().getClassLoader(), List.of());
        try (Torc torc = Torc.connect(TORC.uri())) {
            TorcCache cache = new TorcCache(
                    "few",
                    torc.cache("few", json.values(Object.class))
                            .keys(KeyCodec.of(json.values(Object.class)))
                            .parallelLoads(1)
                            .loadTimeout(Duration.ofMillis(50))
                            .build(),
                    client ->
                            client.cache("few", json.values(Object.class)).keys(KeyCodec.of(json.values(Object.class))),
                    null);
            assertThatThrownBy(() -> cache.get("outer", () -> cache.get("inner", () -> "never")))
                    .hasRootCauseInstanceOf(LoadException.class)
                    .rootCause()
                    .hasMessageContaining("too many loads");
        }
    }

    @Configuration
    @EnableAutoConfiguration
    @EnableCaching
    @Import(Shop.class)
    static class Application {
        @Bean
        MeterRegistry meters() {
            return new SimpleMeterRegistry();
        }
    }

    private ConfigurableApplicationContext one;
    private ConfigurableApplicationContext two;

    @BeforeEach
    void start() {
        one = application("60s");
        two = application("60s");
    }

    private static ConfigurableApplicationContext application(String timeout) {
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run(
                        "--torc.uris=" + TORC.uri(),
                        "--torc.timeout=" + timeout,
                        "--torc.connect-timeout=60s",
                        "--torc.defaults.expire-after-write=10m",
                        "--torc.caches.products.near-cache=100",
                        "--spring.main.banner-mode=off");
    }

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    private static Shop shop(ConfigurableApplicationContext context) {
        return context.getBean(Shop.class);
    }

    @Test
    void whatOneProcessCachesTheOtherFinds() {
        Product product = shop(one).product(7);

        assertThat(shop(two).product(7)).isEqualTo(product);
        assertThat(asked(two)).isZero();
    }

    @Test
    void nullIsRemembered() {
        assertThat(shop(one).product(-1)).isNull();
        assertThat(shop(one).product(-1)).isNull();
        assertThat(shop(two).product(-1)).isNull();
        assertThat(asked(one) + asked(two)).isEqualTo(1);
    }

    @Test
    void syncLoadsOnceOverAllProcesses() throws Exception {
        CountDownLatch go = new CountDownLatch(1);
        ExecutorService callers = Executors.newFixedThreadPool(16);
        try {
            List<Future<Product>> products = IntStream.range(0, 16)
                    .mapToObj(i -> callers.submit(() -> {
                        go.await();
                        return shop(i % 2 == 0 ? one : two).slowProduct(3);
                    }))
                    .toList();
            go.countDown();
            for (Future<Product> product : products) {
                assertThat(product.get(60, TimeUnit.SECONDS).name()).isEqualTo("slow 3");
            }
        } finally {
            callers.shutdownNow();
        }
        assertThat(asked(one) + asked(two)).isEqualTo(1);
    }

    @Test
    void exceptionsOfMethodsComeAsTheyAre() {
        assertThatThrownBy(() -> shop(one).failing(5))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("no product 5");
    }

    @Test
    void futuresAreCached() {
        Product product = shop(one).later(1).join();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> two.getBean(CacheManager.class).getCache("futures").get(1) != null);
        assertThat(shop(two).later(1).join()).isEqualTo(product);
        assertThat(asked(two)).isZero();
        assertThat(shop(one).laterOnce(1).join()).isEqualTo(product);
        assertThat(shop(two).laterOnce(1).join()).isEqualTo(product);
        assertThat(asked(one) + asked(two)).isEqualTo(2);
        assertThatThrownBy(() -> shop(one).laterOnce(-1).join()).hasRootCauseMessage("no product -1");
    }

    @Test
    void cachedMethodsRunWithoutAServerAndChangesAreNotSwallowed() throws Exception {
        one.close();
        one = application("1s"); // a change waits this long for the server
        Product product = shop(one).product(1);
        TORC.server().kill();
        try {
            assertThat(shop(one).product(2).name()).isEqualTo("chair 2");
            assertThat(shop(one).page(1, "text")).isEqualTo("<p>text");
            assertThatThrownBy(() -> shop(one).rename(product)).isInstanceOf(TorcException.class);
        } finally {
            TORC.server().restart();
        }
    }

    @Test
    void tagsRemoveWhatDependsOnThem() {
        shop(one).page(1, "one");
        shop(one).page(2, "two, sale");

        shop(two).save(1, false);

        assertThat(asked(one)).isEqualTo(2);
        shop(one).page(2, "two, sale");
        assertThat(asked(one)).isEqualTo(2);
        shop(one).page(1, "one");
        assertThat(asked(one)).isEqualTo(3);
        two.getBean(Torc.class).invalidateTag("sale");
        shop(one).page(2, "two, sale");
        assertThat(asked(one)).isEqualTo(4);
    }

    @Test
    void tagOfAnUnknownParameterIsAnError() {
        assertThatThrownBy(() -> shop(one).misspelt(1)).hasMessageContainingAll("#product", "[id]");
    }

    @Test
    void methodThatFailsInvalidatesNothing() {
        shop(one).page(1, "one");

        assertThatThrownBy(() -> shop(one).save(1, true)).isInstanceOf(IllegalStateException.class);

        shop(one).page(1, "one");
        assertThat(asked(one)).isEqualTo(1);
    }

    @Test
    void putReplacesAndEvictRemovesAll() {
        shop(one).product(1);
        shop(one).rename(new Product(1, "table", List.of()));
        assertThat(shop(one).product(1).name()).isEqualTo("table");

        shop(one).forgetAll();

        assertThat(shop(one).product(1).name()).isEqualTo("chair 1");
    }

    @Test
    void cachesHaveMeters() {
        shop(one).product(1);
        shop(one).product(1);
        one.getBean(CacheMetricsRegistrar.class)
                .bindCacheToRegistry(one.getBean(CacheManager.class).getCache("products"));

        assertThat(one.getBean(MeterRegistry.class)
                        .get("cache.gets")
                        .tag("result", "hit")
                        .functionCounter()
                        .count())
                .isEqualTo(1);
    }

    private static int asked(ConfigurableApplicationContext context) {
        // The bean is a proxy, whose own field stays at zero.
        return ((Shop) AopTestUtils.getTargetObject(context.getBean(Shop.class))).asked.get();
    }

    @Test
    void putIfAbsentReplacesAValueOfAnotherVersion() {
        one.getBean(Torc.class)
                .cache("versions", String.class)
                .version(7)
                .build()
                .put("1", "old");
        var cache = one.getBean(CacheManager.class).getCache("versions");

        assertThat(cache.putIfAbsent(1, "new")).isNull();

        assertThat(cache.get(1, String.class)).isEqualTo("new");
    }
}
