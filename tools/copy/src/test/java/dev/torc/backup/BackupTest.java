package dev.torc.backup;

import static dev.torc.nodes.LocalServers.ACCESS;
import static dev.torc.nodes.LocalServers.ask;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.nodes.LocalServers;
import dev.torc.nodes.NodeClient;
import dev.torc.objects.FolderStore;
import dev.torc.objects.ObjectStore;
import dev.torc.objects.S3Store;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.S3Server;
import dev.torc.replication.ReplicationNode;
import dev.torc.server.RunningServer;
import dev.torc.store.hashing.SlotSet;
import dev.torc.terminal.ProgressLine;
import dev.torc.topology.Node;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** The servers here know no cluster: the test says who has which slots. Slots: a 15495, b 3300, c 7365, foo 12182. */
@Large
class BackupTest {
    private static final ProgressLine NO_PROGRESS = new ProgressLine(new PrintWriter(Writer.nullWriter()), false);

    @TempDir
    Path directory;

    private LocalServers servers = new LocalServers(Path.of(""));

    @BeforeEach
    void start() {
        servers = new LocalServers(directory, RunningServer.replicating(ReplicationNode::new));
    }

    @AfterEach
    void stop() {
        servers.close();
    }

    private static Sources halves(Node first, Node second) {
        return () -> List.of(
                new Sources.Source("shard-1", first, SlotSet.range(0, 8191)),
                new Sources.Source("shard-2", second, SlotSet.range(8192, 16383)));
    }

    private ObjectStore backup(Node first, Node second) throws IOException {
        ObjectStore saved = new FolderStore(directory.resolve("saved"));
        new Backup(ACCESS, saved, false).take("test", halves(first, second), NO_PROGRESS);
        return saved;
    }

    private static Restore.Result restore(ObjectStore folder, Node target) throws IOException {
        return new Restore(folder, NO_PROGRESS).into(LocalServers.cluster(_ -> target), new RestoreOptions());
    }

    @Test
    void aBackupGoesIntoAClusterOfAnotherSize() throws IOException {
        Node first = servers.start();
        Node second = servers.start();
        ask(first, "SET", "b", "1");
        ask(first, "SET", "b{c}", "2", "EX", "1000");
        ask(first, "SET", "foo", "left behind by a move");
        ask(second, "RPUSH", "foo", "x", "y", "z");
        ask(second, "SET", "a", "gone soon", "PX", "1");
        try (NodeClient client = ACCESS.connect(second)) {
            for (int i = 0; i < 2_500; i++) { // more than one batch
                client.call("SET", "{a}" + i, "v" + i);
            }
        }
        ObjectStore saved = backup(first, second);

        Node only = servers.start();
        Restore.Result result = restore(saved, only);
        assertThat(result.keys()).isEqualTo(2_503).isEqualTo(ACCESS.keys(List.of(only)));
        assertThat(ask(only, "GET", "b")).isEqualTo("1"); // the length of a bulk
        assertThat(Long.parseLong(ask(only, "TTL", "b{c}"))).isBetween(900L, 1000L);
        assertThat(ask(only, "LLEN", "foo")).isEqualTo("3");
        assertThat(ask(only, "EXISTS", "a")).isEqualTo("0");
    }

    @Test
    void aKeyInTheDumpsOfTwoShardsCountsOnce() throws IOException {
        Node first = servers.start();
        Node second = servers.start();
        ask(first, "SET", "foo", "left behind by a move");
        ask(second, "SET", "foo", "moved");
        ObjectStore saved = new FolderStore(directory.resolve("saved"));

        Backup.Result result = new Backup(ACCESS, saved, true).take("test", halves(first, second), NO_PROGRESS);

        assertThat(result.keys())
                .isEqualTo(1)
                .isEqualTo(restore(saved, servers.start()).keys());
    }

    @Test
    void aBackupInABucketComesBack() throws IOException {
        AwsBasicCredentials key = AwsBasicCredentials.create(S3Server.KEY, S3Server.SECRET);
        try (S3Server bucket = S3Server.start(Files.createDirectory(directory.resolve("s3")));
                S3Client client =
                        S3Store.client(bucket.endpoint(), Region.US_EAST_1, StaticCredentialsProvider.create(key))) {
            client.createBucket(request -> request.bucket("backups"));
            Node old = servers.start();
            ask(old, "SET", "a", "1");
            ask(old, "SET", "b", "2");
            BackupSeries series = new BackupSeries(new S3Store(client, "backups", "shop"));
            for (int daysAgo : new int[] {9, 0}) {
                ObjectStore folder = series.folder(Instant.now().minus(Duration.ofDays(daysAgo)));
                new Backup(ACCESS, folder, false).take("test", halves(old, old), NO_PROGRESS);
            }
            assertThat(series.expire(Instant.now(), Duration.ofDays(7))).hasSize(1);
            assertThat(series.list()).hasSize(1);

            Node fresh = servers.start();
            BackupSeries.Item newest = Objects.requireNonNull(series.newest());
            ObjectStore folder = new S3Store(client, "backups", "shop/" + newest.name());
            assertThat(restore(folder, fresh).keys()).isEqualTo(2);
            assertThat(ask(fresh, "GET", "b")).isEqualTo("2");
        }
    }

    @Test
    void whatIsNotWholeIsRefused() throws IOException {
        Node first = servers.start();
        ask(first, "SET", "b", "1");
        ObjectStore saved = backup(first, first);
        assertThatThrownBy(() -> new Backup(ACCESS, saved, false)).hasMessageContaining("is not empty");

        Path file = directory.resolve("saved/shard-1.entries");
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length / 2] ^= 1;
        Files.write(file, bytes);
        Node fresh = servers.start();
        assertThatThrownBy(() -> restore(saved, fresh)).hasMessageContaining("shard-1.entries is damaged");
        Files.write(file, Files.readAllBytes(directory.resolve("saved/shard-2.entries")), StandardOpenOption.APPEND);
        assertThatThrownBy(() -> restore(saved, fresh)).hasMessageContaining("shard-1.entries is damaged");
        Files.delete(file);
        assertThatThrownBy(() -> restore(saved, fresh)).hasMessageContaining("shard-1.entries is missing");
        assertThat(ACCESS.keys(List.of(fresh))).isZero();
        Path manifest = directory.resolve("saved").resolve(Manifest.NAME);
        Files.write(manifest, Files.readAllLines(manifest).subList(0, 4));
        assertThatThrownBy(() -> new Restore(saved, NO_PROGRESS)).hasMessageContaining("no file has slots 8192-16383");
        saved.delete(Manifest.NAME);
        assertThatThrownBy(() -> new Restore(saved, NO_PROGRESS)).hasMessageContaining("has no complete backup");
    }

    @Test
    void aFailedBackupLeavesNothing() throws IOException {
        Node first = servers.start();
        Node gone = new Node("f".repeat(40), 1, "127.0.0.1", FreePort.find(), 0, "", "");
        assertThatThrownBy(() -> backup(first, gone)).hasMessageContaining("127.0.0.1:" + gone.port());
        assertThat(directory.resolve("saved")).doesNotExist();
    }

    @Test
    void aBackupFailsIfSlotsMoveMeanwhile() throws IOException {
        Node node = servers.start();
        AtomicInteger asked = new AtomicInteger();
        Sources moving = () -> List.of(new Sources.Source("shard-1", node, SlotSet.range(asked.getAndIncrement(), 9)));
        Backup backup = new Backup(ACCESS, new FolderStore(directory.resolve("saved")), false);
        assertThatThrownBy(() -> backup.take("test", moving, NO_PROGRESS)).hasMessageContaining("slots have moved");
        assertThat(directory.resolve("saved")).doesNotExist();
    }

    /** A disk or a service that loses bytes without an error. */
    @Test
    void aFileThatIsNotWhatWasWrittenFailsTheBackup() throws IOException {
        Node node = servers.start();
        ask(node, "SET", "b", "1");
        ObjectStore saved = new FolderStore(directory.resolve("saved"));
        Sources damaging = () -> {
            Path file = directory.resolve("saved/shard-1.entries");
            if (Files.exists(file)) {
                byte[] bytes = Files.readAllBytes(file);
                bytes[bytes.length - 12] ^= 1;
                Files.write(file, bytes);
            }
            return halves(node, node).now();
        };
        assertThatThrownBy(() -> new Backup(ACCESS, saved, false).take("test", damaging, NO_PROGRESS))
                .hasMessageContaining("shard-1.entries is damaged");
        assertThat(saved.list()).isEmpty();
    }
}
