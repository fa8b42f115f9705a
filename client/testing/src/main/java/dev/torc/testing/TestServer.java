package dev.torc.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A server process on a free port of this machine. It keeps nothing on disk unless its settings say so, takes at most
 * 100 MB of data, and ends with this process at the latest.
 */
public final class TestServer implements AutoCloseable {
    private static final long START_SECONDS_MAX = 60;

    private final int port;
    private final Path directory;
    private final List<String> line;
    private final Resp resp;
    private final Baseline baseline;
    private @Nullable Process process;
    private @Nullable Thread atExit;

    private TestServer(int port, String... settings) throws IOException {
        this.port = port;
        int option = List.of(settings).lastIndexOf("--requirepass");
        resp = new Resp(port, option < 0 || option + 1 == settings.length ? "" : settings[option + 1]);
        baseline = new Baseline(List.of(resp));
        directory = Files.createTempDirectory("torc-test");
        line = ServerCommand.line(ServerCommand.find(), port, directory, settings);
    }

    /**
     * Starts a server, and returns when it answers.
     *
     * @param settings as on the command line of {@code torc server}
     * @throws IllegalStateException if no server is found or it does not start; the message says why
     */
    public static TestServer start(String... settings) {
        return Ports.startOnAny(Ports::any, port -> startAt(port, settings));
    }

    static TestServer startAt(int port, String... settings) {
        try {
            TestServer server = new TestServer(port, settings);
            try {
                server.launch();
            } catch (IllegalStateException e) {
                server.close();
                throw e;
            }
            return server;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** {@code redis://127.0.0.1:PORT} */
    public String uri() {
        return "redis://127.0.0.1:" + port;
    }

    public int port() {
        return port;
    }

    /** Starts the server again on its port. Kills it first if it is still running. */
    public synchronized void restart() {
        kill();
        launch();
        if (Arrays.equals(directory.toFile().list(), new String[] {"log"})) { // nothing was loaded, so it is like new
            baseline.renew();
        }
    }

    Resp resp() {
        return resp;
    }

    /** Accepts the server's current configuration as the one that tests start with. */
    synchronized Setup recordSetup() {
        baseline.forget();
        return Setup.of(resp);
    }

    /** Undoes whatever a test did: with a flush if that is enough, or else with a new process on the same port. */
    synchronized void reset(Setup setup) {
        if (!baseline.restore() || !setup.equals(Setup.of(resp))) {
            close();
            launch();
            setup.applyTo(resp);
            baseline.forget();
            baseline.restore(); // its settings may have loaded data from another directory
        }
    }

    private void launch() {
        try {
            Path log = Files.createDirectories(directory).resolve("log");
            Process started = ServerCommand.process(line)
                    .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                    .start();
            process = started;
            atExit = new Thread(started::destroyForcibly);
            Runtime.getRuntime().addShutdownHook(atExit);
            long end = System.nanoTime() + START_SECONDS_MAX * 1_000_000_000;
            while (!isAnswering()) {
                if (!started.isAlive() || System.nanoTime() > end) {
                    started.destroyForcibly();
                    throw new IllegalStateException("The server did not start: " + Files.readString(log));
                }
                Thread.sleep(20);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while the server started", e);
        }
    }

    private boolean isAnswering() {
        try {
            String reply = Resp.ask(port, "PING");
            return reply.equals("+PONG") || reply.startsWith("-NOAUTH");
        } catch (IOException e) {
            return false;
        }
    }

    /** Removes all keys. */
    public void empty() {
        try {
            String reply = resp.ask("FLUSHALL");
            if (!reply.equals("+OK")) {
                throw new IllegalStateException("FLUSHALL: " + reply);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the server at once, as a crash would. */
    public void kill() {
        end(true);
    }

    /** Ends the server in order: it saves what its settings tell it to save. */
    public void stop() {
        end(false);
    }

    private synchronized void end(boolean atOnce) {
        if (process == null) {
            return;
        }
        if (atOnce) {
            process.destroyForcibly();
        } else {
            process.destroy();
        }
        process.onExit().join();
        process = null;
        if (atExit != null) {
            try {
                Runtime.getRuntime().removeShutdownHook(atExit);
            } catch (IllegalStateException e) {
                // This process is ending: the hook runs.
            }
        }
    }

    /** Ends the server, and deletes its files. */
    @Override
    public void close() {
        kill();
        delete(directory);
    }

    static void delete(Path directory) {
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
