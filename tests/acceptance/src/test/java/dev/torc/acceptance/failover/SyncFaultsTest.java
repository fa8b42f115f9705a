package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.TorcProcess;
import dev.torc.peers.Nightly;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.sync.SyncCommand;
import dev.torc.warm.WarmCommand;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code torc sync} while its target fails over, and after it was killed itself. */
@Nightly
class SyncFaultsTest {
    private static final int KEYS = 3_000;

    @TempDir
    Path home;

    private RedisServer redis(String name) throws IOException {
        return RedisServer.start(
                Files.createDirectories(home.resolve(name)), "--save", "", "--repl-diskless-sync-delay", "0");
    }

    private static String url(int port) {
        return "redis://127.0.0.1:" + port;
    }

    private static String check(int from, int to) {
        StringWriter out = new StringWriter();
        int code = new CommandLine(new SyncCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute("check", "--from", url(from), "--to", url(to));
        return code + " " + out;
    }

    private static void awaitEqual(int from, int to) {
        TestCluster.await("both sides are equal")
                .untilAsserted(
                        () -> assertThat(check(from, to)).startsWith("0 ").contains(", 0 differ"));
    }

    private static void count(int port, AtomicBoolean isOver) {
        try (RespConnection connection = new RespConnection("127.0.0.1", port)) {
            for (int i = 0; !isOver.get(); i++) {
                connection.expect("INCR", "counter" + i % KEYS);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void everythingArrivesOverAFailoverOfTheTarget() throws Exception {
        try (RedisServer source = redis("source");
                TestCluster cluster = new TestCluster(home, 1, false)) {
            int first = cluster.primary();
            int second = 1 - first;
            List<String> sync = List.of(
                    "sync",
                    "--from",
                    url(source.port()),
                    "--to",
                    url(cluster.clientPorts().get(second)),
                    "--json");
            AtomicBoolean isOver = new AtomicBoolean();
            CompletableFuture<Void> writer = CompletableFuture.runAsync(
                    () -> count(source.port(), isOver),
                    task -> Thread.ofPlatform().start(task));
            try (TorcProcess _ = TorcProcess.launched(home.resolve("sync.log"), sync)) {
                TestCluster.await("it follows, see " + home)
                        .until(() -> Files.readString(home.resolve("sync.log")).contains("\"follows\""));
                cluster.node(first).kill();
                TestCluster.await("the replica is primary").ignoreExceptions().until(() -> cluster.primary() == second);
                isOver.set(true);
                writer.join();
                awaitEqual(source.port(), cluster.clientPorts().get(second));
            } finally {
                isOver.set(true);
            }
        }
    }

    @Test
    void aKilledCopyOfAClusterGoesOnWhereItWas() throws Exception {
        try (GrowingCluster source = new GrowingCluster(home, 2, 0);
                RedisServer target = redis("target")) {
            Path state = home.resolve("state");
            List<String> sync = List.of(
                    "sync", "--from", url(source.port(0)), "--to", url(target.port()), "--state", state.toString());
            write(source, "old");
            try (TorcProcess running = TorcProcess.launched(home.resolve("sync.log"), sync)) {
                TestCluster.await("both positions are stored, see " + home)
                        .ignoreExceptions()
                        .until(() -> Files.readAllLines(state).size() == 3);
                awaitEqual(source.port(0), target.port());
                running.kill();
                write(source, "new");
                target.command("SET", "witness", "a new copy would delete this");
                running.restart(sync);
                TestCluster.await("changes arrive, see " + home)
                        .until(() -> target.text("MGET", "a", "b", "c", "d").equals("[new, new, new, new]"));
                assertThat(target.command("EXISTS", "witness")).isEqualTo(1L);
                assertThat(home.resolve("sync.log")).content().doesNotContain("copied again");
            }
        }
    }

    @Test
    void aClusterGetsAllDatabases() throws Exception {
        try (RedisServer source = redis("source");
                GrowingCluster target = new GrowingCluster(home, 2, 0, "--cluster-databases", "4")) {
            fill(source, 0);
            fill(source, 5);
            List<String> sync = List.of("sync", "--from", url(source.port()), "--to", url(target.port(0)), "--json");
            Path log = home.resolve("sync.log");
            try (TorcProcess running = TorcProcess.launched(log, sync)) {
                TestCluster.await("it is refused").until(() -> !running.isRunning());
                assertThat(log).content().contains("the target has no database 5", "cluster-databases");
                source.command("FLUSHDB");
                fill(source, 3);
                String[] warm = {"--from", url(source.port()), "--to", url(target.port(0))};
                assertThat(new CommandLine(new WarmCommand()).execute(warm)).isZero();
                awaitEqual(source.port(), target.port(0));
                for (int i = 0; i < 2; i++) {
                    try (RespConnection node = new RespConnection(TestCluster.HOST, target.port(i))) {
                        node.expect("FLUSHALL");
                    }
                }
                running.restart(sync);
                TestCluster.await("it follows, see " + home)
                        .until(() -> Files.readString(log).contains("\"follows\""));
                source.command("SET", "late", "1");
                awaitEqual(source.port(), target.port(0));
                source.command("SWAPDB", "0", "2");
                awaitEqual(source.port(), target.port(0));
                source.command("FLUSHDB");
                awaitEqual(source.port(), target.port(0));
            }
        }
    }

    private static void fill(RedisServer server, int database) {
        server.command("SELECT", Integer.toString(database));
        for (int i = 0; i < 200; i++) {
            server.command("SET", "key" + i, database + "-" + i);
        }
    }

    private static void write(GrowingCluster cluster, String value) throws IOException {
        for (String key : List.of("a", "b", "c", "d")) {
            boolean isWritten = false;
            for (int node = 0; node < 2; node++) {
                try (RespConnection connection = new RespConnection(TestCluster.HOST, cluster.port(node))) {
                    isWritten |= connection.call("SET", key, value).text().equals("OK");
                }
            }
            assertThat(isWritten).isTrue();
        }
    }
}
