package dev.torc.testing;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ConfigurableApplicationContext;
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
        return new Customizer(wanted);
    }

    /** Tests with equal customizers share a context. */
    private record Customizer(WithTorc wanted) implements ContextCustomizer {
        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration unused) {
            if (wanted.shards() == 0) {
                TestServer server = TestServer.start(wanted.value());
                register(context, server, server.uri());
            } else {
                TestCluster cluster = TestCluster.start(wanted.shards(), wanted.replicas());
                register(context, cluster, cluster.uris());
            }
        }

        /** The first disposable bean is destroyed last, after the clients. */
        private void register(ConfigurableApplicationContext context, AutoCloseable torc, String... uris) {
            int[] ports =
                    Arrays.stream(uris).map(URI::create).mapToInt(URI::getPort).toArray();
            ConfigurableListableBeanFactory beans = context.getBeanFactory();
            int option = List.of(wanted.value()).lastIndexOf("--requirepass");
            String password = option < 0 ? "" : wanted.value()[option + 1];
            beans.addBeanPostProcessor(
                    new ConnectionProperties(context.getEnvironment(), wanted.shards() > 0, password, uris));
            beans.registerSingleton(BEAN, torc);
            beans.registerSingleton(BEAN + "Baseline", new Baseline(ports));
            ((DefaultSingletonBeanRegistry) beans).registerDisposableBean(BEAN, torc::close);
        }
    }
}
