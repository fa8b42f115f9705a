package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.environment.ReplyGate;
import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.server.RunningServer;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import dev.torc.server.session.HeldReplies;
import dev.torc.storage.Storage;
import dev.torc.storage.StorageFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replies that wait for the disk, for replicas or for a lease. The test moves the server's clock and stops its disk.
 */
@Timeout(120)
@Large
class HeldRepliesTest {
    private static final Duration HOUR = Duration.ofHours(1);

    @TempDir
    private Path directory;

    private final int port = FreePort.find();
    private volatile long nowNs = System.nanoTime();
    private volatile CompletableFuture<Boolean> diskRuns = CompletableFuture.completedFuture(true);
    private @Nullable TorcServer server;
    private @Nullable ClusterRole role;

    private final class Machine implements TorcServer.Surroundings, ServerState.World {
        private final boolean inCluster;

        Machine(boolean inCluster) {
            this.inCluster = inCluster;
        }

        @Override
        public ServerReplication replication(TorcServer of) {
            ReplicationNode node = new ReplicationNode(of);
            role = inCluster ? node.joinCluster() : null;
            return node;
        }

        @Override
        public Storage openStorage(Path folder, boolean alone) throws IOException {
            return stoppable(Storage.class, TorcServer.Surroundings.super.openStorage(folder, alone));
        }

        @Override
        public ServerState.World world() {
            return this;
        }

        @Override
        public long nanoTime() {
            return nowNs;
        }

        @Override
        public long wallMs() {
            return 1_700_000_000_000L;
        }

        @Override
        public long random() {
            return ThreadLocalRandom.current().nextLong();
        }
    }

    /** Wraps a storage and its files, so that each sync waits for {@link #diskRuns}. */
    private <T> T stoppable(Class<T> type, T inner) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (self, method, args) -> {
            if (method.getName().equals("sync")) {
                diskRuns.join();
            }
            try {
                Object result = method.invoke(inner, args);
                return result instanceof StorageFile file ? stoppable(StorageFile.class, file) : result;
            } catch (InvocationTargetException e) {
                throw Objects.requireNonNull(e.getCause());
            }
        }));
    }

    private TorcServer start(boolean inCluster, String... lines) throws IOException {
        List<String> all = new ArrayList<>(List.of(lines));
        all.addAll(List.of("port " + port, "repl-timeout 1000000"));
        Path home = Files.createDirectories(directory.resolve("primary"));
        server = RunningServer.create(home, new Machine(inCluster), all.toArray(String[]::new));
        server.start();
        return server;
    }

    @AfterEach
    void stop() {
        diskRuns.complete(true);
        if (server != null) {
            server.state().pause().end(Pause.Reason.FAILOVER);
            server.close();
        }
    }

    /** Moves the clock, and returns when the event loops have looked at their held replies. */
    private void pass(Duration time, TorcServer at) {
        nowNs += time.toNanos();
        at.persistence().replyGateMoved();
        at.awaitLoops();
    }

    private static void awaitHeldReply(TorcServer at) {
        FollowTest.awaitTrue(() -> HeldReplies.areAny(at.state()));
    }

    private ClusterRole lead() {
        ClusterRole leader = Objects.requireNonNull(role);
        leader.lead(1, false);
        FollowTest.awaitTrue(() -> leader.leads(1));
        leader.readUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE / 2);
        return leader;
    }

    @Test
    void withoutReplicasAWriterWaitsForASlowDisk() throws Exception {
        TorcServer torc = start(false, "appendonly yes", "appendfsync always");
        try (TestClient writer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            diskRuns = new CompletableFuture<>();
            writer.send("set a 1\r\n");
            awaitHeldReply(torc);

            pass(HOUR, torc);
            diskRuns.complete(true);

            assertThat(writer.reply()).isEqualTo("+OK");
            assertThat(writer.ask("get a")).isEqualTo("1");
        }
    }

    @Test
    void theTimeForReplicasBeginsWhenTheDiskHasTheWrite() throws Exception {
        TorcServer torc = start(true, "appendonly yes", "appendfsync always");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + 10 * HOUR.toNanos(), Long.MAX_VALUE);
        try (TestClient writer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            leader.requireAcknowledgements(List.of("a replica that never answers"));
            diskRuns = new CompletableFuture<>();
            writer.send("set a 1\r\n");
            awaitHeldReply(torc);

            pass(Duration.ofMinutes(10), torc);
            assertThat(HeldReplies.areAny(torc.state())).isTrue();
            diskRuns.complete(true);
            FollowTest.awaitTrue(() -> {
                pass(Duration.ofSeconds(1), torc);
                return !HeldReplies.areAny(torc.state());
            });

            assertThat(writer.reply()).startsWith("-UNCERTAIN");
        }
    }

    @Test
    void aBlockedPopThatItsOwnLoopServesWaitsForReplicas() throws Exception {
        TorcServer torc = start(true, "appendonly yes", "event-loops 1");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + 10 * HOUR.toNanos(), Long.MAX_VALUE);
        try (TestClient worker = new TestClient(port);
                TestClient producer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> producer.ask("set a 0").equals("+OK"));
            worker.send("blpop jobs 0\r\n");
            FollowTest.awaitTrue(() -> producer.info("blocked_clients").equals("1"));
            leader.requireAcknowledgements(List.of("a replica that never answers"));
            producer.send("rpush jobs one\r\n");
            awaitHeldReply(torc);

            FollowTest.awaitTrue(() -> {
                pass(Duration.ofSeconds(1), torc);
                return !HeldReplies.areAny(torc.state());
            });

            assertThat(worker.reply()).startsWith("-UNCERTAIN");
        }
    }

    /** Each message waits until the silent holder's lease has expired, and only the first one's time passes. */
    @Test
    void aLargeMessageDoesNotWaitForLaterOnes() throws Exception {
        TorcServer torc = start(true, "appendonly yes", "event-loops 1");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        Duration step = Duration.ofNanos(ReplyGate.READ_LEASE_WAIT_NS * 2 / 3);
        String first = "1".repeat(300_000);
        String second = "2".repeat(300_000);
        try (RespConnection subscriber = new RespConnection("127.0.0.1", port, 60_000);
                RespConnection publisher = new RespConnection("127.0.0.1", port, 60_000)) {
            FollowTest.awaitTrue(() -> !publisher.call("SET", "a", "0").isError());
            subscriber.expect("SUBSCRIBE", "large");
            leader.grantReadLeases(true, false, Map.of("a replica that never answers", nowNs + HOUR.toNanos()));
            for (String message : List.of(first, second)) {
                publisher.expect("PUBLISH", "large", message);
                awaitFence(torc);
                pass(step, torc);
            }

            assertThat(subscriber.read().items().getLast().text()).isEqualTo(first);
            assertThat(publisher.call("CLIENT", "LIST", "TYPE", "pubsub").text())
                    .containsPattern(" omem=[1-9]");
            leader.grantReadLeases(true, false, Map.of());
            assertThat(subscriber.read().items().getLast().text()).isEqualTo(second);
        }
    }

    /** The loop delivers a message, and starts its fence in three more tasks. */
    private static void awaitFence(TorcServer at) {
        for (int task = 0; task < 4; task++) {
            at.awaitLoops();
        }
    }

    @Test
    void anAcknowledgementReleasesOnlyTheMessagesThatItCovers() throws Exception {
        TorcServer torc = start(true, "appendonly yes", "event-loops 1", "min-replicas-to-ack 1");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        try (Forwarder network = new Forwarder(port);
                Node replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + network.port());
                RespConnection subscriber = new RespConnection("127.0.0.1", port, 60_000);
                TestClient publisher = new TestClient(port);
                TestClient writer = new TestClient(port)) {
            FollowTest.awaitTrue(replica::isLinked);
            pass(Duration.ofSeconds(3), torc);
            leader.readUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE / 2);
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            subscriber.expect("SUBSCRIBE", "news");
            leader.grantReadLeases(true, false, Map.of());
            whileStalled(replica, writer, () -> {
                List<Long> ends = new ArrayList<>();
                for (String message : List.of("first", "second")) {
                    long before = leader.journalEnd();
                    writer.send("incr a\r\n");
                    FollowTest.awaitTrue(() -> leader.journalEnd() > before);
                    publisher.ask("publish news " + message);
                    awaitFence(torc);
                    ends.add(leader.journalEnd());
                }
                network.changeRequests(requests -> acknowledgingAtMost(ends.getFirst(), requests));
            });

            assertThat(subscriber.read().items().getLast().text()).isEqualTo("first");
            assertThat(publisher.ask("client list type pubsub")).containsPattern(" (obl|omem)=[1-9]");
            network.changeRequests(requests -> requests);
            writer.send("incr a\r\n");
            assertThat(subscriber.read().items().getLast().text()).isEqualTo("second");
        }
    }

    private static String acknowledgingAtMost(long position, String requests) {
        return Pattern.compile("\nACK\r\n.\\d+\r\n(\\d+)").matcher(requests).replaceAll(ack -> {
            String capped = Long.toString(Math.min(position, Long.parseLong(ack.group(1))));
            return "\nACK\r\n\\$" + capped.length() + "\r\n" + capped;
        });
    }

    @Test
    void withLocalReadsAConnectionRunsAheadAndEachReplyWaitsForItsOwnWrite() throws Exception {
        TorcServer torc = start(true, "appendonly yes", "appendfsync always");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        leader.grantReadLeases(true, false, Map.of());
        CompletableFuture<Boolean> firstSync = new CompletableFuture<>();
        try (TestClient writer = new TestClient(port);
                TestClient observer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            diskRuns = firstSync;
            writer.send("incr a\r\n");
            FollowTest.awaitTrue(() -> firstSync.getNumberOfDependents() > 0);
            diskRuns = new CompletableFuture<>();
            for (String command : List.of("echo", "decr", "del")) {
                writer.send(command + " a\r\n");
                FollowTest.awaitTrue(() -> observer.ask("info commandstats").contains("cmdstat_" + command));
            }

            firstSync.complete(true);
            assertThat(writer.reply() + writer.reply()).isEqualTo(":1a");

            leader.requireAcknowledgements(List.of("a replica that never answers"));
            diskRuns.complete(true);
            FollowTest.awaitTrue(() -> {
                pass(Duration.ofSeconds(1), torc);
                return !HeldReplies.areAny(torc.state());
            });
            assertThat(writer.reply()).startsWith("-UNCERTAIN");
            assertThat(writer.bytesToTheEnd()).isZero();
        } finally {
            firstSync.complete(true);
        }
    }

    @Test
    void aHeldPipelineKeepsAFullSizeReadBuffer() throws Exception {
        start(false, "appendonly yes", "appendfsync always");
        try (TestClient writer = new TestClient(port);
                TestClient observer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            diskRuns = new CompletableFuture<>();
            writer.send("set a 1\r\nset a");

            FollowTest.awaitTrue(() -> observer.ask("client list").matches("(?s).* qbuf=5 qbuf-free=\\d{5,} .*"));
        }
    }

    private interface Scene {
        void play() throws IOException;
    }

    /** Plays a scene while a replica that had everything applies nothing. */
    private static void whileStalled(Node replica, TestClient primary, Scene scene) throws IOException {
        assertThat(primary.ask("wait 1 0")).isEqualTo(":1");
        replica.server().state().keyspace().lockAll();
        try {
            scene.play();
        } finally {
            replica.server().state().keyspace().unlockAll();
        }
    }

    private Node replica() throws IOException {
        Node replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + port);
        FollowTest.awaitTrue(replica::isLinked);
        return replica;
    }

    @Test
    void theSettingAndTheClientSayWhichRepliesWaitForAReplica() throws Exception {
        record Case(String setting, String capability, String waits, String goesAtOnce) {}
        List<Case> cases = List.of(
                new Case("invalidations", "other", "invalidate tag t", "del a"),
                new Case("invalidations", "other", "invalidate family t", "del a"),
                new Case("invalidations", "other", "invalidate match x*", "flushall"),
                new Case("invalidations", "other", "invalidate all", "memcached a \"delete a\""),
                new Case("invalidations", "confirmed-deletes", "del missing", "set a 1"),
                new Case("deletes", "other", "unlink a", "incr n"),
                new Case("deletes", "other", "flushdb", "hset h f v"),
                new Case("deletes", "other", "memcached a \"delete a\"", "expire a 100"),
                new Case("deletes", "other", "memcached a \"md a\"", "get a"),
                new Case("deletes", "other", "eval \"return redis.call('del','a')\" 0", "eval \"return 1\" 0"),
                new Case("writes", "other", "set missing 1 xx", "fetch a"),
                new Case("none", "confirmed-deletes", "", "invalidate tag t"));
        TorcServer torc = start(false);
        try (Node replica = replica();
                TestClient operator = new TestClient(port)) {
            for (Case each : cases) {
                try (TestClient waiting = new TestClient(port);
                        TestClient other = new TestClient(port)) {
                    waiting.ask("client capa " + each.capability);
                    other.ask("client capa " + each.capability);
                    operator.ask("config set replicas-confirm none");
                    whileStalled(replica, operator, () -> {
                        operator.ask("set a 1");
                        assertThat(operator.ask("config set replicas-confirm " + each.setting))
                                .isEqualTo("+OK");
                        waiting.send((each.waits.isEmpty() ? "ping" : each.waits) + "\r\n");
                        FollowTest.awaitTrue(() -> HeldReplies.areAny(torc.state()) != each.waits.isEmpty());

                        assertThat(String.valueOf(other.ask(each.goesAtOnce))).doesNotStartWith("-");
                    });
                    assertThat(String.valueOf(waiting.reply())).as("%s", each).doesNotStartWith("-");
                    FollowTest.awaitTrue(() -> !HeldReplies.areAny(torc.state()));
                }
            }
            assertThat(operator.info("unreplicated_replies")).isEqualTo("0");
        }
    }

    @Test
    void anInvalidationLeavesAStalledReplicaBehindAndCountsThat() throws Exception {
        TorcServer torc = start(false, "replica-ack-timeout 1000000000");
        try (Node replica = replica();
                TestClient writer = new TestClient(port)) {
            whileStalled(replica, writer, () -> {
                writer.send("invalidate tag t\r\n");
                awaitHeldReply(torc);
                FollowTest.awaitTrue(() -> {
                    pass(Duration.ofMillis(100), torc);
                    return !HeldReplies.areAny(torc.state());
                });

                assertThat(writer.reply()).isEqualTo("+OK");
                assertThat(writer.ask("invalidate tag u")).isEqualTo("+OK");
                assertThat(writer.info("unreplicated_replies")).isEqualTo("2");
            });

            whileStalled(replica, writer, () -> {
                writer.send("invalidate tag v\r\n");
                awaitHeldReply(torc);
            });
            assertThat(writer.reply()).isEqualTo("+OK");
            assertThat(writer.info("unreplicated_replies")).isEqualTo("2");
        }
    }

    @Test
    void inAClusterAnInvalidationWaitsForEachReplicaThatMayBePromoted() throws Exception {
        TorcServer torc = start(true);
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        try (TestClient writer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            leader.listInSync(List.of("a replica that never answers"));
            writer.send("invalidate tag t\r\n");
            awaitHeldReply(torc);
            leader.listInSync(List.of());
            assertThat(writer.reply()).isEqualTo("+OK");
            FollowTest.awaitTrue(() -> !HeldReplies.areAny(torc.state()));

            leader.listInSync(List.of("a replica that never answers"));
            writer.send("invalidate tag t\r\n");
            awaitHeldReply(torc);
            pass(Duration.ofSeconds(6), torc);

            assertThat(writer.reply()).startsWith("-UNCERTAIN");
        }
    }

    @Test
    void aPrimaryOwesAReplyUntilItHasLeft() throws Exception {
        TorcServer torc = start(true, "appendonly yes", "appendfsync always");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        try (TestClient writer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            diskRuns = new CompletableFuture<>();
            writer.send("set a 1\r\n");
            awaitHeldReply(torc);
            leader.holdWrites(true);

            for (int i = 0; i < 100; i++) {
                assertThat(leader.owesReplies()).isTrue();
                torc.awaitLoops();
            }
            diskRuns.complete(true);
            FollowTest.awaitTrue(() -> !leader.owesReplies());
            leader.standBy();

            assertThat(writer.reply()).isEqualTo("+OK");
        }
    }

    @Test
    void aFailoverDoesNotSwitchWhileAReplyIsHeld() throws Exception {
        TorcServer torc = start(false, "appendonly yes", "appendfsync always");
        try (Node replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + port);
                TestClient writer = new TestClient(port);
                TestClient operator = new TestClient(port)) {
            FollowTest.awaitTrue(
                    () -> replica.isLinked() && writer.ask("set a 0").equals("+OK"));
            diskRuns = new CompletableFuture<>();
            try {
                writer.send("set a 1\r\n");
                awaitHeldReply(torc);
                FollowTest.awaitTrue(() -> replica.ask("get a").equals("1")
                        && operator.info("slave0").contains("offset=" + operator.info("master_repl_offset") + ","));

                assertThat(operator.ask("failover timeout 1000")).isEqualTo("+OK");
                FollowTest.awaitTrue(() -> {
                    pass(Duration.ofSeconds(1), torc);
                    return !operator.info("master_failover_state").equals("waiting-for-sync");
                });

                assertThat(operator.info("master_failover_state")).isEqualTo("no-failover");
                assertThat(replica.info("role")).isEqualTo("slave");
            } finally {
                diskRuns.complete(true);
            }
            assertThat(writer.reply()).isEqualTo("+OK");
        }
    }

    @Test
    void aPrimaryOwesAReplyToACommandThatHasNotWrittenYet() throws Exception {
        TorcServer torc = start(true);
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        try (TestClient writer = new TestClient(port)) {
            FollowTest.awaitTrue(() -> writer.ask("set a 0").equals("+OK"));
            torc.state().keyspace().lockAll();
            try {
                writer.send("set a 1\r\n");
                FollowTest.awaitTrue(HeldRepliesTest::aLoopWaitsForALock);
                torc.state().pause().start(Pause.Reason.FAILOVER, Long.MAX_VALUE, true, 0);

                assertThat(leader.owesReplies()).isTrue();
                assertThat(leader.owesReplies()).isTrue();
            } finally {
                torc.state().keyspace().unlockAll();
            }
            FollowTest.awaitTrue(() -> !leader.owesReplies());
            leader.standBy();

            assertThat(writer.reply()).isEqualTo("+OK");
        }
    }

    private static boolean aLoopWaitsForALock() {
        return Thread.getAllStackTraces().values().stream()
                .map(Arrays::toString)
                .anyMatch(stack -> stack.contains("PartitionLock") && stack.contains("Dispatcher.run"));
    }

    /** Two planned failovers follow each other: the second begins while the first still holds writes. */
    @Test
    void aNewPrimaryThatGetsItsReplicaKeepsHoldingWritesForAHandover() throws Exception {
        TorcServer torc = start(true, "min-replicas-to-ack 1");
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);
        leader.holdWrites(true);
        try (Node replica = new Node(directory, "replica", "replicaof 127.0.0.1 " + port)) {
            FollowTest.awaitTrue(
                    () -> replica.isLinked() && !leader.connectedReplicas().isEmpty());
            pass(Duration.ofSeconds(3), torc);

            leader.readUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE / 2);

            assertThat(torc.state().pause().isOn(torc.state().wallMs())).isTrue();
            leader.holdWrites(false);
            assertThat(torc.state().pause().isOn(torc.state().wallMs())).isFalse();
        }
    }

    /** The lease of a new primary lists no replica yet, so its first deadline lies in the past. */
    @Test
    void theFirstWritesOfANewPrimaryWaitForItsInSyncList() throws Exception {
        TorcServer torc = start(true);
        ClusterRole leader = lead();
        leader.acknowledgeUntil(nowNs - HOUR.toNanos(), 0);
        try (TestClient writer = new TestClient(port);
                TestClient late = new TestClient(port)) {
            writer.send("set a 1\r\n");
            awaitHeldReply(torc);

            pass(Duration.ofSeconds(3), torc);
            leader.acknowledgeUntil(nowNs - HOUR.toNanos(), 0);
            assertThat(late.ask("set b 1")).startsWith("-CLUSTERDOWN");
            leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);

            assertThat(writer.reply()).isEqualTo("+OK");
        }
    }

    /** Clients may come in before the thread that decides has given the first deadline. */
    @Test
    void theFirstWritesOfANewPrimaryWaitForItsFirstDeadline() throws Exception {
        TorcServer torc = start(true);
        ClusterRole leader = lead();
        try (TestClient writer = new TestClient(port)) {
            writer.send("set a 1\r\n");
            FollowTest.awaitTrue(() -> torc.state().keyspace().size(0) == 1);
            torc.awaitLoops();
            pass(Duration.ofSeconds(4), torc); // less than replica-ack-timeout

            leader.acknowledgeUntil(nowNs + HOUR.toNanos(), Long.MAX_VALUE);

            assertThat(writer.reply()).isEqualTo("+OK");
        }
    }
}
