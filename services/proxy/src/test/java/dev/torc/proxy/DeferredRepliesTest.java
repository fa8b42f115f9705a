package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.link.LinkSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shared connection on which a node flags the replies that wait for its replicas. */
class DeferredRepliesTest {
    private static final String CONFIRMED = "\u0006";
    private static final String UNCERTAIN = "\u0015";

    private final ScriptedCluster cluster = new ScriptedCluster(-1, new LinkSettings(null, null, false, 1_000, 5_000));
    private final Peer writer = cluster.client();
    private final Peer reader = cluster.client();

    private static String flagged(String reply) {
        return (char) (reply.charAt(0) | 0x80) + reply.substring(1);
    }

    /** Lets the proxy learn that a client's replies are small, so that it has several requests in flight. */
    private void pipeline(Peer client) {
        for (int i = 0; i < 20; i++) {
            client.say("GET k");
            cluster.asked("GET k").send("$1\r\nv\r\n");
            client.replies();
        }
    }

    private Peer deferIncrement() {
        writer.say("INCR n");
        return cluster.asked("INCR n").send(flagged(":1\r\n"));
    }

    @Test
    void aTrackingClientsReadsWaitForEveryScriptBecauseTheyCannotBeRepeated() {
        cluster.place(1, 2);
        writer.say("FCALL f 1 b");
        cluster.asked("FCALL f 1 b").send(":1\r\n");
        reader.say("HELLO 3");
        reader.say("CLIENT TRACKING ON");
        reader.replies();
        pipeline(reader);

        reader.say("FCALL f 1 b");
        reader.say("GET a");
        cluster.asked("FCALL f 1 b").send(":1\r\n");
        cluster.asked("GET a").send("_\r\n");
        assertThat(reader.replies()).isEqualTo(":1 _ ");
    }

    @Test
    void otherClientsOvertakeADeferredReplyButItsOwnClientDoesNot() {
        pipeline(writer);
        Peer node = deferIncrement();
        writer.say("GET n");
        cluster.asked("GET n").send("$1\r\n1\r\n");
        reader.say("GET k");
        cluster.asked("GET k").send("$1\r\nv\r\n");

        assertThat(reader.replies()).isEqualTo("$1 v ");
        assertThat(writer.replies()).isEmpty();
        node.send(CONFIRMED);
        assertThat(writer.replies()).isEqualTo(":1 $1 1 ");
    }

    @Test
    void eachDeferredReplyGetsItsOwnVerdict() {
        Peer node = deferIncrement();
        reader.say("DEL k");
        cluster.asked("DEL k").send(flagged(":0\r\n"));

        node.send(UNCERTAIN + CONFIRMED);

        assertThat(writer.replies()).startsWith("-UNCERTAIN ");
        assertThat(reader.replies()).isEqualTo(":0 ");
    }

    @Test
    void aVerdictMayPrecedeTheLastReplyOfATransaction() {
        writer.say("MULTI");
        writer.say("INCR n");
        writer.say("EXEC");
        cluster.asked("MULTI, INCR n, EXEC").send(flagged("+OK\r\n") + UNCERTAIN + "+QUEUED\r\n*1\r\n:1\r\n");

        assertThat(writer.replies()).startsWith("+OK +QUEUED -UNCERTAIN ");
    }

    @Test
    void aLostConnectionMakesADeferredReplyUncertain() {
        Peer node = deferIncrement();
        assertThat(writer.replies()).isEmpty();

        node.disconnect();

        assertThat(writer.replies()).startsWith("-UNCERTAIN ");
    }

    @Test
    void aVerdictIsAwaitedForAsLongAsTheNodeAnswers() {
        deferIncrement();
        cluster.tickFor(20_000);
        assertThat(writer.replies()).isEmpty();

        cluster.pong = "";
        cluster.tickFor(6_500);
        assertThat(writer.replies()).startsWith("-UNCERTAIN ");
    }

    @Test
    void aClientPausesWhileTooMuchOfItsDataIsUnconfirmed() {
        pipeline(writer);
        writer.say("GETDEL large");
        Peer node = cluster.asked("GETDEL large");
        node.send(flagged("$5000000\r\n") + "x".repeat(5_000_000) + "\r\n");
        cluster.tickFor(2_000);
        writer.say("SET k v");
        reader.say("GET k");

        assertThat(cluster.asked("GET k")).isSameAs(node);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInvalidationLeavesTheSharedConnectionToOthers(boolean inTransaction) {
        if (inTransaction) {
            writer.say("MULTI");
        }
        writer.say("INVALIDATE TAG t");
        if (inTransaction) {
            writer.say("EXEC");
        }
        writer.say("GET own");
        Peer invalidating = cluster.asked("(MULTI, )?INVALIDATE TAG t(, TORC DECIDE .*)?");
        reader.say("GET k");

        assertThat(cluster.asked("GET k")).isNotSameAs(invalidating);
    }
}
