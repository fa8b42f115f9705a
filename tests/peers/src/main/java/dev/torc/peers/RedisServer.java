package dev.torc.peers;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A redis-server process that belongs to one test, and one connection to it. All text is Latin-1, one character for
 * each byte. Replies are null, Long, String (simple and bulk), {@link Failure} or List.
 */
public final class RedisServer implements AutoCloseable {
    /** An error reply, with its code and without the minus. */
    public record Failure(String text) {}

    private static final String PROGRAM = "redis-server";
    private static final int START_ATTEMPTS = 6_000;
    private static final int PAUSE_MS = 10;
    private static final String LOG = "redis-server.log";

    private final String program;
    private final Path directory;
    private final List<String> arguments;
    private final Process process;
    private final RespConnection connection;
    private final StringBuilder queued = new StringBuilder();

    private RedisServer(
            String program, Path directory, List<String> arguments, Process process, RespConnection connection) {
        this.program = program;
        this.directory = directory;
        this.arguments = arguments;
        this.process = process;
        this.connection = connection;
    }

    /**
     * Starts {@code redis-server …arguments --port FREE --bind 127.0.0.1 --dir DIRECTORY}. Returns when it has loaded
     * its data. Skips the test if redis-server is missing, see {@link Programs#require}.
     *
     * @param arguments settings, or a configuration file and settings
     */
    public static RedisServer start(Path directory, String... arguments) {
        requireInstalled();
        return startProgram(PROGRAM, directory, arguments);
    }

    /**
     * Starts the newer redis-server or valkey-server that the environment variable {@code TORC_NEWER_REDIS} leads to.
     * Skips the test without one.
     */
    public static RedisServer startNewer(Path directory, String... arguments) {
        return startNamedBy("TORC_NEWER_REDIS", directory, arguments);
    }

    /** Starts the Valkey 9 that the environment variable {@code TORC_VALKEY} leads to. Skips the test without one. */
    public static RedisServer startValkey(Path directory, String... arguments) {
        return startNamedBy("TORC_VALKEY", directory, arguments);
    }

    private static RedisServer startNamedBy(String variable, Path directory, String... arguments) {
        String program = System.getenv(variable);
        Programs.require(program != null, variable + " names no server");
        return startProgram(Objects.requireNonNull(program), directory, arguments);
    }

    private static RedisServer startProgram(String program, Path directory, String... arguments) {
        try {
            int port = FreePort.find();
            List<String> all = new ArrayList<>(Arrays.asList(arguments));
            all.addAll(List.of("--port", Integer.toString(port), "--bind", "127.0.0.1", "--dir", directory.toString()));
            return started(program, directory, all, port);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RedisServer started(String program, Path directory, List<String> arguments, int port)
            throws IOException {
        Process process = launch(program, directory, arguments);
        try {
            RedisServer server =
                    new RedisServer(program, directory, arguments, process, connect(directory, process, port));
            server.awaitLoaded();
            return server;
        } catch (IOException | RuntimeException e) {
            process.destroyForcibly();
            throw e;
        }
    }

    /** Kills the process and starts another one on the same port and files. */
    public RedisServer restart() throws IOException {
        close();
        return started(program, directory, arguments, port());
    }

    /** Starts a redis-server that must refuse to start. Returns its error report, from the line of stars on. */
    public static String refusal(Path directory, List<String> arguments) {
        requireInstalled();
        try {
            Process process = launch(PROGRAM, directory, arguments);
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new IllegalStateException("redis-server starts with " + arguments);
            }
            String log = log(directory);
            return log.substring(Math.max(0, log.indexOf("***"))).strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private static void requireInstalled() {
        Programs.require(PROGRAM, PROGRAM);
    }

    private static Process launch(String program, Path directory, List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(program));
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve(LOG).toFile())
                .start();
    }

    private static RespConnection connect(Path directory, Process process, int port) throws IOException {
        for (int attempt = 0; process.isAlive() && attempt < START_ATTEMPTS; attempt++) {
            try {
                return new RespConnection("127.0.0.1", port);
            } catch (IOException notYet) {
                pause();
            }
        }
        throw new IOException("redis-server did not start: " + log(directory));
    }

    private void awaitLoaded() {
        while (text("PING").startsWith("-LOADING")) {
            pause();
        }
    }

    private static String log(Path directory) throws IOException {
        return Files.readString(directory.resolve(LOG), StandardCharsets.ISO_8859_1);
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Returns all arguments that redis-server was started with. */
    public List<String> arguments() {
        return arguments;
    }

    /** Returns the server's port on the loopback interface. */
    public int port() {
        return connection.port();
    }

    /** Sends one command and reads its reply. */
    public @Nullable Object command(String... words) {
        send(words);
        return reply();
    }

    /** Queues one command. {@link #reply} sends the queue and reads one reply. */
    public void send(String... words) {
        RespConnection.encode(List.of(words), queued);
    }

    /** Sends the queue and reads the next reply. */
    public @Nullable Object reply() {
        if (!queued.isEmpty()) {
            connection.send(queued.toString());
            queued.setLength(0);
        }
        return plain(connection.read());
    }

    private static @Nullable Object plain(RespReply reply) {
        return switch (reply.kind()) {
            case RespReply.CLOSED, RespReply.BROKEN -> throw new IllegalStateException("redis-server: " + reply);
            case RespReply.NULL_BULK, RespReply.NULL_ARRAY, '_' -> null;
            case '-', '!' -> new Failure(reply.text());
            case ':' -> Long.valueOf(reply.text());
            case '*', '%', '~', '>' -> {
                List<@Nullable Object> items = new ArrayList<>();
                reply.items().forEach(item -> items.add(plain(item)));
                yield items;
            }
            default -> reply.text();
        };
    }

    /** Sends a command and returns its reply as text: an error with its leading minus, null as "(nil)". */
    public String text(String... words) {
        return textOf(command(words));
    }

    /** Sends a command whose reply is an array of texts. */
    public List<String> list(String... words) {
        if (!(command(words) instanceof List<?> list)) {
            throw new IllegalStateException("not an array: " + Arrays.toString(words));
        }
        return list.stream().map(String::valueOf).toList();
    }

    /** A reply as text, see {@link #text(String...)}. */
    public static String textOf(@Nullable Object reply) {
        return switch (reply) {
            case null -> "(nil)";
            case Failure failure -> "-" + failure.text();
            default -> reply.toString();
        };
    }

    /** Kills the process and waits until it has ended, so that another one can use its directory. */
    @Override
    public void close() {
        connection.close();
        process.destroyForcibly();
        while (process.isAlive()) {
            pause();
        }
    }
}
