package dev.torc.spring;

import dev.torc.client.Torc;
import dev.torc.client.value.ValueCodec;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.data.redis.cache.RedisCacheManager;

/** Serves the caches that Spring Boot has configured for Redis, with all of their properties and customizers. */
@AutoConfiguration(
        afterName = {
            "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration",
            "org.springframework.boot.autoconfigure.cache.CacheAutoConfiguration" // Spring Boot 3
        })
@ConditionalOnClass(RedisCacheManager.class)
public class RedisCacheTakeover {
    /** Exists unless the application has defined its own cache manager, or wants Torc's layout. */
    record Wanted() {}

    @Bean
    @Primary
    @ConditionalOnBean({Wanted.class, RedisCacheManager.class})
    TorcCacheManager torcCacheManager(
            Torc torc, TorcProperties properties, RedisCacheManager model, ApplicationContext context) {
        ValueCodec<Object> json = TorcCacheManager.json(
                properties, TorcAutoConfiguration.classLoaderOf(context), TorcAutoConfiguration.packagesOf(context));
        return new TorcCacheManager(
                torc, properties, name -> RedisLayout.of(model.getCache(name), json), model.getCacheNames());
    }
}
