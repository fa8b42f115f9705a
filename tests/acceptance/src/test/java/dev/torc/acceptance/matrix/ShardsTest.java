package dev.torc.acceptance.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.sessions.SessionCluster;
import dev.torc.app.logging.Logging;
import dev.torc.backup.Backup;
import dev.torc.backup.Sources;
import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.nodes.Cluster;
import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.Work;
import dev.torc.objects.FolderStore;
import dev.torc.peers.Effort;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.terminal.ProgressLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Placement rules and transactions across shards meet the tools and the other features. */
@Large
@Timeout(300)
class ShardsTest {
    private static final int KEYS = 200;

    private static final List<String> ACCOUNTS =
            IntStream.range(0, 30).mapToObj(i -> "account:" + i).toList();

    @BeforeAll
    static void silence() {
        Logging.setLevel("nothing");
    }

    private static String torc(String line) throws ReflectiveOperationException {
        try (Tool tool = new Tool(line)) {
            return tool.finish();
        }
    }

    private static List<String> fill(RespConnection client, String... prefixes) {
        List<String> keys = Stream.of(prefixes)
                .flatMap(prefix -> IntStream.range(0, KEYS).mapToObj(i -> prefix + i))
                .toList();
        assertThat(client.callAll(
                        keys.stream().map(key -> List.of("SET", key, key)).toList()))
                .noneMatch(RespReply::isError);
        return keys;
    }

    private static void assertHas(RespConnection client, List<String> keys) {
        assertThat(client.callAll(keys.stream().map(key -> List.of("GET", key)).toList()))
                .extracting(RespReply::text)
                .isEqualTo(keys);
    }

    /** Moves money between accounts, one transaction for each transfer, until it is closed or refused. */
    private static final class Transfers implements AutoCloseable {
        private static final int CLIENTS = 3;
        private static final int EACH_MAX = 200_000;

        private final AtomicBoolean isDone = new AtomicBoolean();
        private final AtomicInteger acknowledged = new AtomicInteger();
        private final List<CompletableFuture<Void>> clients = new ArrayList<>();

        Transfers(Shards cluster) {
            for (int i = 0; i < CLIENTS; i++) {
                Random random = new Random(i);
                clients.add(CompletableFuture.runAsync(() -> run(cluster, random), Thread::startVirtualThread));
            }
            TorcProcess.await("transfers").until(() -> acknowledged.get() > 20);
        }

        private void run(Shards cluster, Random random) {
            try (RespConnection client = cluster.connect()) {
                for (int i = 0; i < EACH_MAX && !isDone.get(); i++) {
                    String amount = Integer.toString(1 + random.nextInt(1_000_000));
                    List<RespReply> replies = client.callAll(List.of(
                            List.of("MULTI"),
                            List.of("DECRBY", ACCOUNTS.get(random.nextInt(ACCOUNTS.size())), amount),
                            List.of("INCRBY", ACCOUNTS.get(random.nextInt(ACCOUNTS.size())), amount),
                            List.of("INCR", "transfers"),
                            List.of("EXEC")));
                    if (!replies.getLast().isAggregate()) {
                        return;
                    }
                    acknowledged.incrementAndGet();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void stop() {
            isDone.set(true);
            clients.forEach(CompletableFuture::join);
        }

        @Override
        public void close() {
            stop();
        }
    }

    private static void assertBalanced(RespConnection client) {
        List<Long> balances = ACCOUNTS.stream()
                .map(account ->
                        Long.parseLong(client.expect("INCRBY", account, "0").text()))
                .toList();
        assertThat(balances).anyMatch(balance -> balance != 0);
        assertThat(balances.stream().mapToLong(Long::longValue).sum()).isZero();
    }

    @Test
    void backupsAndCutoversHaveWholeTransactionsAndTheRules(@TempDir Path home) throws Exception {
        try (Shards source = new Shards(home.resolve("source"), 3);
                Shards target = new Shards(home.resolve("target"), 2);
                RespConnection from = source.connect();
                RespConnection to = target.connect()) {
            source.node().expect("TORC PLACEMENT ADD 0 PREFIX queue: KEY 'the schedule'");
            target.node().expect("TORC PLACEMENT ADD 0 PREFIX queue:1 PREFIX own:");
            List<String> keys = fill(from, "queue:", "own:", "cache:");
            try (Transfers transfers = new Transfers(source)) {
                for (int round = 0; round < Effort.of(2, 10); round++) {
                    Path folder = home.resolve("backup-" + round);
                    assertThat(torc("backup --server " + source.node().address() + " --to " + folder))
                            .doesNotContain("transaction");
                    torc("restore --no-settings --from " + folder + " --server "
                            + target.node().address());
                    assertBalanced(to);
                    assertHas(to, keys);
                    to.expect("FLUSHALL");
                }

                String sync = "sync --from " + source.node().address() + " --to "
                        + target.node().address();
                assertThat(torc(sync + " --switch 60")).contains("Now: the target has everything");
                assertBalanced(to);
                source.nodes.forEach(node -> node.expect("CLIENT UNPAUSE"));
                transfers.stop();
                assertThat(to.expect("GET", "transfers").text()).isEqualTo(transfers.acknowledged.toString());
            }
            assertHas(to, keys);
            assertThat(target.node().expect("TORC PLACEMENT LIST").items()).hasSize(1);
            to.expect("RENAME", "queue:2", "the schedule");
            to.expect("RENAME", "own:1", "queue:3");
        }
    }

    @Test
    void aBackupWithoutABarrierFailsIfItMayHavePartOfATransaction(@TempDir Path home) throws Exception {
        try (Shards cluster = new Shards(home, 2);
                RespConnection client = cluster.connect()) {
            cluster.node().expect("ACL SETUSER reader on >secret allkeys +@all -info -multi -exec");
            cluster.node().expect("ACL SETUSER dumper on >secret allkeys +@all -info -torc");
            Runnable transaction = () -> {
                client.expect("MULTI");
                ACCOUNTS.forEach(account -> client.expect("INCR", account));
                client.expect("EXEC");
            };
            transaction.run();
            String address = cluster.node().address();
            for (String server :
                    List.of(address, "redis://reader:secret@" + address, "redis://dumper:secret@" + address)) {
                boolean dumps = server.equals(address);
                backUp(server, dumps, home, () -> {});
                assertThatThrownBy(() -> backUp(server, dumps, home, transaction))
                        .hasMessageContaining(dumps ? "without --dump" : "as a user who may run");
            }

            // The new process has counted no transaction.
            assertThatThrownBy(() -> backUp(address, true, home, () -> {
                        try {
                            cluster.nodes.getLast().restart();
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    }))
                    .hasMessageContaining("failed over or restarted");
        }
    }

    /** @param meanwhile runs when the files have been written */
    private static void backUp(String server, boolean dumps, Path home, Runnable meanwhile) throws IOException {
        Cluster cluster = Cluster.at(server);
        List<Sources.Source> shards = Sources.of(cluster).now();
        AtomicInteger looks = new AtomicInteger();
        Sources sources = () -> {
            if (looks.incrementAndGet() == 2) {
                meanwhile.run();
            }
            return shards;
        };
        new Backup(cluster.access(), new FolderStore(Files.createTempDirectory(home, "backup")), dumps)
                .take("torc", sources, new ProgressLine(new PrintWriter(Writer.nullWriter()), false));
    }

    @Nightly
    @Test
    void rulesAreCopiedThroughThePortOfApplications(@TempDir Path home) throws Exception {
        try (SessionCluster up = new SessionCluster(Files.createDirectory(home.resolve("up")));
                Shards other = new Shards(home.resolve("other"), 2);
                RespConnection admin = new RespConnection(Server.HOST, up.port(0), Server.REPLY_MS)) {
            up.addShard(0);
            String proxy = "redis://:" + SessionCluster.ADMIN_PASSWORD + "@" + Server.HOST + ":" + up.port(0);
            String node = other.node().address();
            admin.expect("AUTH", SessionCluster.ADMIN_PASSWORD);
            other.node().expect("TORC PLACEMENT ADD 0 PREFIX a:");
            assertThat(torc("sync --once --from " + node + " --to " + proxy)).doesNotContain("placement");
            assertThat(admin.expect("TORC", "PLACEMENT", "LIST").items()).hasSize(1);

            admin.expect("TORC", "PLACEMENT", "ADD", "0", "KEY", "b");
            assertThat(torc("warm --from " + up.database(0) + " --to " + node))
                    .containsSubsequence("placement rule", "requires the admin password");
            assertThat(torc("warm --from " + proxy + " --to " + node)).doesNotContain("placement");
            assertThat(other.node().expect("TORC PLACEMENT LIST").items()).hasSize(2);
        }
    }

    @Nightly
    @Test
    void aSyncFollowsTheRulesOfOneShardAndStopsWhenTheyMoveKeys(@TempDir Path home) throws Exception {
        try (Shards one = new Shards(home.resolve("one"), 1);
                Shards two = new Shards(home.resolve("two"), 2);
                Server alone = new Server(home.resolve("alone"), Form.PLAIN);
                RespConnection from = one.connect();
                RespConnection to = two.connect()) {
            List<String> keys = new ArrayList<>(fill(from, "queue:"));
            try (Tool sync = new Tool("sync --from " + one.node().address() + " --to "
                    + two.node().address())) {
                sync.await("the copy", () -> to.expect("KEYS", "*").items().size() == KEYS);
                one.node().expect("TORC PLACEMENT ADD 0 PREFIX queue:");
                sync.await(
                        "the rule",
                        () -> two.node().expect("TORC PLACEMENT LIST").items().size() == 1);
                from.expect("SETRANGE", "queue:7", "0", "q");
                keys.addAll(fill(from, "queue:late:"));
                sync.await("the changes", () -> to.expect("KEYS", "*").items().size() == 2 * KEYS);
            }
            assertHas(to, keys);

            try (Tool sync = new Tool("sync --from " + two.node().address() + " --to " + alone.address())) {
                sync.await("the copy", () -> alone.keys("").size() == 2 * KEYS);
                two.node().expect("TORC PLACEMENT REMOVE 0 PREFIX queue:");
                assertThatThrownBy(sync::finish)
                        .hasMessageContaining("placement rules move keys")
                        .hasMessageNotContaining("Not copied");
            }
            assertThat(alone.keys("")).hasSize(2 * KEYS);
        }
    }

    @Nightly
    @Test
    void featuresFindKeysUnderRules(@TempDir Path home) throws Exception {
        try (Shards cluster = new Shards(home, 2);
                RespConnection client = cluster.connect()) {
            List<String> keys = fill(client, "a:", "b:", "cache:");
            addRuleAfterAnOldProxyHasLeft(cluster, "a:");
            addRuleUnderAConsole(cluster, "b:");
            assertMemcachedFinds(cluster, keys);
            String server = " --server " + cluster.node().address();
            assertThat(torc("bench --cluster --json -c 1 -n 200 -k 100 --key-pattern a:bench:###" + server))
                    .contains("\"errors\":0", "\"redirects\":0");
            assertSearchFinds(client);
            assertShieldFollowsKeys(cluster, client);
            assertScansOverlapARemoval(cluster, client, keys);
        }
    }

    @Nightly
    @Test
    void rulesOutlastTheManagersDataAndTheirShard(@TempDir Path home) throws Exception {
        try (Shards cluster = new Shards(home, 3);
                RespConnection client = cluster.connect()) {
            for (String prefix : List.of("a:", "b:", "c:", "d:", "e:")) {
                cluster.node().expect("TORC PLACEMENT ADD 0 PREFIX " + prefix);
            }
            List<String> keys = fill(client, "a:", "b:", "c:", "d:", "e:", "cache:");
            String list = "cluster placement list --managers " + cluster.managers;
            String rules = torc(list);
            cluster.loseManager();
            TorcProcess.await("the rebuilt rules").until(() -> torc(list).equals(rules));
            assertHas(client, keys);

            assertThat(rules).contains("shard-2");
            torc("cluster remove shard-2 --managers " + cluster.managers);
            assertThat(torc(list)).contains("'a:'", "'e:'").doesNotContain("shard-2");
            assertHas(client, keys);
            assertThat(client.expect("KEYS", "*").items()).hasSameSizeAs(keys);
        }
    }

    private static void addRuleAfterAnOldProxyHasLeft(Shards cluster, String prefix) throws IOException {
        String add = "TORC PLACEMENT ADD 0 PREFIX " + prefix;
        try (RespConnection old = new RespConnection(Server.HOST, cluster.node().port)) {
            old.expect("CLIENT", "CAPA", ProxyReads.FIRST.capability());
            assertThatThrownBy(() -> cluster.node().expect(add))
                    .hasMessageContaining("OLDNODE the proxy at " + old.localAddress());
        }
        TorcProcess.await("the proxy is gone")
                .until(() -> cluster.node().expect(add).text().equals("OK"));
    }

    /** The console has read the slots before the rule. */
    private static void addRuleUnderAConsole(Shards cluster, String prefix) throws Exception {
        int port = FreePort.find();
        try (Tool console = new Tool(
                        "console --port " + port + " --server " + cluster.node().address());
                HttpClient http = HttpClient.newHttpClient()) {
            Work.Step<String, String> page = key -> {
                URI uri = URI.create("http://" + Server.HOST + ":" + port + "/v1/keys/" + key + "?raw");
                return http.sendAsync(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
                        .join()
                        .body();
            };
            TorcProcess.await(console.toString())
                    .until(() -> page.run(prefix + 0).equals(prefix + 0));
            cluster.node().expect("TORC PLACEMENT ADD 0 PREFIX " + prefix);
            List<String> keys = IntStream.range(0, 20).mapToObj(i -> prefix + i).toList();
            for (String key : keys) {
                assertThat(page.run(key)).isEqualTo(key);
            }
        }
    }

    private static void assertMemcachedFinds(Shards cluster, List<String> keys) throws IOException {
        try (RespConnection memcached =
                new RespConnection(Server.HOST, cluster.proxy.memcachedPort(), Server.REPLY_MS)) {
            memcached.send("set a:new 0 0 1\r\nx\r\nget a:new " + String.join(" ", keys) + "\r\n");
            List<String> lines = new BufferedReader(
                            new InputStreamReader(memcached.input(), StandardCharsets.ISO_8859_1))
                    .lines()
                    .takeWhile(line -> !line.matches("END|.*ERROR.*"))
                    .toList();
            assertThat(lines).startsWith("STORED").contains("x").containsAll(keys);
        }
    }

    /** Each change takes some keys to a shard that has not seen their deletes. */
    private static void assertShieldFollowsKeys(Shards cluster, RespConnection client) {
        client.expect("SHIELD", "ADD", "shielded:*", "WITHIN", "600000", "STRICT");
        for (String change : List.of("ADD", "REMOVE")) {
            List<String> keys = IntStream.range(0, 20)
                    .mapToObj(i -> "shielded:" + change + i)
                    .toList();
            keys.forEach(key -> client.expect("DEL", key));
            cluster.node().expect("TORC PLACEMENT " + change + " 0 PREFIX shielded:");
            keys.forEach(key -> client.expect("SET", key, "stale"));
            client.expect("SET", "shielded:" + change, "fresh");
            assertThat(client.expect("KEYS", "shielded:" + change + "*").items())
                    .extracting(RespReply::text)
                    .containsExactly("shielded:" + change);
        }
    }

    private static void assertSearchFinds(RespConnection client) {
        client.expect("FT.CREATE", "docs", "PREFIX", "2", "a:doc", "doc", "SCHEMA", "kind", "TAG");
        for (int i = 0; i < 20; i++) {
            client.expect("HSET", "a:doc" + i, "kind", "x");
            client.expect("HSET", "doc" + i, "kind", "x");
        }
        RespReply found = client.expect("FT.SEARCH", "docs", "@kind:{x}", "LIMIT", "0", "100");
        assertThat(found.items().getFirst().text()).isEqualTo("40");
        assertThat(found.items()).hasSize(1 + 2 * 40);
        client.expect("FT.DROPINDEX", "docs", "DD");
        assertThat(client.expect("KEYS", "*doc*").items()).isEmpty();
    }

    /** The proxy's scan has passed half of the slots, and a tool's scan its first shard, when the rule goes. */
    private static void assertScansOverlapARemoval(Shards cluster, RespConnection client, List<String> keys)
            throws IOException {
        Set<String> found = new HashSet<>();
        String cursor = "0";
        boolean hasRule = true;
        do {
            RespReply page = client.expect("SCAN", cursor, "COUNT", "20");
            cursor = page.items().getFirst().text();
            page.items().getLast().items().forEach(key -> found.add(key.text()));
            if (hasRule && found.size() > KEYS / 2) {
                cluster.node().expect("TORC PLACEMENT REMOVE 0 PREFIX a:");
                hasRule = false;
            }
        } while (!cursor.equals("0"));
        assertThat(found).containsAll(keys);

        // One of the two changes takes keys to the shard that is scanned first.
        for (String change : List.of("ADD 0 PREFIX a:", "REMOVE 0 PREFIX a:")) {
            found.clear();
            try (ClusterClient tool =
                    new ClusterClient(Cluster.at(cluster.node().address()), Duration.ofMinutes(1))) {
                tool.scan(null, 100_000, page -> {
                    if (found.isEmpty()) {
                        cluster.node().expect("TORC PLACEMENT " + change);
                    }
                    page.forEach(key -> found.add(new String(key, StandardCharsets.ISO_8859_1)));
                });
            }
            assertThat(found).as(change).containsAll(keys);
        }
    }
}
