package dev.torc.spring;

import dev.torc.client.CallObserver;
import dev.torc.client.Torc;
import dev.torc.client.TorcBuilder;
import dev.torc.client.error.TorcException;
import dev.torc.client.value.ValueCodec;
import dev.torc.observability.CacheMeters;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;
import org.springframework.aop.Advisor;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;

/** Connects, and makes Torc the application's {@code CacheManager} unless there is another one. */
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration" // Spring Boot 3
        })
@EnableConfigurationProperties(TorcProperties.class)
public class TorcAutoConfiguration {
    /** The connection. Its calls are observed by a {@link CallObserver}, if the application has one. */
    @Bean(destroyMethod = "close")
    @ConditionalOnMissingBean
    Torc torc(TorcProperties properties, ApplicationContext context, ObjectProvider<CallObserver> observer) {
        Binder binder = Binder.get(context.getEnvironment());
        RedisAddress redis = new RedisAddress(binder);
        TorcBuilder builder = (hasUris(binder)
                        ? Torc.builder(properties.getUris().toArray(String[]::new))
                        : TorcBuilder.of(redis.uris(context)))
                .timeout(properties.getTimeout())
                .connectTimeout(properties.getConnectTimeout());
        if (!hasUris(binder) && !binder.bind("torc.timeout", String.class).isBound()) {
            redis.duration("timeout").ifPresent(builder::timeout);
        }
        if (!hasUris(binder)
                && !binder.bind("torc.connect-timeout", String.class).isBound()) {
            redis.duration("connect-timeout").ifPresent(builder::connectTimeout);
        }
        properties.getNextRegions().forEach(uris -> builder.nextRegion(uris.toArray(String[]::new)));
        observer.ifAvailable(builder::observer);
        return builder.connect();
    }

    static boolean hasUris(Binder binder) {
        return binder.bind("torc.uris", Bindable.listOf(String.class)).isBound();
    }

    /** Lets Spring Boot configure its Redis cache, which {@link RedisCacheTakeover} then takes as a model. */
    @Bean
    @ConditionalOnMissingBean(CacheManager.class)
    @Conditional(UsesRedisCache.class)
    RedisCacheTakeover.Wanted torcRedisCacheTakeover() {
        return new RedisCacheTakeover.Wanted();
    }

    /** Spring's caches. A bean of type {@code ValueCodec<Object>} stores their values, if the application has one. */
    @Bean
    @ConditionalOnMissingBean(CacheManager.class)
    @Conditional(UsesRedisCache.Not.class)
    TorcCacheManager cacheManager(
            Torc torc,
            TorcProperties properties,
            ApplicationContext context,
            ObjectProvider<ValueCodec<Object>> codec) {
        return new TorcCacheManager(torc, properties, classLoaderOf(context), packagesOf(context), codec.getIfUnique());
    }

    static ClassLoader classLoaderOf(ApplicationContext context) {
        ClassLoader classLoader = context.getClassLoader();
        return classLoader == null ? TorcAutoConfiguration.class.getClassLoader() : classLoader;
    }

    static List<String> packagesOf(ApplicationContext context) {
        return AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor torcCachedCalls(BeanFactory beans) {
        return new TagAdvisors(beans).entering();
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor torcCachedBodies() {
        return TagAdvisors.leaving();
    }

    /** Asks for the connection only when a method is called: advisors are made before other beans. */
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor torcInvalidateTags(BeanFactory beans) {
        return new TagAdvisors(beans).invalidating(new TagInvalidation(() -> beans.getBean(Torc.class)));
    }

    /** Meters of each cache as soon as it is opened, where Micrometer is there. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(MeterBinder.class)
    static class Meters {
        @Bean
        MeterBinder torcMeters(ObjectProvider<TorcCacheManager> manager) {
            return registry -> manager.ifAvailable(caches -> caches.onOpen(
                    cache -> new CacheMeters(cache, Tags.of("cache.manager", "cacheManager")).bindTo(registry)));
        }
    }

    /** Has Spring Boot 4 know the caches too, for those who register meters by its {@code CacheMetricsRegistrar}. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({MeterBinder.class, CacheMeterBinderProvider.class})
    static class BootMeters {
        @Bean
        CacheMeterBinderProvider<TorcCache> torcCacheMeters() {
            return (cache, tags) -> new CacheMeters(cache.getNativeCache(), tags);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.torc.enabled", matchIfMissing = true)
    static class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = "torcHealthIndicator")
        HealthIndicator torcHealthIndicator(Torc torc) {
            return () -> {
                try {
                    torc.ping();
                    return Health.up().build();
                } catch (TorcException e) {
                    return Health.down(e).build();
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(org.springframework.boot.actuate.health.HealthIndicator.class)
    @ConditionalOnProperty(name = "management.health.torc.enabled", matchIfMissing = true)
    static class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "torcHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator torcHealthIndicator(Torc torc) {
            return () -> {
                try {
                    torc.ping();
                    return org.springframework.boot.actuate.health.Health.up().build();
                } catch (TorcException e) {
                    return org.springframework.boot.actuate.health.Health.down(e)
                            .build();
                }
            };
        }
    }
}
