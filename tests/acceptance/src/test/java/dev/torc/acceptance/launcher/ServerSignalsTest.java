package dev.torc.acceptance.launcher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RespConnection;
import dev.torc.peers.Signals;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a server does with its data when the system, a terminal or an operator wants something of it. */
@Large
@Timeout(300)
class ServerSignalsTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    private Path directory;

    private final List<Process> processes = new ArrayList<>();
    private final int port = FreePort.find();

    private Process start(String... settings) throws IOException {
        List<String> words = new ArrayList<>(List.of("server", "--bind", HOST, "--port", Integer.toString(port)));
        words.addAll(List.of("--dir", directory.toString(), "--enable-debug-command", "yes"));
        words.addAll(List.of(settings));
        Process process = Launcher.prepare(words).redirectErrorStream(true).start();
        processes.add(process);
        return process;
    }

    @AfterEach
    void end() {
        processes.forEach(Process::destroyForcibly);
    }

    /** Reads the log up to a line that has this text, and returns what was read. */
    private static String logUpTo(BufferedReader log, String text) throws IOException {
        StringBuilder read = new StringBuilder();
        while (true) {
            String line = log.readLine();
            assertThat(line).as("the server ended: %s", read).isNotNull();
            read.append(line).append('\n');
            if (line.contains(text)) {
                return read.toString();
            }
        }
    }

    private static String restOf(BufferedReader log, Process process) throws Exception {
        StringBuilder rest = new StringBuilder();
        for (String line = log.readLine(); line != null; line = log.readLine()) {
            rest.append(line).append('\n');
        }
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(rest.toString()).isZero();
        return rest.toString();
    }

    @Test
    void itGoesOnWhenItsTerminalIsClosed() throws Exception {
        Process process = start();
        try (BufferedReader log = process.inputReader(UTF_8)) {
            String start = logUpTo(log, "Ready to accept connections");
            assertThat(start)
                    .contains("cache entries are evicted")
                    .contains("snapshots to " + directory.resolve("dump.rdb"));
            try (RespConnection client = new RespConnection(HOST, port)) {
                client.expect("SET", "key", "value");
                Signals.send("HUP", process.pid());
                client.expect("SET", "other", "value");
            }
            Signals.send("TERM", process.pid());
            assertThat(restOf(log, process)).contains("Saving the last snapshot", "dump.rdb saved");
        }
    }

    @Test
    void itCanBeEndedWhileItLoads() throws Exception {
        Process first = start();
        try (BufferedReader log = first.inputReader(UTF_8)) {
            logUpTo(log, "Ready to accept connections");
            try (RespConnection client = new RespConnection(HOST, port)) {
                client.expect("DEBUG", "POPULATE", "20000", "key", "10");
            }
            Signals.send("TERM", first.pid());
            restOf(log, first);
        }
        byte[] saved = Files.readAllBytes(directory.resolve("dump.rdb"));
        Process second = start("--key-load-delay", "1000");
        try (BufferedReader log = second.inputReader(UTF_8)) {
            logUpTo(log, " is starting, pid");
            while (!isLoading()) {
                assertThat(second.isAlive()).isTrue();
            }
            Signals.send("TERM", second.pid());
            assertThat(restOf(log, second)).doesNotContain("Exception").contains("Torc has stopped");
        }
        assertThat(Files.readAllBytes(directory.resolve("dump.rdb"))).isEqualTo(saved);
    }

    private boolean isLoading() {
        try (RespConnection client = new RespConnection(HOST, port)) {
            return client.call("GET", "key").text().startsWith("LOADING");
        } catch (IOException notThereYet) {
            return false;
        }
    }

    @Test
    void aFolderInPlaceOfTheSnapshotIsNoEmptyDatabase() throws Exception {
        Files.createDirectory(directory.resolve("dump.rdb"));
        Process process = start();
        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .contains("Cannot start: snapshot " + directory.resolve("dump.rdb") + " is a directory");
        assertThat(process.waitFor()).isEqualTo(1);
    }
}
