package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Lease;
import dev.torc.topology.Paths;
import dev.torc.topology.Request;
import dev.torc.topology.Timing;
import java.util.function.BiConsumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows how a primary appoints its successor, and when it leaves that to a manager. */
class HandoverTest {
    private static final String SHARD = "shard-1";
    private static final int RUNS = Integer.getInteger("torc.runs", 10);

    private static void play(int acks, BiConsumer<World, SimulatedNode> scenario) {
        for (int seed = 1; seed <= RUNS; seed++) {
            World world = new World(seed, 1, 2, acks, null);
            world.awaitWhole();
            world.run(2 * SECOND + world.random.nextLong(SECOND));
            scenario.accept(world, world.primary(SHARD));
            assertThat(world.invariants.lostWrites()).isZero();
            assertThat(world.invariants.unansweredWrites()).isZero();
        }
    }

    private static SimulatedNode replica(World world) {
        return world.running(world.invariants.topology().shard(SHARD).replicas().getLast());
    }

    private static void beginHandover(World world, SimulatedNode from, SimulatedNode to) {
        world.request(SHARD, new Request(Request.Kind.FAILOVER, to.id));
        world.await("writes are held", SECOND, from.replication::holdsWrites);
    }

    private static void awaitRelease(World world) {
        world.await("a release", SECOND, () -> world.invariants.lease(SHARD).state() == Lease.State.RELEASED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void heldWritesWaitForNoManagerAndNoTick(int acks) {
        play(acks, (world, primary) -> {
            SimulatedNode next = replica(world);
            beginHandover(world, primary, next);
            world.managers().forEach(SimulatedProcess::kill);

            world.await("the successor acknowledges", Timing.TICK_NANOS * 3 / 4, next.replication::isOpen);
            assertThat(world.coordination.newest(Paths.request(SHARD))).isNull();
            assertThat(world.invariants.lease(SHARD).inSync()).hasSize(2).contains(primary.local.process());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theSuccessorReadsTopologyAndLeaseInOneRoundTrip(int acks) {
        play(acks, (world, primary) -> {
            SimulatedNode next = replica(world);
            beginHandover(world, primary, next);
            long heldNanos = world.events.now();

            world.await("the successor leads", SECOND, next.replication::leads);
            assertThat(next.coordination.lastReadNanos(Paths.lease(SHARD)))
                    .isGreaterThan(heldNanos)
                    .isEqualTo(next.coordination.lastReadNanos(Paths.TOPOLOGY));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryWhoseAppointmentFailsGivesItsLeaseBack(int acks) {
        play(acks, (world, primary) -> {
            SimulatedNode next = replica(world);
            primary.replication.stallReplies(true);
            world.await("a reply waits", SECOND, primary.replication::owesReplies);
            beginHandover(world, primary, next);
            world.withdrawRequest(SHARD);
            world.run(Timing.TICK_NANOS);
            primary.replication.stallReplies(false);

            awaitRelease(world);
            world.await("another primary", SECOND, () -> !primary.replication.leads());
            world.awaitWhole();
        });
    }

    /** Writes are held from the start, so the stopped replica lacks nothing. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aStoppedReplicaOfAnIdleShardIsNotAppointed(int acks) {
        play(acks, (world, primary) -> {
            SimulatedNode next = replica(world);
            primary.replication.holdWrites(true);
            world.run(Timing.TICK_NANOS);
            next.stop();
            world.request(SHARD, new Request(Request.Kind.FAILOVER, next.id));

            world.run(5 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(1);
            assertThat(primary.replication.isOpen()).isTrue();
        });
    }
}
