package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.clients.NpmFolder;
import dev.torc.peers.CachedRecords;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RRateLimiter;
import org.redisson.api.RateType;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** With default settings, real libraries keep their jobs and locks beside a cache that is ten times too large. */
@Large
@Timeout(600)
class FullCacheTest {
    private static final int MEMORY_BYTES = 8 << 20;
    private static final int VALUE_BYTES = 1024;
    private static final int BATCH = 256;

    @TempDir
    private Path home;

    @AutoClose
    private TorcProcess torc;

    @BeforeEach
    void start() throws Exception {
        torc = new TorcProcess(home, "torc");
        torc.with("server", "--bind", TorcProcess.HOST, "--port", Integer.toString(torc.port), "--admin-port", "0")
                .with("--dir", torc.folder.toString(), "--maxmemory-capacity", Integer.toString(MEMORY_BYTES))
                .start(Build.TODAY);
    }

    /** Reads every entry several times, so that it is more popular than any job or lock. */
    private void overfillCache() throws IOException {
        try (RespConnection cache = torc.connect()) {
            for (int first = 0; first < 10 * MEMORY_BYTES / VALUE_BYTES; first += BATCH) {
                List<List<String>> commands = new ArrayList<>();
                for (int i = first; i < first + BATCH; i++) {
                    String key = "page:" + i;
                    String value = CachedRecords.noise(VALUE_BYTES, i);
                    commands.add(i % 2 == 0 ? List.of("SET", key, value) : List.of("SET", key, value, "EX", "3600"));
                    commands.add(List.of("TOUCH", key, key, key, key, key, key, key, key));
                }
                assertThat(cache.callAll(commands)).noneMatch(RespReply::isError);
            }
        }
        assertThat(Long.parseLong(torc.info("evicted_keys"))).isGreaterThan(8L * MEMORY_BYTES / VALUE_BYTES);
    }

    private URI database(int number) {
        return URI.create("redis://" + torc.address() + "/" + number);
    }

    @Test
    void celeryRqAndSidekiqRunTheirBacklogs() throws Exception {
        try (JobQueue celery = JobQueue.celery(home, database(1));
                JobQueue rq = JobQueue.rq(home, database(2));
                JobQueue sidekiq = JobQueue.sidekiq(home, database(3))) {
            celery.awaitBacklog("celery");
            rq.awaitBacklog("rq:queue:low");
            sidekiq.awaitBacklog("queue:low");

            overfillCache();

            for (JobQueue queue : List.of(celery, rq, sidekiq)) {
                queue.awaitJobs();
                queue.finish();
            }
        }
    }

    @Test
    void bullMqKeepsItsJobsAndTheLockOfAnActiveOne() throws Exception {
        Path log = home.resolve("bullmq.log");
        Process bullMq = new ProcessBuilder("node", "backlog.js", Integer.toString(torc.port))
                .directory(NpmFolder.installed().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            TorcProcess.await("a backlog")
                    .untilAsserted(() -> assertThat(Files.readString(log)).contains("queued"));

            overfillCache();

            bullMq.getOutputStream().close();
            assertThat(bullMq.waitFor(120, TimeUnit.SECONDS)).isTrue();
            assertThat(Files.readAllLines(log)).endsWith("completed: 100");
        } finally {
            bullMq.destroyForcibly();
        }
    }

    @Test
    void redissonKeepsItsLocksAndRateLimits() throws Exception {
        Config config = new Config();
        config.useSingleServer()
                .setAddress("redis://" + torc.address())
                .setTimeout(60_000)
                .setConnectionMinimumIdleSize(1);
        RedissonClient redisson = Redisson.create(config);
        try {
            List<RLock> locks = new ArrayList<>();
            for (int i = 0; i < 25; i++) {
                locks.add(redisson.getLock("lock:" + i));
                locks.add(redisson.getFairLock("fair:" + i));
                locks.add(redisson.getReadWriteLock("read:" + i).readLock());
                locks.add(redisson.getReadWriteLock("write:" + i).writeLock());
            }
            locks.forEach(lock -> lock.lock(10, TimeUnit.MINUTES));
            RRateLimiter limiter = redisson.getRateLimiter("limiter");
            limiter.trySetRate(RateType.OVERALL, 3, Duration.ofHours(1), Duration.ofHours(2));
            assertThat(limiter.tryAcquire(3)).isTrue();

            overfillCache();

            assertThat(locks).allMatch(RLock::isHeldByCurrentThread);
            assertThat(limiter.tryAcquire()).isFalse();
        } finally {
            redisson.shutdown();
        }
    }
}
