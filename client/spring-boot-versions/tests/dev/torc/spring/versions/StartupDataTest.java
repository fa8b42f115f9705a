package dev.torc.spring.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

@Tag("large")
@SpringJUnitConfig
@WithTorc
class StartupDataTest {
    @Configuration(proxyBeanMethods = false)
    static class Application {
        @Bean
        LettuceConnectionFactory connections(TestServer server) {
            return new LettuceConnectionFactory("127.0.0.1", server.port());
        }

        @Bean
        StringRedisTemplate redis(LettuceConnectionFactory connections) {
            return new StringRedisTemplate(connections);
        }

        @EventListener
        void seed(ContextRefreshedEvent last) {
            last.getApplicationContext().getBean(StringRedisTemplate.class).opsForValue().increment("stock", 10);
        }
    }

    @RepeatedTest(2)
    void eachTestFindsWhatTheStartupStoredAndNothingElse(@Autowired StringRedisTemplate redis) {
        assertThat(redis.opsForValue().decrement("stock")).isEqualTo(9);
    }
}
