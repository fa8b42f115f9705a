package dev.torc.acceptance.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.RespConnection;
import dev.torc.peers.RespReply;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;

/** A server, manager or proxy. It keeps its folder and port while one version after the other runs it. */
final class Program implements AutoCloseable {
    static final String HOST = "127.0.0.1";
    static final int PATIENCE_S = Integer.getInteger("torc.patience", 120);

    final Path folder;
    final int port = FreePort.find();
    private final Path log;
    private final List<String> arguments = new ArrayList<>();
    private @Nullable Process process;

    Program(Path home, String name) throws IOException {
        folder = Files.createDirectories(home.resolve(name));
        log = home.resolve(name + ".log");
    }

    /** Creates a server with a journal, which does not run yet. */
    static Program server(Path home, String name, String... settings) throws IOException {
        Program server = new Program(home, name);
        return server.with("server", "--bind", HOST, "--port", Integer.toString(server.port))
                .with("--dir", server.folder.toString(), "--maxmemory", "100mb", "--event-loops", "1")
                .with("--admin-port", "0", "--appendonly", "yes", "--save", "")
                .with(settings);
    }

    /** Runs a command to its end, and fails if it does. */
    static void run(Path home, Build build, String... arguments) throws Exception {
        try (Program tool = new Program(home, "tool").with(arguments)) {
            tool.launch(build);
            assertThat(tool.awaitEnd()).as(tool.log()).isZero();
        }
    }

    static ConditionFactory await(String what) {
        return Awaitility.await(what)
                .atMost(PATIENCE_S, TimeUnit.SECONDS)
                .pollInterval(50, TimeUnit.MILLISECONDS)
                .ignoreExceptions();
    }

    Program with(String... more) {
        arguments.addAll(List.of(more));
        return this;
    }

    /** Ends the running process in order, and starts a version. Its log begins anew. */
    void launch(Build build, String... more) throws Exception {
        stop();
        List<String> command = new ArrayList<>(build.command());
        command.addAll(arguments);
        command.addAll(List.of(more));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("TORC_NO_BUILD", "1");
        builder.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1"); // a release lives for seconds
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Like {@link #launch}, and waits until clients are served. */
    Program start(Build build, String... more) throws Exception {
        launch(build, more);
        await("an answer, see " + log)
                .until(() -> !isRunning() || call("PING").text().equals("PONG"));
        assertThat(isRunning()).as(log()).isTrue();
        return this;
    }

    private boolean isRunning() {
        return process != null && process.isAlive();
    }

    void stop() throws InterruptedException {
        if (process != null) {
            process.destroy();
            awaitEnd();
        }
    }

    /** Returns the exit code. */
    int awaitEnd() throws InterruptedException {
        Process running = Objects.requireNonNull(process);
        assertThat(running.waitFor(PATIENCE_S, TimeUnit.SECONDS))
                .as("the end, see %s", log)
                .isTrue();
        return running.exitValue();
    }

    /** Ends the server and deletes its journal, as the way back to an older version demands. */
    void dropJournal() throws IOException, InterruptedException {
        stop();
        delete(folder.resolve("appendonlydir"));
    }

    String address() {
        return HOST + ":" + port;
    }

    RespConnection connect() throws IOException {
        return new RespConnection(HOST, port);
    }

    RespReply call(String... words) throws IOException {
        try (RespConnection connection = connect()) {
            return connection.call(words);
        }
    }

    /** Returns a field of INFO, or an empty string. */
    String info(String field) throws IOException {
        return call("INFO")
                .text()
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElse("");
    }

    String log() throws IOException {
        return Files.readString(log);
    }

    static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(Objects.requireNonNull(to.getParent()));
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    @Override
    public void close() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }
}
