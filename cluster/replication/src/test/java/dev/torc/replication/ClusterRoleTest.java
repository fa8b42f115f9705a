package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.links.Connector;
import dev.torc.links.Login;
import dev.torc.links.SocketConnector;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.protocol.client.RespClient;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.store.Keyspace;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The roles of these servers are decided by a cluster. */
class ClusterRoleTest {
    private static final class InCluster implements TorcServer.Surroundings {
        private long capacityBytes;
        private @Nullable Connector connector;
        private @Nullable ReplicationNode node;
        private @Nullable ClusterRole role;

        @Override
        public ServerReplication replication(TorcServer server) {
            server.state().settings().memory.limitByDefault(capacityBytes);
            node = new ReplicationNode(server, connector != null ? connector : new SocketConnector(server));
            role = node.joinCluster();
            return node;
        }
    }

    @TempDir
    private Path directory;

    /** A primary has restarted with less data than its replica, which is about to be promoted. */
    @Test
    void aServerThatDoesNotLeadGivesNoCopies() throws IOException {
        int port = FreePort.find();
        InCluster cluster = new InCluster();
        TorcServer restarted =
                RunningServer.create(Files.createDirectories(directory.resolve("restarted")), cluster, "port " + port);
        try (Node replica = new Node(directory, "replica")) {
            restarted.start();
            replica.ask("set user:42 ann");

            replica.ask("replicaof 127.0.0.1 " + port);
            FollowTest.awaitTrue(
                    () -> Objects.requireNonNull(replica.replication().primary())
                            .problem()
                            .contains("not the primary now"));
            assertThat(replica.ask("get user:42")).isEqualTo("ann");

            Objects.requireNonNull(cluster.role).lead(1, false);
            FollowTest.awaitTrue(replica::isLinked);
        } finally {
            restarted.close();
        }
    }

    @Test
    void aServerThatIsToFollowBeforeItHasBegunToLeadDeletesNothingByItself() throws IOException {
        InCluster cluster = new InCluster();
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", cluster)) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            Keyspace keyspace = replica.server().state().keyspace();
            keyspace.lockAll(); // the first order waits for these locks
            try {
                role.lead(1, true);
                role.follow("127.0.0.1", primary.port, 0);
            } finally {
                keyspace.unlockAll();
            }

            FollowTest.awaitTrue(role::isLinked);
            assertThat(keyspace.mayDelete()).isFalse();
        }
    }

    /** If a replica's login were taken for a write, its reply would wait for that very replica. */
    @Test
    void aCommandThatRunsDuringAPromotionIsNoWrite() throws IOException {
        InCluster cluster = new InCluster();
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", cluster)) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            role.follow("127.0.0.1", primary.port, 0);
            FollowTest.awaitTrue(role::isLinked);
            ServerState server = replica.server().state();
            server.settings().replication.priority.onChange(() -> {
                role.lead(7, false); // no reply to a write may leave, because no lease follows
                Awaitility.await().until(() -> role.epoch() == 7);
                server.keyspace().lockAll(); // the epoch has begun under these locks
                server.keyspace().unlockAll();
                return null;
            });

            assertThat(replica.ask("config set replica-priority 5")).isEqualTo("+OK");
        }
    }

    @Test
    void aNewPrimaryHearsOfItsReplicaWithoutAsking() throws IOException {
        InCluster cluster = new InCluster();
        try (Node primary = new Node(directory, "primary", cluster);
                Node replica = new Node(directory, "replica")) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            CompletableFuture<Long> appliedAtNews = new CompletableFuture<>();
            role.onNews(() ->
                    appliedAtNews.complete(role.connectedReplicas().getFirst().applied()));
            role.lead(1, false);
            role.acknowledgeUntil(primary.server().state().nanoTime(), 0);

            replica.follow(primary);

            assertThat(appliedAtNews).succeedsWithin(60, TimeUnit.SECONDS).isEqualTo(role.journalEnd());
        }
    }

    /** The value needs longer than a replica that answers no reads waits for a silent primary. */
    @Large
    @Test
    void aValueThatArrivesSlowlyIsNoSilence() throws IOException {
        InCluster cluster = new InCluster();
        cluster.connector = SlowSocket::new;
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", cluster)) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            role.follow("127.0.0.1", primary.port, 0);
            FollowTest.awaitTrue(role::isLinked);

            primary.ask("set large " + "x".repeat(30_000));

            Awaitility.await()
                    .atMost(25, TimeUnit.SECONDS)
                    .until(() -> replica.server().state().keyspace().size() == 1);
        }
    }

    /** Reads at most 10 KB a second. */
    private static final class SlowSocket extends Socket {
        SlowSocket(String host, int port) throws IOException {
            super(host, port);
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
                    return in.read(bytes, offset, Math.min(length, 1_000));
                }
            };
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplicaThatIsTooSmallStopsUntilTheDataFits(boolean duringFullSync) throws IOException {
        InCluster cluster = new InCluster();
        cluster.capacityBytes = 4 << 20;
        AtomicInteger connections = new AtomicInteger();
        cluster.connector = (host, port) -> {
            if (Thread.currentThread().getName().startsWith("torc-primary")) {
                connections.incrementAndGet();
            }
            return new Socket(host, port);
        };
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", cluster)) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            Keyspace keyspace = replica.server().state().keyspace();
            replica.server().state().settings().overrides.defaultMaxMemory(32 << 20);
            if (duringFullSync) {
                fill(primary, 12);
                role.follow("127.0.0.1", primary.port, 0);
            } else {
                role.follow("127.0.0.1", primary.port, 0);
                FollowTest.awaitTrue(role::isLinked);
                fill(primary, 12);
            }
            FollowTest.awaitTrue(
                    () -> connections.get() >= 3 || keyspace.memory().usedBytes() > 8 << 20);
            assertThat(keyspace.memory().usedBytes()).isLessThan(8 << 20);
            role.follow("127.0.0.1", primary.port, 0); // a new link, as after a failover
            int before = connections.get();
            FollowTest.awaitTrue(() -> connections.get() >= before + 3);

            assertThat(Objects.requireNonNull(replica.replication().primary()).problem())
                    .contains("too small");
            assertThat(primary.info("sync_full")).isEqualTo("1");
            assertThat(keyspace.size() == 0).as("keeps only consistent data").isEqualTo(duringFullSync);
            assertThat(role.journalEnd() == 0).isEqualTo(duringFullSync);

            primary.ask("flushall");
            fill(primary, 1);
            FollowTest.awaitTrue(() -> role.isLinked() && replica.digest() == primary.digest());
            assertThat(primary.info("sync_full")).isEqualTo("2");
        }
    }

    @Test
    void aReplicaExceedsItsCapacityIfTheOperatorSaysSoAndKeepsFollowingWhenTheLimitFalls() throws IOException {
        InCluster cluster = new InCluster();
        cluster.capacityBytes = 4 << 20;
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", cluster)) {
            Objects.requireNonNull(cluster.role).follow("127.0.0.1", primary.port, 0);
            replica.ask("config set maxmemory 16mb");
            fill(primary, 8);
            Keyspace keyspace = replica.server().state().keyspace();
            FollowTest.awaitTrue(
                    () -> keyspace.size() == primary.server().state().keyspace().size());

            replica.ask("config set maxmemory 4mb");

            for (int i = 0; i < 3; i++) {
                primary.ask("del key:" + i);
                FollowTest.awaitTrue(() ->
                        keyspace.size() == primary.server().state().keyspace().size());
            }
        }
    }

    /** Writes values that do not compress. */
    private static void fill(Node primary, int megabytes) throws IOException {
        Random random = new Random(1);
        byte[] value = new byte[32 << 10];
        try (Socket socket = new Socket("127.0.0.1", primary.port)) {
            RespClient client = new RespClient(socket.getInputStream(), socket.getOutputStream(), socket);
            for (int i = 0; i < 32 * megabytes; i++) {
                random.nextBytes(value);
                client.sendEncoded(
                        Login.command(List.of("SET", "key:" + i, new String(value, StandardCharsets.ISO_8859_1))));
                assertThat(client.receive().text()).isEqualTo("OK");
            }
        }
    }

    /** An upgrade takes a primary away only while its replicas are ready. */
    @Test
    void aReplicaIsReadyOnlyWhileItAnswersReads() throws IOException {
        InCluster cluster = new InCluster();
        try (Node primary = new Node(directory, "primary");
                Node replica = new Node(directory, "replica", cluster)) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            ServerReplication replication = Objects.requireNonNull(cluster.node);
            role.follow("127.0.0.1", primary.port, 0);
            FollowTest.awaitTrue(role::isLinked);
            long nowNs = replica.server().state().nanoTime();

            role.readUntil(nowNs + TimeUnit.HOURS.toNanos(1), Long.MAX_VALUE / 2);
            assertThat(replication.isReady()).isTrue();
            role.readUntil(nowNs, Long.MAX_VALUE / 2);
            assertThat(replication.isReady()).isFalse();
        }
    }

    /** A failover could undo such a write after others have read its value. */
    @Test
    void aValueIsReadOnlyWhenReplicasHaveIt() throws Exception {
        int port = FreePort.find();
        InCluster cluster = new InCluster();
        TorcServer primary = RunningServer.create(
                Files.createDirectories(directory.resolve("primary")),
                cluster,
                "port " + port,
                "min-replicas-to-ack 1",
                "replica-ack-timeout 60000");
        try (Node replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + port)) {
            primary.start();
            ClusterRole role = Objects.requireNonNull(cluster.role);
            long hourNs = TimeUnit.HOURS.toNanos(1);
            role.requireAcknowledgements(List.of("another process"));
            role.lead(1, false);
            FollowTest.awaitTrue(() -> role.leads(1) && replica.isLinked());
            role.acknowledgeUntil(primary.state().nanoTime() + hourNs, Long.MAX_VALUE);
            role.readUntil(primary.state().nanoTime() + hourNs, primary.state().bootTimeMs() + hourNs / 1_000_000);
            try (TestClient writer = new TestClient(port);
                    TestClient reader = new TestClient(port);
                    TestClient other = new TestClient(port)) {
                FollowTest.awaitTrue(() -> other.ask("get clean").equals("$-1"));
                writer.send("set user:42 ann\r\n");
                FollowTest.awaitTrue(() -> replica.ask("get user:42").equals("ann"));
                reader.send("get user:42\r\n");
                CompletableFuture<String> read = CompletableFuture.supplyAsync(() -> reply(reader));
                assertThat(read).failsWithin(300, TimeUnit.MILLISECONDS);
                assertThat(other.ask("get clean")).isEqualTo("$-1");

                role.requireAcknowledgements(List.of());
                assertThat(read).succeedsWithin(60, TimeUnit.SECONDS).isEqualTo("ann");
                assertThat(writer.reply()).isEqualTo("+OK");
            }
        } finally {
            primary.close();
        }
    }

    /** This primary has handed its role over, and must end before it knows its successor. */
    @Test
    void aServerThatShutsDownAnswersWaitingCommands() throws Exception {
        int port = FreePort.find();
        InCluster cluster = new InCluster();
        TorcServer server =
                RunningServer.create(Files.createDirectories(directory.resolve("primary")), cluster, "port " + port);
        server.start();
        ClusterRole role = Objects.requireNonNull(cluster.role);
        long hourNs = TimeUnit.HOURS.toNanos(1);
        role.lead(1, false);
        FollowTest.awaitTrue(() -> role.leads(1));
        role.readUntil(server.state().nanoTime() + hourNs, server.state().bootTimeMs() + hourNs / 1_000_000);
        role.acknowledgeUntil(server.state().nanoTime() + hourNs, Long.MAX_VALUE);
        try (TestClient waiting = new TestClient(port)) {
            FollowTest.awaitTrue(() -> waiting.ask("set user:42 ann").equals("+OK"));
            role.holdWrites(true);
            waiting.send("set user:42 bob\r\n");
            FollowTest.awaitTrue(() -> server.state().pause().waiting() == 1);
            role.acknowledgeUntil(server.state().nanoTime(), Long.MAX_VALUE); // the primary has given its lease back

            Thread end = Thread.ofPlatform().start(server::close);
            FollowTest.awaitTrue(() -> end.getState() == Thread.State.TIMED_WAITING);
            role.follow("127.0.0.1", FreePort.find(), 2);
            role.holdWrites(false);
            assertThat(waiting.reply()).startsWith("-READONLY");
            end.join();
        }
    }

    private static String reply(TestClient client) {
        try {
            return client.reply();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aLoopThatWaitsOutsideAScriptCountsAsStalled() throws IOException {
        InCluster cluster = new InCluster();
        try (Node node = new Node(directory, "node", cluster);
                TestClient client = node.connect()) {
            ClusterRole role = Objects.requireNonNull(cluster.role);
            CompletableFuture<String> release = new CompletableFuture<>();
            node.server().state().settings().replication.priority.onChange(release::join);
            try {
                client.send("config set replica-priority 5\r\n");
                FollowTest.awaitTrue(() -> role.stalledNs() > TimeUnit.MILLISECONDS.toNanos(200));
            } finally {
                release.complete("refused");
            }
            FollowTest.awaitTrue(() -> role.stalledNs() == 0);
        }
    }
}
