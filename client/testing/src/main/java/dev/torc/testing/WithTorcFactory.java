package dev.torc.testing;

import java.net.URI;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultSingletonBeanRegistry;
import org.springframework.context.ApplicationContext;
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
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration level) {
            ConfigurableListableBeanFactory beans = context.getBeanFactory();
            ApplicationContext parent = level.getParentApplicationContext();
            if (parent != null && !parent.containsBean(BEAN)) {
                AddressCheck.requireNoSettingsIn(parent);
            }
            MergedContextConfiguration above = level.getParent();
            boolean isShared = above != null && above.getContextCustomizers().contains(this);
            Object torc = parent != null && isShared ? parent.getBean(BEAN) : start(beans);
            List<Resp> servers = torc instanceof TestServer server
                    ? List.of(server.resp())
                    : Arrays.stream(((TestCluster) torc).uris())
                            .map(uri -> new Resp(URI.create(uri).getPort(), ""))
                            .toList();

            ConnectionProperties properties =
                    new ConnectionProperties(context.getEnvironment(), wanted.shards() > 0, servers);
            beans.addBeanPostProcessor(properties);
            beans.addBeanPostProcessor(new AddressCheck(beans, properties));
            beans.registerSingleton(BEAN, torc);
            beans.registerSingleton(BEAN + "Startup", new StartupState(context, servers));
        }

        /** The first disposable bean is destroyed last, after the clients. */
        private AutoCloseable start(ConfigurableListableBeanFactory beans) {
            AutoCloseable torc = wanted.shards() == 0
                    ? TestServer.start(wanted.value())
                    : TestCluster.start(wanted.shards(), wanted.replicas());
            ((DefaultSingletonBeanRegistry) beans).registerDisposableBean(BEAN, torc::close);
            return torc;
        }
    }
}
