package dev.torc.spring.versions;

import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.context.annotation.Bean;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.spring.TorcCacheManager;
import dev.torc.testing.TorcExtension;
import java.lang.reflect.Method;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.domain.Page;
import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.core.StringRedisTemplate;

/** An application that has used Spring's Redis cache adds the starter, and changes no property. */
@Tag("large")
class RedisCacheSwitchTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableCaching
    static class Application {}

    private static ConfigurableApplicationContext start(String... properties) {
        Stream<String> usual = Stream.of(
                "spring.main.banner-mode=off",
                "spring.data.redis.host=127.0.0.1",
                "spring.data.redis.port=" + URI.create(TORC.uri()).getPort(),
                "spring.data.redis.timeout=10s",
                "spring.cache.redis.time-to-live=10m");
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(usual.toArray(String[]::new))
                .run(properties);
    }

    @Test
    void instancesWithAndWithoutTheStarterShareEntriesAndEvictions() {
        try (var before = start("--spring.autoconfigure.exclude=dev.torc.spring.TorcAutoConfiguration");
                var after = start()) {
            assertThat(before.getBean(CacheManager.class)).isInstanceOf(RedisCacheManager.class);
            assertThat(after.getBean(CacheManager.class)).isInstanceOf(TorcCacheManager.class);
            Cache old = before.getBean(CacheManager.class).getCache("shop:products");
            Cache torc = after.getBean(CacheManager.class).getCache("shop:products");
            AtomicInteger loads = new AtomicInteger();

            assertThat(torc.get(7, loads::incrementAndGet)).isOne();
            assertThat(old.get(7, Integer.class)).isOne();
            assertThat(after.getBean(StringRedisTemplate.class).getExpire("shop:products::7")).isBetween(500L, 600L);
            old.evictIfPresent(7);
            assertThat(torc.get(7)).isNull();

            old.putIfAbsent(8, "chair");
            assertThat(torc.get(8, String.class)).isEqualTo("chair");
            torc.put(8, null);
            assertThat(old.get(8).get()).isNull();
            torc.evict(8);
            assertThat(old.get(8)).isNull();

            old.putIfAbsent(9, "table");
            torc.clear();
            assertThat(old.get(9)).isNull();
        }
    }

    static class Tenants {
        static final AtomicInteger CURRENT = new AtomicInteger();

        @Bean
        RedisCacheConfiguration prefixes() {
            return RedisCacheConfiguration.defaultCacheConfig().computePrefixWith(name -> CURRENT + ":" + name + "::");
        }

        @Bean
        LettuceConnectionFactory connections() {
            return new LettuceConnectionFactory("127.0.0.1", URI.create(TORC.uri()).getPort());
        }
    }

    @Test
    void beansOfTheApplicationStillApply() {
        try (var context = new SpringApplicationBuilder(Application.class, Tenants.class)
                .web(WebApplicationType.NONE)
                .run("--spring.cache.cache-names=carts", "--torc.timeout=10s", "--torc.defaults.near-cache=10")) {
            CacheManager caches = context.getBean(CacheManager.class);
            assertThat(caches).isInstanceOf(TorcCacheManager.class);
            assertThat(caches.getCacheNames()).containsExactly("carts");
            Cache carts = caches.getCache("carts");

            for (int tenant : List.of(1, 2, 1)) {
                Tenants.CURRENT.set(tenant);
                assertThat(carts.get(7, () -> tenant)).isEqualTo(tenant);
                assertThat(carts.retrieve(7).join()).extracting(found -> ((Cache.ValueWrapper) found).get()).isEqualTo(tenant);
            }
            assertThat(context.getBean(StringRedisTemplate.class).keys("*:carts::7")).hasSize(2);
        }
    }

    @Test
    void pagesAreCachedInBothLayouts() {
        List<Page<String>> pages = List.of(
                new PageImpl<>(List.of("a", "b"), PageRequest.of(1, 2, Sort.by("name").descending()), 9),
                new PageImpl<>(List.of("a")),
                Page.empty());
        for (String layout : List.of("torc", "spring-redis")) {
            try (var context = start("--torc.layout=" + layout)) {
                Cache cache = context.getBean(CacheManager.class).getCache("pages");
                for (Page<String> page : pages) {
                    cache.put(1, page);
                    assertThat(cache.get(1).get()).as(layout).isEqualTo(page);
                }
            }
        }
    }

    @Test
    void healthFollowsTheServer() throws ReflectiveOperationException {
        try (var context = start("--torc.timeout=5s")) {
            assertThat(health(context)).startsWith("UP");
            TORC.server().kill();
            try {
                assertThat(health(context)).startsWith("DOWN");
            } finally {
                TORC.server().restart();
            }
        }
    }

    /** The indicator's interface has moved between the versions of Spring Boot. */
    private static String health(ConfigurableApplicationContext context) throws ReflectiveOperationException {
        Object indicator = context.getBean("torcHealthIndicator");
        Method health = indicator.getClass().getInterfaces()[0].getMethod("health");
        return health.invoke(indicator).toString();
    }
}
