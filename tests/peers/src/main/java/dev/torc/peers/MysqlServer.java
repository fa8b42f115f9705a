package dev.torc.peers;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A MariaDB or MySQL process that belongs to one test, in a folder of its own. It logs whole rows with their columns'
 * names and with GTIDs. Its server id is its port, and {@code root} has no password.
 */
public final class MysqlServer implements AutoCloseable {
    private static final Duration START_PATIENCE = Duration.ofMinutes(3);

    /** Debian's MariaDB, or the MySQL that the variable {@code TORC_MYSQL} names. */
    public enum Kind {
        MARIADB,
        MYSQL
    }

    private final Kind kind;
    private final Path folder;
    private final int port = FreePort.find();
    private final List<String> options;
    private @Nullable Process process;

    private MysqlServer(Kind kind, Path folder, List<String> options) {
        this.kind = kind;
        this.folder = folder;
        this.options = options;
    }

    /**
     * Starts a server on a free port of the loopback interface. Skips the test if a program is missing, see
     * {@link Programs#require}.
     *
     * @param options more options for the server, which win over this class's own
     */
    public static MysqlServer start(Kind kind, String... options) {
        Programs.require("mariadb", "mariadb-server");
        Programs.require(
                Files.isExecutable(Path.of(program(kind))),
                kind == Kind.MYSQL
                        ? "TORC_MYSQL does not name a mysqld (conda-forge's package mysql-server)"
                        : "mariadbd is not installed (Debian's package mariadb-server)");
        try {
            MysqlServer server = new MysqlServer(kind, Files.createTempDirectory("torc-mysql"), List.of(options));
            try {
                server.install();
                server.startAgain();
                return server;
            } catch (IOException | RuntimeException e) {
                server.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String program(Kind kind) {
        return kind == Kind.MYSQL
                ? Objects.requireNonNullElse(System.getenv("TORC_MYSQL"), "/nowhere")
                : "/usr/sbin/mariadbd";
    }

    private List<String> command(String program) {
        return new ArrayList<>(List.of(
                program,
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder.resolve("data"),
                "--tmpdir=" + folder,
                "--innodb-buffer-pool-size=32M",
                "--innodb-use-native-aio=0",
                "--innodb-flush-log-at-trx-commit=2",
                "--performance-schema=OFF",
                kind == Kind.MYSQL ? "--innodb-redo-log-capacity=16M" : "--innodb-log-file-size=16M"));
    }

    private void install() throws IOException {
        List<String> command = command(kind == Kind.MYSQL ? program(kind) : "mariadb-install-db");
        command.addAll(
                kind == Kind.MYSQL
                        ? List.of("--initialize-insecure", "--innodb-flush-method=nosync")
                        : List.of("--auth-root-authentication-method=normal", "--skip-test-db"));
        if (launch(command).onExit().join().exitValue() != 0) {
            throw new IOException(kind + " could not make its folder:\n" + log());
        }
    }

    private Process launch(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    /** Starts the process after {@link #kill} or {@link #stop}, with the same data and port. */
    public void startAgain() {
        List<String> command = command(program(kind));
        command.addAll(List.of(
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--socket=" + folder.resolve("socket"),
                "--pid-file=" + folder.resolve("pid"),
                "--server-id=" + port,
                "--character-set-server=utf8mb4",
                "--log-bin=binlog",
                "--relay-log=relay",
                "--sync-binlog=0",
                "--binlog-row-metadata=FULL"));
        command.addAll(
                kind == Kind.MYSQL
                        ? List.of("--mysqlx=OFF", "--gtid-mode=ON", "--enforce-gtid-consistency=ON")
                        : List.of("--binlog-format=ROW", "--log-slave-updates"));
        command.addAll(options);
        try {
            Process started = launch(command);
            process = started;
            Awaitility.await().atMost(START_PATIENCE).until(() -> !started.isAlive() || answers());
            if (!started.isAlive()) {
                throw new IOException(kind + " did not start:\n" + log());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean answers() {
        try {
            return !sql("SELECT 1").isEmpty();
        } catch (IllegalStateException _) {
            return false;
        }
    }

    public Kind kind() {
        return kind;
    }

    public int port() {
        return port;
    }

    public long pid() {
        return Objects.requireNonNull(process).pid();
    }

    /**
     * Runs statements as {@code root}, in one session of the program {@code mariadb}.
     *
     * @return the rows of all results, one a line, with tabs between their values
     * @throws IllegalStateException with the server's message if a statement fails
     */
    public String sql(String... statements) {
        try {
            Process client = new ProcessBuilder(
                            "mariadb",
                            "--no-defaults",
                            "--host=127.0.0.1",
                            "--port=" + port,
                            "--user=root",
                            "--skip-ssl",
                            "--default-character-set=utf8mb4",
                            "--comments",
                            "--batch",
                            "--skip-column-names")
                    .redirectErrorStream(true)
                    .start();
            Thread.startVirtualThread(() -> feed(client, String.join(";\n", statements) + ";\n"));
            String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (client.onExit().join().exitValue() != 0) {
                throw new IllegalStateException(output);
            }
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void feed(Process client, String script) {
        try (OutputStream input = client.getOutputStream()) {
            input.write(script.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The program has ended early. Its output says why.
        }
    }

    private String log() throws IOException {
        return Files.readString(folder.resolve("log"), StandardCharsets.ISO_8859_1);
    }

    /** Shuts the server down in order. */
    public void stop() {
        Objects.requireNonNull(process).destroy();
        process.onExit().join();
    }

    /** Ends the process as a crash would. */
    public void kill() {
        if (process != null) {
            process.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        kill();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
