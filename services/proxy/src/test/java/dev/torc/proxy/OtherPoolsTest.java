package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.OneServer;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.RoutedPlacement;
import dev.torc.proxy.topology.RoutedPlacement.Help;
import dev.torc.proxy.topology.RoutedPlacement.Route;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A reload changes the pools while requests and transactions are open. */
class OtherPoolsTest {
    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @BeforeEach
    void place() {
        routeToLastOf(1, 2, 3);
    }

    /** The last server has the key "a", and is filled from the first. */
    private void routeToLastOf(int... ports) {
        cluster.place(new RoutedPlacement(
                IntStream.of(ports)
                        .<Placement>mapToObj(port -> new OneServer(NodeAddress.of("127.0.0.1", port)))
                        .toList(),
                List.of(new Route("a", ports.length - 1)),
                Collections.nCopies(ports.length, new Help(-1, 0))));
    }

    private void queue() {
        client.say("MULTI");
        client.say("GET a");
        assertThat(client.replies()).endsWith("+OK +QUEUED ");
    }

    @Test
    void anOpenTransactionIsAbortedAndTheNextOneRuns() {
        queue();
        routeToLastOf(1, 2, 3, 4);
        client.say("GET a");
        client.say("EXEC");
        assertThat(client.replies()).startsWith("+QUEUED -EXECABORT ").contains("other pools");
        queue();
        client.say("EXEC");
        assertThat(cluster.asked("MULTI, GET a, EXEC").port()).isEqualTo(4);
    }

    @Test
    void anOpenTransactionFollowsItsGroupToAnotherServer() {
        queue();
        routeToLastOf(1, 2, 4);
        client.say("EXEC");
        assertThat(cluster.asked("MULTI, GET a, EXEC").port()).isEqualTo(4);
    }

    @Test
    void aKeyThatIsWatchedAtAnotherServerCountsAsChanged() {
        for (int[] ports : new int[][] {{1, 3, 2}, {2, 3}}) {
            client.say("WATCH a");
            cluster.asked("WATCH a").send("+OK\r\n");
            queue();
            routeToLastOf(ports);
            client.say("EXEC");
            assertThat(client.replies()).isEqualTo("*-1 ");
        }
    }

    @Test
    void anEarlierChangeDoesNotShortenARemovedServersTimeToReply() {
        cluster.place(3);
        client.say("INCR a");
        Peer server = cluster.asked("INCR a");
        cluster.pass(1_000); // the first change's timer is due, and runs just after the second change
        cluster.place(4);
        assertThat(client.replies()).isEmpty();

        server.send(":1\r\n");
        assertThat(client.replies()).isEqualTo(":1 ");
    }

    @Test
    void aMissOfARemovedPoolIsPassedOn() {
        client.say("GET a");
        cluster.asked("GET a").send("$-1\r\n");
        routeToLastOf(1, 2);
        assertThat(client.replies()).isEqualTo("$-1 ");
    }

    @Test
    void aLostRequestOfARemovedPoolGetsAnError() {
        client.say("GET a");
        cluster.asked("GET a").disconnect();
        routeToLastOf(1, 2);
        assertThat(client.replies()).startsWith("-ERR not executed: ");
    }
}
