package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.torc.peers.Large;
import dev.torc.peers.RedisServer;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.AskedNodes;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.NodeLogin;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The proxy limits what each client may do, and shows operators what happens. */
@Large
@Timeout(60)
class LimitsTest {
    private static RedisServer server;

    @BeforeAll
    static void start(@TempDir Path directory) {
        server = RedisServer.start(directory, "--save", "");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static ProxyServer proxy(long memoryBytes, Tenants tenants, int requestsMax) {
        return TestProxy.start(TestProxy.settings(memoryBytes, tenants, requestsMax), TestProxy.asking(server.port()));
    }

    @Test
    @SuppressWarnings("try") // closes a client in the middle
    void tenantsHavePasswordsAndLimitsOfTheirOwn() {
        Tenants tenants = TestProxy.tenants(
                new Tenant.Settings("shop", "secret", 1, 0), new Tenant.Settings("default", "other", 0, 0));
        try (ProxyServer proxy = proxy(64 << 20, tenants, 0);
                TestClient first = new TestClient(proxy.port());
                TestClient second = new TestClient(proxy.port())) {
            assertThat(first.say("GET a")).isEqualTo("-NOAUTH Authentication required. ");
            assertThat(first.say("AUTH shop wrong")).startsWith("-WRONGPASS").contains("users of its own");
            assertThat(first.say("AUTH shop secret")).isEqualTo("+OK ");
            assertThat(first.say("GET nothing")).isEqualTo("$-1 ");
            assertThat(second.say("AUTH shop secret")).isEqualTo("-ERR max number of clients reached for user 'shop' ");
            assertThat(second.say("AUTH other")).isEqualTo("+OK ");
            assertThat(second.say("HELLO 3 AUTH default other")).startsWith("%7 ");
            first.close();
            await().until(() -> second.say("AUTH shop secret").equals("+OK "));
        }
    }

    @Test
    void tenantsSeeOnlyTheirOwn() {
        Tenants tenants = TestProxy.tenants(
                new Tenant.Settings("shop", "secret", 0, 0), new Tenant.Settings("default", null, 0, 0));
        try (ProxyServer proxy = proxy(64 << 20, tenants, 0);
                TestClient shop = new TestClient(proxy.port());
                TestClient other = new TestClient(proxy.port())) {
            shop.say("AUTH shop secret");
            shop.say("CLIENT SETNAME till");
            shop.say("GET secret:order");
            other.say("GET a");
            assertThat(shop.say("CLIENT LIST")).contains("name=till").containsOnlyOnce("id=");
            assertThat(other.say("CLIENT LIST")).doesNotContain("name=till").containsOnlyOnce("id=");
            assertThat(other.say("SLOWLOG GET -1")).startsWith("*1 ").doesNotContain("secret:order");
            assertThat(other.say("SLOWLOG RESET")).isEqualTo("+OK ");
            assertThat(other.say("SLOWLOG LEN")).isEqualTo(":0 ");
            assertThat(shop.say("SLOWLOG GET -1")).startsWith("*1 ").contains("secret:order");
            assertThat(other.say("MONITOR")).startsWith("-ERR MONITOR would show");
        }
    }

    @Test
    void operatorsSeeAllTenants() {
        Tenants tenants = TestProxy.tenants(
                new Tenant.Settings("shop", "secret", 0, 0), new Tenant.Settings("default", "own", 0, 0));
        try (ProxyServer proxy = proxy(64 << 20, tenants, 0);
                TestClient shop = new TestClient(proxy.port());
                TestClient operator = new TestClient(proxy.port())) {
            shop.say("AUTH shop secret");
            shop.say("CLIENT SETNAME till");
            shop.say("GET order");
            operator.say("AUTH own");
            assertThat(operator.say("CLIENT LIST"))
                    .containsPattern("name=till .* user=shop ")
                    .contains(" user=default ");
            assertThat(operator.say("SLOWLOG GET")).contains("order", " till ", " user=shop ");
            assertThat(operator.say("MONITOR")).isEqualTo("+OK ");
            assertThat(shop.say("CLIENT LIST")).doesNotContain("user=default");
            assertThat(shop.say("CLIENT KILL USER default"))
                    .as("not seen, so not there")
                    .isEqualTo(":0 ");
            try (TestClient another = new TestClient(proxy.port())) {
                another.say("AUTH own");
                assertThat(another.say("CLIENT KILL TYPE pubsub")).isEqualTo(":0 ");
                assertThat(another.say("CLIENT KILL USER shop")).isEqualTo(":1 ");
                await().until(() -> !another.say("CLIENT LIST").contains("user=shop"));
            }
        }
    }

    @Test
    void clientsOverTheirRequestRateWait() {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 1_000);
                TestClient client = new TestClient(proxy.port())) {
            long start = System.nanoTime();
            for (int i = 0; i < 600; i++) {
                client.queue("PING");
            }
            for (int i = 0; i < 600; i++) {
                assertThat(client.reply()).isEqualTo("+PONG ");
                client.queue("PING");
            }
            for (int i = 0; i < 600; i++) {
                client.reply();
            }
            assertThat(System.nanoTime() - start)
                    .as("1,200 requests, 1,000 a second")
                    .isGreaterThan(400_000_000);
        }
    }

    /** These clients send all requests before they read, and their replies are larger than the proxy's memory. */
    @Test
    void memoryIsBoundedIfClientsDoNotRead() throws Exception {
        server.command("SET", "large", "x".repeat(100_000));
        long limit = 16 << 20;
        try (ProxyServer proxy = proxy(limit, Tenants.open(), 0);
                TestClient slow = new TestClient(proxy.port());
                TestClient other = new TestClient(proxy.port())) {
            byte[] request = TestClient.encoded("GET", "large");
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                try {
                    OutputStream out = slow.socket().getOutputStream();
                    for (int i = 0; i < 3_000; i++) {
                        out.write(request);
                    }
                } catch (IOException e) {
                    throw new IllegalStateException(e);
                }
            });
            for (int i = 0; i < 200; i++) {
                assertThat(other.say("GET nothing")).isEqualTo("$-1 ");
                assertThat(proxy.usedBytes()).isLessThanOrEqualTo(limit);
            }
            for (int i = 0; i < 3_000; i++) {
                assertThat(slow.reply().length()).isGreaterThan(100_000);
            }
            writer.join();
            assertThat(other.say("PING")).isEqualTo("+PONG ");
        }
    }

    /** The proxy sends nodes only RESP, even if a client types its request by hand. */
    @Test
    void inlineCommandsReachNodesAsResp() throws IOException {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 0);
                TestClient client = new TestClient(proxy.port())) {
            String value = "*2$4xxxx";
            String bytes = new String(TestClient.encoded("SET", "typed", value), StandardCharsets.ISO_8859_1)
                    + "GET typed\r\n*0\r\n    GET typed\r\n\r\n  get \"typed\"\r\n*-1\r\nPING\r\n";
            client.socket().getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
            assertThat(client.reply()).isEqualTo("+OK ");
            for (int i = 0; i < 3; i++) {
                assertThat(client.reply()).isEqualTo("$8 " + value + " ");
            }
            assertThat(client.reply()).isEqualTo("+PONG ");
        }
    }

    @Test
    void aTransactionCannotChangeConnectionsThatOthersUse() {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 0);
                TestClient hostile = new TestClient(proxy.port());
                TestClient other = new TestClient(proxy.port())) {
            assertThat(other.say("SET own value")).isEqualTo("+OK ");
            for (String command : List.of(
                    "SELECT 3",
                    "CLIENT REPLY SKIP",
                    "CLIENT REPLY OFF",
                    "CLIENT TRACKING ON",
                    "HELLO 3",
                    "AUTH x",
                    "READONLY")) {
                hostile.say("MULTI");
                assertThat(hostile.say(command)).as(command).isEqualTo("+QUEUED ");
                assertThat(hostile.say("GET own")).isEqualTo("+QUEUED ");
                assertThat(hostile.say("EXEC"))
                        .as(command)
                        .startsWith("-EXECABORT")
                        .contains("inside MULTI");
                assertThat(other.say("GET own")).as(command).isEqualTo("$5 value ");
            }
            hostile.say("MULTI");
            assertThat(hostile.say("PING")).isEqualTo("+QUEUED ");
            assertThat(hostile.say("EXEC")).isEqualTo("*1 +PONG ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"requirepass", "RequirePass", "*", "require*", "save masterauth"})
    void clientsCannotUseTheNodesPasswords(String settings) {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 0);
                TestClient client = new TestClient(proxy.port())) {
            assertThat(client.say("CONFIG GET " + settings)).startsWith("-ERR only some settings");
            assertThat(client.say("MULTI")).isEqualTo("+OK ");
            assertThat(client.say("CONFIG GET " + settings)).startsWith("-ERR only some settings");
            assertThat(client.say("EXEC")).startsWith("-EXECABORT");
            assertThat(client.say("CONFIG GET save")).isEqualTo("*2 $4 save $0  ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST / HTTP/1.1", "Host: localhost"})
    void webPagesCannotSendCommands(String line) throws IOException {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 0);
                TestClient page = new TestClient(proxy.port())) {
            page.socket().getOutputStream().write((line + "\r\n\r\nPING\r\n").getBytes(StandardCharsets.US_ASCII));
            assertThat(page.socket().getInputStream().readAllBytes()).isEmpty();
        }
    }

    @Test
    void metricsLogsAndInfoShowRequests() throws IOException {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 0);
                TestClient client = new TestClient(proxy.port())) {
            client.say("SET a 1");
            client.say("GET a");
            assertThat(page(proxy, "/metrics"))
                    .contains("\ntorc_proxy_requests_total 2\n")
                    .contains("\ntorc_proxy_clients 1\n")
                    .contains("torc_proxy_node_requests_total{node=\"127.0.0.1:" + server.port() + "\"} 3\n")
                    .contains("\ntorc_proxy_request_seconds_count 2\n");
            assertThat(page(proxy, "/health/ready")).isEqualTo("ready\n");
            assertThat(client.say("SLOWLOG LEN")).isEqualTo(":2 ");
            assertThat(client.say("SLOWLOG GET 1"))
                    .contains("*2 $3 GET $1 a ")
                    .contains("queue_us=")
                    .contains("node=127.0.0.1:" + server.port());
            assertThat(client.say("INFO")).contains("torc_role:proxy").contains("shards:1");
        }
    }

    private static String page(ProxyServer proxy, String path) throws IOException {
        try (InputStream in = URI.create("http://127.0.0.1:" + proxy.adminPort() + path)
                .toURL()
                .openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Test
    void newSettingsApplyWhileClientsStayConnected() throws IOException {
        ProxySettings settings = TestProxy.settings(64 << 20, Tenants.open(), 0);
        try (ProxyServer proxy = TestProxy.start(settings, TestProxy.asking(server.port()));
                TestClient client = new TestClient(proxy.port())) {
            client.say("SET a 1");
            Tenants now = TestProxy.tenants(new Tenant.Settings("default", "new", 0, 0));
            proxy.reload(TestProxy.settings(64 << 20, now, 0), null);
            assertThat(client.say("GET a")).isEqualTo("$1 1 ");
            try (TestClient another = new TestClient(proxy.port())) {
                assertThat(another.say("GET a")).startsWith("-NOAUTH");
                assertThat(another.say("AUTH new")).isEqualTo("+OK ");
            }
            ProxySettings otherPort =
                    new ProxySettings("127.0.0.1", 1, 0, -1, -1, 2, 64 << 20, null, null, settings.clients());
            assertThatThrownBy(() -> proxy.reload(otherPort, null)).hasMessageContaining("need a restart");
            assertThat(client.say("AUTH new")).as("the password is as it was").isEqualTo("+OK ");
        }
    }

    @Test
    void newSettingsThatTheNodesRefuseChangeNothing() throws IOException {
        ProxySettings settings = TestProxy.settings(64 << 20, Tenants.open(), 0);
        LinkSettings links = new LinkSettings("proxy", "mistyped", false, 30_000, 30_000);
        ProxySettings mistyped = new ProxySettings(
                "127.0.0.1",
                -1,
                0,
                -1,
                -1,
                2,
                64 << 20,
                null,
                null,
                new ClientSettings(Tenants.open(), 1_000, 0, 100, 0, links));
        List<NodeAddress> nodes = List.of(NodeAddress.of("127.0.0.1", server.port()));
        NodeLogin login = new NodeLogin(links.user(), links.password(), null);
        try (ProxyServer proxy = TestProxy.start(settings, TestProxy.asking(server.port()));
                TestClient client = new TestClient(proxy.port())) {
            assertThatThrownBy(() -> proxy.reload(mistyped, listener -> new AskedNodes(nodes, login, listener)))
                    .hasMessageContaining("cannot get the topology");
            assertThatThrownBy(() -> proxy.reload(mistyped, null)).hasMessageContaining("refuses the login: WRONGPASS");
            assertThat(client.say("SET a 1")).isEqualTo("+OK ");
            proxy.reload(settings, TestProxy.asking(server.port()));
            assertThat(client.say("GET a")).isEqualTo("$1 1 ");
        }
    }

    @Test
    void aDrainedProxyAnswersItsLastRequests() throws Exception {
        try (ProxyServer proxy = proxy(64 << 20, Tenants.open(), 0);
                TestClient client = new TestClient(proxy.port());
                TestClient idle = new TestClient(proxy.port())) {
            idle.say("PING");
            client.queue("BLPOP", "drained", "0");
            client.flush();
            await().until(() -> server.text("INFO", "clients").contains("blocked_clients:1"));
            CompletableFuture<Boolean> drained = CompletableFuture.supplyAsync(() -> {
                try {
                    return proxy.drain(20_000);
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            });
            await().until(() -> proxy.clients() == 1);
            server.command("RPUSH", "drained", "last");
            assertThat(client.reply()).isEqualTo("*2 $7 drained $4 last ");
            assertThat(drained.get()).isTrue();
        }
    }
}
