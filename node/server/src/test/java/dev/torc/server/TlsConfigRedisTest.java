package dev.torc.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.transport.OpensslProgram;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares with redis-server which TLS settings are accepted, at the start and by CONFIG SET. */
@Large
class TlsConfigRedisTest {
    @TempDir
    private Path directory;

    private final TestCertificates.Identity identity;

    TlsConfigRedisTest() throws IOException {
        identity = TestCertificates.shared().get("renewed");
    }

    /** Returns settings as names and values by turns. */
    private List<String> tls() throws IOException {
        return List.of(
                "tls-port",
                Integer.toString(FreePort.find()),
                "tls-cert-file",
                identity.certificateFile().toString(),
                "tls-key-file",
                identity.keyFile().toString(),
                "tls-auth-clients",
                "no");
    }

    private String[] lines(String... more) throws IOException {
        List<String> words = tls();
        List<String> lines = new ArrayList<>(List.of(more));
        for (int i = 0; i < words.size(); i += 2) {
            lines.add(words.get(i) + " " + words.get(i + 1));
        }
        return lines.toArray(String[]::new);
    }

    private String[] redisArguments() throws IOException {
        List<String> words = new ArrayList<>(List.of("save", ""));
        words.addAll(tls());
        for (int i = 0; i < words.size(); i += 2) {
            words.set(i, "--" + words.get(i));
        }
        return words.toArray(String[]::new);
    }

    @Test
    void configSetTakesAndRefusesWhatRedisDoes() throws IOException {
        Path junk = Files.writeString(directory.resolve("junk"), "no parameters");
        try (RunningServer server = new RunningServer(lines());
                TestClient client = server.connect();
                RedisServer redis = RedisServer.start(directory, redisArguments());
                TestClient redisClient = new TestClient(redis.port())) {
            for (String setting : List.of(
                    "tls-protocols \"TLSv1.2 TLSv1.3\"",
                    "tls-protocols \"TLSv1.2  TLSv1.3\"",
                    "tls-protocols \" TLSv1.2\"",
                    "tls-protocols \"TLSv1.2 \"",
                    "tls-protocols \" \"",
                    "tls-protocols \"TLSv1.2\tTLSv1.3\"",
                    "tls-protocols tlsv1.3",
                    "tls-protocols TLSv1",
                    "tls-protocols SSLv3",
                    "tls-protocols SSLv2Hello",
                    "tls-protocols TLSv1.4",
                    "tls-protocols \"\"",
                    "tls-ciphers !SHA1:!SHA256:!SHA384",
                    "tls-ciphers HIGH:unknown",
                    "tls-ciphers unknown",
                    "tls-ciphers HIGH:@unknown",
                    "tls-ciphers TLS_AES_128_GCM_SHA256",
                    "tls-ciphers \" \"",
                    "tls-ciphers \"\"",
                    "tls-ciphersuites unknown",
                    "tls-ciphersuites unknown:TLS_AES_128_GCM_SHA256",
                    "tls-ciphersuites ECDHE-RSA-AES128-GCM-SHA256",
                    "tls-ciphersuites \"\"",
                    "tls-dh-params-file " + directory.resolve("missing"),
                    "tls-dh-params-file " + junk,
                    "tls-dh-params-file \"\"")) {
                String command = "config set " + setting;
                assertThat(client.ask(command)).as(command).isEqualTo(redisClient.ask(command));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"auto", "java"})
    void aListLetsTheSameClientsInAsAtRedis(String library) throws IOException {
        OpensslProgram openssl = new OpensslProgram(directory);
        try (RunningServer server = new RunningServer(lines("tls-library " + library));
                TestClient client = server.connect();
                RedisServer redis = RedisServer.start(directory, redisArguments())) {
            int port = server.server().state().settings().tls.port.intValue();
            int redisPort =
                    Integer.parseInt(redis.list("config", "get", "tls-port").get(1));
            for (String list : List.of("HIGH:!AES128", "HIGH:!SHA1:!SHA256:!SHA384", "EECDH+AESGCM")) {
                assertThat(client.ask("config set tls-ciphers " + list)).isEqualTo("+OK");
                assertThat(redis.text("config", "set", "tls-ciphers", list)).isEqualTo("OK");
                for (String cipher : List.of(
                        "AES128-GCM-SHA256",
                        "AES256-GCM-SHA384",
                        "CHACHA20-POLY1305",
                        "AES128-SHA256",
                        "AES128-SHA",
                        "AES256-SHA")) {
                    String options = "-tls1_2 -cipher ECDHE-RSA-" + cipher;
                    assertThat(openssl.negotiate(port, options))
                            .as(list + " " + options)
                            .isEqualTo(openssl.negotiate(redisPort, options));
                }
            }
        }
    }

    @Test
    void aReplicaWithoutATlsPortChecksItsListsToo() throws IOException {
        assertThatThrownBy(() -> new RunningServer("tls-replication yes", "tls-ciphers !SHA1"))
                .hasMessageStartingWith("tls-ciphers, !SHA1");
        try (RunningServer server = new RunningServer("tls-ciphers !SHA1");
                TestClient client = server.connect()) {
            assertThat(client.ask("config set tls-replication yes")).contains("Unable to update TLS configuration");
            assertThat(client.ask("config set tls-replication yes tls-ciphers HIGH"))
                    .isEqualTo("+OK");
            assertThat(client.ask("config set tls-ciphersuites unknown"))
                    .contains("Unable to update TLS configuration");
        }
    }

    @Test
    void aKeysPasswordMayHaveAnyLetters() throws IOException {
        Files.writeString(directory.resolve("password"), "ü");
        Path key = new OpensslProgram(directory)
                .write("key", "rsa -traditional -aes256 -passout file:password -in " + identity.keyFile());
        try (RunningServer server = new RunningServer(lines());
                TestClient client = server.connect()) {
            String command = "config set tls-key-file " + key + " tls-key-file-pass ";
            assertThat(client.ask(command + "u")).contains("Unable to update TLS configuration");
            assertThat(client.ask(command + "\"\\xc3\\xbc\"")).isEqualTo("+OK");
        }
    }

    @Test
    void aStartIsRefusedWithTheSettingsName() {
        Path missing = directory.resolve("missing");
        assertThatThrownBy(() -> new RunningServer(lines("tls-protocols \"TLSv1.2  TLSv1.3\"")))
                .hasMessageContaining("tls-protocols, ''");
        assertThatThrownBy(() -> new RunningServer(lines("tls-dh-params-file " + missing)))
                .hasMessage("tls-dh-params-file, " + missing + ": no such file");
    }

    @Test
    void theFileOfParametersMayBeGood() throws IOException {
        Path file = Files.writeString(
                directory.resolve("dh.pem"), "-----BEGIN DH PARAMETERS-----\nMAA=\n-----END DH PARAMETERS-----\n");
        try (RunningServer server = new RunningServer(lines("tls-dh-params-file " + file));
                TestClient client = server.connect()) {
            assertThat(client.ask("ping")).isEqualTo("+PONG");
        }
    }
}
