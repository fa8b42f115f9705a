package dev.torc.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Client;
import dev.torc.commands.call.client.Wait;
import dev.torc.peers.FreePort;
import dev.torc.server.ServerReplication;
import dev.torc.server.StandingClock;
import dev.torc.server.TestClient;
import dev.torc.server.TorcServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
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
    /** A command that waits until the test does something, because it has no timeout or the wall clock stands still. */
    enum Waiting {
        PAUSED_WRITE("client pause 60000 write", "set k v"),
        SHIELDED_READ("get p:1", "get p:1"),
        REPLICAS("set k v", "wait 1 0"),
        SOURCE_OF_CHANGES("ping", "region wait 0 database:shop");

        final String cause;
        final String command;

        Waiting(String cause, String command) {
            this.cause = cause;
            this.command = command;
        }
    }

    private final StandingClock clock = new StandingClock();

    @AutoClose
    private final Node server;

    @AutoClose
    private final TestClient connection;

    private final Client client;
    private final AtomicInteger cancellations = new AtomicInteger();

    PostponedCommandsTest(@TempDir Path directory) throws IOException {
        TorcServer.Surroundings surroundings = new TorcServer.Surroundings() {
            @Override
            public ServerReplication replication(TorcServer of) {
                return new ReplicationNode(of);
            }

            @Override
            public ServerState.World world() {
                return clock;
            }
        };
        server = new Node(directory, "server", surroundings, "shield p:*", "user ann on nopass ~* +@all");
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
    @CsvSource({"PAUSED_WRITE, +OK", "SHIELDED_READ, $-1"})
    void itsDeadlineEndsIt(Waiting waiting, String reply) throws IOException {
        begin(waiting);

        clock.advance(120_000);

        assertThat(connection.reply()).startsWith(reply);
    }

    /** The first timeout is longer than one timer. */
    @ParameterizedTest
    @CsvSource({"wait 1 %d, 1200, :0", "region wait %d database:shop, 50, -STALE"})
    void aTimeoutEndsItButNotEarly(String command, long timeoutMs, String reply) throws IOException {
        long startNs = System.nanoTime();

        assertThat(connection.ask(command.formatted(timeoutMs))).startsWith(reply);

        assertThat(System.nanoTime() - startNs).isGreaterThanOrEqualTo(TimeUnit.MILLISECONDS.toNanos(timeoutMs));
    }

    /** As in Redis, WAIT is not checked again: it shows no data, and changes none. */
    @ParameterizedTest
    @CsvSource({"PAUSED_WRITE, -NOPERM", "SHIELDED_READ, -NOPERM", "REPLICAS, :0", "SOURCE_OF_CHANGES, -STALE"})
    void aRevokedPermissionRefusesItsCommand(Waiting waiting, String reply) throws IOException {
        begin(waiting);

        assertThat(server.ask("acl setuser ann -@all")).isEqualTo("+OK");
        server.ask("client unblock " + client.id());
        clock.advance(120_000);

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
