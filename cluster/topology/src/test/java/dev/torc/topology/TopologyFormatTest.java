package dev.torc.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyFormatTest {
    /** The example in docs/format/topology.md. */
    private static final String EXAMPLE = """
            torc-topology 2 42
            node n1 1760000000000 10.0.0.1 6379 0 a node1.example.com
            node n2 1760000000001 10.0.0.2 6379 6380 - -
            node n3 1760000000002 fe80::1 6379 0 b -
            drained n1
            joining n2
            shard shard-1 1 7 n1 n2 served
            shard shard-2 2 3 n3 - review
            move 41.0 shard-1 shard-2 5000000 5000-5119 5200-5299
            rate 5000000
            goal 5000*0 11384*1
            slots 5461*0 10923*1
            """;

    private static Topology read(String text) {
        return TopologyFormat.decode(text.getBytes(StandardCharsets.US_ASCII));
    }

    @Test
    void theExampleIsReadAndWrittenUnchanged() {
        Topology topology = read(EXAMPLE);
        assertThat(topology.epoch()).isEqualTo(42);
        assertThat(topology.shard(5460).id()).isEqualTo("shard-1");
        assertThat(topology.shard(5461).state()).isEqualTo(Shard.State.REVIEW);
        assertThat(topology.slots("shard-2")).containsExactly(new Topology.SlotRange(5461, 16383));
        assertThat(topology.shardOf("n2")).extracting(Shard::primary).isEqualTo("n1");
        assertThat(topology.node("n3")).extracting(Node::process).isEqualTo("n3.1760000000002");
        assertThat(topology.moves()).singleElement().extracting(Move::size).isEqualTo(220);
        assertThat(topology.goal(5299)).isEqualTo(1);
        assertThat(topology.drained()).containsExactly("n1");
        assertThat(new String(TopologyFormat.encode(topology), StandardCharsets.US_ASCII))
                .isEqualTo(EXAMPLE);
    }

    @Test
    void drainedNodesAreStored() {
        Topology replaced = read(EXAMPLE).withReplaced(List.of("n2"));
        Topology found = TopologyFormat.decode(TopologyFormat.encode(replaced));
        assertThat(found).isEqualTo(replaced);
        assertThat(found.replaced()).containsExactly("n2");
    }

    @Test
    void theTopologyAfterAMoveIsStored() {
        Topology before = read(EXAMPLE);
        Topology after = before.moved(before.moves().getFirst());
        assertThat(after.shard(5299).id()).isEqualTo("shard-2");
        assertThat(after.shard(5199).id()).isEqualTo("shard-1");
        assertThat(after.moves()).isEmpty();
        assertThat(after.isBalanced()).isFalse();
        assertThat(TopologyFormat.decode(TopologyFormat.encode(after))).isEqualTo(after);
    }

    @Test
    void theFirstVersionIsRead() {
        assertThat(read(EXAMPLE.replace("torc-topology 2", "torc-topology 1")).epoch())
                .isEqualTo(42);
    }

    @Test
    void anUnformedClusterIsStored() {
        assertThat(TopologyFormat.decode(TopologyFormat.encode(Topology.EMPTY))).isEqualTo(Topology.EMPTY);
        assertThat(Topology.EMPTY.isFormed()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "torc-topology 2 | torc-topology 5 | topology: format version '5' (expected: 1 to 4)",
                "10.0.0.2 6379 | 10.0.0.2 99999 | topology, line 3: port '99999' (expected: 0 to 65535)",
                "n1 n2 served | n1 n9 served | topology: shard shard-1 has the unknown node n9",
                "n1 n2 served | n1 n3 served | topology: node n3 in two places",
                "shard-2 2 | shard-1 2 | topology: two shards of one name",
                "10923*1 | 10922*1 | topology: 16383 slots (expected: 16384)",
                "10923*1 | 10924*1 | topology, slots: length '10924' (expected: 1 to 10923)",
                "10923*1 | 10923*2 | topology: a slot of shard 2",
                "slots 5461*0 | slotz 5461*0 | topology, line 12: unknown kind",
                "5200-5299 | 5100-5299 | topology, move 41.0: first slot '5100' (expected: 5120 to 16383)",
                "5200-5299 | 5200-5461 | topology: move 41.0 of slot 5461",
                "5000*0 11384*1 | 5001*0 11383*1 | topology: move 41.0 of slot 5000",
                "shard-1 shard-2 5000000 | shard-1 shard-3 5000000 | topology: move 41.0 between unknown shards"
            })
    void whatIsWrongIsSaid(String part, String wrong, String error) {
        assertThatThrownBy(() -> read(EXAMPLE.replace(part, wrong)))
                .isInstanceOf(MalformedException.class)
                .hasMessage(error);
    }

    /** Older versions wrote neither the names of nodes nor the length of leases. */
    @Test
    void valuesOfOlderVersionsAreRead() {
        String old = EXAMPLE.replace("torc-topology 2", "torc-topology 1")
                .replace(" node1.example.com\n", "\n")
                .replace(" -\n", "\n")
                .replace("6380\n", "6380 -\n");
        assertThat(read(old).node("n1")).extracting(Node::hostname).isEqualTo("");
        assertThat(Lease.decode("torc-lease 1 7 held n1.5 0 99 n2.6".getBytes(StandardCharsets.US_ASCII))
                        .runsMillis())
                .isEqualTo(3_000);
    }

    @Test
    void leasesAndRequestsAreReadAsWritten() {
        Lease lease = new Lease(7, Lease.State.HELD_EMPTY, "n1.5", 1, 99, java.util.List.of("n2.6", "n3.7"), 5_000);
        assertThat(new String(lease.encode(), StandardCharsets.US_ASCII))
                .isEqualTo("torc-lease 2 7 held-empty n1.5 1 99 n2.6,n3.7 5000");
        assertThat(Lease.decode(lease.encode())).isEqualTo(lease);
        Request request = new Request(Request.Kind.FAILOVER, "");
        assertThat(Request.decode(request.encode())).isEqualTo(request);
    }

    /** Arbitrary bytes are refused, or read as a topology that is written as the same bytes. */
    @FuzzTest(maxDuration = "2m")
    void anyBytesAreReadOrRefused(byte[] input) {
        anyBytes(input);
        // A valid topology with one changed byte gets deeper into the decoder than random bytes do.
        byte[] changed = EXAMPLE.getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i + 1 < input.length; i += 2) {
            changed[(input[i] & 0xFF) % changed.length] = input[i + 1];
        }
        anyBytes(changed);
    }

    private static void anyBytes(byte[] input) {
        try {
            Topology topology = TopologyFormat.decode(input);
            assertThat(TopologyFormat.decode(TopologyFormat.encode(topology))).isEqualTo(topology);
        } catch (MalformedException e) {
            assertThat(e).hasMessageStartingWith("t");
        }
        try {
            Lease.decode(input);
        } catch (MalformedException e) {
            assertThat(e).hasMessageStartingWith("torc-lease");
        }
    }
}
