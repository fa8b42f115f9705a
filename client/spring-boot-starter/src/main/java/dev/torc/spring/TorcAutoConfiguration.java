package dev.torc.spring;

import dev.torc.client.CallObserver;
import dev.torc.client.Torc;
import dev.torc.client.TorcBuilder;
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
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cache.CacheManager;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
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
    Torc torc(TorcProperties properties, ObjectProvider<CallObserver> observer) {
        TorcBuilder builder = Torc.builder(properties.getUris().toArray(String[]::new))
                .timeout(properties.getTimeout())
                .connectTimeout(properties.getConnectTimeout());
        properties.getNextRegions().forEach(uris -> builder.nextRegion(uris.toArray(String[]::new)));
        observer.ifAvailable(builder::observer);
        return builder.connect();
    }

    /** Spring's caches. A bean of type {@code ValueCodec<Object>} stores their values, if the application has one. */
    @Bean
    @ConditionalOnMissingBean(CacheManager.class)
    TorcCacheManager cacheManager(
            Torc torc,
            TorcProperties properties,
            ApplicationContext context,
            ObjectProvider<ValueCodec<Object>> codec) {
        ClassLoader classLoader = context.getClassLoader();
        return new TorcCacheManager(
                torc,
                properties,
                classLoader == null ? TorcAutoConfiguration.class.getClassLoader() : classLoader,
                AutoConfigurationPackages.has(context) ? AutoConfigurationPackages.get(context) : List.of(),
                codec.getIfUnique());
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
}
