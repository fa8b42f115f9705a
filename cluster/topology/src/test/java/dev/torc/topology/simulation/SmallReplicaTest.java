package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SmallReplicaTest {
    private static final String SHARD = "shard-1";

    /** The lease keeps listing the only replica if writes wait for one. */
    @Test
    void aListedReplicaThatHasAbandonedAFullSyncIsNotPromoted() {
        World world = new World(1, 1, 1, 1, null);
        world.awaitWhole();
        world.run(3 * SECOND);
        String primary = world.primary(SHARD).id;
        SimulatedNode replica = world.running(
                world.invariants.topology().shard(SHARD).replicas().getFirst());
        replica.replication.abandonFullSync();
        world.run(3 * SECOND);
        assertThat(world.invariants.lease(SHARD).inSync()).containsExactly(replica.local.process());

        world.kill(primary);
        world.run(60 * SECOND);
        assertThat(replica.replication.leads()).isFalse();

        world.restart(primary);
        world.await("the node with the data leads", 10 * SECOND, world.running(primary).replication::leads);
        assertThat(world.invariants.lostWrites()).isZero();
    }
}
