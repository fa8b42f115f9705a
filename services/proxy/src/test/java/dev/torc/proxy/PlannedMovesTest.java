package dev.torc.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.proxy.ScriptedCluster.Peer;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.store.hashing.Slots;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients notice no slot move and no failover, however long they have waited. The tests play the nodes. */
class PlannedMovesTest {
    private static final String MOVED = "-MOVED 1 127.0.0.1:2\r\n";
    private static final String ENTRY_7 = "*1\r\n*2\r\n$3\r\n7-1\r\n*2\r\n$1\r\nf\r\n$1\r\nv\r\n";

    private final ScriptedCluster cluster = new ScriptedCluster();
    private final Peer client = cluster.client();

    @ParameterizedTest
    @ValueSource(
            strings = {
                "MOVED 1 127.0.0.1:2",
                "TRYAGAIN later",
                "CLUSTERDOWN Hash slot not served",
                "UNBLOCKED force unblock from blocking operation, instance state changed (master -> replica?)"
            })
    void aLongWaitGoesOnAtTheNextNode(String error) {
        client.say("BLPOP list 0");
        for (int move = 0; move < 3; move++) {
            Peer node = cluster.asked("BLPOP list 0");
            cluster.pass(3 * ScriptedCluster.PATIENCE_MS);
            node.send("-" + error + "\r\n");
        }
        cluster.asked("BLPOP list 0").send(":1\r\n");
        assertThat(client.replies()).isEqualTo(":1 ");
    }

    @ParameterizedTest
    @CsvSource({
        "BLPOP a 60, BLPOP a (39\\.\\d+)",
        "BRPOPLPUSH a a 60.5, BRPOPLPUSH a a (40\\.\\d+)",
        "BZMPOP 60 1 a MIN, BZMPOP (39\\.\\d+) 1 a MIN",
        "BLMPOP 60 1 a LEFT COUNT 7, BLMPOP (39\\.\\d+) 1 a LEFT COUNT 7",
        "XREAD COUNT 5 BLOCK 60000 STREAMS a 1-1, XREAD COUNT 5 BLOCK 39\\d{3} STREAMS a 1-1",
        "XREADGROUP GROUP block 9 BLOCK 60000 STREAMS a >, XREADGROUP GROUP block 9 BLOCK 39\\d{3} STREAMS a >",
        "FETCH a LEASE 5 WAIT 60000, FETCH a LEASE 5 WAIT 39\\d{3}",
        "FETCH a, FETCH a WAIT 2",
        "BLPOP a 1, BLPOP a 0\\.002"
    })
    void onlyTheRestOfATimeoutIsWaitedFor(String command, String again) {
        client.say(command);
        Peer node = cluster.asked(command);
        cluster.pass(20_000);
        node.send(MOVED);
        cluster.asked(again).send("*-1\r\n");
        assertThat(client.replies()).isEqualTo("*-1 ");
    }

    @Test
    void readingNewEntriesGoesOnBehindThoseThatWereThere() {
        client.say("XREAD BLOCK 0 STREAMS {s}1 {s}2 {s}3 {s}4 $ 5 $ +");
        Peer node = cluster.asked("XREVRANGE .s.1 . - COUNT 1, XREVRANGE .s.3 .*, XREVRANGE .s.4 .*, XREAD .*");
        node.send(ENTRY_7 + "*0\r\n*0\r\n" + MOVED);
        cluster.asked("XREAD BLOCK 0 STREAMS .s.1 .s.2 .s.3 .s.4 7-1 5 0-0 0-0").send(":1\r\n");
        assertThat(client.replies()).isEqualTo(":1 ");
    }

    @Test
    void theEndOfAStreamIsAskedForAgainWhereTheStreamIs() {
        client.say("XREAD BLOCK 0 STREAMS s $");
        String both = "XREVRANGE s . - COUNT 1, XREAD BLOCK 0 STREAMS s \\$";
        cluster.asked(both).send(MOVED + MOVED);
        cluster.asked(both).send(ENTRY_7 + "-ASK 1 127.0.0.1:1\r\n");
        cluster.asked("ASKING, XREAD BLOCK 0 STREAMS s 7-1").send("+OK\r\n:1\r\n");
        assertThat(client.replies()).isEqualTo(":1 ");
    }

    @Test
    void aReaderWhosePlaceIsUnknownHearsThatItMayMissEntries() {
        client.say("XREAD BLOCK 0 STREAMS s $");
        Peer node = cluster.asked("XREVRANGE .*");
        node.send("-NOPERM no\r\n");
        cluster.pass(1_000);
        node.send(MOVED);
        assertThat(client.replies()).startsWith("-ERR not executed: ").contains("XREVRANGE");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET a", "EVAL x 1 a", "BLPOP a 0", "SSUBSCRIBE a"})
    void aRedirectDoesNotReachTheClientWhenPatienceEnds(String command) {
        client.say(command);
        cluster.refuseAll(MOVED, 2 * ScriptedCluster.PATIENCE_MS);
        assertThat(client.replies()).startsWith("-ERR not executed: ").doesNotContain("MOVED");
    }

    @Test
    void aTransactionIsSentAgainAsAWhole() {
        client.say("MULTI");
        client.say("INCR a");
        client.say("EXEC");
        cluster.asked("MULTI, INCR a, EXEC").send("+OK\r\n" + MOVED + "-EXECABORT discarded\r\n");
        cluster.asked("MULTI, INCR a, EXEC").send("+OK\r\n+QUEUED\r\n*1\r\n:1\r\n");
        assertThat(client.replies()).isEqualTo("+OK +QUEUED *1 :1 ");
    }

    @Test
    void aShardChannelFollowsItsSlot() {
        client.say("SSUBSCRIBE c");
        cluster.asked("SSUBSCRIBE c").send(MOVED);
        cluster.place(2);
        Peer second = cluster.asked("SSUBSCRIBE c").push("ssubscribe", "c", "1");
        assertThat(client.replies()).isEqualTo("*3 $10 ssubscribe $1 c :1 ");

        cluster.place(1);
        second.push("sunsubscribe", "c", "0");
        Peer first = cluster.asked("SSUBSCRIBE c").push("ssubscribe", "c", "1");
        first.push("smessage", "c", "news");

        assertThat(List.of(second.port(), first.port())).containsExactly(2, 1);
        assertThat(client.replies()).isEqualTo("*3 $8 smessage $1 c $4 news ");
    }

    @Test
    void eventsComeFromEveryPrimaryAndOtherMessagesOnce() {
        client.say("PSUBSCRIBE *");
        Peer first = cluster.asked("PSUBSCRIBE .").push("psubscribe", "*", "1");
        assertThat(client.replies()).isEqualTo("*3 $10 psubscribe $1 * :1 ");
        cluster.place(1, 2);
        Peer second = cluster.asked("PSUBSCRIBE .").push("psubscribe", "*", "1");

        for (Peer node : List.of(first, second)) {
            node.push("pmessage", "*", "news", "n");
            node.push("pmessage", "*", "__keyevent@0__:del", "k");
        }

        assertThat(client.replies().split(" ", -1))
                .filteredOn(word -> word.length() > 3 && !word.equals("pmessage"))
                .containsExactlyInAnyOrder("news", "__keyevent@0__:del", "__keyevent@0__:del");
    }

    @Test
    void channelsStayAtTheirNodeWhenTheClusterGrows() {
        client.say("SUBSCRIBE a");
        Peer node = cluster.asked("SUBSCRIBE a").push("subscribe", "a", "1");
        cluster.place(1, 2);
        client.say("UNSUBSCRIBE");
        assertThat(cluster.asked("UNSUBSCRIBE a")).isSameAs(node);
        node.push("unsubscribe", "a", "0");
        assertThat(client.replies()).isEqualTo("*3 $9 subscribe $1 a :1 *3 $11 unsubscribe $1 a :0 ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "s"})
    void aNewPrimaryCountsASubscriberWhoseMessagesStillComeFromTheOldOne(String prefix) {
        String subscribe = prefix + "subscribe";
        client.say(subscribe + " c");
        Peer old = cluster.asked("S?SUBSCRIBE c").push(subscribe, "c", "1");
        client.replies();

        failOver(1, 2);
        Peer promoted = cluster.asked("S?SUBSCRIBE c").push(subscribe, "c", "1");
        assertThat(promoted.port()).isEqualTo(2);
        promoted.push(prefix + "message", "c", "second");
        assertThat(client.replies()).isEmpty();
        old.push(prefix + "message", "c", "first").push(prefix + "message", "c", "second");
        assertThat(client.replies()).containsSubsequence("first", "second").containsOnlyOnce("second");

        failOver(2, 1);
        assertThat(cluster.allAsked("S?UNSUBSCRIBE c|TORC ASK handover"))
                .contains(promoted)
                .doesNotContain(old);
    }

    private void failOver(int from, int to) {
        cluster.place(ClusterPlacement.of(List.of(new ClusterPlacement.Range(
                0, Slots.COUNT - 1, NodeAddress.of("127.0.0.1", to), List.of(NodeAddress.of("127.0.0.1", from))))));
    }

    private void write() {
        failOver(2, 1);
        client.say("SET k v");
        cluster.asked("SET k v").send("+OK\r\n");
        assertThat(client.replies()).isEqualTo("+OK ");
    }

    private void handOver(int from, int to, String verdict) {
        failOver(from, to);
        cluster.asked("TORC ASK handover").send("$-1\r\n");
        assertThat(cluster.asked("TORC ASK handover").send("+1-99\r\n").port()).isEqualTo(from);
        assertThat(cluster.asked("TORC AWAIT 1-99 1").send(verdict + "\r\n").port())
                .isEqualTo(to);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "UNBLOCKED force unblock, instance state changed",
                "ERR WAIT cannot be used with replica instances."
            })
    void waitFollowsTheWritesToTheNewPrimary(String error) {
        write();
        client.say("WAIT 1 0");
        Peer old = cluster.asked("WAIT 1 0");
        cluster.pass(3 * ScriptedCluster.PATIENCE_MS);
        old.send("-" + error + "\r\n");
        handOver(1, 2, ":1");
        assertThat(cluster.asked("WAIT 1 0").send(":1\r\n").port()).isEqualTo(2);
        assertThat(client.replies()).isEqualTo(":1 ");
    }

    @Test
    void waitOutlastsOneShardsHandoverAfterAnotherShardHasAnswered() {
        int half = Slots.COUNT / 2;
        ClusterPlacement.Range other =
                new ClusterPlacement.Range(0, half - 1, NodeAddress.of("127.0.0.1", 3), List.of());
        NodeAddress old = NodeAddress.of("127.0.0.1", 1);
        NodeAddress promoted = NodeAddress.of("127.0.0.1", 2);
        cluster.place(ClusterPlacement.of(
                List.of(other, new ClusterPlacement.Range(half, Slots.COUNT - 1, old, List.of(promoted)))));
        client.say("SET a v");
        assertThat(cluster.asked("SET a v").send("+OK\r\n").port()).isEqualTo(1);
        client.say("SET b v");
        assertThat(cluster.asked("SET b v").send("+OK\r\n").port()).isEqualTo(3);
        assertThat(client.replies()).isEqualTo("+OK +OK ");

        cluster.place(ClusterPlacement.of(
                List.of(other, new ClusterPlacement.Range(half, Slots.COUNT - 1, promoted, List.of(old)))));
        Peer demoted = cluster.asked("TORC ASK handover");
        client.say("WAIT 1 0");
        assertThat(cluster.asked("WAIT 1 0").send(":2\r\n").port()).isEqualTo(3);
        assertThat(client.replies()).isEmpty();

        demoted.send("+1-99\r\n");
        cluster.asked("TORC AWAIT 1-99 1").send(":1\r\n");
        assertThat(cluster.asked("WAIT 1 0").send(":1\r\n").port()).isEqualTo(2);
        assertThat(client.replies()).isEqualTo(":1 ");
    }

    @Test
    void waitIsUncertainOnceIfAnyFailoverHasLostWrites() {
        write();
        handOver(1, 2, "-ERR the position was lost");
        assertThat(client.replies()).isEmpty();
        handOver(2, 1, ":1");
        client.say("WAIT 1 0");
        assertThat(client.replies()).startsWith("-UNCERTAIN ");
        client.say("WAIT 1 0");
        assertThat(cluster.asked("WAIT 1 0").port()).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-ERR unknown question\r\n", "$-1\r\n", ""})
    void waitIsUncertainIfTheOldPrimaryCannotTellWhereItStopped(String reply) {
        write();
        failOver(1, 2);
        client.say("WAIT 1 0");
        cluster.refuseAll(reply, 6_000);
        assertThat(client.replies()).startsWith("-UNCERTAIN ");
    }
}
