package dev.torc.acceptance.sessions;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A read through a machine's port leaves no garbage on any event loop. */
@Large
@OnLinux
class SessionAllocationTest {
    private static final int ROUNDS = 200;
    private static final int REQUESTS = 50;
    private static final int OBJECT_BYTES_MIN = 8;

    private static SessionCluster cluster;

    @BeforeAll
    static void start(@TempDir Path home) throws IOException {
        cluster = new SessionCluster(home);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** Timers and heartbeats allocate in some rounds, whereas a request that allocates would do so in all. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void singleReadsAllocateNothing(boolean isLocal) throws IOException {
        List<Thread> loops = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().startsWith("torc-loop-"))
                .toList();
        assertThat(loops).hasSizeGreaterThan(1);
        int port = (isLocal ? cluster.primary() : cluster.replica()).port();
        try (RespConnection client = new RespConnection(SessionCluster.HOST, port, 60_000)) {
            client.expect("AUTH", SessionCluster.APPLICATION_PASSWORD);
            client.expect("SET", "k", "v");

            long leastBytes = Long.MAX_VALUE;
            for (int round = 0; round < ROUNDS; round++) {
                long before = allocatedBy(loops);
                for (int i = 0; i < REQUESTS; i++) {
                    assertThat(client.expect("GET", "k").text()).isEqualTo("v");
                }
                leastBytes = Math.min(leastBytes, allocatedBy(loops) - before);
            }

            assertThat(leastBytes).as("bytes for %d reads", REQUESTS).isLessThan(REQUESTS * OBJECT_BYTES_MIN);
        }
    }

    private static long allocatedBy(List<Thread> threads) {
        ThreadMXBean counters = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        return threads.stream()
                .mapToLong(thread -> counters.getThreadAllocatedBytes(thread.threadId()))
                .sum();
    }
}
