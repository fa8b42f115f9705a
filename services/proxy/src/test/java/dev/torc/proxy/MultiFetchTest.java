package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedPlacement.Help;
import dev.torc.server.RunningServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class MultiFetchTest {
    private final List<RunningServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(RunningServer::close);
    }

    private NodeAddress serverAfter(String command) throws IOException {
        // Like a node of a cluster, the server says OK to READONLY.
        servers.add(new RunningServer("rename-command readonly \"\"", "rename-command unwatch readonly"));
        int port = servers.getLast().port();
        try (TestClient client = new TestClient(port)) {
            assertThat(client.say(command)).isEqualTo("+OK ");
        }
        return NodeAddress.of("127.0.0.1", port);
    }

    private static String ask(Placement placement, String command) {
        try (ProxyServer proxy = TestProxy.to(placement);
                TestClient client = new TestClient(proxy.port())) {
            return client.say(command);
        }
    }

    @Test
    void repliesOfSeveralServersAreMergedInTheOrderOfTheKeys() throws IOException {
        Placement both = new RoutedPlacement(
                List.of(new OneServer(serverAfter("MSET a 1 b 2")), new OneServer(serverAfter("SET x:c 3"))),
                List.of(new RoutedPlacement.Route("x:", 1)),
                List.of(Help.NONE, Help.NONE));

        assertThat(ask(both, "MFETCH FRESH b x:c x:d a")).isEqualTo("*8 $1 2 :-1 $1 3 :-1 $-1 $-1 $1 1 :-1 ");
        assertThat(ask(both, "MFETCH ANY x:d a")).isEqualTo("*4 $-1 :-2 $1 1 :-1 ");
        assertThat(ask(both, "MFETCH OTHER x:d a")).isEqualTo("-ERR syntax error ");
    }

    @Test
    void freshValuesComeFromThePrimary() throws IOException {
        NodeAddress primary = serverAfter("MSET a P b P");
        NodeAddress replica = serverAfter("MSET a R b R");
        Placement zone = ClusterPlacement.of(List.of(new Range(0, 16383, primary, List.of(replica), replica)));

        assertThat(ask(zone, "MFETCH FRESH a")).isEqualTo("*2 $1 P :-1 ");
        assertThat(ask(zone, "MFETCH FRESH a b")).isEqualTo("*4 $1 P :-1 $1 P :-1 ");
        assertThat(ask(zone, "MFETCH ANY a b")).isEqualTo("*4 $1 R :-1 $1 R :-1 ");
    }

    @Test
    void keysAreLeftToGetWhileANewPoolIsFilled() throws IOException {
        Placement filling = new RoutedPlacement(
                List.of(new OneServer(serverAfter("SET a new")), new OneServer(serverAfter("SET b old"))),
                List.of(),
                List.of(new Help(-1, 1), Help.NONE));

        assertThat(ask(filling, "MFETCH ANY a b")).isEqualTo("*4 $-1 $-1 $-1 $-1 ");
    }
}
