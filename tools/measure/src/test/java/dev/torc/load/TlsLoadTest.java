package dev.torc.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.replay.ReplayCommand;
import dev.torc.terminal.CommandRunner;
import dev.torc.transport.TestCertificates;
import dev.torc.transport.TestCertificates.Identity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code torc bench} and {@code torc replay} against a server that wants TLS and a client's certificate. */
@Large
@Timeout(120)
class TlsLoadTest {
    private final TestCertificates certificates = TestCertificates.shared();
    private final int port = FreePort.find();
    private final String address = "--server=rediss://127.0.0.1:" + port;
    private final String trusted = "--tls-trusted=" + certificates.get("ca").certificateFile();
    private final Path directory;
    private final String keys;
    private final RedisServer server;

    TlsLoadTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Identity client = certificates.get("client");
        String pem = Files.readString(client.certificateFile()) + Files.readString(client.keyFile());
        keys = "--tls-keys=" + Files.writeString(directory.resolve("client.pem"), pem);
        Identity own = certificates.get("server");
        server = RedisServer.start(
                directory,
                Stream.of(
                                "--save",
                                "",
                                "--tls-port",
                                port,
                                "--tls-cert-file",
                                own.certificateFile(),
                                "--tls-key-file",
                                own.keyFile(),
                                "--tls-ca-cert-file",
                                certificates.get("ca").certificateFile())
                        .map(String::valueOf)
                        .toArray(String[]::new));
    }

    @AfterEach
    void close() {
        server.close();
    }

    private static CommandRunner bench(String arguments) {
        return CommandRunner.run(new BenchCommand(), arguments.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void benchSendsEachRequestOnce(String version) {
        server.command("CONFIG", "SET", "tls-protocols", version);
        String login = String.join(" ", address, trusted, keys);

        CommandRunner run = bench(login + " -n 1001 -c 3 -P 7 --mix set --keys 1");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(server.text("INFO", "commandstats")).contains("cmdstat_set:calls=1001,");
    }

    @Test
    void valuesLargerThanTheSocketsBuffersPassBothWays() throws IOException {
        Path trace = Files.writeString(directory.resolve("trace"), "a 9000000 0\nb 3 0\na 9000000 0\n");

        CommandRunner replay = CommandRunner.run(new ReplayCommand(), address, trusted, keys, "--json", "" + trace);
        CommandRunner bench = bench(
                String.join(" ", address, trusted, keys, "--load --keys 1 -n 2 -c 1 -P 2 --mix get --value-size 9m"));

        assertThat(replay.out()).as(replay.err()).contains("\"hits\":1,");
        assertThat(bench.exitCode()).as(bench.err()).isZero();
        assertThat(server.text("INFO", "stats")).contains("keyspace_hits:3");
    }

    @Test
    void aFailedHandshakeIsNamed() {
        String stranger = "--tls-trusted=" + certificates.get("stranger").certificateFile();
        for (String login : new String[] {address, address + " " + stranger + " " + keys, address + " " + trusted}) {
            CommandRunner run = bench(login + " -n 1");

            assertThat(run.exitCode()).as(login).isOne();
            assertThat(run.err()).contains("127.0.0.1:" + port + ": TLS: ");
        }
        assertThat(bench("--server=rediss://127.0.0.1:" + server.port() + " --timeout 1")
                        .exitCode())
                .isOne();
        assertThat(bench("--socket=" + directory.resolve("socket") + " " + trusted)
                        .err())
                .startsWith("--socket with TLS");
    }
}
