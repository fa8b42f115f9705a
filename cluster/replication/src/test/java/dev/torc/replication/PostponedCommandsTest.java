package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.peers.FreePort;
import dev.torc.server.ServerReplication;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What ends a {@link Wait}, whichever feature has begun it. */
@Timeout(120)
class PostponedCommandsTest {
    /** A command that waits until the test does something, because the server's clock stands still. */
    enum Waiting {
        PAUSED_WRITE("client pause 60000 write", "set k v"),
        SHIELDED_READ("get p:1", "get p:1"),
        REPLICAS("set k v", "wait 1 100"),
        SOURCE_OF_CHANGES("ping", "region wait 100 database:shop");

        final String cause;
        final String command;

        Waiting(String cause, String command) {
            this.cause = cause;
            this.command = command;
        }
    }

    /** Surroundings with replication, in which no clock moves by itself. */
    private static final class FrozenClocks implements TorcServer.Surroundings, ServerState.World {
        private final long startNs = System.nanoTime();
        private final long startMs = System.currentTimeMillis();
        private final AtomicLong elapsedMs = new AtomicLong();

        void advance(long ms) {
            elapsedMs.addAndGet(ms);
        }

        @Override
        public ServerReplication replication(TorcServer server) {
            return new ReplicationNode(server);
        }

        @Override
        public ServerState.World world() {
            return this;
        }

        @Override
        public long nanoTime() {
            return startNs + elapsedMs.get() * 1_000_000;
        }

        @Override
        public long wallMs() {
            return startMs + elapsedMs.get();
        }

        @Override
        public long random() {
            return ThreadLocalRandom.current().nextLong();
        }
    }

    private final FrozenClocks clock = new FrozenClocks();

    @AutoClose
    private final Node server;

    @AutoClose
    private final TestClient connection;

    private final Client client;
    private final AtomicInteger cancellations = new AtomicInteger();

    PostponedCommandsTest(@TempDir Path directory) throws IOException {
        server = new Node(directory, "server", clock, "shield p:*", "user ann on nopass ~* +@all");
        connection = server.connect();
        connection.ask("auth ann any");
        client = server.server()
                .state()
                .clients()
                .get(Long.parseLong(connection.ask("client id").substring(1)));
    }

    private void begin(Waiting waiting) throws IOException {
        server.ask(waiting.cause);
        connection.send(waiting.command + "\r\n");
        FollowTest.awaitTrue(() -> CompletableFuture.supplyAsync(this::watchWait, client.connection()::onLoop)
                .join());
    }

    private boolean watchWait() {
        if (client.postponedBy() instanceof Wait<?> wait) {
            wait.onCancel(cancellations::incrementAndGet);
        }
        return client.postponed();
    }

    @ParameterizedTest
    @EnumSource
    void aDisconnectCancelsIt(Waiting waiting) throws IOException {
        begin(waiting);

        assertThat(server.ask("client kill id " + client.id())).isEqualTo(":1");

        assertThat(connection.bytesToTheEnd()).isZero();
        FollowTest.awaitTrue(() -> cancellations.get() == 1);
        assertThat(server.info("blocked_clients")).isEqualTo("0");
    }

    @ParameterizedTest
    @EnumSource(names = "SHIELDED_READ", mode = EnumSource.Mode.EXCLUDE)
    void aHangUpCancelsItIfItMayNeverEnd(Waiting waiting) throws IOException {
        begin(waiting);

        connection.endOutput();

        assertThat(connection.bytesToTheEnd()).isZero();
        FollowTest.awaitTrue(() -> cancellations.get() == 1);
    }

    @Test
    void aShutdownEndsAPauseAndAnswersItsCommands() throws IOException {
        begin(Waiting.PAUSED_WRITE);

        server.stop();

        assertThat(connection.reply()).isEqualTo("+OK");
    }

    @ParameterizedTest
    @EnumSource(names = "PAUSED_WRITE", mode = EnumSource.Mode.EXCLUDE)
    void aShutdownCancelsIt(Waiting waiting) throws IOException {
        begin(waiting);

        server.stop();

        assertThat(connection.bytesToTheEnd()).isZero();
        assertThat(cancellations).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"PAUSED_WRITE, +OK", "SHIELDED_READ, $-1", "REPLICAS, :0", "SOURCE_OF_CHANGES, -STALE"})
    void itsDeadlineEndsIt(Waiting waiting, String reply) throws IOException {
        begin(waiting);

        clock.advance(61_000);

        assertThat(connection.reply()).startsWith(reply);
    }

    /** As in Redis, WAIT is not checked again: it shows no data, and changes none. */
    @ParameterizedTest
    @CsvSource({"PAUSED_WRITE, -NOPERM", "SHIELDED_READ, -NOPERM", "REPLICAS, :0", "SOURCE_OF_CHANGES, -STALE"})
    void aRevokedPermissionRefusesItsCommand(Waiting waiting, String reply) throws IOException {
        begin(waiting);

        assertThat(server.ask("acl setuser ann -@all")).isEqualTo("+OK");
        clock.advance(61_000);

        assertThat(connection.reply()).startsWith(reply);
        assertThat(connection.ask("get k")).as("the next command is checked").startsWith("-NOPERM");
    }

    @ParameterizedTest
    @CsvSource({"PAUSED_WRITE, -READONLY", "REPLICAS, -UNBLOCKED"})
    void aFailoverRefusesWhatOnlyAPrimaryMayAnswer(Waiting waiting, String reply) throws IOException {
        begin(waiting);

        assertThat(server.ask("replicaof 127.0.0.1 " + FreePort.find())).isEqualTo("+OK");
        FollowTest.awaitTrue(() -> server.info("role").equals("slave"));
        server.ask("client unpause");

        assertThat(connection.reply()).startsWith(reply);
    }

    @ParameterizedTest
    @EnumSource
    void aSpuriousWakeUpDoesNotEndIt(Waiting waiting) throws IOException {
        begin(waiting);

        client.connection().resume();

        FollowTest.awaitTrue(() -> CompletableFuture.supplyAsync(client::postponed, client.connection()::onLoop)
                .join());
        server.ask("client kill id " + client.id());
        assertThat(connection.bytesToTheEnd()).isZero();
    }
}
