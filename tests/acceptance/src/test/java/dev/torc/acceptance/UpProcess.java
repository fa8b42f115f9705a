package dev.torc.acceptance;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.process.Lifeline;
import dev.torc.peers.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** {@code torc up} on free ports of this machine. The constructors start a single peer. */
public final class UpProcess implements AutoCloseable {
    public static final String PASSWORD = "for-applications";

    private static final String DATA = "the data";

    public final int port;
    public final int adminPort = FreePort.find();
    private final Path home;
    private final Process process;

    public UpProcess(Path home, String... options) throws IOException {
        this(FreePort.find(1, 2, 3, 4, 5), home, options);
    }

    public UpProcess(int port, Path home, String... options) throws IOException {
        this(
                port,
                "127.0.0.1",
                home,
                Stream.concat(Stream.of("--node=maxmemory-policy noeviction"), Stream.of(options))
                        .toList(),
                Map.of());
        awaitReady();
    }

    private UpProcess(int port, String peers, Path home, List<String> options, Map<String, String> environment)
            throws IOException {
        this.port = port;
        this.home = home;
        List<String> words = List.of(
                "--peers=" + peers,
                "--port=" + port,
                "--admin-port=" + adminPort,
                "--dir=" + home.resolve(DATA),
                "--secret-file=" + Files.writeString(home.resolve("secret"), "\uFEFFa secret of the machines\r\n"),
                "--password-file=" + Files.writeString(home.resolve("password"), PASSWORD));
        Files.write(
                home.resolve("up.options"),
                words.stream().map(word -> '"' + word + '"').toList());
        ProcessBuilder builder = launcher(home.resolve("up.log"), "up");
        builder.command().addAll(words);
        builder.command().addAll(options);
        builder.environment().putAll(environment);
        process = Lifeline.attach(builder).start();
    }

    /** Starts one of several machines with default settings, without waiting until it is ready. */
    public static UpProcess machine(int port, List<Integer> peerPorts, Path home) throws IOException {
        String peers = peerPorts.stream().map(each -> "127.0.0.1:" + each).collect(joining(","));
        // Several nodes in checked mode are too slow for a small host.
        return new UpProcess(port, peers, Files.createDirectories(home), List.of(), Map.of("TORC_CHECKED", "false"));
    }

    private static ProcessBuilder launcher(Path output, String command) {
        ProcessBuilder builder = new ProcessBuilder(Project.ROOT.resolve("torc").toString(), command);
        builder.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        return builder.redirectErrorStream(true).redirectOutput(output.toFile());
    }

    public void awaitReady() throws IOException {
        Path log = home.resolve("up.log");
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .until(() -> !process.isAlive() || Files.readString(log).contains("Ready at"));
        assertThat(Files.readString(log)).contains("Ready at redis://127.0.0.1:" + port);
    }

    /** Runs a subcommand of {@code torc cluster} as this machine's operator would, and returns its output. */
    public String cluster(String line) throws IOException, InterruptedException {
        Path output = home.resolve("cluster.log");
        ProcessBuilder builder = launcher(output, "cluster");
        builder.command().addAll(List.of(line.split(" ", -1)));
        builder.command().add("--config=" + home.resolve("up.options"));
        Process command = builder.start();
        try {
            assertThat(command.waitFor(5, TimeUnit.MINUTES) && command.exitValue() == 0)
                    .as("%s: %s", line, Files.readString(output))
                    .isTrue();
            return Files.readString(output);
        } finally {
            command.destroyForcibly();
        }
    }

    public String adminPassword() throws IOException {
        return Files.readString(home.resolve(DATA).resolve("admin-password")).strip();
    }

    public URI database(int number) {
        return URI.create("redis://:" + PASSWORD + "@127.0.0.1:" + port + "/" + number);
    }

    @Override
    public void close() {
        process.toHandle().destroy();
        assertThat(process.onExit().join().exitValue()).isZero();
    }
}
