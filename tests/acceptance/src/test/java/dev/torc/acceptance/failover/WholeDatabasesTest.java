package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.backup.BackupCommand;
import dev.torc.backup.RestoreCommand;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.sync.SyncCommand;
import dev.torc.warm.WarmCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Through the proxy, a whole database of a cluster with two shards is like a database of one server. */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class WholeDatabasesTest {
    private static final int KEYS = 200;

    @TempDir
    static Path home;

    private static TestCluster cluster;
    private static ProxyServer proxy;

    @BeforeAll
    static void start() throws IOException {
        String[] settings = {"--cluster-whole-databases", "6"};
        cluster = TestCluster.calm(home, 2, 1, settings);
        proxy = proxy();
    }

    private static ProxyServer proxy() throws IOException {
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 200, 0, 60_000, -1, new LinkSettings(null, null, false, 30_000, 60_000));
        return new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                listener -> new WatchedManagers(
                        CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
    }

    @AfterAll
    static void stop() {
        proxy.close();
        cluster.close();
    }

    private static RespConnection connect(int port, int database) throws IOException {
        RespConnection connection = new RespConnection(TestCluster.HOST, port, 120_000);
        connection.expect("SELECT", Integer.toString(database));
        return connection;
    }

    private static int shardOf(int database) throws IOException {
        return cluster.topology().owner(WholeDatabases.homeOf(database));
    }

    /** Moves databases to the other shard, each by its one slot. */
    private static void move(int... databases) throws IOException {
        cluster.exchange(IntStream.of(databases).map(WholeDatabases::homeOf).toArray());
        cluster.awaitBalance();
    }

    private static void fill(RespConnection client) {
        IntStream.range(0, KEYS).forEach(i -> client.expect("SET", "key" + i, "v"));
    }

    @Nightly
    @Test
    void celeryRqSidekiqAndSpringSessionWorkOverAMoveAndAFailover() throws Exception {
        try (JobQueue celery = JobQueue.celery(home, database(16));
                JobQueue rq = JobQueue.rq(home, database(17));
                JobQueue sidekiq = JobQueue.sidekiq(home, database(18));
                SpringSessions spring = new SpringSessions(proxy.port(), 19)) {
            List<JobQueue> queues = List.of(celery, rq, sidekiq);
            for (int step = 0; step < 3; step++) {
                String session = spring.logIn("ann", Duration.ofHours(1));
                if (step == 1) {
                    move(16, 17, 18, 19);
                } else if (step == 2) {
                    cluster.failOver(0);
                    cluster.failOver(1);
                    cluster.awaitComplete();
                }
                for (JobQueue queue : queues) {
                    queue.awaitJobs();
                }
                spring.logOut("ann", session);
            }
            spring.awaitEvent("SessionExpiredEvent " + spring.logIn("bob", Duration.ofSeconds(2)));
            for (JobQueue queue : queues) {
                queue.finish();
            }
        }
    }

    @Test
    void allKeysMoveWithOneSlotAndWithNoOther() throws Exception {
        try (ProxyServer another = proxy();
                RespConnection client = connect(proxy.port(), 20);
                RespConnection spread = connect(proxy.port(), 1);
                RespConnection popper = connect(another.port(), 20);
                RespConnection reader = connect(another.port(), 20)) {
            fill(client);
            fill(spread);
            client.expect("XADD", "stream", "1-1", "old", "v");
            popper.send("BRPOP a b c 0\r\n");
            reader.send("XREAD BLOCK 0 STREAMS stream other $ $\r\n");
            TestCluster.await("both wait")
                    .until(() -> atPrimary(shardOf(20), "INFO").contains("blocked_clients:2"));

            int first = shardOf(20);
            cluster.exchange(IntStream.range(0, 16384)
                    .filter(slot -> slot % 8192 < 2048 && slot != WholeDatabases.homeOf(20))
                    .toArray());
            cluster.awaitBalance();
            move(20);
            client.expect("XADD", "stream", "2-1", "new", "v");
            client.expect("RPUSH", "c", "element");

            assertThat(popper.read().wire()).contains("element");
            assertThat(reader.read().wire()).contains("new").doesNotContain("old");
            TestCluster.await("the first shard has deleted its copy")
                    .until(() -> !atPrimary(first, "INFO").contains("db20:"));
            assertThat(atPrimary(1 - first, "INFO")).contains("db20:keys=" + (KEYS + 1) + ",");
            assertThat(client.expect("KEYS", "key*").items()).hasSize(KEYS);
            assertThat(spread.expect("KEYS", "key*").items()).hasSize(KEYS);
            cluster.awaitEqualData();
        }
    }

    @Test
    void subscribersWaitAndKeyspaceEventsOutlastPlannedFailovers() throws IOException {
        try (RespConnection client = connect(proxy.port(), 3);
                RespConnection first = connect(proxy.port(), 0);
                RespConnection second = connect(proxy.port(), 0)) {
            first.expect("SUBSCRIBE", "news");
            second.expect("PSUBSCRIBE", "new?");
            client.expect("CONFIG", "SET", "notify-keyspace-events", "Kl");
            for (int round = 0; round < Effort.of(1, 4); round++) {
                fill(client);
                cluster.failOver(0);
                cluster.awaitComplete();
                assertThat(client.call("WAIT", "1", "0").text()).isEqualTo("1");
                TestCluster.await("the new primary counts both")
                        .until(() -> client.call("PUBSUB", "NUMSUB", "news")
                                        .wire()
                                        .endsWith(":1\r\n")
                                && client.call("PUBSUB", "NUMPAT").text().equals("1"));
                for (String text : List.of("one", "two")) {
                    assertThat(client.call("PUBLISH", "news", text).text()).isEqualTo("2");
                    assertThat(List.of(first.read(), second.read()))
                            .allMatch(message -> message.wire().contains(text));
                }
            }
            for (int i = 0; i < cluster.shape().nodes(); i++) {
                try (RespConnection node = cluster.connect(i)) {
                    assertThat(node.call("CONFIG", "GET", "notify-keyspace-events")
                                    .wire())
                            .contains("lK");
                }
            }
        }
    }

    private static String atPrimary(int shard, String... command) throws IOException {
        try (RespConnection node = cluster.connect(cluster.members(shard).getFirst())) {
            return node.call(command).text();
        }
    }

    @Test
    void waitInATransactionAcrossShardsCountsTheReplicasOfEarlierWrites() throws IOException {
        try (RespConnection client = connect(proxy.port(), 0)) {
            List<List<String>> transaction = List.of(
                    List.of("MULTI"), List.of("DEL", "a", "b", "c", "d"), List.of("WAIT", "9", "0"), List.of("EXEC"));
            for (int round = 0; round < 10; round++) {
                client.expect("MSET", "a", "1", "b", "1", "c", "1", "d", "1");
                assertThat(client.expect("WAIT", "1", "0").text()).isEqualTo("1");
                assertThat(client.callAll(transaction).getLast().wire()).isEqualTo("*2\r\n:4\r\n:1\r\n");
            }
        }
    }

    @Test
    void commandsAndScriptsUseAnyKeysOfTheirDatabase() throws IOException {
        try (RespConnection client = connect(proxy.port(), 21);
                RespConnection spread = connect(proxy.port(), 0)) {
            client.expect("FLUSHDB");
            String script = "for i = 1, 50 do redis.call('SET', 'built' .. i, i) end return 1";
            assertThat(client.call("EVAL", script, "0").text()).isEqualTo("1");
            client.expect("RPUSH", "list", "2", "1");
            assertThat(client.expect("SORT", "list", "GET", "built*").items())
                    .extracting(RespReply::text)
                    .containsExactly("1", "2");
            client.expect("WATCH", "built1", "built2");
            client.expect("MULTI");
            client.expect("RENAME", "built1", "a");
            client.expect("MSETNX", "b", "1", "c", "1");
            assertThat(client.call("EXEC").wire()).isEqualTo("*2\r\n+OK\r\n:1\r\n");
            assertThat(client.call("DBSIZE").text()).isEqualTo("53");

            assertThat(client.call("MOVE", "a", "0").text()).startsWith("CROSSSLOT");
            assertThat(spread.call("COPY", "a", "a", "DB", "21").text()).startsWith("CROSSSLOT");
            assertThat(spread.call("EVAL", "return redis.call('SELECT', 21)", "0")
                            .text())
                    .contains("CROSSSLOT");
            assertThat(spread.call("RENAME", "a", "b").text()).contains("CROSSSLOT", "torc cluster placement add");
        }
        int other = cluster.clientPorts().get(cluster.members(1 - shardOf(21)).getFirst());
        try (RespConnection node = connect(other, 21)) {
            String moved = "MOVED " + WholeDatabases.homeOf(21) + " ";
            assertThat(node.call("GET", "a").text()).startsWith(moved);
            assertThat(node.call("EVAL", "return 1", "0").text()).startsWith(moved);
        }
    }

    @Nightly
    @Test
    void aClientHearsOfChangesAndOfTheMoveOfItsDatabase() throws IOException {
        try (RespConnection reader = connect(proxy.port(), 21);
                RespConnection writer = connect(proxy.port(), 21)) {
            writer.expect("MSET", "a", "1", "b", "1");
            reader.expect("HELLO", "3");
            reader.expect("CLIENT", "TRACKING", "ON");
            reader.expect("MGET", "a", "b");
            writer.expect("SET", "b", "2");
            assertThat(reader.read().wire()).contains("invalidate", "\nb\r");

            move(21);
            assertThat(reader.read().wire()).contains("invalidate");
        }
    }

    @Nightly
    @Test
    void waitAofCountsTheDisksOfTheShardsThatWereWrittenTo() throws IOException {
        int slow = 1 - shardOf(21);
        try (RespConnection whole = connect(proxy.port(), 21);
                RespConnection spread = connect(proxy.port(), 2);
                RespConnection replica = cluster.connect(cluster.members(slow).getLast())) {
            replica.expect("CONFIG", "SET", "appendfsync", "no");
            try {
                fill(spread);
                fill(whole);
                assertThat(whole.call("WAITAOF", "1", "1", "0").wire()).isEqualTo("*2\r\n:1\r\n:1\r\n");
                assertThat(spread.call("WAITAOF", "1", "0", "0")
                                .items()
                                .getFirst()
                                .text())
                        .isEqualTo("1");
                assertThat(spread.call("WAITAOF", "1", "1", "50").wire()).isEqualTo("*2\r\n:1\r\n:0\r\n");
            } finally {
                replica.expect("CONFIG", "SET", "appendfsync", "everysec");
            }
            assertThat(spread.call("WAITAOF", "1", "1", "0").wire()).isEqualTo("*2\r\n:1\r\n:1\r\n");
            assertThat(spread.call("WAITAOF", "1", "1", "-1").text()).startsWith("ERR timeout is negative");
        }
    }

    @Nightly
    @Test
    void backupsAndSyncCarryEveryKey() throws Exception {
        String url = TestCluster.HOST + ":" + cluster.clientPorts().getFirst();
        try (RespConnection client = connect(proxy.port(), 21)) {
            client.expect("FLUSHALL");
            fill(client);
            for (String form : List.of("--dump=false", "--dump=true")) {
                String folder = home.resolve("backup" + form).toString();
                run(new BackupCommand(), "--server", url, "--to", folder, form);
                client.expect("FLUSHALL");
                run(new RestoreCommand(), "--server", url, "--from", folder);
                assertThat(client.expect("KEYS", "*").items()).as(form).hasSize(KEYS);
            }
            try (RedisServer other = RedisServer.start(
                            Files.createDirectory(home.resolve("redis")), "--save", "", "--databases", "32");
                    RespConnection copy = connect(other.port(), 21)) {
                String otherUrl = TestCluster.HOST + ":" + other.port();
                try (TorcProcess _ = TorcProcess.launched(
                        home.resolve("sync.log"), List.of("sync", "--from", url, "--to", otherUrl))) {
                    TestCluster.await("the copy, see " + home).until(() -> size(copy) == KEYS);
                    client.expect("MSET", "a", "1", "b", "1", "c", "1", "d", "1");
                    TestCluster.await("the changes").until(() -> size(copy) == KEYS + 4);
                }
                client.expect("FLUSHALL");
                run(new WarmCommand(), "--from", otherUrl, "--to", url);
                run(new SyncCommand(), "check", "--from", otherUrl, "--to", url);
                assertThat(size(client)).isEqualTo(KEYS + 4);
            }
        }
    }

    private static int size(RespConnection client) {
        return client.expect("KEYS", "*").items().size();
    }

    private static void run(Object tool, String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine line = new CommandLine(tool).setOut(new PrintWriter(out)).setErr(new PrintWriter(out));
        assertThat(line.execute(arguments)).as(out::toString).isZero();
    }

    private URI database(int number) {
        return URI.create("redis://" + TestCluster.HOST + ":" + proxy.port() + "/" + number);
    }
}
