package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.FakeServer;
import dev.torc.proxy.tenant.Tenant;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedSource;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class DeletedUsersTest {
    @Test
    void usersAreStillFollowedAfterADeletionWhileAClientIsNotLoggedIn() throws IOException {
        try (FakeServer node = new FakeServer();
                ProxyServer proxy = proxyWithPassword(node);
                TestClient bob = new TestClient(proxy.port());
                TestClient stranger = new TestClient(proxy.port())) {
            hasOnly(node, "bob");
            awaitLogin(bob, "bob");
            assertThat(stranger.say("GET a")).startsWith("-NOAUTH");

            hasOnly(node, "default");
            Awaitility.await().atMost(1, TimeUnit.MINUTES).until(() -> proxy.clients() == 1);

            hasOnly(node, "ann");
            awaitLogin(stranger, "ann");
        }
    }

    private static ProxyServer proxyWithPassword(FakeServer node) {
        Tenants tenants = TestProxy.tenants(new Tenant.Settings("default", "secret", 0, 0));
        Placement one = new OneServer(NodeAddress.parse("127.0.0.1:" + node.port()));
        return TestProxy.start(
                TestProxy.settings(64 << 20, tenants, 0),
                listener -> new RoutedSource(List.of(one), List.of(), List.of(), null, listener));
    }

    private static void hasOnly(FakeServer node, String user) {
        String line = "user " + user + " on nopass +@all";
        node.answer(words -> words.contains("LIST") ? "*1\r\n$" + line.length() + "\r\n" + line + "\r\n" : "+OK\r\n");
    }

    /** A busy machine may miss the second that a node has to name its users. */
    private static void awaitLogin(TestClient client, String user) {
        Awaitility.await()
                .atMost(1, TimeUnit.MINUTES)
                .until(() -> client.ask("AUTH", user, "pw").startsWith("+OK"));
    }
}
