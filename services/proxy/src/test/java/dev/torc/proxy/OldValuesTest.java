package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the proxy does while a node cannot vouch for its data. The tests play the nodes. */
class OldValuesTest {
    private static final String ALL_CHANGED = ">2 $10 invalidate _ ";
    private static final int PRIMARY = 1;
    private static final int REPLICA = 2;

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @Test
    void aSlowRequestDoesNotKeepOldValuesInItsClient() {
        client.say("HELLO 3");
        client.say("CLIENT TRACKING ON");
        assertThat(client.replies()).endsWith("+OK ");
        client.say("GET k");
        Peer node = cluster.asked("GET k").send(":0\r\n");
        client.say("GET slow");
        assertThat(client.replies()).isEqualTo(":0 ");
        node.send(">2\r\n$10\r\ninvalidate\r\n*1\r\n$1\r\nk\r\n");
        assertThat(client.replies()).isEmpty();

        cluster.tickAfter(1_000);
        assertThat(client.replies()).isEqualTo(ALL_CHANGED);

        cluster.asked("GET slow").send(":1\r\n");
        assertThat(client.replies()).isEqualTo(":1 >2 $10 invalidate *1 $1 k ");
        client.say("GET slow");
        cluster.tickAfter(2_000);
        assertThat(client.replies()).as("no message waits").isEmpty();
    }

    @Test
    void aTransactionThatTheReplicaRefusesGoesToThePrimary() {
        placeReaderAtReplica();
        List.of("MULTI", "GET a", "EXEC").forEach(client::say);
        Peer replica = cluster.asked("MULTI, GET a, EXEC");
        assertThat(replica.port()).isEqualTo(REPLICA);
        replica.send("+OK\r\n-MOVED 15495 127.0.0.1:1\r\n-EXECABORT Transaction discarded\r\n");

        Peer primary = cluster.asked("MULTI, GET a, EXEC").send("+OK\r\n+QUEUED\r\n*1\r\n:1\r\n");
        assertThat(primary.port()).isEqualTo(PRIMARY);
        assertThat(client.replies()).isEqualTo("+OK +QUEUED *1 :1 ");
    }

    /** A cursor holds only at the node that gave it, and other reads may change their node at any time. */
    @ParameterizedTest
    @ValueSource(strings = {"SCAN 0", "SCAN 4096", "HSCAN k 0", "SSCAN k 0", "ZSCAN k 0"})
    void scansStayAtThePrimary(String command) {
        placeReaderAtReplica();
        client.say(command);

        assertThat(cluster.asked("[A-Z]*SCAN .*").port()).isEqualTo(PRIMARY);
    }

    private void placeReaderAtReplica() {
        NodeAddress replica = NodeAddress.of("127.0.0.1", REPLICA);
        cluster.place(ClusterPlacement.of(
                List.of(new Range(0, 16_383, NodeAddress.of("127.0.0.1", PRIMARY), List.of(replica), replica))));
    }
}
