package dev.torc.spring.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TestServer;
import dev.torc.testing.WithTorc;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.core.StringRedisTemplate;

@Tag("large")
@SpringBootTest(properties = {"spring.data.redis.password=production", "spring.main.lazy-initialization=true"})
@WithTorc({"--requirepass", "open s@same"})
class PasswordTest {
    private static final Set<TestServer> SERVERS = new HashSet<>();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @RepeatedTest(2)
    void clientsGetTheTestServersPassword(
            @Autowired TestServer server,
            @Autowired StringRedisTemplate redis,
            @Value("${spring.data.redis.password}") String password) {
        assertThat(password).isEqualTo("open s@same");
        assertThat(redis.opsForValue().increment("visits")).isOne();
        server.empty();
        assertThat(redis.opsForValue().increment("visits")).isOne();
        SERVERS.add(server);
        assertThat(SERVERS).hasSize(1);
    }
}
