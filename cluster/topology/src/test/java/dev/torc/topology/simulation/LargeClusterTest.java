package dev.torc.topology.simulation;

import static dev.torc.topology.PatchingCoordination.MAX_PATCHES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import org.junit.jupiter.api.Test;

/**
 * {@code -Dtorc.shards=166} simulates 500 nodes with 10 TB, and 950 ends with 3,000 nodes. Both print a table of
 * docs/scale.md.
 */
class LargeClusterTest {
    private static final int SHARDS = Integer.getInteger("torc.shards", 20);
    private static final double BYTES_PER_SHARD = SHARDS == 20 ? 1e9 : 10e12 / 166;

    @Large
    @Test
    void manyPrimariesFailAtOnceAndManyShardsJoin() {
        LargeCluster cluster = new LargeCluster(SHARDS, SHARDS * BYTES_PER_SHARD);
        cluster.rest();
        for (int percent : new int[] {1, 10, 33}) {
            cluster.killPrimaries(percent);
        }
        int topologyBytes = cluster.topologyBytes();
        int ranges = cluster.ranges();
        cluster.join(Math.min(50, Math.ceilDiv(SHARDS * 50, 166)));
        System.out.printf(
                "%d shards, %d nodes; the topology has %,d bytes and %,d ranges of slots.%n",
                SHARDS, 3 * SHARDS, topologyBytes, ranges);
        assertThat(cluster.lines())
                .filteredOn(line -> line.event().contains("primaries fail"))
                .hasSize(3)
                .allSatisfy(line -> assertThat(line.seconds()).isLessThan(2));
        assertThat(cluster.patches()).isBetween(1L, 2L * MAX_PATCHES + 10);
    }
}
