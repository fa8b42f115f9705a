package dev.torc.peers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A process that a test can kill, pause and start again. Its output is appended to a log file, and it is killed when
 * the test's JVM exits. Subclasses only know their command lines.
 */
public class TestProcess implements AutoCloseable {
    public static final String HOST = "127.0.0.1";

    private static final int LAST_LINES = 40;
    private static final Set<Process> RUNNING = ConcurrentHashMap.newKeySet();

    static {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> RUNNING.forEach(Process::destroyForcibly)));
    }

    /** A free port for the process to listen on. It stays the same over restarts. */
    public final int port = FreePort.find();

    public final Path logFile;
    private volatile @Nullable Process process;
    private int logStart;

    public TestProcess(Path logFile) {
        this.logFile = logFile;
    }

    // ---- life

    /** Kills the running process, if any, and starts another. Does not wait for it. */
    public final void execute(ProcessBuilder command) throws IOException {
        kill();
        logStart = (int) logFile.toFile().length();
        Process started = command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile.toFile()))
                .start();
        RUNNING.add(started);
        started.onExit().thenAccept(RUNNING::remove);
        process = started;
    }

    /** Waits until the port accepts connections, which a server does before it loads its data. */
    public final void awaitListening() {
        await("the port is open", Duration.ofMillis(2), () -> {
            connect().close();
            return true;
        });
    }

    /** Waits until the server has loaded its data. */
    public final void awaitServing() {
        await(
                "the server answers",
                Duration.ofMillis(10),
                () -> call("PING").text().matches("PONG|NOAUTH.*"));
    }

    private void await(String what, Duration interval, Callable<Boolean> condition) {
        Awaitility.await(what + ", see " + logFile)
                .atMost(Patience.FOR_PROCESSES)
                .pollInterval(interval)
                .ignoreExceptions()
                .until(() -> !isRunning() || condition.call());
        if (!isRunning()) {
            throw new AssertionError("the process has exited:\n" + lastLines());
        }
    }

    public final long pid() {
        return Objects.requireNonNull(process).pid();
    }

    public final boolean isRunning() {
        return process instanceof Process running && running.isAlive();
    }

    /** Sends SIGSTOP. The process stalls, and its connections stay open. */
    public final void pause() {
        Signals.send("STOP", pid());
    }

    /** Sends SIGCONT, unless the process was killed meanwhile. */
    public final void resume() {
        if (isRunning()) {
            Signals.send("CONT", pid());
        }
    }

    /** Sends SIGTERM, and waits for the exit. */
    public final void stop() throws InterruptedException {
        if (process instanceof Process running) {
            running.destroy();
            awaitExit();
        }
    }

    /** Sends SIGKILL, and waits for the exit. */
    public final void kill() {
        if (process instanceof Process running) {
            running.destroyForcibly().onExit().join();
        }
    }

    /** Returns the exit code. */
    public final int awaitExit() throws InterruptedException {
        Process running = Objects.requireNonNull(process);
        if (!running.waitFor(Patience.FOR_PROCESSES)) {
            throw new AssertionError("the process did not exit:\n" + lastLines());
        }
        return running.exitValue();
    }

    @Override
    public void close() {
        kill();
    }

    // ---- as a server

    public final int port() {
        return port;
    }

    public final String address() {
        return HOST + ":" + port;
    }

    public final RespConnection connect() throws IOException {
        return new RespConnection(HOST, port);
    }

    /** Sends one command on a new connection. */
    public final RespReply call(String... words) throws IOException {
        try (RespConnection connection = connect()) {
            return connection.call(words);
        }
    }

    /** Returns a field of INFO, or an empty string. */
    public final String info(String field) throws IOException {
        return call("INFO")
                .text()
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElse("");
    }

    // ---- output

    /** Returns the output since the last start. */
    public final String log() {
        return logFrom(logStart);
    }

    /** Returns the end of the log file, for the message of a failure. */
    public final String lastLines() {
        List<String> lines = logFrom(0).lines().toList();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - LAST_LINES), lines.size()));
    }

    private String logFrom(int offset) {
        try {
            byte[] all = Files.readAllBytes(logFile);
            return new String(all, offset, all.length - offset, StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
