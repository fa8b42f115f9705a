package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * What clients of a proxy see when a primary is killed: latency. Only a write that the primary had when it died is
 * answered by an error, which says so. {@code -Dtorc.proxy.kills=N} kills more often, and prints what was seen.
 */
@Timeout(300)
class ProxyFailoverTest {
    private static final int CLIENTS = 8;

    private final AtomicInteger replies = new AtomicInteger();
    private final AtomicLong longestNs = new AtomicLong();
    private final Map<String, AtomicInteger> errors = new ConcurrentSkipListMap<>();
    private volatile boolean stopped;

    @Test
    void aKilledPrimaryIsLatencyAndNoError(@TempDir Path home) throws Exception {
        int kills = Integer.getInteger("torc.proxy.kills", 1);
        LinkSettings links = new LinkSettings(null, null, false, 30_000, 60_000);
        ClientSettings clients = new ClientSettings(Tenants.open(), 100, 0, 60_000, -1, links);
        try (TestCluster cluster = new TestCluster(home, 1, false);
                ProxyServer proxy = new ProxyServer(
                        "test",
                        new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                        listener -> new WatchedManagers(
                                CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener))) {
            List<Thread> threads = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                int number = i;
                threads.add(Thread.ofPlatform().start(() -> ask(proxy.port(), number)));
            }
            for (int i = 0; i < kills; i++) {
                awaitReplies(200);
                int primary = cluster.primary();
                longestNs.set(0);
                cluster.node(primary).kill();
                awaitReplies(200);
                System.out.println("killed: longest reply after " + longestNs.get() / 1_000_000 + " ms, errors so far "
                        + errors + " of " + replies);
                cluster.startNode(primary);
                cluster.awaitComplete();
            }
            stopped = true;
            for (Thread thread : threads) {
                thread.join();
            }
        }
        assertThat(errors.keySet()).isSubsetOf("UNCERTAIN");
        assertThat(errors.values().stream().mapToInt(AtomicInteger::get).sum())
                .as("at most the one write that each client had under way")
                .isLessThanOrEqualTo(CLIENTS * kills);
    }

    private void awaitReplies(int more) {
        int wanted = replies.get() + more;
        TestCluster.await("replies").until(() -> replies.get() >= wanted);
    }

    /** Writes and reads by turns. */
    private void ask(int port, int number) {
        try (RespConnection connection = new RespConnection(TestCluster.HOST, port, 120_000)) {
            for (int i = 0; !stopped; i++) {
                String key = "key:" + number + ":" + i / 2;
                long startNs = System.nanoTime();
                RespReply reply = i % 2 == 0 ? connection.call("SET", key, "value") : connection.call("GET", key);
                longestNs.accumulateAndGet(System.nanoTime() - startNs, Math::max);
                replies.incrementAndGet();
                if (reply.isError() || reply.kind() == RespReply.CLOSED) {
                    errors.computeIfAbsent(reply.text().split(" ", 2)[0], _ -> new AtomicInteger())
                            .incrementAndGet();
                }
            }
        } catch (IOException e) {
            errors.computeIfAbsent(String.valueOf(e), _ -> new AtomicInteger()).incrementAndGet();
        }
    }
}
