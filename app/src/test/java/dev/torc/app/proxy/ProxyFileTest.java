package dev.torc.app.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Forwarder;
import dev.torc.peers.FreePort;
import dev.torc.protocol.client.RespClient;
import dev.torc.proxy.ProxyServer;
import dev.torc.proxy.ProxySettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.server.RunningServer;
import dev.torc.server.TestClient;
import dev.torc.transport.TlsConfig;
import dev.torc.transport.TlsPolicy;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyFileTest {
    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void name() {
        file = directory.resolve("proxy.conf");
    }

    private ProxyOptions read(String text, String... arguments) throws IOException {
        return ProxyFile.read(Files.writeString(file, text), List.of(arguments));
    }

    @Test
    void transactionsAreSplitOnlyByTheirOption() throws IOException {
        assertThat(read("port 7000\n").settings().clients().splitsMulti()).isFalse();
        assertThat(read("split-multi\n").settings().clients().splitsMulti()).isTrue();
    }

    @Test
    void theCommandLineWinsOverTheFile() throws IOException {
        ProxySettings settings = read(
                        "# a comment\n\nport 7000\nthreads 3\n  maxclients   50\ntls-auth-clients\n", "--port=7001")
                .settings();
        assertThat(settings.port()).isEqualTo(7001);
        assertThat(settings.loops()).isEqualTo(3);
        assertThat(settings.clients().clientsMax()).isEqualTo(50);
    }

    @Test
    void ciphersHoldForClientsAndNodes() throws IOException {
        String file = """
                server a:1
                tls-port 7000
                tls-cert-file crt
                tls-key-file key
                node-tls-trusted ca
                tls-protocols TLSv1.2 TLSv1.3
                tls-ciphers HIGH:!AES128
                tls-ciphersuites TLS_AES_256_GCM_SHA384
                """;
        TlsPolicy policy = new TlsPolicy("TLSv1.2 TLSv1.3", "HIGH:!AES128", "TLS_AES_256_GCM_SHA384");
        ProxySettings settings = read(file, "--tls-library=java").settings();
        assertThat(settings.tls())
                .extracting(TlsConfig::policy, TlsConfig::library)
                .containsExactly(policy, TlsConfig.Library.JAVA);
        assertThat(settings.nodeTls()).extracting(TlsConfig::policy).isEqualTo(policy);
        assertThatThrownBy(() -> read(file, "--tls-library=other").settings())
                .hasMessageStartingWith("--tls-library other");
    }

    @Test
    void theNodesAreNamedAsInOtherCommands() throws IOException {
        ProxyOptions options = read("server a:1\nnode-tls-trusted ca.pem\n", "--server=rediss://ann:s%40@b:2");
        LinkSettings links = options.settings().clients().nodes();
        assertThat(links.user()).isEqualTo("ann");
        assertThat(links.password()).isEqualTo("s@");
        assertThat(options.settings().nodeTls()).extracting(TlsConfig::caFile).isEqualTo(Path.of("ca.pem"));
        assertThat(read("server a:1\n", "--server=b:2").backends()).contains("b:2");
        assertThatThrownBy(() -> read("server a\nnode-tls\n").settings()).hasMessageStartingWith("--node-tls-trusted");
        assertThatThrownBy(() -> read("server redis://a/1\n").settings()).hasMessageContaining("names a database");
        ProxyOptions other = read("server a:1\nnext-region redis://:secret@b:2\n");
        assertThatThrownBy(() -> other.source(other.settings()))
                .hasMessageStartingWith("--next-region b:2 has its own");
    }

    @Test
    void tenantsHavePasswordsFromFiles() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret\nanother line\n");
        ProxySettings settings = read("tenant shop,password-file=" + password
                        + ",clients=5,requests=100\ntenant other\n")
                .settings();
        assertThat(settings.clients().tenants().all()).extracting(Tenant::name).containsExactly("shop", "other");
    }

    @Test
    void aNextRegionNeedsAFirstOne() throws IOException {
        ProxyOptions options = read("pool a=127.0.0.1:1\nnext-region 127.0.0.1:2\n");
        assertThatThrownBy(() -> options.source(options.settings())).hasMessageStartingWith("--next-region (expected");
    }

    /** Limits for the usual clients must not open the proxy to everybody. */
    @Test
    void theDefaultTenantKeepsThePassword() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret\n");
        ProxySettings settings = read("password-file " + password + "\ntenant default,requests=100\n")
                .settings();
        assertThat(settings.clients().tenants().all())
                .singleElement()
                .satisfies(tenant -> assertThat(tenant.needsPassword()).isTrue());
        Files.writeString(password, "\n");
        assertThatThrownBy(() -> read("password-file " + password + "\n").settings())
                .hasMessageStartingWith("no password in ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tenant shop,requests=5\ntenant shop",
                "pool a=h:3",
                "route x:=b\nroute x:=a",
                "failover a=b\nfailover a=a",
                "failover a=a",
                "warm-up a=a"
            })
    void refusesWhatContradictsItself(String lines) throws IOException {
        ProxyOptions options = read("pool a=h:1\npool b=h:2\n" + lines + "\n");
        assertThatThrownBy(() -> options.source(options.settings()))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("(expected: ");
    }

    @Test
    void saysWhatIsWrong() throws IOException {
        assertThatThrownBy(() -> read("prot 7000\n"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("--prot");
        assertThatThrownBy(() -> read("tenant shop,clients=many\n").settings())
                .hasMessageStartingWith("--tenant shop,clients=many (expected: ");
        ProxyOptions pools = read("pool a=h:1,h:2\nroute x:=b\n");
        ProxySettings settings = pools.settings();
        assertThatThrownBy(() -> pools.source(settings))
                .hasMessage("--route x:=b (expected: PREFIX=NAME, with one of a)");
        ProxyOptions mixed = read("pool a=h:1\npool-protocol memcached\nmemcached-port 1\nserver h:2\n");
        assertThatThrownBy(() -> mixed.source(settings))
                .hasMessageStartingWith("--pool-protocol memcached (expected: ");
        ProxyOptions nothing = read("port 1\n");
        assertThatThrownBy(() -> nothing.source(settings))
                .hasMessageStartingWith("--server, --cluster-managers or --pool");
        assertThatThrownBy(() -> ProxyFile.read(directory.resolve("missing"), List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("missing");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "port 7000\npool a=h:1,h:2\n",
                "port = 7000\r\npool a = h:1, h:2\r\n",
                "port\t7000\npool\ta=h:1 ,\th:2 # both\n",
                "\uFEFFport=7000\n# a comment\n  pool \"a=h:1,h:2\"  ",
                "--port 7000\n--pool=a=h:1,h:2"
            })
    void readsWhatPeopleAndEditorsWrite(String text) throws IOException {
        ProxyOptions options = read(text);
        assertThat(options.settings().port()).isEqualTo(7000);
        assertThat(options.backends()).contains(List.of("a=h:1,h:2"));
        Files.writeString(file, (text.startsWith("\uFEFF") ? "" : "\uFEFF") + text, StandardCharsets.UTF_16LE);
        assertThat(ProxyFile.read(file, List.of()).settings().port()).isEqualTo(7000);
    }

    @Test
    void takesCommentsInAnyEncodingAndNamesOtherLinesThatAreNoUtf8() throws IOException {
        Files.writeString(file, "# für alle\nport 7000\n", StandardCharsets.ISO_8859_1);
        assertThat(ProxyFile.read(file, List.of()).settings().port()).isEqualTo(7000);
        Files.writeString(file, "port 7000\npool für=h:1\n", StandardCharsets.ISO_8859_1);
        assertThatThrownBy(() -> ProxyFile.read(file, List.of()))
                .hasMessageContaining(":2: ")
                .hasMessageContaining("UTF-8");
    }

    @Test
    void namesTheLineThatIsWrong() {
        assertThatThrownBy(() -> read("\nport 7000\nthreads many\n")).hasMessageStartingWith(file + ":3: ");
    }

    @Test
    void readsAFileOfTwemproxy() throws IOException {
        ProxyOptions options = read("""
                alpha:
                  listen: 127.0.0.1:22121
                  hash: md5
                  distribution: ketama
                  auto_eject_hosts: true
                  redis: true
                  timeout: 400
                  servers:
                   - 127.0.0.1:6379:1 one
                   - "127.0.0.1:6380:2"
                """);
        assertThat(options.settings().port()).isEqualTo(22121);
        assertThat(options.backends()).contains("md5", List.of("alpha=127.0.0.1:6379:1=one,127.0.0.1:6380:2"));

        ProxyOptions memcached = read("beta:\n  listen: 0.0.0.0:22122\n  servers:\n  - 127.0.0.1:11211:1\n");
        assertThat(memcached.settings().memcachedPort()).isEqualTo(22122);
        assertThat(memcached.settings().port()).isZero();

        assertThatThrownBy(() -> read("a:\n  listen: :1\n  distribution: other\n"))
                .hasMessageContaining(":3: ");
        assertThatThrownBy(() -> read("a:\n  listen: :1\nb:\n  listen: :2\n")).hasMessageContaining("one pool");
    }

    @Test
    void readsYamlAsPeopleWriteIt() throws IOException {
        ProxyOptions options = read("""
                ---
                # Århus
                "alpha": #first
                  listen: 127.0.0.1:22121
                  redis: True
                  client_connections: 0
                  servers:
                   - 127.0.0.1:6379:1 #old
                ...
                """);
        assertThat(options.settings().port()).isEqualTo(22121);
        assertThat(options.settings().clients().clientsMax()).isPositive();
        assertThat(options.backends()).contains(List.of("alpha=127.0.0.1:6379:1"));
        assertThatThrownBy(() -> read("a:\n  redis: yes\n")).hasMessageContaining("true or false");
    }

    @Test
    void aDeadServerIsEjectedUntilItAnswersAgain() throws IOException {
        int port = FreePort.find();
        try (RunningServer stable = new RunningServer();
                RunningServer flaky = new RunningServer();
                Forwarder way = new Forwarder(flaky.port())) {
            ProxyOptions options = read("""
                    alpha:
                      listen: 127.0.0.1:%d
                      redis: true
                      timeout: 500
                      auto_eject_hosts: true
                      server_retry_timeout: 200
                      server_failure_limit: 1
                      servers:
                       - %s:1 one
                       - 127.0.0.1:%d:1 two
                    """.formatted(port, stable.address(), way.port()));
            ProxySettings settings = options.settings();
            try (ProxyServer _ = new ProxyServer("test", settings, options.source(settings));
                    TestClient client = new TestClient(port);
                    TestClient atStable = stable.connect();
                    TestClient atFlaky = flaky.connect()) {
                await().until(() ->
                        storesAll(client, "first") && atFlaky.ask("DBSIZE").matches(":[1-9].*"));
                String moved = atFlaky.ask("RANDOMKEY");

                way.pause();
                await().until(() -> storesAll(client, "second"));
                assertThat(atStable.ask("DBSIZE")).isEqualTo(":20");
                assertThat(client.ask("GET " + moved)).isEqualTo("second");

                way.resume();
                await().until(() -> storesAll(client, "third")
                        && atFlaky.ask("GET " + moved).equals("third"));
            }
        }
        assertThatThrownBy(() -> read("a:\n  auto_eject: true\n")).hasMessageContaining("a setting of twemproxy");
    }

    private static boolean storesAll(TestClient client, String value) throws IOException {
        for (int i = 0; i < 20; i++) {
            if (!client.ask("SET " + i + ":key " + value).equals("+OK")) {
                return false;
            }
        }
        return true;
    }

    @Test
    void aPoolWithAPasswordADatabaseAndASocketIsServed(@TempDir Path home) throws IOException {
        try (RunningServer server = new RunningServer("requirepass secret")) {
            ProxyOptions options = read("""
                    alpha:
                      listen: %s 0660
                      redis: true
                      redis_auth: secret
                      redis_db: 3
                      hash: murmur
                      distribution: modula
                      servers:
                       - %s:1
                    """.formatted(home.resolve("socket"), server.address()));
            ProxySettings settings = options.settings();
            try (ProxyServer _ = new ProxyServer("test", settings, options.source(settings));
                    SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(home.resolve("socket")));
                    RespClient client =
                            new RespClient(Channels.newInputStream(socket), Channels.newOutputStream(socket), socket)) {
                assertThatThrownBy(() -> client.call("SET", "a", "1")).hasMessageContaining("NOAUTH");
                client.authenticate(null, "secret");
                client.call("SET", "a", "1");
                assertThat(Files.getPosixFilePermissions(home.resolve("socket")))
                        .hasSize(4);
            }
            server.client().expect("AUTH", "secret");
            assertThat(server.client().expect("INFO", "keyspace").text()).contains("db3:keys=1");
        }
    }

    @Test
    void entriesOfMemcachedHaveALimitWithAUnit() throws IOException {
        assertThat(read("memcached-item-size-max 2mb").settings().clients().itemMax())
                .isEqualTo(2 << 20);
        assertThatThrownBy(() -> read("memcached-item-size-max 2").settings()).hasMessageContaining("1kb to 512mb");
        assertThatThrownBy(() -> read("memcached-item-size-max big").settings())
                .isInstanceOf(IllegalArgumentException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"server a:1\nnode-password-file ", "cluster-managers a:1\ncluster-password-file "})
    void aNewPasswordNeedsANewSourceOfTheTopology(String options) throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "old");
        String text = options + password;
        List<Object> before = read(text).backends();
        assertThat(read(text).backends()).isEqualTo(before);

        Files.writeString(password, "new");

        assertThat(read(text).backends()).isNotEqualTo(before);
    }

    @Test
    void theNodePasswordIsReadOnlyOnceBecauseItsFileMayBeAPipe() throws IOException {
        Path password = Files.writeString(directory.resolve("password"), "secret");
        ProxyOptions options = read("server a:1\nnode-password-file " + password);
        options.settings();

        Files.writeString(password, "");

        assertThat(options.backends().toString()).contains("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "server a:1\nnode-tls-trusted ",
                "cluster-managers a:1\ncluster-tls-trusted ca\ncluster-tls-keys ",
                "cluster-managers a:1\ncluster-tls-keys own\ncluster-tls-trusted "
            })
    void anotherTlsFileNeedsANewSourceOfTheTopology(String options) throws IOException {
        assertThat(read(options + "old").backends())
                .isEqualTo(read(options + "old").backends())
                .isNotEqualTo(read(options + "new").backends());
    }
}
