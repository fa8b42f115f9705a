package dev.torc.spring.versions;

import static org.assertj.core.api.Assertions.assertThat;

import com.jayway.jsonpath.JsonPath;
import dev.torc.spring.TorcProperties;
import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URL;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.DynamicPropertyRegistrar;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** An application that names its production server in every possible way reaches only the test's server. */
@Tag("large")
@SpringBootTest(
        properties = {
            "spring.data.redis.cluster.nodes[0]=${production}",
            "spring.data.redis.ssl.enabled=true",
            "torc.nextRegions[0][0]=redis://${production}",
            "spring.data.redis.timeout=17s",
            "spring.main.banner-mode=off",
            "spring.main.lazy-initialization=true"
        })
@ContextConfiguration(classes = WithTorcTest.Application.class, initializers = WithTorcTest.Sources.class)
@WithTorc
@DirtiesContext
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WithTorcTest {
    /** Any other property that this Spring Boot version declares must be hidden, so a new one needs a decision. */
    private static final String HARMLESS = "spring\\.data\\.redis\\.(client-name|client-type|(connect-)?timeout"
            + "|(repositories|listener|jedis\\.pool|lettuce\\.(pool|cluster))\\..*|lettuce\\.shutdown-timeout)";

    private static final AtomicInteger PRODUCTION_CONNECTIONS = new AtomicInteger();
    private static final Map<String, Object> DECLARED = new HashMap<>();
    private static ServerSocket production;
    private static TestServer firstServer;

    @Autowired
    private TestServer server;

    @Autowired
    private StringRedisTemplate redis;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        DynamicPropertyRegistrar lateProperties() {
            return registry -> registry.add("spring.data.redis.url", () -> "rediss://ann:secret@${production}/2");
        }
    }

    static class Sources implements ApplicationContextInitializer<ConfigurableApplicationContext> {
        @Override
        public void initialize(ConfigurableApplicationContext context) {
            MutablePropertySources sources = context.getEnvironment().getPropertySources();
            sources.addLast(new MapPropertySource("declared", DECLARED));
            sources.addFirst(new SystemEnvironmentPropertySource(
                    "systemEnvironment",
                    Map.of(
                            "PRODUCTION", "127.0.0.1:" + production.getLocalPort(),
                            "SPRING_DATA_REDIS_SENTINEL_NODES_0_", "${production}",
                            "SPRING_DATA_REDIS_CLIENTNAME", "shop",
                            "TORC_URIS_0", "redis://${production}",
                            "TORC_NEXT_REGIONS_0", "redis://${production}")));
            sources.addFirst(new PropertySource<>("not enumerable") {
                @Override
                public Object getProperty(String name) {
                    return DECLARED.get(name);
                }
            });
        }
    }

    @DynamicPropertySource
    static void dynamicProperties(DynamicPropertyRegistry registry) {
        registry.add("spring.data.redis.database", () -> 5);
        registry.add("shop.name", () -> "corner");
    }

    @BeforeAll
    static void startProduction() throws IOException {
        production = new ServerSocket(0, 50, InetAddress.getByName("127.0.0.1"));
        new Thread(WithTorcTest::countConnections).start();
        ClassLoader loader = WithTorcTest.class.getClassLoader();
        for (URL metadata : Collections.list(loader.getResources("META-INF/spring-configuration-metadata.json"))) {
            try (InputStream json = metadata.openStream()) {
                JsonPath.<List<String>>read(json, "$.properties[*].name").stream()
                        .filter(name -> name.startsWith("spring.data.redis.") && !name.matches(HARMLESS))
                        .forEach(name -> DECLARED.put(name, "${production}"));
            }
        }
    }

    private static void countConnections() {
        try {
            while (true) {
                production.accept().close();
                PRODUCTION_CONNECTIONS.incrementAndGet();
            }
        } catch (IOException e) {
            if (!production.isClosed()) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @AfterAll
    static void productionWasNeverContacted() throws IOException {
        production.close();
        assertThat(PRODUCTION_CONNECTIONS).hasValue(0);
    }

    @Test
    @Order(1)
    void noConnectionPropertySurvives(
            @Autowired Environment environment,
            @Autowired LettuceConnectionFactory connections,
            @Autowired TorcProperties torc) {
        assertThat(DECLARED.keySet())
                .contains("spring.data.redis.sentinel.master", "spring.data.redis.ssl.bundle")
                .noneMatch(name -> environment.getProperty(name, "").contains(":" + production.getLocalPort()));
        assertThat(environment.getProperty("spring.data.redis.password")).isEmpty();
        assertThat(connections.getPort()).isEqualTo(server.port());
        assertThat(connections.getDatabase()).isZero();
        assertThat(torc.getUris()).containsExactly(server.uri());
        assertThat(torc.getNextRegions()).isEmpty();

        assertThat(connections.getTimeout()).isEqualTo(17_000);
        assertThat(connections.getClientName()).isEqualTo("shop");
        assertThat(environment.getProperty("shop.name")).isEqualTo("corner");

        assertThat(redis.opsForValue().increment("visits")).isOne();
        firstServer = server;
    }

    @Test
    @Order(2)
    void theNextTestGetsTheSameServerEmptied() {
        assertThat(server).isSameAs(firstServer);
        assertThat(redis.opsForValue().increment("visits")).isOne();
        try (RedisConnection connection = redis.getRequiredConnectionFactory().getConnection()) {
            connection.serverCommands().setConfig("maxmemory", "1");
        }
    }

    @Test
    @Order(3)
    void aReconfiguredServerIsReplaced() {
        assertThat(server).isNotSameAs(firstServer);
        assertThat(redis.opsForValue().increment("visits")).isOne();
    }
}
