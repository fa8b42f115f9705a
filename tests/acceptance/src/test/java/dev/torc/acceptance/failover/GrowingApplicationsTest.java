package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.clients.NpmFolder;
import dev.torc.acceptance.sessions.SessionCluster;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/** Real applications share database 0 with a cache, while the cluster grows to three shards and shrinks again. */
@Nightly
@Timeout(900)
class GrowingApplicationsTest {
    private static final int CACHE_KEYS = 20_000;
    private static final int WATCHDOG_MS = 9_000;

    @TempDir
    private Path home;

    private interface Check {
        void run() throws Exception;
    }

    /** Runs a check before, between and after the resizes. */
    private static void growAndShrink(SessionCluster cluster, Check check) throws Exception {
        try (RespConnection client = SecondShardTest.connect(cluster, "cache")) {
            SecondShardTest.fillCache(client, CACHE_KEYS);
        }
        cluster.startSpares(1);
        check.run();
        cluster.torc(0, "resize --shards=3 --replicas=0 --yes");
        assertThat(cluster.keysOfPrimaries()).hasSize(3).allMatch(keys -> keys > CACHE_KEYS / 4);
        check.run();
        assertThat(cluster.torc(0, "status")).doesNotContain("CROSSSLOT");
        cluster.torc(0, "resize --shards=1 --replicas=0");
        check.run();
    }

    @Test
    void jobQueuesRunEachJobOnce() throws Exception {
        try (SessionCluster cluster = new SessionCluster(home);
                JobQueue celery = JobQueue.celery(home, cluster.database(0));
                JobQueue sidekiq = JobQueue.sidekiq(home, cluster.database(0));
                JobQueue rq = JobQueue.rq(home, cluster.database(0))) {
            List<JobQueue> queues = List.of(celery, sidekiq, rq);
            growAndShrink(cluster, () -> {
                for (JobQueue queue : queues) {
                    queue.awaitJobs();
                }
            });
            for (JobQueue queue : queues) {
                queue.finish();
                queue.assertEachJobRanOnce();
            }
        }
    }

    @Test
    void bullMqRunsAllKindsOfJobs() throws Exception {
        Path programs = NpmFolder.installed();
        try (SessionCluster cluster = new SessionCluster(home)) {
            growAndShrink(cluster, () -> runBullMq(programs, cluster.database(0)));
        }
    }

    private void runBullMq(Path programs, URI server) throws Exception {
        Path log = home.resolve("bullmq.log");
        Process node = new ProcessBuilder("node", "queue.js", "" + server.getPort(), password(server))
                .directory(programs.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(node.waitFor(60, TimeUnit.SECONDS))
                    .as(Files.readString(log))
                    .isTrue();
            assertThat(Files.readString(log))
                    .contains("retried: 2", "children: 1 2 3", "each once: true", "left: 0")
                    .doesNotContain("worker:");
        } finally {
            node.destroyForcibly();
        }
    }

    @Test
    void sessionsAndLocksOutliveTheResizes() throws Exception {
        try (SessionCluster cluster = new SessionCluster(home, "notify-keyspace-events Egx");
                SpringSessions spring = new SpringSessions(cluster.port(0), 0, password(cluster.database(0)))) {
            Config config = new Config();
            config.setLockWatchdogTimeout(WATCHDOG_MS);
            config.useSingleServer().setAddress(cluster.database(0).toString());
            RedissonClient redisson = Redisson.create(config);
            try {
                List<RLock> held = List.of(redisson.getLock("lock:order:1"), redisson.getLock("lock:order:2"));
                held.forEach(RLock::lock);
                String lasting = spring.logIn("ann", Duration.ofMinutes(30));
                growAndShrink(cluster, () -> {
                    spring.logOut("bob", spring.logIn("bob", Duration.ofMinutes(30)));
                    RLock brief = redisson.getLock("report");
                    brief.lock();
                    brief.unlock();
                    awaitRenewal(held.getLast());
                });
                held.forEach(RLock::unlock);
                spring.logOut("ann", lasting);
            } finally {
                redisson.shutdown();
            }
        }
    }

    private static void awaitRenewal(RLock lock) {
        long expiresAtMs = System.currentTimeMillis() + lock.remainTimeToLive();
        TestCluster.await("the watchdog renews the lock")
                .until(() -> System.currentTimeMillis() + lock.remainTimeToLive() > expiresAtMs + WATCHDOG_MS / 6);
    }

    private static String password(URI server) {
        return server.getUserInfo().substring(1);
    }
}
