package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.topology.Request;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows which nodes answer reads while the network is split. {@link Invariants} checks the age of each answer. */
@Large
class ReadsTest {
    private static final String SHARD = "shard-1";
    private static final int RUNS = Integer.getInteger("torc.runs", Effort.of(2, 10));

    private interface Scenario {
        void play(World world, SimulatedNode primary, List<SimulatedNode> replicas);
    }

    private static void play(int acks, int replicas, Scenario scenario) {
        for (int seed = 1; seed <= RUNS; seed++) {
            Plan plan = new Plan(1, replicas, Plan.NobodyLeft.CONTINUE, true);
            World world = new World(seed, plan, acks, Timing.DEFAULT, null, number -> "n" + number);
            world.awaitWhole();
            world.run(2 * SECOND + world.random.nextLong(SECOND));
            List<String> others = world.invariants.topology().shard(SHARD).replicas();
            scenario.play(
                    world,
                    world.primary(SHARD),
                    others.stream().map(world::running).toList());
        }
    }

    private static void cut(World world, SimulatedNode one, SimulatedNode other) {
        world.network.cut(one.id, other.id);
        world.network.cut(other.id, one.id);
    }

    private static void cutFromManagers(World world, SimulatedNode node) {
        node.coordination.cut();
        world.managers().forEach(manager -> world.network.cut(manager.name, node.id));
    }

    private static void assertHolds(World world, long forNanos, BooleanSupplier condition) {
        assertThat(world.events.runUntil(() -> !condition.getAsBoolean(), forNanos))
                .as("broken at %d ms", world.events.now() / 1_000_000)
                .isFalse();
    }

    private static void awaitSuccessor(World world, SimulatedNode last, long withinNanos) {
        world.await("a successor", withinNanos, () -> {
            SimulatedNode now = world.primary(SHARD);
            return now != last && now.replication.isOpen();
        });
    }

    /** Checks that the simulator can fail: a replica that is cut off goes on answering. */
    @Test
    void theSimulatorNoticesAnOldValue() {
        assertThatThrownBy(() -> play(0, 1, (world, primary, replicas) -> {
                    replicas.getFirst().decisions.stall();
                    replicas.getFirst().replication.serveReadsUntil(Long.MAX_VALUE, Long.MAX_VALUE);
                    cut(world, primary, replicas.getFirst());
                    world.run(10 * SECOND);
                }))
                .hasMessageContaining("answers for key");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void allNodesAnswerWhileTheManagersAreAway(int acks) {
        play(acks, 2, (world, primary, replicas) -> {
            world.coordination.loseMajority();
            assertHolds(
                    world,
                    60 * SECOND,
                    () -> primary.read(0) && replicas.stream().allMatch(node -> node.read(0)));
        });
    }

    @Test
    void aPrimaryWithoutReplicasAnswersWhileTheManagersAreAway() {
        play(0, 0, (world, primary, replicas) -> {
            world.coordination.loseMajority();
            assertHolds(world, 60 * SECOND, () -> primary.read(0));
        });
    }

    @Test
    void aReplicaThatIsCutFromItsPrimaryStopsAndComesBack() {
        play(0, 1, (world, primary, replicas) -> {
            SimulatedNode replica = replicas.getFirst();
            cut(world, primary, replica);
            assertHolds(world, SECOND, () -> replica.read(0));
            world.await("no answer", 2 * SECOND, () -> !replica.read(0));
            assertHolds(world, 20 * SECOND, () -> !replica.read(0));
            world.heal();
            world.await("an answer", 2 * SECOND, () -> replica.read(0));
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void theOtherReplicaAnswersThroughAFailover(int acks) {
        play(acks, 2, (world, primary, replicas) -> {
            world.request(SHARD, new Request(Request.Kind.FAILOVER, replicas.getFirst().id));
            assertHolds(world, 5 * SECOND, () -> replicas.getLast().read(0));
            assertThat(world.primary(SHARD)).isSameAs(replicas.getFirst());
        });
    }

    /** The successor has promised not to lead until just before its promotion. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryThatHasLostOnlyTheManagersStopsBeforeItsSuccessorBegins(int acks) {
        play(acks, 2, (world, primary, replicas) -> {
            cutFromManagers(world, primary);
            assertHolds(world, 3 * SECOND, () -> primary.read(0));
            awaitSuccessor(world, primary, 4 * SECOND);
            assertHolds(world, 5 * SECOND, () -> !primary.read(0));
        });
    }

    /** The near replica is listed and goes on promising. Managers promote the far one, which is not listed. */
    @Test
    void aPrimaryAndItsNearReplicaStopBeforeAnUnlistedReplicaLeads() {
        play(0, 2, (world, primary, replicas) -> {
            SimulatedNode near = replicas.getFirst();
            cut(world, primary, replicas.getLast());
            world.run(3 * SECOND);
            cutFromManagers(world, primary);
            cutFromManagers(world, near);
            assertHolds(world, 25 * SECOND, () -> primary.read(0) && near.read(0));
            awaitSuccessor(world, primary, 15 * SECOND);
            world.run(3 * SECOND);
            assertHolds(world, 10 * SECOND, () -> !primary.read(0) && !near.read(0));
        });
    }

    @Test
    void anOperatorsRequestWaitsUntilTheLastPrimaryHasStopped() {
        play(0, 1, (world, primary, replicas) -> {
            cut(world, primary, replicas.getFirst());
            world.run(3 * SECOND);
            cutFromManagers(world, primary);
            world.run(6 * SECOND);
            world.request(SHARD, new Request(Request.Kind.CONTINUE, ""));
            awaitSuccessor(world, primary, 35 * SECOND);
            assertThat(primary.read(0)).isFalse();
        });
    }

    /** The replica follows its primary all the time, and does not hear that slots have left their shard. */
    @Test
    void aReplicaWithAnOldTopologyStops() {
        play(0, 1, (world, primary, replicas) -> {
            world.start("s1", new Journal());
            world.start("s2", new Journal());
            world.run(2 * SECOND);
            replicas.getFirst().coordination.cut();
            world.addShard();
            world.await("a move", 20 * SECOND, () -> world.invariants.moves() > 0);
            world.run(10 * SECOND);
            assertThat(IntStream.range(0, Entry.KEYS)).noneMatch(replicas.getFirst()::read);
        });
    }
}
