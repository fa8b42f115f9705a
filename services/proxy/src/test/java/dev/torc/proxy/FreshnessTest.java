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

/** REGION FRESH and REGION WAIT speak of all nodes that answer a client's reads. The tests play the nodes. */
class FreshnessTest {
    private static final String OK = "+OK\r\n";

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @ParameterizedTest
    @ValueSource(strings = {"REGION FRESH 500", "REGION WAIT 500 database:shop"})
    void allShardsMustAgree(String command) {
        cluster.place(1, 2);
        for (int stale = 0; stale <= 2; stale++) {
            client.say(command);
            List<Peer> asked = cluster.allAsked(command);
            assertThat(asked).extracting(Peer::port).containsExactlyInAnyOrder(1, 2);
            for (Peer node : asked) {
                assertThat(client.replies()).isEmpty();
                node.send(node.port() == stale ? "-STALE here\r\n" : OK);
            }
            assertThat(client.replies()).isEqualTo(stale == 0 ? "+OK " : "-STALE here ");
        }
    }

    @Test
    void aWaitHoldsBackItsOwnClientAndNoOther() {
        client.say("REGION WAIT 0");
        client.say("GET mine");
        Peer waiting = cluster.asked("REGION WAIT 0");

        Peer other = cluster.client();
        other.say("GET theirs");
        assertThat(cluster.asked("GET theirs").send(":1\r\n")).isNotSameAs(waiting);
        assertThat(other.replies()).isEqualTo(":1 ");

        waiting.send(OK);
        cluster.asked("GET mine").send(":2\r\n");
        assertThat(client.replies()).isEqualTo("+OK :2 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"REGION FRESH 500", "REGION WAIT 500"})
    void thePrimaryDoesNotAnswerForTheReplicaThatServesReads(String command) {
        NodeAddress replica = NodeAddress.of("127.0.0.1", 2);
        cluster.place(ClusterPlacement.of(
                List.of(new Range(0, 16_383, NodeAddress.of("127.0.0.1", 1), List.of(replica), replica))));
        client.say(command);

        assertThat(cluster.asked(command).send("-LOADING data\r\n").port()).isEqualTo(2);
        assertThat(cluster.asked(command).send(OK).port()).isEqualTo(2);
        assertThat(client.replies()).isEqualTo("+OK ");
    }

    @Test
    void aTransactionAsksTheShardOfItsKeysAndNeedsSome() {
        cluster.place(1, 2);
        List.of("MULTI", "REGION FRESH 500", "EXEC").forEach(client::say);
        assertThat(client.replies()).startsWith("+OK +QUEUED -EXECABORT").contains("would ask only one shard");

        List.of("MULTI", "REGION FRESH 500", "GET a", "EXEC").forEach(client::say);
        assertThat(cluster.asked("MULTI, REGION FRESH 500, GET a, EXEC").port()).isEqualTo(2);
    }
}
