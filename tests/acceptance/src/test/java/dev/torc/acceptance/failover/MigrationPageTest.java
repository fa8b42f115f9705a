package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.peers.Nightly;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.sync.SyncCommand;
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

/** Plays docs/migration.md: from a Redis server that is in use to a Torc cluster, and back. */
@Nightly
class MigrationPageTest {
    private static final int KEYS = 2_000;
    private static final List<String> SWITCH = List.of("--switch", "60");

    /** The commands of the page's first block, without their explanations. */
    private static List<String> commands() throws IOException {
        String page = Files.readString(Project.ROOT.resolve("docs/migration.md"));
        return page.lines()
                .filter(line -> line.startsWith("torc sync "))
                .map(line -> line.replaceFirst(" {2,}.*", ""))
                .limit(4)
                .toList();
    }

    private static String run(String command, RedisServer old, GrowingCluster cluster, List<String> more) {
        StringWriter out = new StringWriter();
        String real = command.replace("old:6379", "127.0.0.1:" + old.port())
                .replace("new:7000", "127.0.0.1:" + cluster.port(0));
        String[] words = (real.substring("torc sync ".length()) + " " + String.join(" ", more))
                .strip()
                .split(" +");
        int code = new CommandLine(new SyncCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        assertThat(code).as("%s: %s", real, out).isZero();
        return out.toString();
    }

    private static void fill(RedisServer redis) {
        for (int i = 0; i < KEYS; i++) {
            redis.command("SET", "key" + i, "value" + i, "PX", Integer.toString(10_000_000 + i));
            redis.command("RPUSH", "list" + i % 50, "element" + i);
            redis.command("ZADD", "scores", Integer.toString(i), "member" + i);
            redis.command("XADD", "stream", "*", "number", Integer.toString(i));
        }
    }

    /** Counts until it is told to stop. While writers are paused it waits for an answer. */
    private static void count(int port, AtomicBoolean isOver) {
        try (RespConnection connection = new RespConnection("127.0.0.1", port, 120_000)) {
            while (!isOver.get()) {
                assertThat(connection.call("INCR", "counter").text()).matches("\\d+|NOREPLICAS .*");
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    @Test
    void leadsToAClusterAndBack(@TempDir Path home) throws Exception {
        List<String> commands = commands();
        assertThat(commands).hasSize(4);
        try (RedisServer old = RedisServer.start(
                        Files.createDirectories(home.resolve("old")), "--save", "", "--repl-diskless-sync-delay", "0");
                GrowingCluster cluster = new GrowingCluster(home, 2, 0)) {
            fill(old);
            AtomicBoolean isOver = new AtomicBoolean();
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> count(old.port(), isOver));
            assertThat(run(commands.get(0), old, cluster, List.of())).contains("a cluster of 2");
            assertThat(cluster.size()).isZero();
            assertThat(run(commands.get(1), old, cluster, SWITCH)).contains("Now: the target has everything");
            long keys = (Long) old.command("DBSIZE");
            assertThat(run(commands.get(2), old, cluster, List.of())).contains(", 0 differ");
            assertThat(cluster.size()).isEqualTo(keys);

            isOver.set(true);
            old.command("CLIENT", "UNPAUSE");
            writer.join();
            old.command("CONFIG", "SET", "min-replicas-to-write", "0");
            old.command("FLUSHALL");
            run(commands.get(3), old, cluster, SWITCH);
            assertThat(old.command("DBSIZE")).isEqualTo(keys);
            assertThat(run(commands.get(2), old, cluster, List.of())).contains(", 0 differ");
        }
    }
}
