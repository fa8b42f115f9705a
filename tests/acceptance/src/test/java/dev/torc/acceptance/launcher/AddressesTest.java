package dev.torc.acceptance.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.nodes.Cluster;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.NodeClient;
import dev.torc.peers.FreePort;
import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.transport.TestCertificates;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What commands take from their process: the JVM's authorities, the environment and signals. */
@Large
class AddressesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private Path directory;

    private final List<Process> started = new ArrayList<>();
    private final int tlsPort = FreePort.find();
    private final int proxyPort = FreePort.find();
    private TestCertificates certificates;
    private RedisServer redis;

    /** The server has no password. Its certificate names localhost, but not other.test. */
    @BeforeEach
    void startServer() throws IOException {
        certificates = TestCertificates.shared();
        TestCertificates.Identity own = certificates.get("server");
        Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost other.test\n");
        redis = RedisServer.start(
                directory,
                ("--repl-diskless-sync-delay 0 --tls-auth-clients no --tls-port " + tlsPort + " --tls-cert-file "
                                + own.certificateFile() + " --tls-key-file " + own.keyFile())
                        .split(" "));
        redis.command("MSET", "key", "value", "pooled", "value");
    }

    @AfterEach
    void stop() {
        started.forEach(Process::destroyForcibly);
        redis.close();
    }

    /** Starts a command whose JVM knows one authority, with a password in its environment. */
    private Process torc(String authority, String arguments, String... wrapper) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry("only", certificates.get(authority).certificate());
        try (OutputStream out = Files.newOutputStream(directory.resolve("authorities"))) {
            store.store(out, "secret".toCharArray());
        }
        List<String> line = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Djavax.net.ssl.trustStore=authorities",
                "-Djavax.net.ssl.trustStorePassword=secret",
                "-Djdk.net.hosts.file=hosts",
                "-Dsun.net.inetaddr.ttl=0",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.torc.app.Main"));
        line.addAll(0, List.of(wrapper));
        line.addAll(List.of(arguments.split(" ")));
        ProcessBuilder builder = new ProcessBuilder(line)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("out").toFile());
        builder.environment().put("REDISCLI_AUTH", "of another server");
        started.add(builder.start());
        return started.getLast();
    }

    private String output() throws IOException {
        return Files.readString(directory.resolve("out"));
    }

    /** Returns the exit code of a backup, and what it has printed. */
    private String backup(String authority, String options) throws Exception {
        Process backup = torc(authority, "backup --to backup" + started.size() + " " + options);
        assertThat(backup.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)).isTrue();
        return backup.exitValue() + " " + output();
    }

    private String atProxy(String... words) throws IOException {
        NodeAccess plain = new NodeAccess(null, null);
        try (NodeClient client = plain.connect(plain.node("127.0.0.1", proxyPort))) {
            client.send(NodeClient.words((Object[]) words));
            return client.receive().text();
        }
    }

    @Test
    void redissTrustsTheJvmsAuthoritiesAndChecksTheName() throws Exception {
        String other = "--server rediss://other.test:" + tlsPort;
        assertThat(backup("ca", "--server rediss://localhost:" + tlsPort)).startsWith("0 ");
        assertThat(backup("ca", other)).startsWith("1 ").contains("name matching other.test");
        assertThat(backup("stranger", "--server rediss://localhost:" + tlsPort))
                .startsWith("1 ")
                .contains("certification path");
        String trusting = other + " --tls-trusted " + certificates.get("ca").certificateFile();
        assertThat(backup("stranger", trusting)).startsWith("1 ").contains("--tls-any-name");
        assertThat(backup("stranger", trusting + " --tls-any-name")).startsWith("0 ");
    }

    @Test
    void aServerWithoutAPasswordRefusesOnlyANamedOne() throws Exception {
        assertThat(backup("ca", "--server 127.0.0.1:" + redis.port())).startsWith("0 ");
        assertThatThrownBy(() ->
                        Cluster.at("redis://:named@127.0.0.1:" + redis.port()).now())
                .hasMessageContaining("without any password");
    }

    @Test
    void theProxyFollowsANameToItsNewAddress() throws Exception {
        Files.writeString(directory.resolve("hosts"), "127.0.0.2 cache1\n");
        torc("ca", "proxy --threads 1 --patience 200 --port " + proxyPort + " --pool p=cache1:" + redis.port());
        await().atMost(PATIENCE).until(() -> output().contains("accepts connections"));
        assertThat(atProxy("GET", "key")).isNotEqualTo("value");

        Files.writeString(directory.resolve("hosts"), "127.0.0.1 cache1\n");

        await().atMost(PATIENCE).until(() -> atProxy("GET", "key").equals("value"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"env", "nohup"})
    void theProxyChecksNamesAndReadsItsArgumentsAgain(String wrapper) throws Exception {
        String options = "--threads 1 --port " + proxyPort + " --server rediss://localhost:" + tlsPort;
        Path file = Files.writeString(directory.resolve("options"), options);
        Process proxy = torc("ca", "proxy @options", wrapper);
        await().atMost(PATIENCE).until(() -> output().contains("accepts connections"));
        assertThat(atProxy("GET", "pooled")).isEqualTo("value");

        Files.writeString(file, options + " --patience 200 --route pooled=p --pool p=other.test:" + tlsPort);
        assertThat(new ProcessBuilder("sh", "-c", "kill -HUP " + proxy.pid())
                        .start()
                        .waitFor())
                .isZero();

        await().atMost(PATIENCE).until(() -> !atProxy("GET", "pooled").equals("value"));
        await().atMost(PATIENCE).until(() -> atProxy("GET", "key").equals("value"));
        assertThat(atProxy("GET", "pooled")).isNotEqualTo("value");
    }
}
