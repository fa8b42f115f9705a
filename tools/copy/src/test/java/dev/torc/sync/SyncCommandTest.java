package dev.torc.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.copy.scan.Filter;
import dev.torc.nodes.LocalServers;
import dev.torc.nodes.RateLimit;
import dev.torc.nodes.SlotMap;
import dev.torc.peers.Large;
import dev.torc.peers.Nightly;
import dev.torc.peers.RedisServer;
import dev.torc.peers.RespConnection;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

@Large
class SyncCommandTest {
    private static final Filter ALL = Filter.ALL;

    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter errors = new StringWriter();
    private final List<String> messages = new CopyOnWriteArrayList<>();

    @SuppressWarnings("NullAway.Init")
    private RedisServer source;

    @BeforeEach
    void start() throws IOException {
        source = redis("source");
    }

    @AfterEach
    void stop() {
        source.close();
    }

    private RedisServer redis(String name) throws IOException {
        return RedisServer.start(
                Files.createDirectories(directory.resolve(name)), "--save", "", "--repl-diskless-sync-delay", "0");
    }

    private static String url(int port) {
        return "redis://127.0.0.1:" + port;
    }

    /** Sends a command over a new connection, because Sentinel closes all others when it changes a server's role. */
    private static String ask(RedisServer server, String... command) throws IOException {
        try (RespConnection connection = new RespConnection("127.0.0.1", server.port())) {
            return connection.expect(command).text();
        }
    }

    private int execute(String... arguments) {
        return new CommandLine(new SyncCommand())
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(errors))
                .execute(arguments);
    }

    /** A running {@code torc sync}. Closing this ends it. */
    private final class Running implements AutoCloseable {
        private final Progress progress = new Progress(1, 0);
        private final SourceSync sync;
        private final CompletableFuture<Void> end;

        Running(int to, Filter filter, boolean mayEmpty) throws IOException {
            this(to, filter, mayEmpty, Position.NONE);
        }

        Running(int to, Filter filter, boolean mayEmpty, Position since) throws IOException {
            this(url(source.port()), to, filter, mayEmpty, since);
        }

        Running(String from, int to, Filter filter, boolean mayEmpty, Position since) throws IOException {
            Job job = new Job(
                    SyncLab.side(from),
                    SyncLab.side(to),
                    filter,
                    mayEmpty,
                    true,
                    new RateLimit(0),
                    directory,
                    1 << 30,
                    messages::add);
            SlotMap map = job.from().map();
            sync = new SourceSync(job, map.primary(0), map.slotsOf(map.primary(0)), since, progress, 0);
            end = CompletableFuture.runAsync(() -> {
                try {
                    sync.run();
                } catch (IOException e) {
                    throw new java.io.UncheckedIOException(e);
                }
            });
        }

        void awaitPhase(Progress.Phase phase) {
            await().atMost(Duration.ofMinutes(1)).until(() -> end.isDone() || progress.phase() == phase);
        }

        @Override
        public void close() {
            progress.stop();
            end.join();
        }
    }

    @Test
    void bothSidesAreEqualOnceTheWritersStop() throws IOException {
        RandomWriter writer = new RandomWriter(source, 1);
        writer.write(5_000);
        try (RedisServer target = redis("target")) {
            try (Running running = new Running(target.port(), ALL, true)) {
                for (int i = 0; i < 1_000 && running.progress.phase() != Progress.Phase.FOLLOWS; i++) {
                    writer.write(200);
                }
                writer.write(15_000);
                assertThat(running.end).isNotDone();
                assertEqual(target.port());
            }
            assertThat(messages).isEmpty();
        }
    }

    private void assertEqual(int to) {
        assertEqual(source.port(), to);
    }

    private static void assertEqual(int from, int to) {
        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            assertThat(SyncLab.differences(from, to)).isEmpty();
        });
    }

    @Test
    void continuesAfterABrokenLink() throws IOException {
        source.command("SET", "before", "1");
        try (RedisServer target = redis("target");
                Running running = new Running(target.port(), ALL, true)) {
            running.awaitPhase(Progress.Phase.FOLLOWS);
            source.command("CLIENT", "KILL", "TYPE", "replica");
            source.command("INCR", "before");
            await().until(() -> target.text("GET", "before").equals("2"));
            assertThat(messages).hasSize(1).first().asString().contains("Trying again");
            assertThat(source.text("INFO", "stats")).contains("sync_partial_ok:1");
        }
    }

    @Test
    void startsOverWhenFlushAllAbortsTheSnapshot() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            source.command("SET", "before" + i, "1");
        }
        source.command("CONFIG", "SET", "rdb-key-save-delay", "100000"); // microseconds
        try (RedisServer target = redis("target");
                Running _ = new Running(target.port(), ALL, true)) {
            SyncLab.soon().until(() -> source.text("INFO", "persistence").contains("rdb_bgsave_in_progress:1"));
            source.command("FLUSHALL");
            source.command("SET", "after", "1");
            assertEqual(target.port());
            assertThat(target.list("KEYS", "*")).containsExactly("after");
            assertThat(messages).hasSize(2);
            assertThat(messages.getFirst()).endsWith("Trying again");
            assertThat(messages.getLast()).endsWith("cannot resume: everything is copied again");
        }
    }

    @Test
    void continuesAfterAStop() throws IOException {
        RandomWriter writer = new RandomWriter(source, 4);
        writer.write(1_000);
        try (RedisServer target = redis("target")) {
            Running first = new Running(target.port(), ALL, true);
            first.awaitPhase(Progress.Phase.FOLLOWS);
            writer.write(1_000);
            assertEqual(target.port());
            first.close();
            writer.write(1_000);
            Running second = new Running(target.port(), ALL, true, first.sync.reached());
            assertEqual(target.port());
            writer.write(1_000);
            assertEqual(target.port());
            second.close();
            assertThat(messages).isEmpty();
            assertThat(source.text("INFO", "stats")).contains("sync_full:1", "sync_partial_ok:1");

            Position lost = new Position("0".repeat(40), second.sync.reached().offset(), 0);
            try (Running _ = new Running(target.port(), ALL, true, lost)) {
                await().until(() -> !messages.isEmpty());
                assertEqual(target.port());
            }
            assertThat(messages).hasSize(1).first().asString().contains("everything is copied again");
        }
    }

    /** After the kill, the target has newer changes than the stored position says. */
    @Test
    void continuesAfterAKill() throws IOException {
        source.command("MSET", "n", "1", "kept", "1");
        try (RedisServer target = redis("target")) {
            Position stored;
            try (Running killed = new Running(target.port(), ALL, true)) {
                killed.awaitPhase(Progress.Phase.FOLLOWS);
                source.command("INCR", "n");
                await().until(() -> target.text("GET", "n").equals("2")
                        && !killed.sync.reached().equals(Position.NONE));
                stored = killed.sync.reached();
                assertThat(stored.isExact()).isFalse();
                for (int i = 0; i < 2_000; i++) {
                    source.command("INCR", "n");
                    source.command("RPUSH", "list" + i % 5, "element");
                }
                await().until(() -> target.text("GET", "n").equals("2002"));
            }
            target.command("SET", "witness", "a new copy would delete this");
            source.command("INCR", "n");
            try (Running next = new Running(target.port(), ALL, true, stored)) {
                await().until(() -> target.text("GET", "n").equals("2003"));
                source.command("INCR", "n");
                await().until(() -> target.text("GET", "n").equals("2004"));
                assertThat(next.end).isNotDone();
                assertThat(target.command("LLEN", "list4")).isEqualTo(400L);
                assertThat(target.command("EXISTS", "witness")).isEqualTo(1L);
            }
            assertThat(messages).isEmpty();

            source.command("SWAPDB", "0", "1");
            try (Running _ = new Running(target.port(), ALL, true, stored)) {
                assertEqual(target.port());
            }
            assertThat(messages).hasSize(1).first().asString().contains("SWAPDB", "everything is copied again");
        }
    }

    @Nightly
    @Test
    void randomWritesSurviveKills() throws IOException {
        RandomWriter writer = new RandomWriter(source, 6);
        writer.write(1_000);
        Position stored = Position.NONE;
        try (RedisServer target = redis("target")) {
            for (int i = 0; i < 4; i++) {
                try (Running killed = new Running(target.port(), ALL, true, stored)) {
                    killed.awaitPhase(Progress.Phase.FOLLOWS);
                    writer.write(300);
                    stored = killed.sync.reached();
                    writer.write(300);
                    assertEqual(target.port());
                }
            }
        }
    }

    @Test
    void aSourceThatRestartsIsCopiedAgain() throws IOException {
        try (RedisServer kept = RedisServer.start(
                        Files.createDirectories(directory.resolve("kept")),
                        "--save",
                        "",
                        "--appendonly",
                        "yes",
                        "--appendfsync",
                        "always",
                        "--repl-diskless-sync-delay",
                        "0");
                RedisServer target = redis("target")) {
            RandomWriter writer = new RandomWriter(kept, 7);
            writer.write(1_000);
            try (Running running = new Running(url(kept.port()), target.port(), ALL, true, Position.NONE)) {
                running.awaitPhase(Progress.Phase.FOLLOWS);
                writer.write(500);
                try (RedisServer again = kept.restart()) {
                    // The writer also flushes, and sync ends if it finds the source empty. So it has to be back first.
                    await().ignoreExceptions().until(() -> "OK".equals(again.text("SET", "restarted", "yes")));
                    assertEqual(again.port(), target.port());
                    new RandomWriter(again, 8).write(1_000);
                    assertEqual(again.port(), target.port());
                    assertThat(running.end).isNotDone();
                }
            }
            assertThat(messages).anyMatch(message -> message.contains("everything is copied again"));
        }
    }

    /** A Redis server without persistence restarts empty. Its replicas would delete their data, too. */
    @Test
    void aSourceThatComesBackEmptyDoesNotEmptyTheTarget() throws IOException {
        source.command("SET", "a", "1");
        try (RedisServer target = redis("target")) {
            Running running = new Running(target.port(), ALL, true);
            running.awaitPhase(Progress.Phase.FOLLOWS);
            source = source.restart();
            assertThatThrownBy(running.end::join).hasMessageContaining("has no keys, and the target keeps the 1");
            assertThat(target.text("GET", "a")).isEqualTo("1");
        }
    }

    @Test
    void followsAGroupOverAFailover() throws Exception {
        Path configuration = Files.writeString(
                directory.resolve("sentinel.conf"), "sentinel monitor group 127.0.0.1 " + source.port() + " 1\n");
        source.command("SET", "n", "1");
        try (RedisServer replica = redis("replica");
                RedisServer target = redis("target")) {
            replica.command("REPLICAOF", "127.0.0.1", Integer.toString(source.port()));
            await().until(() -> replica.text("GET", "n").equals("1"));
            try (RedisServer sentinel = RedisServer.start(directory, configuration.toString(), "--sentinel")) {
                await().atMost(Duration.ofMinutes(1))
                        .until(() ->
                                sentinel.text("SENTINEL", "REPLICAS", "group").contains("" + replica.port()));
                String group = "redis-sentinel://127.0.0.1:" + sentinel.port() + "/group";
                try (Running running = new Running(group, target.port(), ALL, true, Position.NONE)) {
                    running.awaitPhase(Progress.Phase.FOLLOWS);
                    source.command("INCR", "n");
                    await().until(() -> target.text("GET", "n").equals("2")
                            && ask(replica, "GET", "n").equals("2"));
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> sentinel.text("SENTINEL", "FAILOVER", "group")
                                    .equals("OK"));
                    // Sentinel closes the replica's clients as it promotes it.
                    await().atMost(Duration.ofMinutes(1))
                            .ignoreExceptionsMatching(
                                    e -> String.valueOf(e.getMessage()).contains("(connection closed)"))
                            .until(() -> ask(replica, "INFO", "replication").contains("role:master"));
                    assertThat(ask(replica, "INCR", "n")).isEqualTo("3");
                    await().atMost(Duration.ofMinutes(1))
                            .until(() -> target.text("GET", "n").equals("3"));
                }
                assertThat(messages).noneMatch(message -> message.contains("copied again"));
                assertThatThrownBy(() -> new Running(group + "x", target.port(), ALL, true, Position.NONE))
                        .hasMessageContaining("no group 'groupx'");
            }
        }
    }

    @Test
    void keepsKeysThatTheTargetHadBefore() throws IOException {
        source.command("SET", "user:1", "new");
        source.command("SET", "other", "new");
        try (RedisServer target = redis("target")) {
            target.command("SET", "mine", "old");
            assertThat(execute("--from", url(source.port()), "--to", url(target.port())))
                    .isEqualTo(CommandLine.ExitCode.SOFTWARE);
            assertThat(errors.toString()).contains("the target is not empty").contains("--into-data");
            try (Running running = new Running(target.port(), new Filter(null, "user:*"), false)) {
                running.awaitPhase(Progress.Phase.FOLLOWS);
                assertThat(target.text("GET", "user:1")).isEqualTo("new");
                source.command("MSET", "user:2", "new", "other:2", "new");
                await().until(() -> target.text("GET", "user:2").equals("new"));
                source.command("FLUSHALL");
                await().until(() -> !messages.isEmpty());
                assertThat(target.command("DBSIZE")).isEqualTo(3L);
            }
        }
    }

    @Test
    void copiesIntoTorc() throws IOException {
        RandomWriter writer = new RandomWriter(source, 2);
        writer.write(3_000);
        try (LocalServers servers = new LocalServers(directory)) {
            Node target = servers.start();
            try (Running running = new Running(target.port(), ALL, true)) {
                running.awaitPhase(Progress.Phase.FOLLOWS);
                writer.write(5_000);
                assertEqual(target.port());
            }
        }
    }

    @Test
    void withoutPsyncItComparesRepeatedly() throws IOException {
        source.command("ACL", "SETUSER", "default", "-psync");
        source.command("MSET", "a", "1", "b", "1");
        try (RedisServer target = redis("target");
                Running running = new Running(target.port(), ALL, true)) {
            running.awaitPhase(Progress.Phase.FOLLOWS);
            source.command("SET", "a", "2");
            source.command("DEL", "b");
            await().until(() -> target.text("MGET", "a", "b").equals("[2, null]"));
        }
    }

    @Test
    void withoutPsyncEventsReportChanges() throws IOException {
        source.command("ACL", "SETUSER", "default", "-psync");
        source.command("CONFIG", "SET", "notify-keyspace-events", "AE");
        source.command("MSET", "a", "1", "b", "1");
        try (RedisServer target = redis("target");
                Running running = new Running(target.port(), ALL, true)) {
            running.awaitPhase(Progress.Phase.FOLLOWS);
            source.command("SET", "a", "2");
            source.command("DEL", "b");
            source.command("SELECT", "1");
            source.command("SET", "c", "1");
            target.command("SELECT", "1");
            await().atMost(Duration.ofSeconds(30)) // all keys are read only once a minute
                    .until(() -> target.text("GET", "c").equals("1"));
            target.command("SELECT", "0");
            assertThat(target.text("MGET", "a", "b")).isEqualTo("[2, null]");
        }
    }

    @Test
    void switchPausesWritersAndEndsWithEverythingCopied() throws IOException {
        new RandomWriter(source, 3).write(2_000);
        source.command("SCRIPT", "FLUSH");
        try (RedisServer target = redis("target")) {
            assertThat(execute("--from", url(source.port()), "--to", url(target.port()), "--switch", "60"))
                    .as(errors.toString())
                    .isZero();
            assertThat(out.toString()).contains("Now: the target has everything.");
            assertThat(SyncLab.run(source.port(), target.port(), "check")).startsWith("0 ");
        }
    }

    @Test
    void checkNamesDifferentKeys() throws IOException {
        try (RedisServer target = redis("target")) {
            source.command("MSET", "same", "1", "changed", "1", "missing", "1");
            target.command("MSET", "same", "1", "changed", "2", "more", "1");
            assertThat(execute("check", "--from", url(source.port()), "--to", url(target.port())))
                    .isEqualTo(CommandLine.ExitCode.SOFTWARE);
            assertThat(out.toString())
                    .contains("changed: another string")
                    .contains("missing: missing at the target")
                    .contains("more: only at the target")
                    .contains("3 keys compared, 3 differ");
        }
    }

    @Test
    void dryRunReportsLimitationsAndCopiesNothing() throws IOException {
        source.command("SET", "a", "1");
        source.command("LOLWUT");
        try (LocalServers servers = new LocalServers(directory)) {
            Node target = servers.start();
            assertThat(execute("--from", url(source.port()), "--to", url(target.port()), "--dry-run"))
                    .as(errors.toString())
                    .isZero();
            assertThat(out.toString()).contains("1 key,").contains("a single server");
            assertThat(LocalServers.ask(target, "DBSIZE")).isEqualTo("0");
        }
    }

    @Test
    void refusesWrongAddresses() {
        assertThat(execute("--from", "http://x", "--to", "b:1")).isEqualTo(CommandLine.ExitCode.USAGE);
        assertThat(errors.toString()).contains("--from has the scheme http (expected: ");
    }
}
