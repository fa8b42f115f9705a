package dev.torc.spring.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import java.util.Arrays;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.AutowireCapableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionBuilder;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.support.PropertySourcesPlaceholderConfigurer;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Properties from outside the environment. These tests only inspect settings, and open no connection. */
@Tag("large")
@SpringBootTest(properties = {"spring.main.banner-mode=off", "spring.main.lazy-initialization=true"})
@WithTorc
@DirtiesContext
class PlaceholderConfigurerTest {
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        static PropertySourcesPlaceholderConfigurer placeholders() {
            String file = """
                    spring.data.redis.cluster.nodes=127.0.0.1:1
                    spring.data.redis.url=redis://127.0.0.1:1
                    spring.data.redis.port=1
                    spring.data.redis.password=production
                    spring.data.redis.client-name=shop
                    """;
            PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
            configurer.setLocation(new ByteArrayResource(file.getBytes(UTF_8)));
            configurer.setLocalOverride(true);
            return configurer;
        }

        /** Defines a bean as XML does. */
        @Bean
        static BeanDefinitionRegistryPostProcessor definitions() {
            return registry -> registry.registerBeanDefinition(
                    "login",
                    BeanDefinitionBuilder.rootBeanDefinition(Login.class)
                            .addConstructorArgValue("${spring.data.redis.port}")
                            .addConstructorArgValue("${spring.data.redis.password}")
                            .getBeanDefinition());
        }
    }

    record Login(int port, String password) {}

    @Test
    void connectionPropertiesInItsFilesAreHidden(
            @Autowired LettuceConnectionFactory connections, @Autowired Login login, @Autowired TestServer server) {
        assertThat(connections.isClusterAware()).isFalse();
        assertThat(connections.getPort()).isEqualTo(server.port());
        assertThat(connections.getClientName()).isEqualTo("shop");
        assertThat(login).isEqualTo(new Login(server.port(), ""));
    }

    @ParameterizedTest
    @CsvSource({
        "spring.data.redis, url",
        "spring.data.redis, host",
        "spring.data.redis, cluster.nodes",
        "spring.data.redis, sentinel.nodes",
        "torc, uris",
        "torc, next-regions[0]"
    })
    void anotherAddressIsRefusedWhateverItsSource(String prefix, String key, @Autowired ApplicationContext context) {
        String name = Arrays.stream(context.getBeanDefinitionNames())
                .filter(bean -> bean.startsWith(prefix + "-"))
                .findFirst()
                .orElseThrow();
        AutowireCapableBeanFactory beans = context.getAutowireCapableBeanFactory();
        Object settings = beans.initializeBean(BeanUtils.instantiateClass(context.getType(name)), name);
        new Binder(new MapConfigurationPropertySource(Map.of(key, "redis://:secret@127.0.0.1:1")))
                .bind("", Bindable.ofInstance(settings));

        assertThatThrownBy(() -> ((AbstractBeanFactory) beans)
                        .getBeanPostProcessors()
                        .forEach(processor -> processor.postProcessAfterInitialization(settings, name)))
                .hasMessageContaining("@WithTorc cannot override " + prefix)
                .hasMessageNotContaining("secret");
    }

    @SpringJUnitConfig(OwnSources.class)
    @WithTorc
    static class WithOwnSources {}

    static class OwnSources {
        @Bean
        static PropertySourcesPlaceholderConfigurer placeholders() {
            MutablePropertySources sources = new MutablePropertySources();
            sources.addFirst(new MapPropertySource("own", Map.of("torc.uris", "redis://127.0.0.1:1")));
            PropertySourcesPlaceholderConfigurer configurer = new PropertySourcesPlaceholderConfigurer();
            configurer.setPropertySources(sources);
            return configurer;
        }
    }

    @Test
    void sourcesThatCannotBeFilteredFailTheContext() {
        assertThatThrownBy(new TestContextManager(WithOwnSources.class).getTestContext()::getApplicationContext)
                .hasStackTraceContaining("@WithTorc cannot override torc.uris");
    }
}
