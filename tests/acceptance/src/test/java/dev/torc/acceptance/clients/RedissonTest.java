package dev.torc.acceptance.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.differential.ProcessServer;
import dev.torc.peers.Large;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.redisson.Redisson;
import org.redisson.api.RBlockingQueue;
import org.redisson.api.RDelayedQueue;
import org.redisson.api.RLock;
import org.redisson.api.RMapCache;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** What applications use Redisson for. Nearly each of its calls is a script. */
@Large
@Timeout(300)
@SuppressWarnings({"NullAway.Init", "deprecation"}) // applications still use delayed queues
class RedissonTest {
    /** A lock is renewed after a third of this time. The rest lets a busy machine be late. */
    private static final long WATCHDOG_MS = 12_000;

    private static final int TIMEOUT_MS = 60_000;

    private static ProcessServer server;
    private static RedissonClient first;
    private static RedissonClient second;

    @BeforeAll
    static void start() {
        server = ProcessServer.torc();
        first = client();
        second = client();
    }

    private static RedissonClient client() {
        Config config = new Config();
        config.setLockWatchdogTimeout(WATCHDOG_MS);
        config.useSingleServer()
                .setAddress("redis://127.0.0.1:" + server.port())
                .setTimeout(TIMEOUT_MS)
                .setConnectionMinimumIdleSize(1);
        return Redisson.create(config);
    }

    @AfterAll
    static void stop() {
        first.shutdown();
        second.shutdown();
        server.close();
    }

    private static void assertExclusive(List<RLock> locks) throws InterruptedException {
        int rounds = 25;
        int[] counter = {0};
        List<Thread> threads = new ArrayList<>();
        for (RLock lock : locks) {
            threads.add(Thread.ofPlatform().start(() -> {
                for (int i = 0; i < rounds; i++) {
                    lock.lock();
                    try {
                        counter[0]++;
                    } finally {
                        lock.unlock();
                    }
                }
            }));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        assertThat(counter[0]).isEqualTo(rounds * locks.size());
    }

    @Test
    void aLockHasOneHolder() throws Exception {
        assertExclusive(
                List.of(first.getLock("lock"), second.getLock("lock"), first.getLock("lock"), second.getLock("lock")));
        assertExclusive(List.of(first.getFairLock("fair"), second.getFairLock("fair")));
        assertExclusive(List.of(
                first.getReadWriteLock("both").writeLock(),
                second.getReadWriteLock("both").writeLock()));
    }

    @Test
    void aLockIsRenewedWhileItIsHeldAndEndsWithItsLease() throws Exception {
        RLock held = first.getLock("held");
        held.lock();
        long endMs = System.currentTimeMillis() + WATCHDOG_MS;
        Awaitility.await("the lock ends later than at first")
                .until(() -> System.currentTimeMillis() + held.remainTimeToLive() > endMs + WATCHDOG_MS / 4);
        assertThat(second.getLock("held").tryLock()).isFalse();
        held.unlock();

        first.getLock("leased").lock(300, TimeUnit.MILLISECONDS);
        assertThat(second.getLock("leased").tryLock(30, TimeUnit.SECONDS)).isTrue();
        second.getLock("leased").unlock();
    }

    @Test
    void entriesOfAMapExpire() {
        RMapCache<String, String> map = first.getMapCache("map");
        map.put("short", "1", 1, TimeUnit.SECONDS);
        map.put("long", "2", 1, TimeUnit.HOURS);
        map.put("always", "3");
        assertThat(map.putIfAbsent("long", "x", 1, TimeUnit.SECONDS)).isEqualTo("2");
        Awaitility.await().until(() -> map.get("short") == null);
        assertThat(second.<String, String>getMapCache("map").readAllMap())
                .isEqualTo(Map.of("long", "2", "always", "3"));
    }

    @Test
    void aRateLimitHoldsForAllClients() {
        RRateLimiter limiter = first.getRateLimiter("limiter");
        assertThat(limiter.trySetRate(RateType.OVERALL, 3, Duration.ofHours(1))).isTrue();
        assertThat(limiter.tryAcquire(2)).isTrue();
        assertThat(second.getRateLimiter("limiter").tryAcquire(2)).isFalse();
        assertThat(second.getRateLimiter("limiter").tryAcquire()).isTrue();
        assertThat(limiter.availablePermits()).isZero();
    }

    @Test
    void aDelayedElementComesWhenItIsDue() throws Exception {
        RBlockingQueue<String> queue = first.getBlockingQueue("queue");
        RDelayedQueue<String> delayed = first.getDelayedQueue(queue);
        long start = System.nanoTime();
        delayed.offer("job", 300, TimeUnit.MILLISECONDS);
        assertThat(second.<String>getBlockingQueue("queue").poll(30, TimeUnit.SECONDS))
                .isEqualTo("job");
        assertThat(System.nanoTime() - start).isGreaterThanOrEqualTo(299_000_000);
        delayed.destroy();
    }

    @Test
    void locksAreOnTheirShardsInACluster() throws Exception {
        try (ThreeNodes nodes = new ThreeNodes()) {
            Config config = new Config();
            config.useClusterServers()
                    .addNodeAddress("redis://127.0.0.1:" + nodes.port(0))
                    .setTimeout(TIMEOUT_MS)
                    .setMasterConnectionMinimumIdleSize(1)
                    .setSlaveConnectionMinimumIdleSize(1);
            RedissonClient client = Redisson.create(config);
            try {
                for (int i = 0; i < 4; i++) {
                    String name = "lock" + i;
                    assertExclusive(List.of(client.getLock(name), client.getLock(name)));
                }
            } finally {
                client.shutdown();
            }
        }
    }
}
