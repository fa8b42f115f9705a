package dev.torc.backup;

import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.objects.FolderStore;
import dev.torc.peers.Large;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.terminal.CommandRunner;
import dev.torc.topology.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Large
class BackupCommandTest {
    @TempDir
    Path directory;

    private LocalServers servers = new LocalServers(Path.of(""));
    private String place = "";

    @BeforeEach
    void start() {
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
        place = directory.resolve("backups").toString();
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static String address(Node node) {
        return node.host() + ":" + node.port();
    }

    @Test
    void theNewestBackupComesBackWithDatabasesAndFunctions() throws IOException {
        Node old = servers.start();
        ask(old, "SET", "a", "1");
        ask(old, "FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('one', function() return 1 end)");
        try (NodeClient client = LocalServers.ACCESS.connect(old)) {
            client.select(3);
            client.call("HSET", "h", "field", "value");
        }
        CommandRunner backup = CommandRunner.run(new BackupCommand(), "--server", address(old), "--to", place);
        assertThat(backup.err()).isEmpty();
        assertThat(backup.out()).startsWith(place).contains(": 2 keys, ");
        assertThat(CommandRunner.run(new RestoreCommand(), "--from", place, "--list")
                        .out())
                .containsPattern("(?m)^20[0-9]{6}T[0-9]{6}Z +[0-9]+ B$");

        Node fresh = servers.start();
        CommandRunner restore = CommandRunner.run(new RestoreCommand(), "--from", place, "--server", address(fresh));
        assertThat(restore.err()).isEmpty();
        assertThat(restore.out()).startsWith("2 keys written");
        assertThat(ask(fresh, "GET", "a")).isEqualTo("1");
        assertThat(ask(fresh, "FCALL", "one", "0")).isEqualTo("1");
        try (NodeClient client = LocalServers.ACCESS.connect(fresh)) {
            client.select(3);
            assertThat(client.call("HGET", "h", "field").text()).isEqualTo("value");
            client.select(0);
            client.call("DEL", "a"); // database 3 alone still has a key
        }
        assertThat(CommandRunner.run(new RestoreCommand(), "--from", place, "--server", address(fresh))
                        .err())
                .contains("has 1 key (expected: none, or --replace");
    }

    @Test
    void aDumpIsVerifiedAndRestoredWithDatabasesAndTtls() throws IOException {
        byte[] bytes;
        try (NodeClient old = LocalServers.ACCESS.connect(servers.start())) {
            old.call("SET", "a", "1");
            old.select(3);
            old.call("SET", "b", "2", "PXAT", "4102444800000");
            int length = Math.toIntExact(old.snapshot());
            bytes = old.input().readNBytes(length);
        }
        Path dump = Files.createDirectories(Path.of(place)).resolve("dump.rdb");
        Node fresh = servers.start();
        bytes[bytes.length - 1] ^= 1;
        assertThat(restore(Files.write(dump, bytes), fresh).err()).contains("cannot be restored", "checksum");
        bytes[bytes.length - 1] ^= 1;
        Files.write(dump, bytes);
        Path log = Files.createFile(dump.resolveSibling("appendonly.aof"));
        assertThat(restore(Path.of(place), fresh).err()).contains("may be newer", "torc restore " + dump);
        Files.delete(log);

        assertThat(restore(Path.of(place), fresh).out()).startsWith("2 keys written, from " + dump);
        try (NodeClient client = LocalServers.ACCESS.connect(fresh)) {
            client.select(3);
            assertThat(client.call("PEXPIRETIME", "b").integer()).isEqualTo(4102444800000L);
        }
    }

    /** Redis's dump also has values of types that Torc lacks. */
    @ParameterizedTest
    @CsvSource({"valkey-9.0.rdb, 0", "redis-8.8.rdb, 1"})
    void dumpsOfOtherServersAreRestored(String name, int exitCode) throws IOException {
        Node fresh = servers.start();
        CommandRunner restore =
                restore(Path.of("../../storage/files/src/test/resources/dev/torc/snapshot", name), fresh);

        assertThat(restore.err()).isEmpty();
        assertThat(restore.exitCode()).as(restore.out()).isEqualTo(exitCode);
        assertThat(ask(fresh, "DBSIZE")).isEqualTo("11");
        try (NodeClient client = LocalServers.ACCESS.connect(fresh)) {
            assertThat(client.call("HPEXPIRETIME", "fields-expire", "FIELDS", "1", "a")
                            .item(0)
                            .integer())
                    .isEqualTo(4102444800000L);
        }
    }

    private static CommandRunner restore(Path source, Node target) {
        return CommandRunner.run(new RestoreCommand(), source.toString(), "--server", address(target));
    }

    @Test
    void aScheduleGoesOnAndDeletesOldBackups() throws IOException {
        Node node = servers.start();
        BackupSeries series = new BackupSeries(new FolderStore(Path.of(place)));
        Thread schedule = Thread.ofVirtual()
                .start(() -> CommandRunner.run(
                        new BackupCommand(),
                        "--server",
                        address(node),
                        "--to",
                        place,
                        "--every",
                        "2s",
                        "--keep",
                        "1s"));
        await().atMost(Duration.ofSeconds(50)).until(() -> series.newest() != null);
        BackupSeries.Item first = series.newest();
        await().atMost(Duration.ofSeconds(50)).until(() -> !series.list().contains(first) && series.newest() != null);
        schedule.interrupt();
        await().atMost(Duration.ofSeconds(50)).until(() -> !schedule.isAlive());
    }

    @Test
    void problemsAreNamed() {
        CommandRunner none = CommandRunner.run(new RestoreCommand(), "--from", place);
        assertThat(none.exitCode()).isEqualTo(1);
        assertThat(none.err()).isEqualTo("torc restore: " + place + " has no complete backup\n");
        assertThat(CommandRunner.run(new BackupCommand(), "--to", "gs://bucket").err())
                .contains("--to 'gs://bucket' (expected: a directory, or s3://BUCKET/FOLDER)");
        assertThat(CommandRunner.run(new BackupCommand(), "--to", place, "--keep", "14")
                        .err())
                .contains("expected: a time such as 30m, 12h or 14d");
    }
}
