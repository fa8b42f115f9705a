package dev.torc.follow.postgres;

import dev.torc.nodes.Work;
import dev.torc.text.TextFile;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL of this machine's installation, for trials and tests. It listens on 127.0.0.1, and is ready to be
 * followed. Its files are temporary.
 */
public final class LocalPostgres implements AutoCloseable {
    private static final long START_NS = TimeUnit.SECONDS.toNanos(120);
    private static final long LOOK_MS = 50;
    private static final long END_SECONDS = 30;
    private static final int LINES_SHOWN = 5;

    /** PostgreSQL refuses to run as root, so it runs as this user then. */
    private static final String NOBODY = "nobody";

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");
    private static final List<String> SETTINGS = List.of(
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "wal_level=logical",
            "max_slot_wal_keep_size=4GB",
            "fsync=off");

    private final Path programs;
    private final Path folder;
    private final int port;
    private final Thread cleanUp = new Thread(this::end);
    private final String password = UUID.randomUUID().toString();
    private boolean isGuarded;
    private volatile @Nullable Process server;

    private LocalPostgres(@Nullable Path found, int port) throws IOException {
        if (found == null) {
            throw new IOException(
                    "PostgreSQL 14 or later is not installed. On Debian: apt install postgresql. Elsewhere,"
                            + " put the directory with initdb and postgres on the PATH");
        }
        // The PATH may have links to only some of the programs.
        this.programs =
                Objects.requireNonNull(found.resolve("initdb").toRealPath().getParent());
        this.port = port;
        this.folder = Files.createTempDirectory("torc-postgres-");
        if (IS_ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(NOBODY));
        }
        Runtime.getRuntime().addShutdownHook(cleanUp);
    }

    /** Returns the folder with PostgreSQL's programs, or null. Debian keeps them outside the PATH. */
    public static @Nullable Path programs() {
        File[] versions = Objects.requireNonNullElse(new File("/usr/lib/postgresql").listFiles(), new File[0]);
        String path = Objects.requireNonNullElse(System.getenv("PATH"), "");
        return Stream.concat(
                        Arrays.stream(path.split(File.pathSeparator, -1)).map(Path::of),
                        Arrays.stream(versions)
                                .filter(version -> version.getName().matches("1[4-9]|[2-9][0-9]"))
                                .sorted(Comparator.reverseOrder())
                                .map(v -> v.toPath().resolve("bin")))
                .filter(bin -> Files.isExecutable(bin.resolve("initdb")) && Files.isExecutable(bin.resolve("postgres")))
                .findFirst()
                .orElse(null);
    }

    /**
     * Starts a new database that trusts every login. Its user and its name are {@code postgres}.
     *
     * @param settings such as {@code wal_level=replica}. ALTER SYSTEM can change them
     */
    public static LocalPostgres start(int port, String... settings) throws IOException {
        return start(programs(), port, settings);
    }

    /** Like {@link #start(int, String...)}, with the programs in a folder. */
    public static LocalPostgres start(@Nullable Path programs, int port, String... settings) throws IOException {
        return new LocalPostgres(programs, port).initialize("--auth=trust", settings);
    }

    /** Starts a new database with a random password, which its {@link #url} has. Other users cannot log in. */
    public static LocalPostgres startWithPassword(int port) throws IOException {
        LocalPostgres postgres = new LocalPostgres(programs(), port);
        postgres.isGuarded = true;
        return postgres.initialize("--auth=scram-sha-256");
    }

    private LocalPostgres initialize(String authentication, String... settings) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), password);
        if (IS_ROOT) {
            Files.setOwner(file, Files.getOwner(folder));
        }
        List<String> lines = Stream.concat(SETTINGS.stream(), Stream.of(settings))
                .map(setting -> setting.replaceFirst("=(.*)", " = '$1'"))
                .toList();
        return make(
                lines,
                "initdb",
                "-U",
                "postgres",
                authentication,
                "--pwfile=" + file,
                "-E",
                "UTF8",
                "--locale=C",
                "-N");
    }

    /** Starts a standby of this database. */
    public LocalPostgres standby(int standbysPort) throws IOException {
        String url = url();
        return new LocalPostgres(programs, standbysPort)
                .make(List.of(), "pg_basebackup", "-d", url, "-R", "-N", "-c", "fast");
    }

    private LocalPostgres make(List<String> settings, String... command) throws IOException {
        try {
            if (launch(command).waitFor() != 0) {
                throw failure(command[0] + " has failed");
            }
            Files.write(folder.resolve("data/postgresql.conf"), settings, StandardOpenOption.APPEND);
            restart();
            return this;
        } catch (IOException | InterruptedException e) {
            close();
            throw e instanceof IOException failure ? failure : new IOException("interrupted", e);
        }
    }

    private Process launch(String... words) throws IOException {
        List<String> command = new ArrayList<>(
                IS_ROOT ? List.of("setpriv", "--reuid", NOBODY, "--regid", "65534", "--clear-groups") : List.of());
        command.add(programs.resolve(words[0]).toString());
        command.addAll(List.of(words).subList(1, words.length));
        command.addAll(List.of("-D", folder.resolve("data").toString()));
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                .start();
    }

    /** Starts the server on its data, after a kill for example, and waits until it answers. */
    public void restart() throws IOException {
        kill();
        Process process = launch("postgres", "-p", String.valueOf(port));
        server = process;
        for (long beginNs = System.nanoTime(); ; Work.pause(LOOK_MS, TimeUnit.MILLISECONDS)) {
            try (Connection connection = database().connect()) {
                if (!Database.is(connection, "current_setting('data_directory') LIKE ?", "%" + name() + "%")) {
                    throw failure("another PostgreSQL has port " + port);
                }
                return;
            } catch (SQLException e) {
                if (!process.isAlive() || System.nanoTime() - beginNs > START_NS) {
                    throw failure("PostgreSQL has not started on port " + port);
                }
            }
        }
    }

    private String name() {
        return String.valueOf(folder.getFileName());
    }

    private IOException failure(String what) throws IOException {
        List<String> lines =
                TextFile.read(folder.resolve("log")).latin1().lines().toList();
        return new IOException(what + ":\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN), lines.size())));
    }

    public String url() {
        return "postgresql://postgres" + (isGuarded ? ":" + password : "") + "@127.0.0.1:" + port + "/postgres";
    }

    public Database database() {
        return Database.at(url(), null);
    }

    /** Runs statements, each in a transaction of its own. */
    public void run(String... statements) throws IOException {
        try (Connection connection = database().connectPatiently();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw database().failure(e);
        }
    }

    /** Kills all of the server's processes, as a crash would. */
    public void kill() {
        Process process = server;
        if (process != null) {
            List<ProcessHandle> children = process.descendants().toList();
            process.destroyForcibly().onExit().join();
            children.forEach(ProcessHandle::destroyForcibly);
        }
    }

    private void end() {
        Process process = server;
        try {
            if (process != null && process.isAlive()) {
                launch("pg_ctl", "stop", "-W", "-m", "immediate").waitFor();
                process.waitFor(END_SECONDS, TimeUnit.SECONDS);
            }
            kill();
            try (Stream<Path> files = Files.walk(folder)) {
                files.sorted(Comparator.reverseOrder()).map(Path::toFile).forEach(File::delete);
            }
        } catch (IOException | InterruptedException e) {
            kill();
        }
    }

    /** Stops the server, and deletes its files. */
    @Override
    public void close() {
        try {
            if (Runtime.getRuntime().removeShutdownHook(cleanUp)) {
                end();
            }
        } catch (IllegalStateException _) {
            // The process is ending, so the hook is running.
        }
    }
}
