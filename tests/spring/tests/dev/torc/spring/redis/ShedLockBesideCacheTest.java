package dev.torc.spring.redis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.Base64;
import dev.torc.testing.TorcExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.provider.redis.spring.RedisLockProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

@Tag("large")
class ShedLockBesideCacheTest {
    private static final int MEMORY_BYTES = 8 << 20;
    private static final int VALUE_BYTES = 1024;
    private static final int BATCH = 256;
    private static final Duration HELD = Duration.ofMinutes(10);

    /** A test server has a {@code maxmemory}, so the default policy must be named. */
    @RegisterExtension
    static final TorcExtension TORC =
            new TorcExtension("--maxmemory", Integer.toString(MEMORY_BYTES), "--maxmemory-policy", "volatile-cache");

    @Test
    void heldLocksSurviveACacheThatIsTenTimesTooLarge() {
        LettuceConnectionFactory connections = new LettuceConnectionFactory("127.0.0.1", TORC.server().port());
        connections.start();
        try {
            LockProvider provider = new RedisLockProvider(connections, "test");
            List<LockConfiguration> jobs = IntStream.range(0, 100)
                    .mapToObj(i -> new LockConfiguration(Instant.now(), "job" + i, HELD, Duration.ZERO))
                    .toList();
            List<SimpleLock> locks = jobs.stream().map(job -> provider.lock(job).orElseThrow()).toList();
            locks.subList(0, 50).forEach(lock -> lock.extend(HELD, Duration.ZERO).orElseThrow());

            overfill(new StringRedisTemplate(connections));

            assertThat(jobs).allMatch(job -> provider.lock(job).isEmpty());
        } finally {
            connections.destroy();
        }
    }

    /** Uses every entry several times, so that it is more popular than any lock. */
    private static void overfill(StringRedisTemplate cache) {
        for (int first = 0; first < 10 * MEMORY_BYTES / VALUE_BYTES; first += BATCH) {
            List<String> keys = IntStream.range(first, first + BATCH).mapToObj(i -> "page:" + i).toList();
            cache.opsForValue().multiSet(keys.stream().collect(Collectors.toMap(Function.identity(), ShedLockBesideCacheTest::incompressible)));
            for (int use = 0; use < 4; use++) {
                cache.opsForValue().multiGet(keys);
            }
        }
        assertThat(cache.keys("page:*")).hasSizeBetween(1, MEMORY_BYTES / VALUE_BYTES);
    }

    private static String incompressible(String key) {
        byte[] bytes = new byte[VALUE_BYTES * 3 / 4];
        new SplittableRandom(key.hashCode()).nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
