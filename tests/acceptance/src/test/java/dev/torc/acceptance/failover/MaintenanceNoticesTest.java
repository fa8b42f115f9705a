package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.acceptance.clients.NpmFolder;
import dev.torc.app.logging.Logging;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import dev.torc.peers.SilentNetwork;
import dev.torc.topology.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Lettuce, node-redis and redis-py count up with a short time-out, while servers hand over and restart.
 * {@code -Dtorc.rounds=N} lets a cluster hand over or move a slot more than twice.
 */
@Large
@Timeout(600)
class MaintenanceNoticesTest {
    private static Path npm;

    @TempDir
    Path home;

    private final List<AutoCloseable> started = new ArrayList<>();

    @BeforeAll
    static void install() throws Exception {
        Logging.setLevel("nothing"); // Lettuce tells of each command
        npm = NpmFolder.installed();
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : started.reversed()) {
            each.close();
        }
    }

    @Test
    void aRollingRestartOfAClusterFailsNoCommand() throws Exception {
        TestCluster cluster = keep(TestCluster.calm(home, 1, 1));
        List<Counting> clients = new ArrayList<>(count(true, cluster.clientPorts()));
        clients.add(keep(CountingProgram.nodeRedis(npm, true, "{count}use-replicas", true, cluster.clientPorts())));
        clients.add(keep(CountingProgram.redisPy("{count}redis-py", 0, cluster.clientPorts())));
        clients.forEach(Counting::awaitProgress);

        restart(cluster, 1 - cluster.primary());
        for (int i = 0; i < Integer.getInteger("torc.rounds", 2); i++) {
            int primary = cluster.primary();
            cluster.failOver();
            restart(cluster, primary);
        }

        for (Counting client : clients) {
            client.awaitProgress();
            client.assertUnharmed();
            assertThat(client.notices).contains("FAILING_OVER", "FAILED_OVER");
        }
    }

    @Nightly
    @Test
    void slotsThatMoveFailNoCommand() throws Exception {
        TestCluster cluster = keep(TestCluster.calm(home, 2, 0));
        List<Counting> clients = count(true, cluster.clientPorts());
        int slot;
        try (RespConnection any = cluster.connect(0)) {
            slot = Integer.parseInt(any.expect("CLUSTER", "KEYSLOT", "{count}").text());
        }

        // The slot becomes the last one of its shard. So the first move empties a shard, and the second does not.
        Topology topology = cluster.topology();
        cluster.exchange(IntStream.range(0, Topology.SLOTS)
                .filter(other -> other != slot && topology.owner(other) == topology.owner(slot))
                .toArray());
        cluster.awaitBalance();
        for (int i = 0; i < Integer.getInteger("torc.rounds", 2); i++) {
            cluster.exchange(slot);
            cluster.awaitBalance();
            clients.forEach(Counting::awaitProgress);
        }

        for (Counting client : clients) {
            client.assertUnharmed();
            assertThat(client.notices).contains("MIGRATING", "SMIGRATING", "SMIGRATED", "MIGRATED");
        }
    }

    /** The clients know only the first primary's address. Without MOVING they would get READONLY from it. */
    @Nightly
    @Test
    void aRollingRestartOfAPrimaryAndItsReplicaFailsNoCommand() throws Exception {
        Server first = start("first");
        Server second = start("second");
        second.follow(first);
        List<Counting> clients = count(true, List.of(first.port));

        second.restart();
        second.follow(first);
        first.failOver();
        first.restart();
        first.follow(second);
        clients.forEach(Counting::awaitProgress);
        second.failOver();

        for (Counting client : clients) {
            client.awaitProgress();
            client.assertUnharmed();
            assertThat(client.notices).contains("FAILING_OVER", "MOVING", "FAILED_OVER");
        }
    }

    /** redis-py ignores the port in MOVING. So the servers have the same one, in a network of their own. */
    @Nightly
    @Test
    void redisPyFollowsAFailoverInItsDatabase() throws Exception {
        CountingProgram.python();
        SilentNetwork.play(RedisPyMoves.class, home);
    }

    public static final class RedisPyMoves implements SilentNetwork.Scene {
        @Override
        public void play(SilentNetwork network, Path folder) throws Exception {
            Server first = Server.start(folder, "first", TestCluster.HOST, 6379);
            Server second = Server.start(folder, "second", "127.0.0.2", 6379, "--replica-announce-ip", "127.0.0.2");
            second.follow(first);
            try (Counting client = CountingProgram.redisPy("redis-py", 1, List.of(first.port))) {
                client.awaitProgress();

                first.failOver();

                client.awaitProgress();
                client.assertUnharmed();
                assertThat(second.call("INFO", "keyspace"))
                        .contains("db1:keys=1")
                        .doesNotContain("db0");
            }
        }
    }

    /** The replica stands still, so the writes wait until the failover is aborted. */
    @Nightly
    @Test
    void aLongPauseTimesOutOnlyClientsWithoutNotices() throws Exception {
        Server primary = start("primary");
        Server replica = start("replica");
        replica.follow(primary);
        List<Counting> told = new ArrayList<>(count(true, List.of(primary.port)));
        told.add(keep(CountingProgram.redisPy("redis-py", 0, List.of(primary.port))));
        told.forEach(Counting::awaitProgress);
        List<Counting> untold = count(false, List.of(primary.port));

        replica.process.pause();
        primary.call("FAILOVER");
        for (Counting client : untold) {
            TestCluster.await(client.key + " times out").until(() -> client.failures.size() > 50);
        }
        primary.call("FAILOVER", "ABORT");

        for (Counting client : told) {
            client.assertUnharmed();
            assertThat(client.longestWait()).as(client.key).isGreaterThan(Counting.TIMEOUT);
        }
        for (Counting client : untold) {
            assertThat(client.failures).allMatch(failure -> failure.contains("Timeout"));
            assertThat(client.notices).isEmpty();
        }
    }

    private <T extends AutoCloseable> T keep(T resource) {
        started.add(resource);
        return resource;
    }

    /** Starts both libraries, and returns when they count. */
    private List<Counting> count(boolean hearNotices, List<Integer> ports) throws Exception {
        String prefix = hearNotices ? "{count}told-" : "{count}untold-";
        List<Counting> clients = List.of(
                keep(CountingProgram.nodeRedis(npm, false, prefix + "node-redis", hearNotices, ports)),
                keep(new LettuceCounting(prefix + "lettuce", hearNotices, ports)));
        clients.forEach(Counting::awaitProgress);
        return clients;
    }

    private static void restart(TestCluster cluster, int node) throws Exception {
        shutDown(cluster.connect(node), cluster.node(node));
        cluster.startNode(node);
        cluster.awaitComplete();
    }

    private static void shutDown(RespConnection last, TorcProcess process) {
        try (last) {
            assertThat(last.call("SHUTDOWN").kind()).isEqualTo(RespReply.CLOSED);
        }
        TestCluster.await("the process ends").until(() -> !process.isRunning());
    }

    private Server start(String name) throws IOException {
        Server server = Server.start(home, name, TestCluster.HOST, FreePort.find());
        keep(server.process);
        return server;
    }

    /** A server outside a cluster. */
    private record Server(TorcProcess process, List<String> arguments, String host, int port) {
        static Server start(Path home, String name, String host, int port, String... more) throws IOException {
            String directory = Files.createDirectory(home.resolve(name)).toString();
            List<String> arguments = new ArrayList<>(List.of("server", "--bind", host, "--dir", directory));
            arguments.addAll(List.of("--port", Integer.toString(port), "--admin-port", "0"));
            arguments.addAll(List.of("--event-loops", "1", "--maxmemory", "100mb"));
            arguments.addAll(List.of(more));
            return new Server(TorcProcess.launched(home.resolve(name + ".log"), arguments), arguments, host, port);
        }

        String call(String... words) throws IOException {
            try (RespConnection connection = new RespConnection(host, port)) {
                return connection.expect(words).text();
            }
        }

        void awaitInfo(String text) {
            TestCluster.await(text)
                    .ignoreExceptions()
                    .until(() -> call("INFO", "replication", "persistence").contains(text));
        }

        void follow(Server primary) throws IOException {
            awaitInfo("\nloading:0");
            call("REPLICAOF", primary.host, Integer.toString(primary.port));
            awaitInfo("master_link_status:up");
            primary.awaitInfo("state=online");
        }

        void failOver() throws IOException {
            call("FAILOVER");
            awaitInfo("master_link_status:up");
            awaitInfo("master_failover_state:no-failover");
        }

        void restart() throws IOException {
            shutDown(new RespConnection(host, port), process);
            process.restart(arguments);
        }
    }
}
