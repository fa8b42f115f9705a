package dev.torc.acceptance.failover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.acceptance.Project;
import dev.torc.app.process.Lifeline;
import dev.torc.peers.FreePort;
import dev.torc.peers.Nightly;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Endless scripts on three machines of {@code torc up} with default settings, while each machine has a writer. */
@Nightly
@Timeout(900)
class UpEndlessScriptsTest {
    private static final String HOST = "127.0.0.1";
    private static final String PASSWORD = "for-applications";

    private final List<Integer> ports =
            Stream.generate(() -> FreePort.find(1, 2, 3, 4, 5)).limit(3).toList();
    private final List<Process> machines = new ArrayList<>();
    private final List<Writer> writers = new ArrayList<>();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path home;

    /** Increments a counter through one machine. An undone increment shows as a reply that is not a new maximum. */
    private final class Writer {
        private final AtomicLong acknowledged = new AtomicLong();
        private final AtomicLong undone = new AtomicLong();
        private final Thread thread;

        Writer(int port) {
            thread = Thread.ofPlatform().start(() -> {
                while (!Thread.currentThread().isInterrupted()) {
                    writeUntilDisconnected(port);
                }
            });
        }

        private void writeUntilDisconnected(int port) {
            try (RespConnection client = connect(port)) {
                while (!Thread.currentThread().isInterrupted()) {
                    RespReply reply = client.call("INCR", "counter:" + port);
                    if (reply.kind() == ':') {
                        long count = Long.parseLong(reply.text());
                        undone.addAndGet(Math.max(0, acknowledged.getAndSet(count) + 1 - count));
                    } else if (!reply.isError()) {
                        return;
                    }
                    LockSupport.parkNanos(5_000_000);
                }
            } catch (IOException | UncheckedIOException _) {
                LockSupport.parkNanos(100_000_000); // the machine's node restarts
            }
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        writers.forEach(writer -> writer.thread.interrupt());
        machines.forEach(machine -> machine.toHandle().destroy());
        machines.forEach(machine -> machine.onExit().join());
        for (Writer writer : writers) {
            writer.thread.join();
        }
    }

    @Test
    void writesResumeWithoutLossAndOnlyAScriptThatHasWrittenCausesAFailover() throws IOException {
        startMachines();
        ports.forEach(port -> writers.add(new Writer(port)));
        awaitWritesAndReplicas();

        int primary = primary();
        for (int port : List.of(otherThan(primary), primary)) {
            try (RespConnection author = connect(port)) {
                assertThat(author.call("EVAL", "while true do end -- " + port, "0")
                                .text())
                        .startsWith("ERR Script timed out");
            }
            awaitWritesAndReplicas();
            assertThat(primary()).isEqualTo(primary);
        }

        for (boolean isRemote : List.of(true, false)) {
            int stuck = primary();
            try (RespConnection author = connect(isRemote ? otherThan(stuck) : stuck)) {
                RespReply reply = author.call("EVAL", "redis.call('set', 'unfinished', 1) while true do end", "0");
                assertThat(reply.equals(RespReply.END) || reply.text().startsWith("UNCERTAIN"))
                        .as(reply.toString())
                        .isTrue();
            }
            awaitWritesAndReplicas();
            assertThat(primary()).isNotEqualTo(stuck);
            try (RespConnection client = connect(stuck)) {
                assertThat(client.expect("EXISTS", "unfinished").text()).isEqualTo("0");
            }
        }
        assertThat(writers).allSatisfy(writer -> assertThat(writer.undone).hasValue(0));
    }

    private int otherThan(int port) {
        return ports.get((ports.indexOf(port) + 1) % ports.size());
    }

    /** Returns the port of the primary's machine. Its node listens on the next one. */
    private int primary() throws IOException {
        try (RespConnection client = connect(ports.getFirst())) {
            String info = client.expect("INFO", "server").text();
            return ports.stream()
                    .filter(port -> info.contains("tcp_port:" + port) || info.contains("tcp_port:" + (port + 1)))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private void awaitWritesAndReplicas() {
        for (Writer writer : writers) {
            long before = writer.acknowledged.get();
            await().until(() -> writer.acknowledged.get() > before + 200);
        }
        await().until(() -> {
            try (RespConnection client = connect(ports.getFirst())) {
                client.expect("INCR", "probe");
                return client.expect("WAIT", "2", "1000").text().equals("2");
            }
        });
    }

    private static RespConnection connect(int port) throws IOException {
        RespConnection connection = new RespConnection(HOST, port, 90_000);
        connection.call("AUTH", PASSWORD);
        return connection;
    }

    private ConditionFactory await() {
        return Awaitility.await("the logs are in " + home)
                .atMost(Duration.ofMinutes(3))
                .ignoreExceptions();
    }

    private void startMachines() throws IOException {
        Path secret = Files.writeString(home.resolve("secret"), "a secret of the machines");
        Path password = Files.writeString(home.resolve("password"), PASSWORD);
        for (int port : ports) {
            ProcessBuilder up = new ProcessBuilder(
                    Project.ROOT.resolve("torc").toString(),
                    "up",
                    "--peers=" + ports.stream().map(peer -> HOST + ":" + peer).collect(Collectors.joining(",")),
                    "--port=" + port,
                    "--admin-port=0",
                    "--memory=1gb",
                    "--dir=" + home.resolve("data-" + port),
                    "--secret-file=" + secret,
                    "--password-file=" + password,
                    "--proxy=bind " + HOST,
                    "--proxy=sentinel-port 0");
            up.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
            machines.add(Lifeline.attach(up)
                    .redirectErrorStream(true)
                    .redirectOutput(home.resolve(port + ".log").toFile())
                    .start());
        }
        for (int port : ports) {
            await().failFast(() -> !machines.stream().allMatch(Process::isAlive))
                    .until(() -> Files.readString(home.resolve(port + ".log")).contains("Ready at"));
        }
    }
}
