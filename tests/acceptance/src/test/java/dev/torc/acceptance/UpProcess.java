package dev.torc.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.app.process.Lifeline;
import dev.torc.peers.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/** {@code torc up} with a single peer, on free ports of this machine. */
public final class UpProcess implements AutoCloseable {
    public static final String PASSWORD = "for-applications";

    public final int port;
    public final int adminPort = FreePort.find();
    private final Process process;

    public UpProcess(Path home, String... options) throws IOException {
        this(FreePort.find(1, 2, 3, 4, 5), home, options);
    }

    public UpProcess(int port, Path home, String... options) throws IOException {
        this.port = port;
        Path log = home.resolve("up.log");
        ProcessBuilder builder = new ProcessBuilder(
                Project.ROOT.resolve("torc").toString(),
                "up",
                "--peers=127.0.0.1",
                "--port=" + port,
                "--admin-port=" + adminPort,
                "--dir=" + home.resolve("the data"),
                "--secret-file=" + Files.writeString(home.resolve("secret"), "\uFEFFa secret of the machines\r\n"),
                "--password-file=" + Files.writeString(home.resolve("password"), PASSWORD),
                "--node=maxmemory-policy noeviction");
        builder.command().addAll(List.of(options));
        builder.environment().put("TORC_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        process = Lifeline.attach(builder)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .until(() -> !process.isAlive() || Files.readString(log).contains("Ready at"));
        assertThat(Files.readString(log)).contains("Ready at redis://127.0.0.1:" + port);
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
