package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.torc.acceptance.UpProcess;
import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.redisson.Redisson;
import org.redisson.api.RLock;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Real applications share database 0 with a large cache, and keep running while three machines of {@code torc up} go
 * from one shard to three and back. They connect to all three machines.
 */
@Nightly
@Timeout(900)
class GrowingApplicationsTest {
    private static final int MACHINES = 3;

    /** The machines that run managers. With {@code -Dtorc.peers=3}, the only shard also has two replicas. */
    private static final int PEERS = Integer.getInteger("torc.peers", 1);

    private static final int WATCHDOG_MS = 15_000;

    /** Within so many jobs, each program has used all its kinds of jobs. */
    private static final int WHOLE_WORKLOAD = 12;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final List<UpProcess> machines = new ArrayList<>();
    private final List<JobQueue> queues = new ArrayList<>();
    private final List<Loop> loops = new ArrayList<>();
    private int connected;

    /** Repeats a step on its own thread. */
    private static final class Loop implements AutoCloseable {
        private static final int MAX_ROUNDS = 20_000;
        private static final long PAUSE_NS = 200_000_000;

        private final AtomicInteger rounds = new AtomicInteger();
        private final CompletableFuture<Void> thread;
        private volatile boolean isStopped;

        Loop(Runnable step) {
            thread = CompletableFuture.runAsync(
                    () -> {
                        for (; !isStopped && rounds.get() < MAX_ROUNDS; rounds.incrementAndGet()) {
                            step.run();
                            LockSupport.parkNanos(PAUSE_NS);
                        }
                    },
                    task -> Thread.ofPlatform().daemon().start(task));
        }

        void awaitRounds() {
            int wanted = rounds.get() + 5;
            TestCluster.await("the client continues").until(() -> rounds.get() >= wanted || thread.isDone());
            assertThat(thread).isNotDone();
        }

        void finish() {
            close();
            thread.join();
        }

        @Override
        public void close() {
            isStopped = true;
        }
    }

    @AfterEach
    void stopAll() {
        assertAll(started.stream().map(each -> each::close));
    }

    private <T extends AutoCloseable> T own(T resource) {
        started.push(resource);
        return resource;
    }

    @Test
    void noApplicationNoticesTheResizes() throws Exception {
        UpProcess operator = startMachines();
        Storefront storefront = own(new Storefront(nextAddress()));
        startQueues();
        SpringSessions spring = own(new SpringSessions(nextAddress().getPort(), 0, UpProcess.PASSWORD));
        String lastingSession = spring.logIn("ann", Duration.ofMinutes(30));
        RedissonClient redisson = connectRedisson();
        List<RLock> held = List.of(redisson.getLock("lock:order:1"), redisson.getLock("lock:order:2"));
        held.forEach(RLock::lock);
        loops.add(own(new Loop(storefront::serve)));
        loops.add(own(new Loop(() -> {
            spring.logOut("bob", spring.logIn("bob", Duration.ofMinutes(30)));
            RLock brief = redisson.getLock("report");
            brief.lock();
            brief.unlock();
        })));
        for (JobQueue queue : queues) {
            queue.awaitDone(WHOLE_WORKLOAD);
        }
        awaitProgress(held.getLast());

        operator.cluster("resize --shards=3 --replicas=0 --yes");
        int transfers = storefront.transfers();
        awaitProgress(held.getLast());
        assertThat(storefront.transfers()).isGreaterThan(transfers);
        for (UpProcess machine : machines) {
            awaitShare(machine, "cache:page:*", Storefront.PAGES, 0.05);
            awaitShare(machine, "account:*", Storefront.ACCOUNTS, 0.2);
        }
        assertThat(operator.cluster("status")).doesNotContain("CROSSSLOT");

        operator.cluster("resize --shards=1 --replicas=" + (PEERS - 1));
        awaitProgress(held.getLast());
        loops.forEach(Loop::finish);
        for (JobQueue queue : queues) {
            queue.finish();
            queue.assertEachJobRanOnce();
        }
        storefront.assertAllKeysAreCurrent();
        held.forEach(RLock::unlock);
        spring.logOut("ann", lastingSession);
    }

    private UpProcess startMachines() throws IOException {
        List<Integer> ports =
                Stream.generate(FreePort::forUpWithSentinel).limit(MACHINES).toList();
        for (int port : ports) {
            machines.add(own(UpProcess.machine(port, ports.subList(0, PEERS), home.resolve("machine-" + port))));
        }
        for (UpProcess machine : machines) {
            machine.awaitReady();
        }
        return machines.getFirst();
    }

    private URI nextAddress() {
        return machines.get(connected++ % MACHINES).database(0);
    }

    private void startQueues() throws IOException, InterruptedException {
        for (String library : List.of("bullmq", "bull", "keyv")) {
            queues.add(own(JobQueue.ofNpm(library, home, nextAddress())));
        }
        queues.add(own(JobQueue.celery(home, nextAddress())));
        queues.add(own(JobQueue.sidekiq(home, nextAddress())));
        queues.add(own(JobQueue.rq(home, nextAddress())));
        queues.add(own(JobQueue.laravel(home, nextAddress())));
        queues.add(own(JobQueue.djangoRedis(home, nextAddress())));
        for (JobQueue queue : queues) {
            queue.startWorker();
        }
    }

    private RedissonClient connectRedisson() {
        Config config = new Config();
        config.setLockWatchdogTimeout(WATCHDOG_MS);
        config.useSingleServer().setAddress(nextAddress().toString());
        RedissonClient redisson = Redisson.create(config);
        own(redisson::shutdown);
        return redisson;
    }

    private void awaitProgress(RLock held) throws IOException {
        long expiresAtMs = System.currentTimeMillis() + held.remainTimeToLive();
        for (JobQueue queue : queues) {
            queue.awaitJobs();
        }
        loops.forEach(Loop::awaitRounds);
        TestCluster.await("the watchdog renews the lock")
                .until(() -> System.currentTimeMillis() + held.remainTimeToLive() > expiresAtMs + WATCHDOG_MS / 6);
    }

    /** Waits until a machine's node has its even share of some keys. It deletes migrated keys in the background. */
    private static void awaitShare(UpProcess machine, String pattern, int total, double tolerance) throws IOException {
        try (RespConnection node = new RespConnection(TestCluster.HOST, machine.port + 1, 60_000)) {
            node.expect("AUTH", machine.adminPassword());
            TestCluster.await(pattern + " is spread")
                    .untilAsserted(() -> assertThat((double)
                                            node.expect("KEYS", pattern).items().size()
                                    / total)
                            .isCloseTo(1.0 / MACHINES, within(tolerance)));
        }
    }
}
