package dev.torc.acceptance.failover;

import static dev.torc.acceptance.failover.TestCluster.await;
import static dev.torc.acceptance.failover.TestCluster.nodeName;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** A node answers a read only while it can show how old its data may be. */
@Large
class OldValuesTest {
    private static final long NODE_TIMEOUT_MS = 3_000;
    private static final String MANAGER = TestCluster.managerName(0);

    @TempDir
    private static Path home;

    @AutoClose
    private static TestCluster cluster;

    private int primary;
    private int replica;

    @BeforeAll
    static void start() throws IOException {
        cluster = new TestCluster(home, 1, true);
    }

    @BeforeEach
    void storeAValue(TestInfo test) throws IOException {
        cluster.useNodeTimeout(NODE_TIMEOUT_MS);
        cluster.awaitComplete();
        primary = cluster.primary();
        replica = 1 - primary;
        awaitReply(primary, "OK", "SET", "k", "old");
        awaitReply(primary, "OK", "SET", "test", test.getDisplayName());
        awaitReply(replica, test.getDisplayName(), "GET", "test");
    }

    @AfterEach
    void heal() {
        cluster.network().heal();
    }

    @Test
    void aReplicaThatIsCutFromItsPrimaryRedirectsAndTellsItsTrackingClients() throws Exception {
        try (RespConnection cache = caching(replica)) {
            cut(nodeName(primary), nodeName(replica));
            awaitReply(primary, "OK", "SET", "k", "new");
            TimeUnit.MILLISECONDS.sleep(NODE_TIMEOUT_MS); // the bound

            assertThat(ask(replica, "GET", "k")).startsWith("MOVED ");
            assertForgetsAll(cache);
            assertThat(ask(replica, "SCAN", "0")).startsWith("CLUSTERDOWN ");
            assertThat(ask(replica, "SHIELD", "REMOVE", "p:*")).startsWith("READONLY ");
            assertThat(ask(replica, "SSUBSCRIBE", "news")).doesNotContain("CLUSTERDOWN");
            assertThat(ask(replica, "EVAL_RO", "return redis.call('GET', 'k')", "0"))
                    .startsWith("CLUSTERDOWN ");
            assertThat(cluster.metrics(replica)).contains("\ntorc_reads_refused 1");
            await("the link is shown as down")
                    .untilAsserted(() -> assertThat(ask(replica, "INFO", "replication"))
                            .contains("master_link_status:down")
                            .doesNotContain("master_lag_ms:0\r"));

            ask(replica, "CONFIG", "SET", "cluster-allow-reads-when-down", "yes");
            String allowed = ask(replica, "GET", "k");
            ask(replica, "CONFIG", "SET", "cluster-allow-reads-when-down", "no");
            assertThat(allowed).isEqualTo("old");

            heal();
            awaitReply(replica, "new", "GET", "k");
            await("the metric is back").until(() -> cluster.metrics(replica).contains("\ntorc_reads_refused 0"));
        }
    }

    /** Its replica follows it until the promotion. */
    @Test
    void aPrimaryThatHasLostTheManagersStopsBeforeItsSuccessorWrites() throws Exception {
        try (RespConnection cache = caching(primary);
                RespConnection early = cluster.connect(primary)) {
            cut(nodeName(primary), MANAGER);
            awaitReply(replica, "OK", "SET", "k", "new");

            assertThat(early.call("GET", "k").text()).startsWith("CLUSTERDOWN ");
            assertThat(early.call("CLIENT", "POSITION").text()).startsWith("ERR ");
            assertForgetsAll(cache);
        }
    }

    @Test
    void aReplicaThatIsCutOffWhileItIsPromotedAnswersNoReads() throws Exception {
        // The delays of successive requests add up, and must stay below ZooKeeper's read timeout of 1.3 seconds.
        cluster.network().delay(nodeName(replica), MANAGER, 200);
        cluster.beginFailover(0);
        await("the replica hears of its promotion")
                .until(() -> ask(replica, "CLUSTER", "NODES").contains("myself,master"));
        cut(nodeName(replica), MANAGER);
        cut(nodeName(replica), nodeName(primary));
        awaitReply(primary, "OK", "SET", "k", "new");

        assertThat(ask(replica, "GET", "k")).startsWith("CLUSTERDOWN ");
    }

    @Test
    void aReplicaThatMissesTheDeletionOfAUserGivesItNoData() throws Exception {
        awaitReply(primary, "OK", "ACL", "SETUSER", "bob", "on", "nopass", "~*", "+@all");
        try (RespConnection bob = cluster.connect(replica)) {
            bob.expect("AUTH", "bob", "any");
            bob.expect("READONLY");
            cut(nodeName(replica), MANAGER);
            try (RespConnection admin =
                    new RespConnection(TestCluster.HOST, cluster.clientPorts().get(primary), 60_000)) {
                assertThat(admin.call("ACL", "DELUSER", "bob").text()).startsWith("PARTIAL ");
            }

            assertThat(bob.call("GET", "k").text()).startsWith("MOVED ");
        }
    }

    @Test
    void bothAnswerWhileTheManagersAreAway() throws Exception {
        cut(nodeName(primary), MANAGER);
        cut(nodeName(replica), MANAGER);
        TimeUnit.MILLISECONDS.sleep(2 * NODE_TIMEOUT_MS); // the lease and the last voucher under it are over

        awaitReply(primary, "old", "GET", "k");
        awaitReply(replica, "old", "GET", "k");
    }

    @Test
    void readersOfAPlannedFailoverGetNoErrorAndNoOldValue() throws Exception {
        cluster.useNodeTimeout(TestCluster.CALM_MS);
        for (int round = 0; round < 4; round++) {
            int last = cluster.primary();
            AtomicBoolean isDone = new AtomicBoolean();
            try (RespConnection atLast = cluster.connect(last);
                    RespConnection atNext = cluster.connect(1 - last)) {
                CompletableFuture<List<String>> wrong =
                        CompletableFuture.supplyAsync(() -> writeAndRead(atNext, atLast, isDone));
                cluster.failOver();
                awaitReply(1 - last, "OK", "SET", "other", "v");
                isDone.set(true);

                assertThat(wrong.get()).isEmpty();
            }
        }
    }

    /** Reads at the last primary as soon as its successor may have taken a write. Returns the wrong replies. */
    private static List<String> writeAndRead(RespConnection atNext, RespConnection atLast, AtomicBoolean isDone) {
        List<String> wrong = new ArrayList<>();
        while (!isDone.get() && wrong.isEmpty()) {
            boolean isReplaced = !atNext.call("INCR", "count").isError();
            RespReply read = atLast.call("GET", "count");
            if (read.isError() ? !read.text().startsWith("MOVED ") : isReplaced) {
                wrong.add(read.toString());
            }
            atLast.callAll(List.of(List.of("MULTI"), List.of("GET", "count")));
            RespReply exec = atLast.call("EXEC");
            if (exec.text().contains("CLUSTERDOWN")) {
                wrong.add(exec.toString());
            }
        }
        return wrong;
    }

    private static void cut(String one, String other) {
        cluster.network().cut(one, other);
        cluster.network().cut(other, one);
    }

    /** Returns a connection that has read the key, and hears when it must forget it. */
    private static RespConnection caching(int node) throws IOException {
        RespConnection cache = cluster.connect(node);
        cache.expect("HELLO", "3");
        cache.expect("READONLY");
        cache.expect("CLIENT", "TRACKING", "ON");
        await("the value is cached").until(() -> cache.call("GET", "k").text().equals("old"));
        return cache;
    }

    private static void assertForgetsAll(RespConnection cache) {
        assertThat(cache.read().wire()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n_\r\n");
    }

    private static void awaitReply(int node, String reply, String... words) {
        await(String.join(" ", words))
                .untilAsserted(() -> assertThat(ask(node, words)).isEqualTo(reply));
    }

    /** Asks as a READONLY client. */
    private static String ask(int node, String... words) throws IOException {
        try (RespConnection client = cluster.connect(node)) {
            client.expect("READONLY");
            return client.call(words).text();
        }
    }
}
