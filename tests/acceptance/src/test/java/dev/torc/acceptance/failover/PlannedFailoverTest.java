package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients notice a planned failover by one redirect and a short wait, and by no error. {@code -Dtorc.planned=24} for
 * more failovers.
 */
@Large
class PlannedFailoverTest {
    private static final int FAILOVERS = Integer.getInteger("torc.planned", Effort.of(2, 4));
    private static final int CLIENTS = 4;

    /** Client libraries give up after five redirects, some after three. */
    private static final int REDIRECTS_MAX = 2;

    /** A connection may close while a command is on its way, but not while it waits. */
    private static final long CLOSED_MS = 100;

    /** What was noticed, and how often. */
    private final Map<String, Integer> noticed = new ConcurrentSkipListMap<>();

    static List<String> acks() {
        return Effort.of(List.of("0"), List.of("0", "1"));
    }

    @ParameterizedTest
    @MethodSource("acks")
    void clientsAreRedirectedOnceAndSeeNoError(String acks, @TempDir Path home) throws Exception {
        try (TestCluster cluster = TestCluster.calm(home, 1, 1, "--min-replicas-to-ack", acks)) {
            whileClientsCount(cluster, () -> {
                cluster.failOver();
                cluster.awaitComplete();
            });
        }
        assertThat(noticed).isEmpty();
    }

    /** As torc cluster restart does. */
    @Test
    void aPrimaryThatHandsOverAndEndsAnswersWhoWaits(@TempDir Path home) throws Exception {
        try (TestCluster cluster = TestCluster.calm(home, 1, 1)) {
            whileClientsCount(cluster, () -> {
                int primary = cluster.primary();
                cluster.failOver();
                try (RespConnection last = cluster.connect(primary)) {
                    assertThat(last.call("SHUTDOWN").kind()).isEqualTo(RespReply.CLOSED);
                }
                TestCluster.await("the process ends")
                        .until(() -> !cluster.node(primary).isRunning());
                cluster.startNode(primary);
                cluster.awaitComplete();
            });
        }
        assertThat(noticed).isEmpty();
    }

    private interface Step {
        void run() throws Exception;
    }

    private void whileClientsCount(TestCluster cluster, Step failover) throws Exception {
        AtomicBoolean ends = new AtomicBoolean();
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            String key = "key-" + client;
            clients.add(Thread.ofPlatform().start(() -> new Counter(cluster.clientPorts(), key).count(ends)));
        }
        try {
            for (int i = 0; i < FAILOVERS; i++) {
                failover.run();
            }
        } finally {
            ends.set(true);
            for (Thread client : clients) {
                client.join();
            }
        }
    }

    /** A client that counts up, by writes and reads in turn, and follows redirects. */
    private final class Counter {
        private final List<Integer> ports;
        private final String key;
        private final Map<Integer, RespConnection> open = new HashMap<>();
        private int port;

        Counter(List<Integer> ports, String key) {
            this.ports = ports;
            this.key = key;
            this.port = ports.getFirst();
        }

        void count(AtomicBoolean ends) {
            long count = 0;
            while (!ends.get()) {
                long written = call("INCR");
                long read = call("GET");
                boolean isKnown = written >= 0 && read >= 0;
                if (isKnown && (written != read || written <= count)) {
                    noticed.merge(written + " then " + read + " after " + count, 1, Integer::sum);
                }
                count = Math.max(count, Math.max(written, read));
            }
            open.values().forEach(RespConnection::close);
        }

        /** Returns -1 if the connection closed as the command was sent. */
        private long call(String command) {
            for (int redirects = 0; ; redirects++) {
                long sentNs = System.nanoTime();
                RespReply reply;
                try {
                    RespConnection connection = open.get(port);
                    if (connection == null) {
                        connection = new RespConnection(TestCluster.HOST, port);
                        open.put(port, connection);
                    }
                    reply = connection.call(command, key);
                } catch (IOException e) {
                    port = ports.get((ports.indexOf(port) + 1) % ports.size());
                    return -1; // it does not run now
                }
                if (reply.kind() == RespReply.CLOSED || reply.kind() == RespReply.BROKEN) {
                    long waitedMs = (System.nanoTime() - sentNs) / 1_000_000;
                    if (waitedMs > CLOSED_MS) {
                        noticed.merge("closed while a command waited", 1, Integer::sum);
                    }
                    open.remove(port).close();
                    return -1;
                }
                if (!reply.isError()) {
                    return Long.parseLong(reply.text());
                }
                if (!reply.text().startsWith("MOVED ")) {
                    noticed.merge(reply.text(), 1, Integer::sum);
                    return -1;
                }
                if (redirects == REDIRECTS_MAX) {
                    noticed.merge("too many redirects", 1, Integer::sum);
                }
                open.remove(port).close(); // the node may end before it is asked again
                port = Integer.parseInt(reply.text().substring(reply.text().lastIndexOf(':') + 1));
            }
        }
    }
}
