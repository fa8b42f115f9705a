package dev.torc.spring.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.context.SpringBootContextLoader;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;

@Tag("large")
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE, properties = "spring.main.banner-mode=off")
@ContextConfiguration(classes = EnvironmentPrefixTest.Application.class, loader = EnvironmentPrefixTest.Loader.class)
@WithTorc
@DirtiesContext
class EnvironmentPrefixTest {
    @Configuration(proxyBeanMethods = false)
    static class Application {}

    static class Loader extends SpringBootContextLoader {
        @Override
        protected SpringApplication getSpringApplication() {
            SpringApplication application = new SpringApplication();
            application.setEnvironmentPrefix("shop");
            return application;
        }

        @Override
        protected ConfigurableEnvironment getEnvironment() {
            return new StandardEnvironment() {
                @Override
                public Map<String, Object> getSystemEnvironment() {
                    return Map.of(
                            "SHOP_SPRING_DATA_REDIS_SENTINEL_MASTER", "production",
                            "SHOP_SPRING_DATA_REDIS_PASSWORD", "production",
                            "SHOP_OWNER", "ann");
                }
            };
        }
    }

    @Test
    void placeholdersForVariablesNameTheTestServer(@Autowired Environment environment, @Autowired TestServer server) {
        assertThat(List.of(
                        "${TORC_URIS}",
                        "redis://${SPRING_DATA_REDIS_HOST}:${SPRING_DATA_REDIS_PORT:6379}",
                        "${SHOP_SPRING_DATA_REDIS_URL}${SHOP_SPRING_DATA_REDIS_PASSWORD}"))
                .map(environment::resolvePlaceholders)
                .containsOnly(server.uri());
    }

    @Test
    void onlyConnectionVariablesAreHidden(@Autowired Environment environment) {
        Binder binder = Binder.get(environment);

        assertThat(binder.bind("spring.data.redis.sentinel.master", String.class).isBound()).isFalse();
        assertThat(binder.bind("owner", String.class).get()).isEqualTo("ann");
    }
}
