package dev.torc.acceptance.versions;

import static dev.torc.acceptance.Build.FIRST;
import static dev.torc.acceptance.Build.TODAY;
import static dev.torc.acceptance.TorcProcess.await;
import static dev.torc.acceptance.versions.MixedCluster.SHARDS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Large;
import dev.torc.peers.RespReply;
import dev.torc.store.FormatLevel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A cluster of a release is upgraded and taken back as docs/upgrading.md says, while a client writes. */
@Large
class RollingUpgradeTest {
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

    @ParameterizedTest
    @MethodSource("dev.torc.acceptance.Build#releasesToRun")
    void aClusterIsUpgradedAndTakenBackWithoutALoss(Build release) throws Exception {
        try (MixedCluster cluster = new MixedCluster(home, release)) {
            Sample.write(cluster::call, release.level);
            boolean hasUsers = release.level >= FormatLevel.STREAMS;
            if (hasUsers) {
                assertThat(cluster.call("ACL", "SETUSER", "ann", "on", ">secret")
                                .text())
                        .isEqualTo("OK");
                for (int shard = 0; shard < SHARDS; shard++) {
                    cluster.primary(shard).call("FUNCTION", "LOAD", "REPLACE", GoldenFilesWriter.LIBRARY);
                }
            }
            Thread writer = Thread.ofPlatform().daemon().start(() -> write(cluster));
            try {
                upgradeHalf(cluster);
                useMixed(cluster, release);
                upgradeRest(cluster, release);
                Sample.verify(cluster::call, release.level);
                if (hasUsers) {
                    assertThat(cluster.primary(1).call("AUTH", "ann", "secret").text())
                            .isEqualTo("OK");
                }
                await("rules of the shield are allowed")
                        .until(() -> !cluster.primary(0)
                                .call("SHIELD", "ADD", "product:*")
                                .isError());
                assertThat(cluster.primary(0).call(CREATE_INDEX).text()).isEqualTo("OK");
                goBack(cluster, release);
                if (hasUsers) {
                    await("the older nodes change users, although the managers have a rule and an index")
                            .until(() -> !cluster.primary(0)
                                    .call("ACL", "SETUSER", "bob")
                                    .isError());
                }
                if (hasUsers) {
                    assertThat(cluster.primary(1).call("FCALL", "answer", "0").text())
                            .isEqualTo("42");
                }
            } finally {
                isDone.set(true);
                writer.join();
            }

            Sample.verify(cluster::call, release.level);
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

    private void useMixed(MixedCluster cluster, Build release) throws Exception {
        cluster.move(MOVED, 0);
        cluster.awaitBalance();
        Sample.verify(cluster::call, release.level);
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
            if (release == FIRST) {
                assertThat(replies).allMatch(reply -> reply.text().startsWith("OLDNODE "));
            } else {
                assertThat(replies).noneMatch(RespReply::isError);
            }
            assertThat(proxy.call("INVALIDATE", "TAG", "unused").text()).isEqualTo("OK");
        }
        String reply = release.level < FormatLevel.SEARCH ? "OLDNODE " : "OK";
        assertThat(cluster.primary(0).call("SHIELD", "ADD", "product:*").text()).startsWith(reply);
        assertThat(cluster.primary(0).call(CREATE_INDEX).text()).startsWith(reply);
        if (release.level >= FormatLevel.SEARCH) {
            assertThat(cluster.primary(1).call("SHIELD", "REMOVE", "product:*").text())
                    .isEqualTo("1");
            assertThat(cluster.primary(1).call("FT.DROPINDEX", "idx").text()).isEqualTo("OK");
        }
        cluster.awaitEqualSizes();

        cluster.move(MOVED, 1);
        cluster.awaitBalance();
        Sample.verify(cluster::call, release.level);
        assertThat(cluster.call("GET", "{text}leased").text()).isEqualTo("loaded");
    }

    private static void upgradeRest(MixedCluster cluster, Build release) throws Exception {
        cluster.restartReplica(0, TODAY);
        cluster.failOver(1);
        cluster.move(List.of("new"), 0);
        cluster.awaitBalance();
        if (release == FIRST) { // the last old node is in the other shard
            assertThat(cluster.primary(0).call("XADD", "new", "*", "f", "v").text())
                    .startsWith("OLDNODE node " + cluster.replica(1).address());
        }
        cluster.restartReplica(1, TODAY);
        await("streams are allowed")
                .until(() -> !cluster.call("XADD", "new", "*", "f", "v").isError());
    }

    private static void goBack(MixedCluster cluster, Build release) throws Exception {
        if (release == FIRST) {
            TorcProcess late = cluster.replica(0);
            late.dropJournal();
            late.start(FIRST);
            await("the old node is told why it cannot follow")
                    .until(() -> late.info("master_link_problem").contains("cannot hold a stream"));
            assertThat(cluster.primary(0).call("XLEN", "new").text()).isEqualTo("1");
            cluster.primary(0).call("DEL", "new");
            cluster.awaitBalance();
        }
        for (int shard = 0; shard < SHARDS; shard++) {
            cluster.replica(shard).dropJournal();
            cluster.restartReplica(shard, release);
            cluster.failOver(shard);
            cluster.replica(shard).dropJournal();
            cluster.restartReplica(shard, release);
            if (shard == 0 && release.level >= FormatLevel.SEARCH) {
                await("a search spans both versions")
                        .until(() -> !cluster.primary(1)
                                .call("FT.SEARCH", "idx", "*")
                                .isError());
            } else if (shard == 0) {
                assertThat(cluster.primary(1).call("FT.SEARCH", "idx", "*").text())
                        .as("a search that meets an older primary")
                        .startsWith("CLUSTERDOWN ")
                        .contains(cluster.primary(0).address());
            }
        }
        cluster.manager().launch(release);
        cluster.awaitBalance();
        cluster.failOver(0);
    }
}
