package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FakeServer;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.PeerLinks;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A proxy that has the cluster secret, in front of a node whose default user an operator edits. */
class DefaultUserTest {
    private static ProxyServer start(FakeServer node, @Nullable String password) {
        Tenants tenants = TestProxy.tenants(new Tenant.Settings("default", password, 0, 0));
        LinkSettings links =
                new LinkSettings(null, "nodes", false, 30_000, 30_000, "secret", password == null, PeerLinks.NONE);
        Placement one = new OneServer(NodeAddress.parse("127.0.0.1:" + node.port()));
        return TestProxy.start(
                new ProxySettings(
                        "127.0.0.1",
                        -1,
                        0,
                        -1,
                        0,
                        1,
                        64 << 20,
                        null,
                        null,
                        new ClientSettings(tenants, 10, 0, 0, -1, links)),
                listener -> new RoutedSource(List.of(one), List.of(), List.of(), null, listener));
    }

    private static FakeServer node(String rules, List<String> refusedWords) throws IOException {
        String line = "user default " + rules;
        return new FakeServer().answer(words -> {
            if (words.contains("LIST")) {
                return "*1\r\n$" + line.length() + "\r\n" + line + "\r\n";
            }
            return Collections.disjoint(words, refusedWords) ? "+OK\r\n" : "-WRONGPASS\r\n";
        });
    }

    /** A busy machine may miss the second that a node has to name its users. */
    private static String logIn(TestClient client, String password) {
        return Awaitility.await()
                .atMost(1, TimeUnit.MINUTES)
                .until(() -> client.ask("AUTH", password), reply -> !reply.startsWith("-LOADING"));
    }

    @ParameterizedTest
    @CsvSource({
        "nodes, off >nodes, ''",
        "nodes, on >next, next",
        "nodes, on >nodes >next, nodes next",
        "nodes, on nopass, nodes",
        "own, on >next, own",
        "own, off >nodes, ''"
    })
    void passwordsFollowTheDefaultUser(String configured, String rules, String working) throws IOException {
        try (FakeServer node = node(rules, List.of());
                ProxyServer proxy = start(node, configured);
                TestClient client = new TestClient(proxy.port())) {
            assertThat(Stream.of("nodes", "next", "own")
                            .filter(password -> logIn(client, password).equals("+OK "))
                            .collect(Collectors.joining(" ")))
                    .isEqualTo(working);
        }
    }

    @Test
    void memcachedClientsFollowItToo() throws IOException {
        try (FakeServer node = node("on >next", List.of());
                ProxyServer proxy = start(node, "nodes");
                TestClient first = new TestClient(proxy.port());
                TestClient client = new TestClient(proxy.memcachedPort())) {
            logIn(first, "next");
            client.socket()
                    .getOutputStream()
                    .write("set a 0 0 13\r\ndefault nodes\r\nset a 0 0 12\r\ndefault next\r\nquit\r\n"
                            .getBytes(StandardCharsets.US_ASCII));
            assertThat(client.socket().getInputStream())
                    .hasContent("CLIENT_ERROR authentication failure\r\nSTORED\r\n");
        }
    }

    @ParameterizedTest
    @CsvSource({"own, nodes, true", "own, secret, true", "own, AS, true", "own, nodes AS, false", ", nodes, false"})
    void aLinkOpensWithEitherLoginButNeverKeepsTheSecretsPermissions(
            @Nullable String password, String refused, boolean opens) throws IOException {
        try (FakeServer node = node("on >nodes", List.of(refused.split(" ")));
                ProxyServer proxy = start(node, password);
                TestClient client = new TestClient(proxy.port())) {
            if (password != null) {
                assertThat(logIn(client, password)).isEqualTo("+OK ");
            }
            assertThat(client.say("SET a b")).startsWith(opens ? "+OK" : "-ERR not executed");
        }
    }
}
