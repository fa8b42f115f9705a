package dev.torc.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.links.Heartbeat;
import dev.torc.links.Heartbeat.Reads;
import dev.torc.links.MetadataVersion;
import dev.torc.replication.replica.ReplicaWatermarks.Watermark;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReplicaWatermarksTest {
    private static final long NOW_NS = 9_000;
    private static final long OWN_TOPOLOGY = 5;

    private final ReplicaWatermarks watermarks = new ReplicaWatermarks();

    private void hear(long position, @Nullable Reads reads) {
        watermarks.heartbeat(new Heartbeat(position, 0, 0, 0, reads), new MetadataVersion(OWN_TOPOLOGY, 3), NOW_NS);
    }

    @Test
    void aWatermarkCountsWhenItsPositionIsReached() {
        hear(100, new Reads(1_000, 7, 3, false));
        hear(200, new Reads(2_000, 8, 3, false));

        watermarks.applied(99);
        assertThat(watermarks.newest()).isNull();
        watermarks.applied(199);
        assertThat(watermarks.newest()).isEqualTo(new Watermark(100, 1_000, 7, 0));
        watermarks.applied(200);
        assertThat(watermarks.newest()).isEqualTo(new Watermark(200, 2_000, 8, 0));
    }

    @Test
    void onlyATimeThatThisReplicaCanHaveToldCounts() {
        hear(100, new Reads(Reads.NO_TIME, 7, 3, false));
        hear(100, new Reads(NOW_NS + 1, 7, 3, false));
        watermarks.applied(100);

        assertThat(watermarks.newest()).isNull();
    }

    @Test
    void aReplicaWithOlderUsersTakesNoWatermark() {
        hear(100, new Reads(1_000, 7, 4, false));
        watermarks.applied(100);

        assertThat(watermarks.newest()).isNull();
    }

    @Test
    void aNewLinkForgetsTheWatermarksThatWait() {
        hear(100, new Reads(1_000, 7, 3, false));
        watermarks.linkBegins();
        watermarks.applied(100);

        assertThat(watermarks.newest()).isNull();
    }

    @Test
    void aHeartbeatWithoutAWatermarkCountsFromItsArrival() {
        hear(100, null);
        watermarks.applied(100);

        assertThat(watermarks.newest()).isEqualTo(new Watermark(100, NOW_NS, OWN_TOPOLOGY, 0));
    }
}
