package example;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TestServer;
import dev.torc.testing.TorcExtension;
import io.lettuce.core.RedisClient;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import redis.clients.jedis.Jedis;

class ClientsTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    @Test
    void jedisAndLettuceShareAServer() {
        try (Jedis jedis = new Jedis(URI.create(TORC.uri()));
                RedisClient lettuce = RedisClient.create(TORC.uri())) {
            jedis.set("greeting", "hello");
            assertThat(lettuce.connect().sync().get("greeting")).isEqualTo("hello");
        }
    }

    @Test
    void redissonTakesALock() {
        try (TestServer server = TestServer.start()) {
            Config config = new Config();
            config.useSingleServer().setAddress(server.uri()).setTimeout(30_000);
            RedissonClient redisson = Redisson.create(config);
            assertThat(redisson.getLock("order:1").tryLock()).isTrue();
            redisson.shutdown();
        }
    }

    @Test
    void theServersLibrariesAreNotOnTheClassPath() {
        assertThat(getClass().getResource("/dev/torc/app/Main.class")).isNull();
        assertThat(getClass().getResource("/org/apache/zookeeper/ZooKeeper.class")).isNull();
    }
}
