package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedPlacement.Help;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The scripted server of port 1 is filled from that of port 2. */
class WarmUpTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @BeforeEach
    void place() {
        cluster.place(new RoutedPlacement(
                List.of(new OneServer(NodeAddress.of("127.0.0.1", 1)), new OneServer(NodeAddress.of("127.0.0.1", 2))),
                List.of(),
                List.of(new Help(-1, 1), Help.NONE)));
    }

    @Test
    void clientCachingStaysOffTheSharedConnectionToTheFormerServer() {
        client.say("HELLO 3");
        client.say("CLIENT TRACKING ON OPTIN");
        client.say("CLIENT CACHING YES");
        assertThat(client.replies()).endsWith("+OK +OK ");
        client.say("GET a");
        cluster.asked("GET a").send("_\r\n");
        assertThat(cluster.allAsked("")).isEmpty();
        assertThat(client.replies()).isEqualTo("_ ");
    }

    @Test
    void aWriteInATransactionDeletesItsKeyAtTheFormerServer() {
        client.say("MULTI");
        client.say("DEL a");
        client.say("EXEC");
        assertThat(cluster.allAsked("UNLINK a|MULTI, DEL a, EXEC"))
                .map(Peer::port)
                .containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aScriptThatMayWriteDeletesItsKeysAtTheFormerServer() {
        client.say("EVAL_RO script 1 a");
        cluster.asked("EVAL_RO .*").send(":1\r\n");
        client.say("EVAL script 1 a b");
        assertThat(cluster.allAsked("UNLINK a|EVAL .*")).map(Peer::port).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void onlyWritesOfMemcachedClientsDeleteTheirKeysAtTheFormerServer() {
        Peer memcached = cluster.memcachedClient();
        for (String read : List.of("get a", "gets a", "mg a v c")) {
            memcached.send(read + "\r\n");
            cluster.asked("(?s)MEMCACHED.*").send("$5\r\nEND\r\n\r\n");
        }
        memcached.send("delete a\r\n");
        assertThat(cluster.allAsked("(?s)UNLINK a|MEMCACHED a .*"))
                .map(Peer::port)
                .containsExactlyInAnyOrder(1, 2);
    }
}
