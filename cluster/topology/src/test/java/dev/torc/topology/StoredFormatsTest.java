package dev.torc.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.ShardControl.Upstream;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.topology.placement.SlotPlacement;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Data that earlier versions have stored in the coordination service or sent to managers can still be read. */
class StoredFormatsTest {
    /** The topology of the larger cluster is compressed. */
    @ParameterizedTest
    @ValueSource(ints = {3, 12})
    void aTopologyOfAnEarlierVersionIsReadAndKept(int shards) throws IOException {
        Topology topology = TopologyFormat.decode(file("topology-" + shards + "-shards"));
        assertThat(topology.shards()).hasSize(shards);
        assertThat(topology.nodes()).hasSize(2 * shards);

        int[] owners = IntStream.range(0, Topology.SLOTS).map(topology::owner).toArray();
        int[] weights = new int[shards];
        Arrays.fill(weights, 1);
        assertThat(SlotPlacement.place(topology.shards().stream().map(Shard::id).toList(), weights, owners))
                .isEqualTo(owners);
        assertThat(TopologyFormat.decode(TopologyFormat.encode(topology))).isEqualTo(topology);
    }

    private static byte[] file(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(StoredFormatsTest.class.getResourceAsStream(name))) {
            return in.readAllBytes();
        }
    }

    @Test
    void healthyNodesAnswerAsBefore() {
        Pulse pulse = new Pulse("a.1", 3, 2, 1_000, true, Upstream.HEARD, "shard-1", Progress.NONE, Health.GOOD);
        String text = "torc-pulse 2 a.1 3 2 1000 1 heard shard-1";
        assertThat(new String(pulse.encode(), StandardCharsets.US_ASCII)).isEqualTo(text);
        assertThat(Pulse.decode(text.getBytes(StandardCharsets.US_ASCII))).isEqualTo(pulse);
    }

    @Test
    void aNodeThatLoadsSaysHowFarItIs() {
        Pulse pulse = new Pulse("a.1", 0, 2, 1_000, true, Upstream.HEARD, "", Progress.NONE, new Health(34, false));
        String text = "torc-pulse 3 a.1 0 2 1000 1 heard - 34 0";
        assertThat(new String(pulse.encode(), StandardCharsets.US_ASCII)).isEqualTo(text);
        assertThat(Pulse.decode(text.getBytes(StandardCharsets.US_ASCII))).isEqualTo(pulse);
    }

    @Test
    void aPulseHasAnUnusualPriority() {
        Pulse pulse = new Pulse("a.1", 0, 2, 1_000, true, Upstream.HEARD, "", Progress.NONE, new Health(100, true, 0));
        String text = "torc-pulse 4 a.1 0 2 1000 1 heard - 100 1 0";
        assertThat(new String(pulse.encode(), StandardCharsets.US_ASCII)).isEqualTo(text);
        assertThat(Pulse.decode(text.getBytes(StandardCharsets.US_ASCII))).isEqualTo(pulse);
    }

    @Test
    void sizesAndPlacesAreReadAsWritten() {
        Size size = new Size(3, 1, 7, 500, Size.State.WANTED);
        assertThat(size.encode()).asString().isEqualTo("torc-size 1 3 1 7 500 wanted");
        assertThat(Size.decode(size.encode())).isEqualTo(size);
        Place place = new Place("ip-10-0-0-1.eu-west-1.compute.internal", 0);
        assertThat(place.encode()).asString().isEqualTo("torc-place 1 ip-10-0-0-1.eu-west-1.compute.internal 0");
        assertThat(Place.decode(place.encode())).isEqualTo(place);
        assertThat(Place.decode(Place.NONE.encode())).isEqualTo(Place.NONE);
    }

    @Test
    void nodesThatFailedAreReadAsWritten() {
        FailedNodes failed = new FailedNodes(Set.of("b", "a"));
        assertThat(new String(failed.encode(), StandardCharsets.US_ASCII)).isEqualTo("torc-failed 1\na\nb\n");
        assertThat(FailedNodes.decode(failed.encode())).isEqualTo(failed);
    }
}
