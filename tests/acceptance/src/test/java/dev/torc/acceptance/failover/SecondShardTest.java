package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.sessions.SessionCluster;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What an operator and an application see when a cluster's only shard is split. */
@Large
@Timeout(600)
class SecondShardTest {
    static RespConnection connect(SessionCluster cluster, String name) throws IOException {
        URI address = cluster.database(0);
        RespConnection client = new RespConnection(address.getHost(), address.getPort(), 60_000);
        client.expect("AUTH", address.getUserInfo().substring(1));
        client.expect("CLIENT", "SETNAME", name);
        return client;
    }

    static void fillCache(RespConnection client, int keys) {
        for (int from = 0; from < keys; from += 100) {
            List<List<String>> writes = IntStream.range(from, from + 100)
                    .mapToObj(i -> List.of("SET", "cache:page:" + i, "x".repeat(1_000), "EX", "3600"))
                    .toList();
            assertThat(client.callAll(writes)).noneMatch(reply -> reply.isError());
        }
    }

    private static void useKeysTogether(RespConnection worker, int job) {
        worker.expect("LPUSH", "queue:low", "job");
        worker.expect("BRPOP", "queue:high", "queue:low", "1");
        worker.expect("EVAL", "return redis.call('INCR', 'job:' .. ARGV[1])", "1", "jobs", "" + job);
        worker.expect("EVAL", "return redis.call('INCR', 'stats:' .. ARGV[1])", "0", "" + job);
    }

    private static void forget(SessionCluster cluster, String refusal) throws IOException {
        cluster.torc(0, "combinations --forget=" + refusal.replaceFirst("(?s).*--forget (\\w+).*", "$1"));
    }

    /** Checks that the split is refused after some commands, until the operator has their record forgotten. */
    private static void assertStopsTheSplit(SessionCluster cluster, String cause, Consumer<RespConnection> use)
            throws IOException {
        try (RespConnection client = connect(cluster, "special")) {
            use.accept(client);
        }
        String refusal = cluster.torc(1, "add-shard --replicas=0 --yes");
        assertThat(refusal)
                .containsSubsequence(cause + " from", "name=special", "only while the cluster has one shard");
        forget(cluster, refusal);
    }

    private static void assertWhatNoRuleCoversStopsTheSplit(SessionCluster cluster) throws IOException {
        assertStopsTheSplit(
                cluster,
                "INVALIDATE ALL in EVAL",
                client -> client.expect(
                        "EVAL",
                        "if ARGV[1] then redis.call('INVALIDATE', 'ALL') end redis.call('DEL', KEYS[1])",
                        "1",
                        "k"));
        assertStopsTheSplit(
                cluster,
                "NO-CLUSTER in EVAL",
                client -> client.expect("EVAL", "#!lua flags=no-cluster\nreturn 1", "0"));
        assertStopsTheSplit(cluster, "SWAPDB", client -> client.expect("SWAPDB", "3", "4"));
        assertStopsTheSplit(
                cluster,
                "CLIENT TRACKING REDIRECT",
                client -> client.expect(
                        "CLIENT",
                        "TRACKING",
                        "ON",
                        "REDIRECT",
                        client.expect("CLIENT", "ID").text()));
        assertStopsTheSplit(
                cluster,
                "SELECT INSIDE MULTI",
                client -> client.callAll(List.of(List.of("MULTI"), List.of("SELECT", "1"), List.of("EXEC"))));
        assertStopsTheSplit(
                cluster,
                "SCAN INSIDE MULTI",
                client -> client.callAll(List.of(List.of("MULTI"), List.of("SCAN", "0"), List.of("EXEC"))));
        assertStopsTheSplit(cluster, "MULTI OF OVER 8 MB", client -> {
            client.expect("MULTI");
            IntStream.range(0, 9).forEach(i -> client.expect("SETEX", "big:" + i, "1", "x".repeat(1 << 20)));
            client.expect("EXEC");
        });
    }

    @Test
    void whatWasUsedTogetherStaysTogetherAndTheRestIsReported(@TempDir Path home) throws IOException {
        try (SessionCluster cluster = new SessionCluster(home);
                RespConnection worker = connect(cluster, "worker");
                RespConnection janitor = connect(cluster, "janitor")) {
            fillCache(worker, 3_000);
            useKeysTogether(worker, 0);
            janitor.expect("EVAL", "return #redis.call('KEYS', '*:old')", "0");
            TestCluster.await("the replica has the table")
                    .until(() -> cluster.replicatedCombinations().contains("janitor"));
            cluster.failOver();
            cluster.startSpares(1);

            String refusal = cluster.torc(1, "add-shard --replicas=0 --yes");
            assertThat(refusal).contains("little would spread", "KEYS in EVAL", "name=janitor");
            forget(cluster, refusal);
            assertWhatNoRuleCoversStopsTheSplit(cluster);
            assertThat(cluster.torc(1, "add-shard --replicas=0")).contains("queue:*", "name=worker", "add --yes");
            assertThat(cluster.torc(0, "placement list")).doesNotContain("'queue:'");
            assertThat(cluster.torc(0, "add-shard --replicas=0 --yes")).contains("MB will spread", "Done");

            try (RespConnection later = connect(cluster, "later")) {
                IntStream.range(1, 20).forEach(job -> useKeysTogether(later, job));
                assertThat(later.call("SMOVE", "todo", "finished", "x").text())
                        .startsWith("CROSSSLOT")
                        .endsWith("torc cluster placement add --key finished --key todo");
                TestCluster.await("the status has the error")
                        .untilAsserted(() -> assertThat(cluster.torc(0, "status"))
                                .containsSubsequence("SMOVE from", "name=later", "CROSSSLOT 1 time", "--key todo"));
                cluster.torc(0, "placement add --key finished --key todo");
                later.expect("SMOVE", "todo", "finished", "x");
                assertThat(cluster.torc(0, "status")).doesNotContain("CROSSSLOT");

                String undeclared = "for i = 1, 100 do redis.call('GET', 'user:' .. i) end";
                assertThat(later.call("EVAL", undeclared, "1", "users").text())
                        .contains("CROSSSLOT", "torc cluster placement add --prefix user: --key users");
                assertThat(cluster.torc(0, "status")).contains("GET in EVAL", "--prefix user:");

                String lucky = "for i = 1, 100 do redis.pcall('GET', 'seat:' .. i) end";
                later.expect("EVAL", lucky, "1", "seats");
                assertThat(cluster.torc(1, "resize --shards=3 --replicas=0 --dry-run"))
                        .contains("only by chance");

                assertThat(cluster.torc(1, "placement add --prefix cache:")).contains("little would spread", "--force");
                assertThat(cluster.torc(0, "placement add --key a\\x00\\xff")).contains("'a\\x00\\xff'");
            }
        }
    }
}
