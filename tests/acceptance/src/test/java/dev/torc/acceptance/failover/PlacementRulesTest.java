package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.acceptance.Build;
import dev.torc.acceptance.TorcProcess;
import dev.torc.app.cluster.ClusterCommand;
import dev.torc.backup.BackupCommand;
import dev.torc.backup.RestoreCommand;
import dev.torc.client.Cache;
import dev.torc.client.Torc;
import dev.torc.coordination.CoordinationSettings;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport.NodeState;
import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.TopologySource;
import dev.torc.proxy.topology.WatchedManagers;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.store.hashing.WholeDatabases;
import dev.torc.topology.RuleChange;
import dev.torc.topology.Timing;
import dev.torc.topology.operator.Resizing;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Keys under a placement rule stay together, and are served exactly once, while a cluster grows and shrinks. */
@Large
@Timeout(300)
@SuppressWarnings("NullAway.Init")
class PlacementRulesTest {
    private static final int KEYS = 300;
    private static final String BUILDS_KEYS = "for i = 1, 20 do redis.call('INCR', ARGV[1] .. i) end return 1";

    private static final List<String> COUNTERS = IntStream.range(0, 12)
            .mapToObj(i -> (i % 2 == 0 ? "a" : "b") + ":counter" + i)
            .toList();

    @TempDir
    Path home;

    private TestCluster cluster;

    private ProxyServer proxy() throws IOException {
        return proxy(listener -> new WatchedManagers(
                CoordinationSettings.open(cluster.managerServers(), "torc"), false, null, listener));
    }

    /** Such a proxy hears of new rules late. */
    private ProxyServer pollingProxy() throws IOException {
        List<NodeAddress> seeds =
                List.of(NodeAddress.of(TestCluster.HOST, cluster.clientPorts().getFirst()));
        return proxy(listener -> new AskedNodes(seeds, new NodeLogin(null, null, null), listener));
    }

    private static ProxyServer proxy(Function<Consumer<Placement>, TopologySource> source) throws IOException {
        ClientSettings clients = new ClientSettings(
                Tenants.open(), 200, 0, 60_000, -1, new LinkSettings(null, null, false, 30_000, 60_000));
        return new ProxyServer(
                "test",
                new ProxySettings(TestCluster.HOST, -1, 0, 0, 0, 1, 64 << 20, null, null, clients),
                source::apply);
    }

    private static RespConnection connect(ProxyServer proxy) throws IOException {
        return new RespConnection(TestCluster.HOST, proxy.port(), 120_000);
    }

    private RespConnection primary(int shard) throws IOException {
        return cluster.connect(cluster.members(shard).getFirst());
    }

    private RespReply place(String... words) throws IOException {
        try (RespConnection node = primary(0)) {
            return node.call(Stream.concat(Stream.of("TORC", "PLACEMENT"), Stream.of(words))
                    .toArray(String[]::new));
        }
    }

    private int slotOf(String key) throws IOException {
        return Homes.of(WholeDatabases.NONE, cluster.topology().rules()).ofLatin1(0, key);
    }

    private int shardOf(String key) throws IOException {
        return cluster.topology().owner(slotOf(key));
    }

    private static List<String> fill(RespConnection client, String... prefixes) {
        List<String> keys = Stream.of(prefixes)
                .flatMap(prefix -> IntStream.range(0, KEYS).mapToObj(i -> prefix + i))
                .toList();
        keys.forEach(key -> client.expect("SET", key, key));
        return keys;
    }

    /** Adds some pages of a scan to {@code found}, and returns the cursor. */
    private static String scan(RespConnection client, String from, int pages, List<String> found) {
        String cursor = from;
        do {
            RespReply page = client.expect("SCAN", cursor, "COUNT", "20");
            cursor = page.items().getFirst().text();
            assertThat(Long.parseLong(cursor)).isLessThan(1L << 53);
            page.items().getLast().items().forEach(key -> found.add(key.text()));
        } while (!cursor.equals("0") && --pages > 0);
        return cursor;
    }

    private void assertEachKeyIsServedOnce(RespConnection client, List<String> keys) {
        keys.forEach(key -> assertThat(client.call("GET", key).text()).isEqualTo(key));
        List<String> scanned = new ArrayList<>();
        assertThat(scan(client, "0", 10_000, scanned)).isEqualTo("0");
        assertThat(scanned).containsExactlyInAnyOrderElementsOf(keys);
        assertThat(client.expect("KEYS", "*").items()).hasSameSizeAs(keys);
    }

    private void awaitCleaning(int keys) {
        TestCluster.await("former owners have deleted their copies").until(() -> {
            long stored = 0;
            for (int shard = 0; shard < cluster.topology().shards().size(); shard++) {
                try (RespConnection node = primary(shard)) {
                    stored += Long.parseLong(node.call("DBSIZE").text());
                }
            }
            return stored == keys;
        });
    }

    private void addShard() throws IOException {
        cluster.addNode(Build.TODAY);
        try (ClusterObserver observer = TestCluster.observe(cluster.managerServers(), null)) {
            Timing timing = Timing.of(observer.nodeTimeout());
            TestCluster.await("the new node is a spare")
                    .ignoreException(IllegalArgumentException.class)
                    .until(
                            () -> observer.change(report -> Resizing.add(
                                    report.topology(),
                                    1,
                                    0,
                                    report.spares().stream()
                                            .filter(node -> report.state(node) == NodeState.SPARE)
                                            .toList(),
                                    report.places(),
                                    0,
                                    timing,
                                    0)),
                            _ -> true);
        }
        cluster.awaitBalance();
    }

    private static String run(Object command, String... arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int code = new CommandLine(command).setOut(writer).setErr(writer).execute(arguments);
        assertThat(code).as(output.toString()).isZero();
        return output.toString();
    }

    @Nightly
    @Test
    void rulesOutlastAFailoverAndMoveWithTheirHomeSlot() throws Exception {
        try (TestCluster started = TestCluster.calm(home, 1, 1)) {
            cluster = started;
            try (ProxyServer proxy = proxy();
                    RespConnection client = connect(proxy);
                    RespConnection popper = connect(proxy)) {
                List<String> keys = fill(client, "queue:", "bull:{a}:", "cache:");
                assertThat(place("ADD", "0", "PREFIX", "queue:", "KEY", "schedule")
                                .text())
                        .isEqualTo("OK");
                assertThat(place("ADD", "0", "PREFIX", "bull:", "PREFIX", "cache:")
                                .text())
                        .isEqualTo("OK");
                String managers = "--managers=" + cluster.managerServers();
                assertThat(run(new ClusterCommand(), "placement", "remove", "--prefix", "cache:", managers))
                        .contains("'bull:'", "'schedule'");
                assertThat(run(new ClusterCommand(), "placement", "list", "--json", managers))
                        .contains("\"queue:\"");
                assertThat(place("ADD", "0", "SUFFIX", "x").text()).startsWith("ERR syntax");
                cluster.failOver();
                cluster.awaitComplete();
                assertThat(place("LIST").wire())
                        .contains("queue:", "schedule", "bull:")
                        .doesNotContain("cache:");
                assertEachKeyIsServedOnce(client, keys);

                List<String> scanned = new ArrayList<>();
                String cursor = scan(client, "0", 10, scanned);
                popper.send("BRPOP queue:high schedule 0\r\n");
                addShard();
                cursor = scan(client, cursor, 5, scanned);
                cluster.exchange(slotOf("queue:"));
                cluster.awaitBalance();
                scan(client, cursor, 10_000, scanned);
                assertThat(scanned).containsAll(keys);
                client.expect("RPUSH", "schedule", "job");
                assertThat(popper.read().wire()).contains("job");
                awaitCleaning(keys.size());
                assertEachKeyIsServedOnce(client, keys);
                assertClusterClientsAreRedirectedWithAsk(keys);

                String url = TestCluster.HOST + ":" + cluster.clientPorts().getLast();
                assertJavaClientFindsItsKeys(client, url);
                for (String form : Effort.of(List.of("--dump=true"), List.of("--dump=false", "--dump=true"))) {
                    String folder = home.resolve("backup" + form).toString();
                    run(new BackupCommand(), "--server", url, "--to", folder, form);
                    client.expect("FLUSHALL");
                    assertThat(place("REMOVE", "0", "PREFIX", "bull:").text()).isEqualTo("OK");
                    run(new RestoreCommand(), "--server", url, "--from", folder);
                    assertThat(cluster.topology().rules()).contains("bull");
                    assertEachKeyIsServedOnce(client, keys);
                }

                client.expect("EVAL", BUILDS_KEYS, "1", "schedule", "queue:built:");
                client.expect("EVAL", BUILDS_KEYS, "0", "queue:built:");
                client.expect("EVAL", BUILDS_KEYS, "0", "bull:built:");
                client.expect("RENAME", "queue:built:20", "lock:{queue:1}");
                assertThat(client.call("GET", "lock:{queue:1}").text()).isEqualTo("2");
                assertThat(client.call("RENAME", "queue:1", "bull:1").text()).startsWith("CROSSSLOT");

                client.expect("INVALIDATE", "MATCH", "queue:*");
                assertThat(client.expect("KEYS", "queue:*").items()).isEmpty();
            }
        }
    }

    @Test
    void rulesChangeUnderLoadWithoutLosingOrRepeatingAWrite() throws Exception {
        try (TestCluster started = TestCluster.calm(home, 3, 0, "--appendfsync", "always")) {
            cluster = started;
            try (ProxyServer proxy = proxy();
                    ProxyServer polling = pollingProxy();
                    RespConnection client = connect(proxy);
                    RespConnection popper = connect(proxy)) {
                List<String> keys = fill(client, "a:", "b:", "cache:");
                assertThat(client.call("RENAME", "a:1", "a:2").text()).startsWith("CROSSSLOT");
                popper.send("BRPOP a:list 0\r\n");
                AtomicBoolean isDone = new AtomicBoolean();
                CompletableFuture<Integer> rounds = CompletableFuture.supplyAsync(() -> count(polling, isDone));
                try {
                    assertThat(place("ADD", "0", "PREFIX", "a:").text()).isEqualTo("OK");
                    client.expect("RENAME", "a:1", "a:other");
                    client.expect("RENAME", "a:other", "a:1");
                    assertThat(place("ADD", "0", "PREFIX", "b:").text()).isEqualTo("OK");
                    assertThat(place("ADD", "0", "KEY", "a:1", "KEY", "b:1").text())
                            .isEqualTo("OK");
                    assertThat(place("LIST").items()).hasSize(1);

                    assertThat(place("REMOVE", "0", "PREFIX", "a:").text()).isEqualTo("OK");
                } finally {
                    isDone.set(true);
                }
                String expected = Integer.toString(rounds.join());
                for (String counter : COUNTERS) {
                    assertThat(client.call("GETDEL", counter).text())
                            .as(counter)
                            .isEqualTo(expected);
                }
                client.expect("RPUSH", "a:list", "job");
                assertThat(popper.read().wire()).contains("job");
                assertEachKeyIsServedOnce(client, keys);
                awaitCleaning(keys.size());

                for (String step : Effort.of(List.<String>of(), List.of("source-sealed", "source-released"))) {
                    assertSurvivesCrashAt(step, client, keys);
                }
                assertAStuckChangeCanBeCancelled(client, keys);
            }
        }
    }

    @Nightly
    @Test
    void rulesWaitUntilAllProcessesAreUpgraded() throws Exception {
        Build.assumeHistory();
        try (TestCluster started = new TestCluster(home, Build.SIXTH, 1, 1, List.of());
                TorcProcess old = new TorcProcess(home, "proxy")) {
            cluster = started;
            cluster.node(cluster.members(0).getLast()).start(Build.TODAY);
            cluster.awaitComplete();
            cluster.failOver();
            cluster.awaitComplete();
            assertThat(place("ADD", "0", "PREFIX", "queue:").text()).startsWith("OLDNODE node ");

            cluster.node(cluster.members(0).getLast()).start(Build.TODAY);
            old.with("proxy", "--bind", TestCluster.HOST, "--port", Integer.toString(old.port), "--admin-port", "0")
                    .with("--cluster-managers", cluster.managerServers())
                    .start(Build.SIXTH);
            try (RespConnection client = new RespConnection(TestCluster.HOST, old.port, 120_000)) {
                client.expect("SET", "queue:1", "job");
            }
            assertThat(place("ADD", "0", "PREFIX", "queue:").text()).startsWith("OLDNODE the proxy at ");

            old.stop();
            TestCluster.await("the manager is in the way")
                    .until(() -> place("ADD", "0", "PREFIX", "queue:").text().startsWith("OLDNODE manager-1 "));

            cluster.manager().launch(Build.TODAY);
            TestCluster.await("the rule is accepted")
                    .until(() -> place("ADD", "0", "PREFIX", "queue:").text().equals("OK"));
        }
    }

    @Nightly
    @Test
    void onlyForceSplitsAShardOfTheLastRelease() throws Exception {
        Build.assumeHistory();
        try (TestCluster started = new TestCluster(home, Build.SIXTH, 1, 0, List.of())) {
            cluster = started;
            cluster.addNode(Build.SIXTH);
            TestCluster.await("the new node is a spare")
                    .until(() -> !cluster.report().idleSpares().isEmpty());
            String line = "add-shard --replicas=0 --yes --managers=" + cluster.managerServers();
            assertThatThrownBy(() -> run(new ClusterCommand(), line.split(" ")))
                    .hasMessageContaining("without placement rules, add --force");

            assertThat(run(new ClusterCommand(), (line + " --force").split(" ")))
                    .contains("No placement rules are added");
            assertThat(cluster.topology().shards()).hasSize(2);
        }
    }

    private void assertAStuckChangeCanBeCancelled(RespConnection client, List<String> keys) throws Exception {
        String before = cluster.topology().placement();
        int pivot = cluster.topology().owner(Slots.ofLatin1("cache:"));
        int last = IntStream.of(cluster.topology().owners())
                .distinct()
                .filter(shard -> shard != pivot)
                .toArray()[1];
        int stopped = cluster.members(last).getFirst();
        try (RespConnection asker = primary(pivot);
                RespConnection canceller = primary(pivot)) {
            cluster.node(stopped).kill();
            asker.send("TORC PLACEMENT ADD 0 PREFIX cache:\r\n");
            TestCluster.await("keys of the running shard have moved")
                    .until(() -> cluster.topology().ruleChange() instanceof RuleChange change
                            && !change.switched().isEmpty());
            canceller.expect("TORC", "PLACEMENT", "CANCEL");
            assertThat(asker.read().text()).contains("cancelled");
        }
        assertThat(cluster.topology().placement()).isEqualTo(before);
        cluster.startNode(stopped);
        cluster.awaitComplete();
        assertEachKeyIsServedOnce(client, keys);
    }

    private void assertJavaClientFindsItsKeys(RespConnection client, String url) {
        try (Torc torc =
                Torc.builder("redis://" + url).timeout(Duration.ofSeconds(60)).connect()) {
            Cache<String, String> cache = torc.cache("bull", String.class).build();
            Map<String, String> values =
                    IntStream.range(0, 30).boxed().collect(Collectors.toMap(i -> "item" + i, i -> "v" + i));
            cache.putAll(values);
            assertThat(client.expect("KEYS", "bull:*item*").items()).hasSize(values.size());
            assertThat(cache.getAllPresent(values.keySet())).isEqualTo(values);
            cache.invalidateAll(values.keySet());
            assertThat(client.expect("KEYS", "bull:*item*").items()).isEmpty();
        }
    }

    /** Increments all counters in rounds, and returns the number of rounds. */
    private static int count(ProxyServer proxy, AtomicBoolean isDone) {
        try (RespConnection client = connect(proxy)) {
            int round = 0;
            while (!isDone.get() && round < 100_000) {
                String next = Integer.toString(++round);
                COUNTERS.forEach(key ->
                        assertThat(client.call("INCR", key).text()).as(key).isEqualTo(next));
            }
            return round;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Kills the source of a step, and its target too, while the rule for the cache is added or removed. */
    private void assertSurvivesCrashAt(String step, RespConnection client, List<String> keys) throws Exception {
        boolean adds = !cluster.topology().rules().contains("cache");
        int pivot = cluster.topology().owner(Slots.ofLatin1("cache:"));
        int source = cluster.members(adds ? (pivot + 1) % 3 : pivot).getFirst();
        cluster.killAt(TestCluster.nodeName(source), step, 1, cluster.node(source));
        try (RespConnection asker = primary((pivot + 2) % 3)) {
            asker.send("TORC PLACEMENT " + (adds ? "ADD" : "REMOVE") + " 0 PREFIX cache:\r\n");
            TestCluster.await("the source is killed at " + step)
                    .until(() -> !cluster.node(source).isRunning());
            cluster.startNode(cluster.members(adds ? pivot : (pivot + 1) % 3).getFirst());
            cluster.startMissing();
            assertThat(asker.read().text()).isEqualTo("OK");
        }
        cluster.awaitComplete();
        assertEachKeyIsServedOnce(client, keys);
        awaitCleaning(keys.size());
    }

    private void assertClusterClientsAreRedirectedWithAsk(List<String> keys) throws IOException {
        int shard = shardOf("queue:");
        int[] owners = cluster.topology().owners();
        String key = keys.stream()
                .filter(name -> owners[Slots.ofLatin1(name)] != shard)
                .findFirst()
                .orElseThrow();
        try (RespConnection owner = primary(shard);
                RespConnection other = primary(1 - shard)) {
            int port = cluster.clientPorts().get(cluster.members(shard).getFirst());
            assertThat(other.call("GET", key).text()).startsWith("ASK ").endsWith(":" + port);
            owner.expect("ASKING");
            assertThat(owner.call("GET", key).text()).isEqualTo(key);
            assertThat(owner.expect("CLUSTER", "GETKEYSINSLOT", Integer.toString(slotOf(key)), "1000")
                            .items())
                    .hasSizeGreaterThanOrEqualTo(KEYS);
        }
    }
}
