package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.commands.feature.shield.ProxyReads;
import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node tells the proxy to ask again for a key that is being loaded. */
class LoadWaitTest {
    private static final String SOON = "-SHIELDWAIT 1 999\r\n";
    private static final String LATE = "-SHIELDWAIT 999 999\r\n";
    private static final String MISS = "$-1\r\n";

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    private Peer asked(String command, ProxyReads reads) {
        Peer node = cluster.asked(command);
        assertThat(node.capability()).isEqualTo(reads.capability());
        return node;
    }

    @Test
    void readThatCameAloneAsksAgainUntilThereIsAValue() {
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST).send(SOON);
        asked("GET k", ProxyReads.AGAIN).send(SOON);
        asked("GET k", ProxyReads.AGAIN).send("$1\r\nv\r\n");

        assertThat(client.replies()).isEqualTo("$1 v ");
    }

    @Test
    void lastAttemptIsMadeWhenTheTimeIsOver() {
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST).send(SOON);
        Peer node = asked("GET k", ProxyReads.AGAIN);
        cluster.pass(1000);
        node.send(SOON);
        asked("GET k", ProxyReads.LAST).send(MISS);

        assertThat(client.replies()).isEqualTo("$-1 ");
    }

    @Test
    void requestBehindAWaitingReadEndsAllWaitsOfItsClient() {
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST).send(LATE);
        assertThat(client.replies()).isEmpty();

        client.say("SET k v");
        asked("GET k", ProxyReads.MISSED).send(MISS);
        asked("SET k v", ProxyReads.FIRST).send("+OK\r\n");
        client.say("PING");
        assertThat(client.replies()).isEqualTo("$-1 +OK +PONG ");

        client.say("GET other");
        asked("GET other", ProxyReads.FIRST).send(SOON);
        asked("GET other", ProxyReads.MISSED);
    }

    @Test
    void connectionThatKeepsHoldingUpAPoolsSetDoesNotWaitForAGrowingTime() {
        holdUpASet();
        cluster.pass(500);
        for (long banMs : new long[] {2_000, 8_000, 32_000, 60_000}) {
            holdUpASet();
            cluster.pass(banMs - 2_000);
            client.say("GET k");
            asked("GET k", ProxyReads.FIRST).send(SOON);
            asked("GET k", ProxyReads.MISSED).send(MISS);
            assertThat(client.replies()).isEqualTo("$-1 ");
            cluster.pass(2_000);
        }
        holdUpASet();
    }

    /** Fails unless the client's read waits. */
    private void holdUpASet() {
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST).send(SOON);
        asked("GET k", ProxyReads.AGAIN).send(MISS);
        assertThat(client.nextReplies()).isEqualTo("$-1 ");
        client.say("SET k v");
        asked("SET k v", ProxyReads.FIRST).send("+OK\r\n");
        assertThat(client.nextReplies()).isEqualTo("+OK ");
    }

    @Test
    void writeDoesNotOvertakeAnAttemptThatIsOnItsWay() {
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST).send(SOON);
        Peer node = asked("GET k", ProxyReads.AGAIN);

        client.say("SET k v");
        assertThat(cluster.allAsked(".*")).isEmpty();
        node.send(SOON);
        asked("GET k", ProxyReads.MISSED).send(MISS);
        asked("SET k v", ProxyReads.FIRST);
    }

    @Test
    void lastReadOfAPipelineDoesNotWait() {
        client.say("GET a");
        client.say("GET b");
        asked("GET a, GET b", ProxyReads.FIRST).send(MISS + SOON);
        asked("GET b", ProxyReads.MISSED).send(MISS);

        assertThat(client.replies()).isEqualTo("$-1 $-1 ");
    }

    @Test
    void partsOfASplitReadDoNotWait() {
        client.say("MGET a b");
        asked("MGET b, MGET a", ProxyReads.FIRST).send("*1\r\n$1\r\nv\r\n" + SOON);
        asked("MGET a", ProxyReads.MISSED).send("*1\r\n" + MISS);

        assertThat(client.replies()).isEqualTo("*2 $-1 $1 v ");
    }

    @Test
    void waitGoesOnAtTheSlotsNextNode() {
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST).send(SOON);
        asked("GET k", ProxyReads.AGAIN).send("-MOVED 7629 127.0.0.1:2\r\n");
        Peer next = asked("GET k", ProxyReads.AGAIN).send(MISS);

        assertThat(next.port()).isEqualTo(2);
        assertThat(client.replies()).isEqualTo("$-1 ");
    }

    @Test
    void missAtAReplicaIsLeftToThePrimary() {
        NodeAddress replica = NodeAddress.of("127.0.0.1", 2);
        cluster.place(ClusterPlacement.of(
                List.of(new Range(0, 16383, NodeAddress.of("127.0.0.1", 1), List.of(replica), replica))));
        client.say("GET k");

        assertThat(cluster.asked("GET k").send("-SHIELDWAIT 0 0\r\n").port()).isEqualTo(2);
        assertThat(asked("GET k", ProxyReads.FIRST).send(MISS).port()).isEqualTo(1);
        assertThat(client.replies()).isEqualTo("$-1 ");
    }

    @Test
    void clientThatWatchesKeysReadsWhatIsThere() {
        client.say("WATCH k");
        cluster.asked("WATCH k").send("+OK\r\n");
        client.say("GET k");
        asked("GET k", ProxyReads.WATCHED).send(MISS);

        client.say("UNWATCH");
        client.say("GET k");
        asked("GET k", ProxyReads.FIRST);
    }

    @Test
    void scriptThatRepliesLikeTheShieldRunsOnce() {
        client.say("EVAL script 1 k");
        cluster.asked("EVAL script 1 k").send(SOON);

        assertThat(client.replies()).isEqualTo("-SHIELDWAIT 1 999 ");
    }
}
