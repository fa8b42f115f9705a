package dev.torc.spring.redis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.testing.TorcExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.stream.Consumer;
import org.springframework.data.redis.connection.stream.MapRecord;
import org.springframework.data.redis.connection.stream.ReadOffset;
import org.springframework.data.redis.connection.stream.StreamOffset;
import org.springframework.data.redis.connection.stream.StreamRecords;
import org.springframework.data.redis.core.StreamOperations;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.stream.StreamMessageListenerContainer;
import org.springframework.data.redis.stream.StreamMessageListenerContainer.StreamMessageListenerContainerOptions;

@Tag("large")
class SpringDataRedisTest {
    @RegisterExtension
    static final TorcExtension TORC = new TorcExtension();

    private static LettuceConnectionFactory connections;

    @BeforeAll
    static void connect() {
        connections = new LettuceConnectionFactory("127.0.0.1", TORC.server().port());
        connections.afterPropertiesSet();
        connections.start();
    }

    @AfterAll
    static void disconnect() {
        connections.destroy();
    }

    @Test
    void oneProcessRunsAScheduledJob() {
        LockProvider first = new RedisLockProvider(connections, "test");
        LockProvider second = new RedisLockProvider(connections, "test");
        LockConfiguration job = new LockConfiguration(Instant.now(), "job", Duration.ofMinutes(5), Duration.ZERO);

        SimpleLock lock = first.lock(job).orElseThrow();
        assertThat(second.lock(job)).isEmpty();
        SimpleLock longer = lock.extend(Duration.ofMinutes(10), Duration.ZERO).orElseThrow();
        assertThat(second.lock(job)).isEmpty();
        longer.unlock();
        assertThat(second.lock(job)).isPresent();
    }

    @Test
    void aConsumerGroupSharesAStream() throws Exception {
        int orders = 200;
        StreamOperations<String, String, String> streams = new StringRedisTemplate(connections).opsForStream();
        streams.createGroup("orders", ReadOffset.from("0"), "shop");
        Queue<String> heard = new ConcurrentLinkedQueue<>();
        CountDownLatch all = new CountDownLatch(orders);
        StreamMessageListenerContainerOptions<String, MapRecord<String, String, String>> options =
                StreamMessageListenerContainerOptions.builder()
                        .pollTimeout(Duration.ofMillis(200))
                        .build();
        StreamMessageListenerContainer<String, MapRecord<String, String, String>> listeners =
                StreamMessageListenerContainer.create(connections, options);
        for (String consumer : List.of("first", "second")) {
            listeners.receive(
                    Consumer.from("shop", consumer),
                    StreamOffset.create("orders", ReadOffset.lastConsumed()),
                    message -> {
                        heard.add(message.getValue().get("number"));
                        streams.acknowledge("shop", message);
                        all.countDown();
                    });
        }
        listeners.start();
        try {
            for (int i = 0; i < orders; i++) {
                streams.add(StreamRecords.newRecord().in("orders").ofMap(Map.of("number", Integer.toString(i))));
            }
            assertThat(all.await(60, TimeUnit.SECONDS)).isTrue();
        } finally {
            listeners.stop();
        }
        assertThat(heard)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, orders).mapToObj(Integer::toString).toList());
        assertThat(streams.pending("orders", "shop").getTotalPendingMessages()).isZero();
    }
}
