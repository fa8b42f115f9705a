package dev.torc.acceptance.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.OnLinux;
import dev.torc.transport.OpensslProgram;
import dev.torc.transport.TestCertificates;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When {@code ./torc server} loads BoringSSL, and what it does where that fails. */
@Large
@Timeout(300)
@OnLinux
class NativeLibraryTest {
    private final List<Process> started = new ArrayList<>();
    private final int tlsPort = FreePort.find();

    @TempDir
    private Path directory;

    @AfterEach
    void stop() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    /** Starts a server, and returns its log up to the line that says it is ready. */
    private String start(int port, String javaOptions) throws IOException {
        TestCertificates.Identity identity = TestCertificates.shared().get("server");
        Path settings = Files.write(
                directory.resolve("torc.conf"),
                List.of(
                        "bind 127.0.0.1",
                        "port " + FreePort.find(),
                        "dir " + directory,
                        "tls-port " + port,
                        "tls-cert-file " + identity.certificateFile(),
                        "tls-key-file " + identity.keyFile(),
                        "tls-auth-clients no"));
        ProcessBuilder builder = Launcher.prepare(List.of("server", settings.toString()));
        builder.environment().put("TORC_JAVA_OPTS", javaOptions);
        started.add(builder.redirectErrorStream(true).start());
        BufferedReader output = started.getLast().inputReader();
        StringBuilder log = new StringBuilder();
        while (log.indexOf("Ready to accept connections") < 0) {
            log.append(Objects.requireNonNull(output.readLine(), log::toString)).append('\n');
        }
        return log.toString();
    }

    private boolean hasLoadedTheLibrary() throws IOException {
        return Files.readString(Path.of("/proc/" + started.getLast().pid() + "/maps"))
                .contains("tcnative_");
    }

    @Test
    void aServerWithoutTlsDoesNotLoadIt() throws IOException {
        start(0, "");
        assertThat(hasLoadedTheLibrary()).isFalse();
    }

    @Test
    void aServerWithTlsDoes() throws IOException {
        assertThat(start(tlsPort, "")).contains("TLS is served by BoringSSL");
        assertThat(hasLoadedTheLibrary()).isTrue();
        assertThat(new OpensslProgram(directory).negotiate(tlsPort, "-tls1_3")).startsWith("TLS_");
    }

    @Test
    void javaServesWhereItCannotBeUnpacked() throws IOException {
        assertThat(start(tlsPort, "-Dio.netty.native.workdir=/proc"))
                .contains("TLS is served by Java", "-Dio.netty.native.workdir=DIR");
        assertThat(hasLoadedTheLibrary()).isFalse();
        assertThat(new OpensslProgram(directory).negotiate(tlsPort, "-tls1_3")).startsWith("TLS_");
    }
}
