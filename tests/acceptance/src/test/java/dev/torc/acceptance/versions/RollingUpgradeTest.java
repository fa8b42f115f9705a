package dev.torc.acceptance.versions;

import static dev.torc.acceptance.Build.TODAY;
import static dev.torc.acceptance.TorcProcess.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of the last release is upgraded one process at a time, while a client writes. */
@Large
class RollingUpgradeTest {
    private static final Build RELEASE = Build.SIXTH;
    private static final String[] CLASS_RULE = {"ACL", "SETUSER", "bob", "+torc|class"};
    private static final List<String> MOVED = List.of("text", "list", "hash", "leased", "stream", "fields");
    private static final String[] CREATE_INDEX = {"FT.CREATE", "idx", "SCHEMA", "t", "TAG"};
    private static final int WRITES_MAX = 20_000;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path home;

    private final AtomicInteger acknowledged = new AtomicInteger();
    private final AtomicBoolean isDone = new AtomicBoolean();

    @BeforeAll
    static void needHistory() throws Exception {
        Build.assumeHistory();
    }

    @Test
    void aClusterIsUpgradedWithoutALoss() throws Exception {
        try (MixedCluster cluster = new MixedCluster(home, RELEASE)) {
            Sample.write(cluster::call, RELEASE.level);
            assertThat(cluster.call("ACL", "SETUSER", "ann", "on", ">secret").text())
                    .isEqualTo("OK");
            cluster.primary(0).call("FUNCTION", "LOAD", "REPLACE", GoldenFilesWriter.LIBRARY);
            Thread writer = Thread.ofPlatform().daemon().start(() -> write(cluster));
            try {
                upgradeHalf(cluster);
                useMixed(cluster);
                upgradeRest(cluster);
                assertThat(cluster.primary(1).call("AUTH", "ann", "secret").text())
                        .isEqualTo("OK");
                assertThat(cluster.primary(1).call("FCALL", "answer", "0").text())
                        .isEqualTo("42");
            } finally {
                isDone.set(true);
                writer.join();
            }

            Sample.verify(cluster::call, RELEASE.level);
            assertThat(acknowledged).hasPositiveValue();
            for (int i = 0; i < acknowledged.get(); i++) {
                assertThat(cluster.call("GET", "write:" + i).text()).isEqualTo("value " + i);
            }
            cluster.awaitEqualSizes();
        }
    }

    /** Writes one key after the other, and repeats a write until it is acknowledged. */
    private void write(MixedCluster cluster) {
        while (!isDone.get() && acknowledged.get() < WRITES_MAX) {
            int next = acknowledged.get();
            try {
                if (cluster.call("SET", "write:" + next, "value " + next).text().equals("OK")) {
                    acknowledged.incrementAndGet();
                }
            } catch (IOException | UncheckedIOException e) {
                // The node restarts, so the write is repeated.
            }
            LockSupport.parkNanos(50_000_000);
        }
    }

    /** Leaves shard 0 with today's primary and an old replica, and shard 1 the other way round. */
    private static void upgradeHalf(MixedCluster cluster) throws Exception {
        cluster.manager().launch(TODAY);
        cluster.awaitBalance();
        cluster.restartReplica(0, TODAY);
        cluster.restartReplica(1, TODAY);
        cluster.failOver(0);
    }

    private void useMixed(MixedCluster cluster) throws Exception {
        cluster.move(MOVED, 0);
        cluster.awaitBalance();
        Sample.verify(cluster::call, RELEASE.level);
        Sample.writeWithLease(cluster::call, "{text}leased");
        try (TorcProcess proxy = new TorcProcess(home, "proxy")) {
            proxy.with(
                    "proxy",
                    "--port",
                    Integer.toString(proxy.port),
                    "--server",
                    cluster.primary(0).address());
            proxy.start(TODAY);
            List<RespReply> replies = List.of(
                    cluster.primary(0).call("XADD", "{text}stream", "*", "f", "v"),
                    proxy.call("XADD", "{text}stream", "*", "f", "v"),
                    proxy.call("EVAL", "return redis.call('XADD', KEYS[1], '*', 'f', 'v')", "1", "{text}stream"));
            assertThat(replies).noneMatch(RespReply::isError);
            assertThat(proxy.call("INVALIDATE", "TAG", "unused").text()).isEqualTo("OK");
        }
        assertThat(cluster.primary(0).call("SHIELD", "ADD", "product:*").text()).isEqualTo("OK");
        assertThat(cluster.primary(0).call(CREATE_INDEX).text()).isEqualTo("OK");
        assertThat(cluster.primary(1).call("SHIELD", "REMOVE", "product:*").text())
                .isEqualTo("1");
        assertThat(cluster.primary(1).call("FT.DROPINDEX", "idx").text()).isEqualTo("OK");
        cluster.awaitEqualSizes();

        cluster.move(MOVED, 1);
        cluster.awaitBalance();
        Sample.verify(cluster::call, RELEASE.level);
        assertThat(cluster.call("GET", "{text}leased").text()).isEqualTo("loaded");
    }

    private static void upgradeRest(MixedCluster cluster) throws Exception {
        cluster.restartReplica(0, TODAY);
        cluster.failOver(1);
        assertThat(cluster.primary(0).call(CLASS_RULE).text())
                .as("the last old node is in the other shard")
                .startsWith("OLDNODE node " + cluster.replica(1).address());
        cluster.restartReplica(1, TODAY);
        await("the rule is allowed")
                .until(() -> !cluster.primary(0).call(CLASS_RULE).isError());
    }
}
