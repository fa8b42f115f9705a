package dev.torc.spring.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TorcExtension;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Sinks;

/** An application on one version of Spring Boot: every kind of result is cached, has its tags, and needs no server. */
@Tag("large")
class ApplicationTest {
    private static final Duration SOON = Duration.ofSeconds(30);

    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    private static ConfigurableApplicationContext context;

    @Configuration
    @EnableAutoConfiguration
    @EnableCaching
    @EnableTransactionManagement
    @Import(Shop.class)
    static class Application {
        @Bean
        PlatformTransactionManager transactions() {
            return new NoDatabase();
        }
    }

    private static class NoDatabase extends AbstractPlatformTransactionManager {
        private final ThreadLocal<Boolean> open = ThreadLocal.withInitial(() -> false);

        @Override
        protected Object doGetTransaction() {
            return open;
        }

        @Override
        protected boolean isExistingTransaction(Object transaction) {
            return open.get();
        }

        @Override
        protected void doBegin(Object transaction, TransactionDefinition definition) {
            open.set(true);
        }

        @Override
        protected void doCommit(DefaultTransactionStatus status) {}

        @Override
        protected void doRollback(DefaultTransactionStatus status) {}

        @Override
        protected void doSetRollbackOnly(DefaultTransactionStatus status) {}

        @Override
        protected void doCleanupAfterCompletion(Object transaction) {
            open.remove();
        }
    }

    @BeforeAll
    static void start() {
        context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .run("--torc.uris=" + TORC.uri(), "--torc.timeout=10s", "--spring.main.banner-mode=off");
    }

    @AfterAll
    static void stop() {
        context.close();
    }

    @BeforeEach
    void countAnew() {
        Shop.CALLS.set(0);
    }

    /** A way to call a cached method, which waits for its result. */
    record Kind(String name, BiFunction<Shop, Integer, Object> call) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Kind> kinds() {
        return Stream.of(
                new Kind("plain", Shop::plain),
                new Kind("sync", Shop::once),
                new Kind("two names", Shop::twoNames),
                new Kind("null", (shop, id) -> Optional.ofNullable(shop.nothing(id))),
                new Kind("Optional", Shop::optional),
                new Kind("future", (shop, id) -> shop.future(id).join()),
                new Kind("sync future", (shop, id) -> shop.futureOnce(id).join()),
                new Kind("Mono", (shop, id) -> shop.mono(id).block(SOON)),
                new Kind("Flux", (shop, id) -> shop.flux(id).collectList().block(SOON)));
    }

    private static Shop shop() {
        return context.getBean(Shop.class);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void resultsAreCachedUntilTheirTagIsInvalidated(Kind kind) {
        Object first = kind.call.apply(shop(), 1);
        assertThat(kind.call.apply(shop(), 1)).isEqualTo(first);
        assertThat(Shop.CALLS).as(SpringBootVersion.getVersion()).hasValue(1);

        shop().save(1);

        assertThat(kind.call.apply(shop(), 1)).isEqualTo(first);
        assertThat(Shop.CALLS).hasValue(2);
    }

    @Test
    void everyMethodRunsWithoutAServer() {
        TORC.server().kill();
        try {
            kinds().forEach(kind ->
                    assertThat(kind.call.apply(shop(), 5)).as(kind.name).isNotNull());
            assertThat(Shop.CALLS).hasValue((int) kinds().count());
        } finally {
            TORC.server().restart();
            awaitCaching();
        }
    }

    /** The client looks again and again for a server that was away, with pauses in between. */
    private static void awaitCaching() {
        long endNanos = System.nanoTime() + SOON.toNanos();
        do {
            LockSupport.parkNanos(50_000_000);
            Shop.CALLS.set(0);
            shop().plain(6);
            shop().plain(6);
        } while (Shop.CALLS.get() > 1 && System.nanoTime() < endNanos);
    }

    @Test
    void tagsAreInvalidatedAfterTheOutermostCommit() {
        shop().plain(1);
        new TransactionTemplate(context.getBean(PlatformTransactionManager.class)).executeWithoutResult(status -> {
            shop().saveInTransaction(1);
            shop().plain(1);
            assertThat(Shop.CALLS).as("still cached before the commit").hasValue(1);
        });

        shop().plain(1);
        assertThat(Shop.CALLS).hasValue(2);
    }

    @Test
    void tagsAreInvalidatedWhenTheWorkIsDone() {
        shop().plain(1);
        Sinks.One<Integer> work = Sinks.one();
        CompletableFuture<Integer> saved = shop().saveLater(1, work.asMono()).toFuture();
        shop().plain(1);
        assertThat(Shop.CALLS).as("still cached while the work goes on").hasValue(1);
        work.tryEmitValue(7);
        assertThat(saved.join()).isEqualTo(1);
        shop().plain(1);
        assertThat(Shop.CALLS).hasValue(2);

        CompletableFuture<Integer> more = new CompletableFuture<>();
        saved = shop().saveInFuture(1, more);
        shop().plain(1);
        assertThat(Shop.CALLS).hasValue(2);
        more.complete(7);
        saved.join();
        shop().plain(1);
        assertThat(Shop.CALLS).hasValue(3);
    }

    @Test
    void cachesHaveMetersAsSoonAsTheyAreUsed() {
        shop().mono(3).block(SOON);

        assertThat(context.getBean(MeterRegistry.class)
                        .get("cache.gets")
                        .tag("cache", "mono")
                        .tag("result", "miss")
                        .functionCounter()
                        .count())
                .isPositive();
    }
}
