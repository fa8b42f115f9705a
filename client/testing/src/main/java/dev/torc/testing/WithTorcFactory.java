package dev.torc.testing;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;
import org.springframework.test.context.TestContextAnnotationUtils;

/** Implements {@link WithTorc}. Spring finds this class through {@code spring.factories}. */
final class WithTorcFactory implements ContextCustomizerFactory {
    private static final String BEAN = "torcUnderTest";

    @Override
    public @Nullable ContextCustomizer createContextCustomizer(
            Class<?> test, List<ContextConfigurationAttributes> attributes) {
        WithTorc wanted = TestContextAnnotationUtils.findMergedAnnotation(test, WithTorc.class);
        if (wanted == null) {
            return null;
        }
        if (wanted.shards() == 0 ? wanted.replicas() != 0 : wanted.value().length > 0) {
            throw new IllegalArgumentException(
                    "@WithTorc takes either a single server's settings, or shards and replicas");
        }
        return new Customizer(List.of(wanted.value()), wanted.shards(), wanted.replicas());
    }

    /** Tests with equal customizers share a context. */
    private record Customizer(List<String> settings, int shards, int replicas) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration unused) {
            if (shards == 0) {
                TestServer server = TestServer.start(settings.toArray(String[]::new));
                // The URL too, because one in the application's own properties would override host and port.
                register(
                        context,
                        server,
                        Map.of(
                                "torc.uris",
                                server.uri(),
                                "spring.data.redis.url",
                                server.uri(),
                                "spring.data.redis.host",
                                "127.0.0.1",
                                "spring.data.redis.port",
                                server.port()));
            } else {
                TestCluster cluster = TestCluster.start(shards, replicas);
                String uris = String.join(",", cluster.uris());
                register(
                        context,
                        cluster,
                        Map.of("torc.uris", uris, "spring.data.redis.cluster.nodes", uris.replace("redis://", "")));
            }
        }

        /** The first disposable bean is destroyed last, after the clients. */
        private static void register(
                ConfigurableApplicationContext context, AutoCloseable torc, Map<String, Object> properties) {
            context.getEnvironment().getPropertySources().addFirst(new MapPropertySource(BEAN, properties));
            context.getBeanFactory().registerSingleton(BEAN, torc);
            ((DefaultSingletonBeanRegistry) context.getBeanFactory()).registerDisposableBean(BEAN, torc::close);
        }
    }
}
