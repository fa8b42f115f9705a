package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;

import dev.torc.peers.Large;
import dev.torc.topology.Request;
import dev.torc.topology.Timing;
import dev.torc.topology.operator.Draining;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Ends each process that takes part in a move, a failover or a join, between each two of its steps. The operation must
 * complete anyway.
 */
@Large
class CrashPointTest {
    private static final String SHARD = "shard-1";

    @ParameterizedTest
    @EnumSource
    void operationsCompleteAfterACrash(CrashPoint point) {
        for (CrashPoint.Victim victim : CrashPoint.Victim.values()) {
            for (int acks = 0; acks <= 1; acks++) {
                for (long seed = 1; seed <= 3; seed++) {
                    crash(point, victim, acks, seed, point == CrashPoint.FAILOVER_RELEASED);
                    if (point == CrashPoint.FAILOVER_COMMITTED || point == CrashPoint.FAILOVER_LED) {
                        crash(point, victim, acks, seed, true);
                    }
                }
            }
        }
    }

    private static void crash(CrashPoint point, CrashPoint.Victim victim, int acks, long seed, boolean releases) {
        World world = new World(seed, 1, 1, acks, Timing.DEFAULT, null);
        world.awaitWhole();
        world.asksToRelease = releases;
        world.start("s1", new Journal());
        world.start("s2", new Journal());
        world.run(2 * SECOND);
        world.crashAt(point, victim, world.random.nextLong(15 * SECOND));
        if (point.name().startsWith("MOVE")) {
            world.addShard();
        } else if (point.name().startsWith("JOIN")) {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            world.operate("drain " + replica, topology -> Draining.drain(topology, replica));
        } else {
            world.request(SHARD, new Request(Request.Kind.FAILOVER, ""));
        }
        String what = victim + " ends at " + point + ", writes wait for " + acks + ", seed " + seed
                + (releases ? ", released" : "");
        world.await(what, 30 * SECOND, world::hasCrashed);
        world.run(16 * SECOND); // by then the ended process runs again
        world.useAllNodes();
        world.awaitWhole();
        world.run(SECOND);
        world.invariants.checkHealed();
    }
}
