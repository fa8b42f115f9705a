package dev.torc.slots;

import static dev.torc.server.Notices.listening;
import static dev.torc.server.Notices.notice;
import static dev.torc.server.Notices.overTls;
import static dev.torc.server.Notices.tlsLines;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ServerProcess.ShutdownRequest;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.server.TestClient;
import dev.torc.store.hashing.Slots;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica tells node-redis where its shard's primary is. That one is only a name here. */
@Large
class HandOverNoticesTest {
    private static final ClusterView.Node PRIMARY =
            new ClusterView.Node("9".repeat(40), "127.0.0.1", "", 7000, 7001, "", false);

    @TempDir
    Path directory;

    private final int tlsPort = FreePort.find();
    private TwoShards shards;

    @BeforeEach
    void start() throws IOException {
        shards = new TwoShards(directory, "dbfilename dump.rdb");
        shards.slots(0).rest();
        followIn(2);
    }

    @AfterEach
    void stop() {
        shards.close();
    }

    private void followIn(long epoch) {
        ClusterView.Node me = new ClusterView.Node("1".repeat(40), "127.0.0.1", "", shards.port(0), tlsPort, "", false);
        ClusterView.Shard shard = new ClusterView.Shard("first", epoch, PRIMARY, List.of(me), true);
        shards.slots(0).show(new ClusterView(100 + epoch, me, List.of(shard), List.of(), new short[Slots.COUNT]));
    }

    private static TestClient named(String library, TestClient client) throws IOException {
        assertThat(client.ask("client setinfo lib-name " + library)).isEqualTo("+OK");
        return client;
    }

    /** Reads SMIGRATING and SMIGRATED, and returns the fields of the latter. */
    private static String migrated(TestClient client) throws IOException {
        assertThat(notice(client)).startsWith("SMIGRATING ");
        String end = notice(client);
        assertThat(end).startsWith("SMIGRATED ");
        return end.substring("SMIGRATED ".length());
    }

    private static String redirect(TestClient client) throws IOException {
        assertThat(client.ask("incr a")).startsWith("-MOVED");
        return migrated(client);
    }

    @Test
    void onlyNodeRedisIsToldAndOnlyOnce() throws IOException {
        try (TestClient told = listening(named("node-redis", shards.connect(0)));
                TestClient other = listening(named("Lettuce", shards.connect(0)));
                TestClient silent = listening(named("node-redis", shards.connect(0)))) {
            silent.ask("client maint_notifications off");

            assertThat(redirect(told)).endsWith(" [[127.0.0.1:" + shards.port(0) + " 127.0.0.1:7000 0-16383]]");

            for (TestClient client : List.of(told, other, silent)) {
                assertThat(client.ask("incr a")).startsWith("-MOVED");
                assertThat(client.ask("ping")).isEqualTo("+PONG");
            }
        }
    }

    @Test
    void theTopologyWaitsTwoSecondsForAClientThatWasHeldUp() throws Exception {
        try (TestClient told = listening(named("node-redis", shards.connect(0)));
                TestClient asking = named("node-redis", shards.connect(0))) {
            redirect(told);

            Future<Duration> wait = askForTopology(asking);
            Thread.sleep(300);
            assertThat(told.ask("incr a")).startsWith("-MOVED");
            shards.server(0).close();

            assertThat(wait.get()).isGreaterThan(Duration.ofMillis(1_900));
        }
    }

    @Test
    void theTopologyDoesNotWaitForAClientThatGoesOnSending() throws Exception {
        try (TestClient told = listening(named("node-redis", shards.connect(0)));
                TestClient asking = named("node-redis", shards.connect(0))) {
            redirect(told);

            Future<Duration> wait = askForTopology(asking);
            int rounds = 0;
            for (; !wait.isDone(); rounds++) {
                Thread.sleep(30);
                assertThat(told.ask("incr a")).startsWith("-MOVED");
            }

            wait.get();
            assertThat(rounds).isLessThan(45);
        }
    }

    /** Sends CLUSTER SLOTS from another thread, and returns how long its reply takes. */
    private static Future<Duration> askForTopology(TestClient asking) {
        FutureTask<Duration> wait = new FutureTask<>(() -> {
            long beganNs = System.nanoTime();
            assertThat(asking.ask("cluster slots")).isEqualTo("*1");
            return Duration.ofNanos(System.nanoTime() - beganNs);
        });
        Thread.ofPlatform().start(wait);
        return wait;
    }

    @Test
    void aClientThatReadsFromReplicasHasHadTheNumberOfEachNotice() throws IOException {
        try (TestClient reader = named("node-redis", shards.connect(0));
                TestClient first = listening(named("node-redis", shards.connect(0)));
                TestClient second = listening(named("node-redis", shards.connect(0)))) {
            reader.ask("readonly");
            listening(reader);
            String present = migrated(reader);
            String next = migrated(reader);
            assertThat(List.of(present, next)).doesNotHaveDuplicates().allMatch(fields -> fields.matches(":\\d+ \\[]"));

            assertThat(redirect(first)).startsWith(present.replace("[]", "[["));
            followIn(3);
            assertThat(redirect(second)).startsWith(next.replace("[]", "[["));

            assertThat(migrated(reader)).isEqualTo(next);
            assertThat(migrated(reader)).isNotIn(present, next);
            assertThat(reader.ask("incr a")).startsWith("-MOVED");
            assertThat(reader.ask("ping")).isEqualTo("+PONG");
        }
    }

    @Test
    void aFormerPrimaryStopsOnlyASecondAfterItsLastRedirect() throws IOException {
        try (TestClient client = shards.connect(0)) {
            long beganNs = System.nanoTime();
            assertThat(client.ask("incr a")).startsWith("-MOVED");

            shards.server(0).close();

            assertThat(System.nanoTime() - beganNs).isGreaterThan(TimeUnit.MILLISECONDS.toNanos(900));
        }
    }

    /** The snapshot can hold up the event loop for longer than a client waits for its redirect. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFormerPrimaryTakesItsLastSnapshotAfterItsLastRedirect(boolean isSignal) throws Exception {
        try (TestClient client = shards.connect(0);
                TestClient operator = shards.connect(0)) {
            assertThat(client.ask("incr a")).startsWith("-MOVED");
            if (isSignal) {
                ShutdownRequest request = new ShutdownRequest(true, false, false, false);
                Thread.ofPlatform().start(() -> shards.server(0).shutdownInTurn(request));
            } else {
                operator.send("shutdown save\r\n");
            }

            long redirectedMs = 0;
            for (int round = 0; round < 50; round++) {
                Thread.sleep(10);
                redirectedMs = System.currentTimeMillis();
                assertThat(client.ask("incr a")).startsWith("-MOVED");
            }
            shards.server(0).awaitEnd();

            assertThat(directory.resolve("shard0/dump.rdb").toFile().lastModified())
                    .isGreaterThan(redirectedMs);
        }
    }

    @Test
    void aPrimaryThatIsHandingOverRedirectsItsClientsBeforeItsLastSnapshot() throws Exception {
        ClusterView.Node me = new ClusterView.Node("1".repeat(40), "127.0.0.1", "", shards.port(0), tlsPort, "", false);
        ClusterView.Shard shard = new ClusterView.Shard("first", 3, me, List.of(PRIMARY), true);
        shards.slots(0).show(new ClusterView(103, me, List.of(shard), List.of(), new short[Slots.COUNT]));
        try (TestClient client = shards.connect(0);
                TestClient operator = shards.connect(0)) {
            shards.role(0).holdWrites(true);
            client.send("incr a\r\n");
            operator.send("shutdown save\r\n");
            Thread.sleep(300);

            long redirectedMs = System.currentTimeMillis();
            followIn(4);
            shards.role(0).holdWrites(false);

            assertThat(client.reply()).startsWith("-MOVED");
            shards.server(0).awaitEnd();
            assertThat(directory.resolve("shard0/dump.rdb").toFile().lastModified())
                    .isGreaterThan(redirectedMs);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDelayedShutdownCanBeAborted(boolean isSignal) throws Exception {
        try (TestClient client = shards.connect(0);
                TestClient operator = shards.connect(0)) {
            ShutdownRequest request = new ShutdownRequest(false, true, false, false);
            FutureTask<Boolean> stays = new FutureTask<>(() -> isSignal
                    ? !shards.server(0).shutdownInTurn(request)
                    : operator.ask("shutdown nosave").startsWith("-ERR Errors trying to SHUTDOWN"));
            assertThat(client.ask("incr a")).startsWith("-MOVED");
            Thread.ofPlatform().start(stays);

            TwoShards.awaitTrue(() -> client.ask("incr a").startsWith("-MOVED")
                    && client.ask("shutdown abort").equals("+OK"));

            assertThat(stays.get()).isTrue();
            assertThat(client.ask("shutdown abort")).isEqualTo("-ERR No shutdown in progress.");
            assertThat(shards.server(0).isOpen()).isTrue();
        }
    }

    @Test
    void shutdownNowWaitsForNoClient() throws IOException {
        try (TestClient client = shards.connect(0);
                TestClient operator = shards.connect(0)) {
            assertThat(client.ask("incr a")).startsWith("-MOVED");
            assertThatIOException().isThrownBy(() -> operator.ask("shutdown nosave now"));

            assertThat(HandOverNotices.of(shards.server(0).state()).delaysShutdown())
                    .isFalse();
        }
    }

    @Test
    void aClientThatIgnoresRedirectsCannotPreventAShutdown() throws IOException {
        try (TestClient client = shards.connect(0);
                TestClient operator = shards.connect(0)) {
            assertThat(client.ask("incr a")).startsWith("-MOVED");
            operator.send("shutdown save\r\n");

            assertThatIOException().isThrownBy(() -> {
                for (int round = 0; round < 600; round++) {
                    Thread.sleep(100);
                    client.ask("incr a");
                }
            });
            assertThat(directory.resolve("shard0/dump.rdb")).exists();
        }
    }

    @Test
    void aClientWithTlsHearsThePortsForTls() throws IOException {
        try (TestClient operator = shards.connect(0)) {
            assertThat(operator.ask("config set " + String.join(" ", tlsLines(tlsPort))))
                    .isEqualTo("+OK");
        }
        try (TestClient told = listening(named("node-redis", overTls(tlsPort)))) {
            assertThat(redirect(told)).endsWith(" [[127.0.0.1:" + tlsPort + " 127.0.0.1:7001 0-16383]]");
        }
    }
}
