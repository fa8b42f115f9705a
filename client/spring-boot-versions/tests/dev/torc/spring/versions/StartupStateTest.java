package dev.torc.spring.versions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.RedisConnection;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** Startup ends after the application's last listener, and before {@code @BeforeAll}. */
@Tag("large")
@SpringBootTest(properties = "spring.main.banner-mode=off")
@WithTorc
@DirtiesContext
class StartupStateTest {
    private static LettuceConnectionFactory first;
    private static String sha;

    @Configuration(proxyBeanMethods = false)
    static class Application {
        @Bean
        LettuceConnectionFactory connections(TestServer server) {
            return new LettuceConnectionFactory("127.0.0.1", server.port());
        }

        @EventListener
        void prepare(ApplicationReadyEvent ready) {
            try (RedisConnection redis =
                    ready.getApplicationContext().getBean(LettuceConnectionFactory.class).getConnection()) {
                sha = redis.scriptingCommands().scriptLoad("return 1".getBytes(UTF_8));
                redis.serverCommands().setConfig("notify-keyspace-events", "Ex");
            }
        }
    }

    @BeforeAll
    static void storeAKey(@Autowired LettuceConnectionFactory connections) {
        first = connections;
        new StringRedisTemplate(connections).opsForValue().increment("visits");
    }

    @RepeatedTest(2)
    void scriptsStayAndKeysAreFlushed(@Autowired LettuceConnectionFactory connections) {
        assertThat(connections).isSameAs(first);
        assertThat(new StringRedisTemplate(connections).opsForValue().increment("visits")).isOne();
        try (RedisConnection redis = connections.getConnection()) {
            assertThat(redis.scriptingCommands().scriptExists(sha)).containsExactly(true);
        }
    }
}
