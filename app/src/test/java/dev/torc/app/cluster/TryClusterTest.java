package dev.torc.app.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.app.logging.LogProvider;
import dev.torc.manager.ClusterObserver;
import dev.torc.manager.ClusterReport;
import dev.torc.manager.ClusterReport.ShardState;
import dev.torc.nodes.LocalServers;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.topology.Node;
import dev.torc.topology.Request;
import dev.torc.topology.Request.Kind;
import dev.torc.warm.WarmCommand;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** A whole cluster in this process. */
@Large
class TryClusterTest {
    private static final Duration PATIENCE = Duration.ofSeconds(120);
    private static final Duration READY = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    /** The tests' own way to log would show all that ZooKeeper's servers think. */
    @BeforeAll
    static void logAsTorcDoes() {
        LogProvider.choose();
    }

    @Test
    void aClusterServesFailsOverAndIsFoundAgainOnOtherPorts() throws IOException {
        TryPlan plan = TryPlan.of(1, 1, 0, FreePort.forTryCluster(2), directory);
        long startNs = System.nanoTime();
        try (TryCluster cluster = TryCluster.start(plan, false, news -> {});
                ClusterObserver observer = ManagerAccess.observe(plan)) {
            Node first = awaitComplete(observer);
            assertThat(Duration.ofNanos(System.nanoTime() - startNs))
                    .as("ready after; it takes some seconds on a machine that has time")
                    .isLessThan(READY);
            assertThat(ask(first, "SET", "user:42", "ann")).isEqualTo("+OK");
            assertThat(cluster.pid(1)).isEqualTo(ProcessHandle.current().pid());

            observer.request("shard-1", new Request(Kind.FAILOVER, ""));
            assertThat(observer.awaitRequest("shard-1", PATIENCE.toNanos())).isTrue();
            Node second = awaitComplete(observer);
            assertThat(second.id()).isNotEqualTo(first.id());
            assertThat(ask(first, "GET", "user:42")).startsWith("-MOVED ").endsWith(":" + second.port());
            assertThat(ask(second, "GET", "user:42")).isEqualTo("$3");

            assertThat(run("status", "--managers", plan.managers().connectString()))
                    .contains("1 shard, 2 nodes. All slots are served.")
                    .contains("1 of 1");
            assertThat(run("nodes", "--json", "--managers", plan.managers().connectString()))
                    .contains("\"state\": \"PRIMARY\"")
                    .contains(first.id());

            String saved = directory.resolve("saved").toString();
            String managers = plan.managers().connectString();
            assertThat(run("backup", saved, "--managers", managers)).contains("1 shard");
            assertThat(ask(second, "DEL", "user:42")).isEqualTo(":1");
            assertThat(run("restore", saved, "--managers", managers)).contains("1 key written");
            assertThat(ask(second, "GET", "user:42")).isEqualTo("$3");

            assertThat(run("rebalance", "--by", "load", "--measure", "1", "--dry-run", "--managers", managers))
                    .contains("Measured for 1 second")
                    .contains("too little traffic to tell");
            configure(managers, first, second);
            restoreSettings("--managers=" + managers, second);
            warm(first);
            assertThat(ask(second, "GET", "user:43")).isEqualTo("$3");
        }

        TryPlan moved = TryPlan.of(1, 1, 0, FreePort.forTryCluster(2), directory);
        try (TryCluster _ = TryCluster.start(moved, false, news -> {});
                ClusterObserver observer = ManagerAccess.observe(moved)) {
            Node primary = awaitComplete(observer);
            assertThat(primary.port()).isBetween(moved.port(), moved.port() + 1);
            assertThat(ask(primary, "GET", "user:42")).isEqualTo("$3");
            assertThat(run("config", "get", "--managers", moved.managers().connectString()))
                    .containsPattern("maxmemory-policy +noeviction +cluster +\\S+, \\S+");
            asAnotherUser(moved, primary);
            removeTheReplica(moved, observer);
        }
    }

    @Test
    void theStatusNamesABacklogBeforeAndAfterItStopsTheWrites() throws IOException {
        TryPlan plan = TryPlan.of(1, 1, 0, FreePort.forTryCluster(2), directory);
        try (TryCluster _ = TryCluster.start(plan, false, news -> {});
                ClusterObserver observer = ManagerAccess.observe(plan)) {
            Node first = awaitComplete(observer);
            String managers = "--managers=" + plan.managers().connectString();
            run("config", "set", "maxmemory", "4mb", managers);
            String job = "j".repeat(50_000);
            for (int i = 0; i < 50; i++) {
                assertThat(ask(first, "LPUSH", "queue:mail", job)).startsWith(":");
            }
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(run("status", managers))
                            .containsPattern("shard-1 +low memory")
                            .contains("Largest: queue:mail"));

            observer.request("shard-1", new Request(Kind.FAILOVER, ""));
            assertThat(observer.awaitRequest("shard-1", PATIENCE.toNanos())).isTrue();
            Node second = awaitComplete(observer);
            for (int i = 0; i < 50; i++) {
                ask(second, "LPUSH", "queue:mail", job);
            }
            assertThat(ask(second, "SET", "page", job)).startsWith("-OOM ");
            assertThat(run("status", managers))
                    .containsPattern("shard-1 +out of memory")
                    .contains("Writes get OOM");
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(run("status", "--json", managers))
                            .contains("\"state\": \"OUT_OF_MEMORY\"", "\"complete\": false", "Largest: queue:mail"));
        }
    }

    @Test
    void aClusterShrinksByEvictingCacheEntriesButNotState() throws IOException {
        TryPlan plan = TryPlan.of(2, 0, 0, FreePort.forTryCluster(2), directory);
        try (TryCluster _ = TryCluster.start(plan, false, news -> {});
                ClusterObserver observer = ManagerAccess.observe(plan)) {
            awaitComplete(observer);
            String managers = "--managers=" + plan.managers().connectString();
            run("config", "set", "maxmemory", "4mb", managers);
            String value = "v".repeat(50_000);
            List<Node> nodes = observer.look().nodes(); // one of them owns each key, and the other redirects
            for (int i = 0; i < 110; i++) {
                for (Node node : nodes) {
                    ask(node, "LPUSH", "key:" + i, value);
                }
            }
            String[] shrink = {"resize", "--shards=1", "--evict", "--dry-run", managers};
            StringWriter errors = new StringWriter();
            assertThat(new CommandLine(new ClusterCommand())
                            .setErr(new PrintWriter(errors))
                            .execute(shrink))
                    .isOne();
            assertThat(errors.toString()).contains("state, which is never evicted, does not fit into 1 shard");

            for (int i = 0; i < 110; i++) {
                for (Node node : nodes) {
                    ask(node, "SET", "key:" + i, value);
                }
            }
            assertThat(run(shrink)).contains("The cluster is to have 1 shard");
        }
    }

    private static void configure(String servers, Node replica, Node primary) throws IOException {
        String managers = "--managers=" + servers;
        assertThat(run("status", "--json", managers)).contains("\"settingProblems\": []");
        assertThat(ask(primary, "CONFIG", "SET", "maxmemory-policy", "noeviction"))
                .isEqualTo("+OK");
        assertThat(run("status", managers))
                .contains(
                        "volatile-cache on " + replica.address(),
                        "torc cluster config set maxmemory-policy noeviction");
        assertThat(run("config", "set", "maxmemory-policy", "noeviction", managers))
                .contains(replica.address(), primary.address());
        assertThat(run("status", managers)).doesNotContain("maxmemory");
        assertThat(run("config", "set", "slowlog-log-slower-than", "-1", managers))
                .containsPattern("-1 +cluster");
        assertThat(run("config", "unset", "slowlog-log-slower-than", managers)).containsPattern("10000 +node");
    }

    private void restoreSettings(String managers, Node primary) throws IOException {
        String saved = directory.resolve("with-settings").toString();
        LocalServers.ask(
                primary,
                "TORC",
                "CONFIG",
                "SET",
                "timeout",
                "300",
                "maxmemory",
                "64mb",
                "save",
                "",
                "maxmemory-spared-keys",
                "jobs:* zähler:*");
        assertThat(run("backup", saved, managers)).doesNotContain("Not saved");
        assertThat(run("backup", saved + "-dump", "--dump", managers)).contains("Not saved: cluster-wide settings");
        LocalServers.ask(
                primary, "TORC", "CONFIG", "UNSET", "maxmemory-policy", "maxmemory", "save", "maxmemory-spared-keys");
        LocalServers.ask(primary, "TORC", "CONFIG", "SET", "timeout", "600");

        assertThat(run("restore", saved, "--replace", "--no-settings", managers))
                .contains("Setting not restored: maxmemory-policy noeviction");
        assertThat(run("restore", saved, "--replace", managers))
                .contains(
                        "Setting restored: maxmemory-policy noeviction",
                        "Setting not restored: maxmemory 67108864",
                        "Setting not restored: timeout 300");
        assertThat(run("config", "get", managers))
                .containsPattern("maxmemory-policy +noeviction +cluster")
                .containsPattern("save +'' +cluster")
                .containsPattern("timeout +600 +cluster")
                .contains("jobs:* zähler:*")
                .doesNotContain("67108864");

        try (LocalServers others = new LocalServers(directory.resolve("single"))) {
            StringWriter out = new StringWriter();
            new CommandLine(new dev.torc.backup.RestoreCommand())
                    .setOut(new PrintWriter(out))
                    .execute(saved, "--server", others.start().address());
            assertThat(out.toString()).contains("1 key written", "Setting not restored: timeout 300", "CONFIG SET");
        }
    }

    private static void removeTheReplica(TryPlan plan, ClusterObserver observer) throws IOException {
        String managers = "--managers=" + plan.managers().connectString();
        String replica =
                observer.look().topology().shards().getFirst().replicas().getFirst();

        assertThat(run("remove", replica, "--dry-run", managers)).contains("Nothing was changed.");
        assertThat(run("remove", replica, "--dry-run", "--json", managers))
                .startsWith("{")
                .contains("\"dryRun\": true");
        assertThat(observer.look().topology().drained()).isEmpty();

        assertThat(run("remove", replica, "--no-wait", managers)).contains("is being drained");
        assertThat(run("remove", replica, managers)).contains("has left its shard");
        assertThat(observer.look().topology().shardOf(replica)).isNull();
    }

    private void asAnotherUser(TryPlan plan, Node primary) throws IOException {
        assertThat(ask(primary, "ACL", "SETUSER", "ann", "on", ">secret", "~*", "+@all"))
                .isEqualTo("+OK");
        Path password = Files.writeString(directory.resolve("password"), "secret");
        String[] backup = {
            "backup",
            directory.resolve("by-ann").toString(),
            "--managers=" + plan.managers().connectString(),
            "--node-user=ann",
            "--node-password-file=" + password
        };
        assertThat(run(backup)).contains("1 shard");

        backup[1] = directory.resolve("refused").toString();
        assertThat(ask(primary, "ACL", "SETUSER", "ann", "-@all")).isEqualTo("+OK");
        StringWriter err = new StringWriter();
        new CommandLine(new ClusterCommand()).setErr(new PrintWriter(err)).execute(backup);
        assertThat(err.toString()).contains("NOPERM");
    }

    /** From a server of its own. Any node of the cluster can be named, a replica too. */
    private void warm(Node to) throws IOException {
        try (LocalServers others = new LocalServers(directory.resolve("others"))) {
            Node from = others.start();
            LocalServers.ask(from, "SET", "user:43", "bob");
            assertThat(new CommandLine(new WarmCommand()).execute("--from", from.address(), "--to", to.address()))
                    .isZero();
        }
    }

    @Test
    void aPortThatIsTakenIsNamed() throws IOException {
        TryPlan plan = TryPlan.of(1, 0, 0, FreePort.forTryCluster(1), directory);
        try (ServerSocket other = new ServerSocket()) {
            other.bind(new InetSocketAddress("127.0.0.1", plan.port()));
            assertThatThrownBy(() -> TryCluster.start(plan, true, news -> {}))
                    .hasMessageContaining("port " + plan.port() + " is taken");
        }
    }

    /** Waits until all nodes are in sync, and returns the first shard's primary. */
    static Node awaitComplete(ClusterObserver observer) throws IOException {
        await().atMost(PATIENCE).until(() -> {
            ClusterReport report = observer.look();
            return report.isComplete()
                    && report.state(report.topology().shards().getFirst()) == ShardState.OK;
        });
        ClusterReport report = observer.look();
        return report.members(report.topology().shards().getFirst()).getFirst();
    }

    /** The reply's first line. */
    private static String ask(Node node, String... words) throws IOException {
        StringBuilder command = new StringBuilder("*" + words.length + "\r\n");
        for (String word : words) {
            command.append('$')
                    .append(word.length())
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        try (Socket socket = new Socket(node.host(), node.port())) {
            socket.getOutputStream().write(command.toString().getBytes(StandardCharsets.US_ASCII));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII))
                    .readLine();
        }
    }

    private static String run(String... arguments) {
        StringWriter out = new StringWriter();
        CommandLine command = new CommandLine(new ClusterCommand()).setOut(new PrintWriter(out));
        assertThat(command.execute(arguments)).as(out.toString()).isZero();
        return out.toString();
    }
}
