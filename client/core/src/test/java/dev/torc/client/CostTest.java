package dev.torc.client;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.torc.client.node.Connector;
import dev.torc.client.node.Link;
import dev.torc.client.node.Request;
import dev.torc.client.node.Servers.Route;
import dev.torc.peers.Large;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Counts what requests and connections cost the application: system calls, wake-ups and memory. */
@Large
class CostTest {
    private static final Path THREAD_IO = Path.of("/proc/thread-self/io");
    private static final int REQUESTS = 100;
    private static final List<Request> PING = List.of(Request.of("PING"));

    /** Holds back the reply to WAIT. */
    private final CompletableFuture<Void> gate = new CompletableFuture<>();

    private final FakeNode node = new FakeNode(this::reply);
    private final TorcClient torc = (TorcClient) Torc.builder("redis://127.0.0.1:" + node.port())
            .timeout(ofSeconds(60))
            .connect();
    private final Connector connector = await().until(() -> torc.servers.primariesNow(), all -> !all.isEmpty())
            .iterator()
            .next()
            .connect();

    CostTest() throws IOException {}

    private String reply(String command) {
        if (command.equals("WAIT")) {
            gate.join();
        } else if (command.equals("SLOW")) {
            LockSupport.parkNanos(1_000_000);
        }
        return "+cluster_enabled:0\r\n";
    }

    @AfterEach
    void close() throws IOException {
        gate.complete(null);
        connector.close();
        torc.close();
        node.close();
    }

    @Test
    void requestsThatWaitForTheEventLoopLeaveWithOneWrite() throws Exception {
        assumeTrue(Files.isReadable(THREAD_IO), "only Linux counts a thread's system calls");
        Link link = connector.link().join();
        CompletableFuture<Long> writesBefore = new CompletableFuture<>();
        CompletableFuture<Void> queued = new CompletableFuture<>();
        // This action runs on the event loop, and holds it until all requests wait.
        link.send(List.of(Request.of("WAIT"))).get(0).thenRun(() -> {
            writesBefore.complete(writesOfThisThread());
            queued.join();
        });
        gate.complete(null);
        long before = writesBefore.get(1, TimeUnit.MINUTES);

        for (int i = 1; i < REQUESTS; i++) {
            link.send(PING);
        }
        CompletableFuture<Long> after = link.send(PING).get(0).thenApply(reply -> writesOfThisThread());
        queued.complete(null);

        // Not join(): a thread that waits may run the future's actions itself.
        await().until(after::isDone);
        // Requests that leave one by one count as 100, or as 0 where Netty uses send(), which Linux does not count.
        assertThat(after.join() - before).isBetween(1L, REQUESTS / 10L);
    }

    private static long writesOfThisThread() {
        try {
            return Files.readAllLines(THREAD_IO).stream()
                    .filter(line -> line.startsWith("syscw: "))
                    .mapToLong(line -> Long.parseLong(line.substring("syscw: ".length())))
                    .sum();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aCallerWakesUpOnceForAPipeline() {
        Route route = new Route(
                torc.servers.primariesNow().iterator().next(), connector.link().join());
        long before = sleepsOfThisThread();

        var results = torc.servers.callOver(route, Collections.nCopies(REQUESTS, Request.of("SLOW")));

        // A thread may also wake up without a reason.
        assertThat(sleepsOfThisThread() - before).isLessThanOrEqualTo(3);
        assertThat(results).hasSize(REQUESTS).allMatch(result -> result.failure() == null);
    }

    private static long sleepsOfThisThread() {
        return ManagementFactory.getThreadMXBean()
                .getThreadInfo(Thread.currentThread().threadId())
                .getWaitedCount();
    }

    @Test
    void aBrokenConnectionLeavesNothingInMemory() {
        WeakReference<Link> broken = new WeakReference<>(connector.link().join());

        node.breakConnections();

        await().until(() -> {
            System.gc();
            return broken.refersTo(null);
        });
    }
}
