package dev.torc.spring;

import java.util.List;
import java.util.Map;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/** Whether the application is set up for Spring's Redis cache, so that other instances may use that. */
final class UsesRedisCache implements Condition {
    private static final String CONFIGURATION = "org.springframework.data.redis.cache.RedisCacheConfiguration";

    private static final List<String> SETTINGS = List.of(
            CONFIGURATION,
            "org.springframework.boot.cache.autoconfigure.RedisCacheManagerBuilderCustomizer",
            "org.springframework.boot.autoconfigure.cache.RedisCacheManagerBuilderCustomizer"); // Spring Boot 3

    static final class Not implements Condition {
        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            return !new UsesRedisCache().matches(context, metadata);
        }
    }

    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        Binder binder = Binder.get(context.getEnvironment());
        TorcProperties.Format layout =
                binder.bind("torc.layout", TorcProperties.Format.class).orElse(null);
        String type = binder.bind("spring.cache.type", String.class).orElseGet(() -> "");
        if (!ClassUtils.isPresent(CONFIGURATION, context.getClassLoader())
                || layout == TorcProperties.Format.TORC
                || !(type.isEmpty() || type.equalsIgnoreCase("redis"))) {
            return false;
        }
        return layout != null
                || !type.isEmpty()
                || !binder.bind("spring.cache.redis", Bindable.mapOf(String.class, String.class))
                        .orElseGet(Map::of)
                        .isEmpty()
                || SETTINGS.stream().anyMatch(name -> hasBean(context, name))
                || (!TorcAutoConfiguration.hasUris(binder) && new RedisAddress(binder).isGiven());
    }

    private static boolean hasBean(ConditionContext context, String type) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        return beans != null
                && ClassUtils.isPresent(type, context.getClassLoader())
                && beans.getBeanNamesForType(ClassUtils.resolveClassName(type, context.getClassLoader()), true, false)
                                .length
                        > 0;
    }
}
