package dev.torc.proxy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.memory.PageHeap;
import dev.torc.proxy.SimulatedNode.Copy;
import dev.torc.proxy.client.ClientLoop;
import dev.torc.proxy.client.ClientSettings;
import dev.torc.proxy.client.ProxyState;
import dev.torc.proxy.link.LinkSettings;
import dev.torc.proxy.link.LoopMemory;
import dev.torc.proxy.tenant.Tenants;
import dev.torc.proxy.topology.ClusterPlacement;
import dev.torc.proxy.topology.ClusterPlacement.Range;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.server.session.NetworkMemory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A proxy with the default times reads at the replica in its zone, while nodes have faults. Time is simulated. */
class ZoneSimulationTest {
    private static final long MS = 1_000_000;
    private static final long NODE_TIMEOUT_MS = 5_000;

    /** A read that meets no fault is faster than this. */
    private static final long FAST_MS = 100;

    private static final PageHeap PAGES = new PageHeap(1L << 30);

    enum Fault {
        REDIRECTS(node -> node.copy(Copy.REDIRECTS)),
        REFUSES(node -> node.copy(Copy.REFUSES)),
        DIES(SimulatedNode::kill),
        IS_CUT_OFF(SimulatedNode::cutOff);

        private final Consumer<SimulatedNode> begin;

        Fault(Consumer<SimulatedNode> begin) {
            this.begin = begin;
        }
    }

    private final Random random = new Random(Long.getLong("torc.seed", 1));
    private final List<String> written = new ArrayList<>();
    private final SimulatedNode primary = new SimulatedNode(random, 0, _ -> 0, written);
    private final SimulatedNode replica = new SimulatedNode(random, 1, _ -> 0, new ArrayList<>());
    private final SimulatedLoop loop =
            new SimulatedLoop(random, (address, socket) -> (address.getPort() == 1 ? primary : replica).accept(socket));
    private final ClientLoop proxy;
    private final SimulatedLoop.Socket client;
    private long tickNs;

    ZoneSimulationTest() {
        LinkSettings links = new LinkSettings(null, null, false, 1_000, NODE_TIMEOUT_MS);
        ProxyState state = new ProxyState(new ClientSettings(Tenants.open(), 100, 0, 10_000, -1, links), () -> {});
        NodeAddress near = NodeAddress.of("127.0.0.1", 2);
        state.placement(ClusterPlacement.of(
                List.of(new Range(0, 16_383, NodeAddress.of("127.0.0.1", 1), List.of(near), near))));
        proxy = new ClientLoop(loop, state, new LoopMemory(PAGES, new NetworkMemory.Budget(64L << 20)));
        client = loop.accept("client", socket -> proxy.open(socket, false));
    }

    @ParameterizedTest
    @EnumSource
    void readsAvoidAReplicaThatDoesNotServeAndReturnToIt(Fault fault) {
        for (int round = 0; round < 3; round++) {
            assertThatTheReplicaGetsAllReads();

            fault.begin.accept(replica);
            assertThat(read()).as("the read that finds the fault").isLessThan(NODE_TIMEOUT_MS + 500);
            int before = replica.reads();
            int seconds = 2 + random.nextInt(10);
            assertThat(readFor(seconds * 1_000L)).as("the slowest later read").isLessThan(FAST_MS);
            assertThat(replica.reads() - before).as("trials").isLessThanOrEqualTo(seconds);

            replica.start();
            assertThat(readFor(3_000)).as("the slowest read after the fault").isLessThan(FAST_MS);
        }
        assertThatTheReplicaGetsAllReads();
    }

    @Test
    void aReadThatWaitsForASilentPrimaryGoesToTheReplicaWhenThatIsBack() {
        replica.copy(Copy.REFUSES);
        read();
        replica.start();
        primary.cutOff();

        assertThat(read()).isLessThan(NODE_TIMEOUT_MS + 2_000);
    }

    @Test
    void aReplicaThatLeavesOneReadToItsPrimaryGetsTheNext() {
        replica.localReads("k");
        assertThat(read()).isLessThan(FAST_MS);
        replica.localReads("other");

        assertThatTheReplicaGetsAllReads();
    }

    @Test
    void aReadBehindAnUnansweredWriteFollowsItToThePrimary() {
        replica.localReads("other");
        assertThatTheReplicaGetsAllReads();
        int before = replica.reads();
        client.send("SET k v\r\nGET k\r\n".getBytes(ISO_8859_1));
        stepOnly(replica);
        stepOnly(primary);

        assertThat(new String(client.take(), ISO_8859_1)).endsWith("of k\r\n");
        assertThat(replica.reads()).isEqualTo(before);
    }

    @Test
    void aWriteWaitsForAnEarlierReadAtTheReplica() {
        readFor(500);
        replica.localReads("other");
        readFor(2_000);
        assertThatTheReplicaGetsAllReads();
        client.send("GET k\r\nSET k v\r\n".getBytes(ISO_8859_1));
        stepOnly(primary);
        assertThat(written).isEmpty();

        stepOnly(replica);
        stepOnly(primary);
        assertThat(written).containsExactly("v");
    }

    @Test
    void withoutLocalReadsAPipelineUsesBothNodesAtOnce() {
        assertThatTheReplicaGetsAllReads();
        for (long endNs = loop.turnStartNs() + 2_000 * MS; loop.turnStartNs() < endNs; ) {
            loop.step(); // the proxy must not forget the setting while it is idle
        }
        client.send("GET k\r\nSET k v\r\nGET k\r\n".getBytes(ISO_8859_1));
        stepOnly(primary);

        assertThat(written).containsExactly("v");
        assertThat(primary.reads()).isZero();
    }

    @Test
    void readsBehindARedirectedOneAreRepeatedAfterIt() {
        replica.localReads("flag");
        assertThatTheReplicaGetsAllReads();
        client.send("GET flag\r\nGET data\r\n".getBytes(ISO_8859_1));
        stepOnly(replica);
        int before = replica.reads();
        client.send("GET late\r\n".getBytes(ISO_8859_1));
        stepOnly(replica);
        assertThat(replica.reads()).isEqualTo(before);

        stepOnly(primary);
        stepOnly(replica);
        assertThat(primary.reads()).isEqualTo(2);
        assertThat(new String(client.take(), ISO_8859_1))
                .isEqualTo("$7\r\nof flag\r\n$7\r\nof data\r\n$7\r\nof late\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"HSCAN k 0", "PUBLISH news 1"})
    void aCommandForThePrimaryWaitsForAnEarlierReadAtTheReplica(String command) {
        replica.localReads("other");
        assertThatTheReplicaGetsAllReads();
        client.send(("GET k\r\n" + command + "\r\n").getBytes(ISO_8859_1));
        stepOnly(primary);
        assertThat(primary.reads()).isZero();

        stepOnly(replica);
        stepOnly(primary);
        assertThat(primary.reads()).isOne();
    }

    @Test
    void aReadFollowsACursorToThePrimary() {
        replica.localReads("other");
        assertThatTheReplicaGetsAllReads();
        client.send("HSCAN k 0\r\nGET k\r\n".getBytes(ISO_8859_1));
        stepOnly(primary);

        assertThat(primary.reads()).isEqualTo(2);
    }

    @Test
    void aReadDoesNotOvertakeOneAtAReplicaThatAnotherClientFoundFailing() {
        replica.localReads("other");
        assertThatTheReplicaGetsAllReads();
        client.send("GET k\r\n".getBytes(ISO_8859_1));
        stepOnly(primary);
        replica.refuseNewConnections();
        loop.accept("other", socket -> proxy.open(socket, false))
                .send("CLIENT NO-TOUCH ON\r\nGET k\r\n".getBytes(ISO_8859_1));
        while (primary.reads() == 0) {
            stepOnly(primary);
        }
        client.send("GET k\r\n".getBytes(ISO_8859_1));
        stepOnly(primary);
        assertThat(primary.reads()).isOne();

        stepOnly(replica);
        stepOnly(primary);
        assertThat(primary.reads()).isEqualTo(2);
    }

    @Test
    void aReadAtANearbyPrimaryDoesNotWaitForOtherClientsWrites() {
        primary.localReads("other");
        proxy.moveTo(ClusterPlacement.of(List.of(new Range(0, 16_383, NodeAddress.of("127.0.0.1", 1), List.of())))
                .withZone());
        readFor(500);
        primary.holdWriters();
        assertThat(read()).isLessThan(FAST_MS);

        int before = primary.reads();
        client.send("SET k v\r\nGET k\r\n".getBytes(ISO_8859_1));
        stepOnly(primary);
        assertThat(primary.reads()).as("a read behind its own client's write").isEqualTo(before);
    }

    private void stepOnly(SimulatedNode node) {
        for (int i = 0; i < 300; i++) {
            loop.step();
            node.step();
        }
    }

    private void assertThatTheReplicaGetsAllReads() {
        int before = primary.reads();
        readFor(500);
        assertThat(primary.reads()).as("reads at the primary").isEqualTo(before);
    }

    /** Reads again and again. Returns the longest time of a read in milliseconds. */
    private long readFor(long ms) {
        long longestMs = 0;
        for (long endNs = loop.turnStartNs() + ms * MS; loop.turnStartNs() < endNs; ) {
            longestMs = Math.max(longestMs, read());
        }
        return longestMs;
    }

    /** Reads a key, which must succeed. Returns the time in milliseconds. */
    private long read() {
        long startNs = loop.turnStartNs();
        client.send(TestClient.encoded("GET", "k"));
        String reply = "";
        while (!reply.endsWith("of k\r\n") && !(reply.startsWith("-") && reply.endsWith("\n"))) {
            loop.step();
            primary.step();
            replica.step();
            if (loop.turnStartNs() >= tickNs) {
                tickNs = loop.turnStartNs() + proxy.tick(loop.turnStartNs());
            }
            reply += new String(client.take(), ISO_8859_1);
        }
        assertThat(reply).isEqualTo("$4\r\nof k\r\n");
        return (loop.turnStartNs() - startNs) / MS;
    }
}
