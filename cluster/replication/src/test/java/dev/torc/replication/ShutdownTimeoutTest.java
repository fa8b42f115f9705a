package dev.torc.replication;

import static dev.torc.replication.FollowTest.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.call.environment.ServerProcess.ShutdownRequest;
import dev.torc.peers.Forwarder;
import dev.torc.server.TestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A primary is shut down while its replica's link is stalled. */
@Timeout(120)
class ShutdownTimeoutTest {
    private static final int WRITES = 2_000;
    private static final String FAILED = "-ERR Errors trying to SHUTDOWN. Check logs.";

    private Node primary;
    private Node replica;
    private Forwarder link;
    private TestClient operator;
    private TestClient writer;

    @BeforeEach
    void stallTheLink(@TempDir Path directory) throws IOException {
        primary = new Node(directory, "primary", "shutdown-timeout 600", "repl-timeout 600");
        replica = new Node(directory, "replica", "repl-timeout 600");
        link = new Forwarder(primary.port);
        operator = primary.connect();
        writer = primary.connect();
        replica.ask("replicaof 127.0.0.1 " + link.port());
        awaitTrue(() -> replica.isLinked() && primary.ask("wait 1 100").equals(":1"));
        link.pause();
        writer.send("incr counter\r\n".repeat(WRITES));
        for (int i = 1; i <= WRITES; i++) {
            assertThat(writer.reply()).isEqualTo(":" + i);
        }
    }

    @AfterEach
    void stop() throws IOException {
        link.resume();
        link.close();
        operator.close();
        writer.close();
        replica.close();
        primary.close();
    }

    private void awaitWaiting() {
        awaitTrue(() -> !primary.info("shutdown_in_milliseconds").equals("none"));
    }

    /** Sends a write, and returns when the server has postponed it. */
    private void sendLateWrite() throws IOException {
        int blocked = Integer.parseInt(primary.info("blocked_clients"));
        writer.send("incr counter\r\n");
        awaitTrue(() -> Integer.parseInt(primary.info("blocked_clients")) > blocked);
    }

    @ParameterizedTest
    @ValueSource(strings = {"shutdown", "shutdown nosave", "shutdown force"})
    void theReplicaGetsEveryWriteAndLaterOnesNeverRun(String command) throws Exception {
        operator.send(command + "\r\n");
        awaitWaiting();
        sendLateWrite();
        assertThat(primary.ask("get counter")).isEqualTo("" + WRITES);

        link.resume();
        primary.server().awaitEnd();
        assertThat(operator.bytesToTheEnd()).isZero();
        assertThat(writer.bytesToTheEnd()).isZero();
        assertThat(replica.ask("get counter")).isEqualTo("" + WRITES);
    }

    @Test
    void aSignalWaitsToo() throws Exception {
        CompletableFuture<Boolean> ends = CompletableFuture.supplyAsync(
                () -> primary.server().shutdownInTurn(new ShutdownRequest(false, false, false, false)),
                task -> Thread.ofPlatform().daemon().start(task));
        awaitWaiting();

        link.resume();
        assertThat(ends.get(1, TimeUnit.MINUTES)).isTrue();
        assertThat(replica.ask("get counter")).isEqualTo("" + WRITES);
    }

    @Test
    void theServerStopsWhenTheTimeoutIsOver() throws Exception {
        primary.ask("config set shutdown-timeout 1");
        long startNs = System.nanoTime();
        operator.send("shutdown\r\n");
        primary.server().awaitEnd();
        assertThat(Duration.ofNanos(System.nanoTime() - startNs)).isGreaterThan(Duration.ofSeconds(1));
    }

    @Test
    void aTimeoutOfZeroDoesNotWait() throws Exception {
        primary.ask("config set shutdown-timeout 0");
        operator.send("shutdown\r\n");
        primary.server().awaitEnd();
    }

    @Test
    void nowEndsAWaitingShutdown() throws Exception {
        operator.send("shutdown\r\n");
        awaitWaiting();
        try (TestClient other = primary.connect()) {
            other.send("shutdown now\r\n");
            primary.server().awaitEnd();
        }
        assertThat(operator.bytesToTheEnd()).isZero();
    }

    @Test
    void aReplicaThatDisconnectsIsNotWaitedFor() throws Exception {
        operator.send("shutdown\r\n");
        awaitWaiting();
        replica.ask("replicaof no one");
        link.cut();
        primary.server().awaitEnd();
    }

    @Test
    void abortLetsTheWaitingWritesRun() throws Exception {
        operator.send("shutdown\r\n");
        awaitWaiting();
        sendLateWrite();

        assertThat(primary.ask("shutdown abort")).isEqualTo("+OK");
        assertThat(operator.reply()).isEqualTo(FAILED);
        assertThat(writer.reply()).isEqualTo(":" + (WRITES + 1));
        assertThat(primary.info("shutdown_in_milliseconds")).isEqualTo("none");
        assertThat(primary.ask("shutdown abort")).isEqualTo("-ERR No shutdown in progress.");
    }

    @Test
    void aFailedSnapshotLetsTheWaitingWritesRun() throws Exception {
        Files.createDirectories(primary.home.resolve("none.rdb/obstacle"));
        operator.send("shutdown save\r\n");
        awaitWaiting();
        sendLateWrite();

        link.resume();
        assertThat(operator.reply()).isEqualTo(FAILED);
        assertThat(writer.reply()).isEqualTo(":" + (WRITES + 1));
    }
}
