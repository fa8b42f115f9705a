package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** With default settings, a failover undoes only fills, and a shard keeps a successor through a short stall. */
class SuccessorTest {
    private static final String SHARD = "shard-1";
    private static final long MILLI = 1_000_000;

    private interface Scenario {
        void play(World world, String primary, List<String> replicas);
    }

    private static void play(int replicas, Scenario scenario) {
        IntStream.rangeClosed(1, Integer.getInteger("torc.runs", 3)).forEach(seed -> {
            World world = new World(seed, 1, replicas, 0, null);
            world.awaitWhole();
            world.run(3 * SECOND + world.random.nextLong(SECOND));
            Shard shard = world.invariants.topology().shard(SHARD);
            scenario.play(world, shard.primary(), shard.replicas());
        });
    }

    private static void cut(World world, String primary, List<String> replicas) {
        for (String replica : replicas) {
            world.network.cut(primary, replica);
            world.network.cut(replica, primary);
        }
    }

    private static void awaitReview(World world) {
        world.await(
                "a review",
                45 * SECOND,
                () -> world.invariants.topology().shard(SHARD).state() == Shard.State.REVIEW);
    }

    /** Stops a replica until it has left the list and missed confirmed writes. It stays cut off from its primary. */
    private static void makeStale(World world, String primary, String replica) {
        cut(world, primary, List.of(replica));
        world.run(4 * SECOND);
        world.awaitConfirmedWrite(SECOND);
        assertThat(world.invariants.lease(SHARD).inSync()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aStallBeforeThePrimarysMachineDiesDoesNotDelayTheFailover(int count) {
        play(count, (world, primary, replicas) -> {
            cut(world, primary, replicas);
            world.run(1_500 * MILLI);
            world.running(primary).stop();

            world.awaitConfirmedWrite(4_800 * MILLI);
            assertThat(world.primary(SHARD).id).isIn(replicas);
            assertThat(world.invariants.lostConfirmedWrites()).isZero();
        });
    }

    @Test
    void aRequestedFailoverWithoutASuccessorDoesNotBlockTheDecision() {
        play(1, (world, primary, replicas) -> {
            makeStale(world, primary, replicas.getFirst());
            world.kill(primary);
            world.run(5 * SECOND);
            world.request(SHARD, new Request(Request.Kind.FAILOVER, ""));
            awaitReview(world);
            world.run(SECOND);

            world.request(SHARD, new Request(Request.Kind.CONTINUE, ""));
            world.awaitConfirmedWrite(10 * SECOND);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 200})
    void theReplicaWithTheLowestPriorityAboveZeroIsPromoted(int other) {
        for (int spared : List.of(0, 1)) {
            play(2, (world, primary, replicas) -> {
                world.running(replicas.get(spared)).replication.priority = other;
                world.kill(primary);

                world.awaitConfirmedWrite(5 * SECOND);
                assertThat(world.primary(SHARD).id).isEqualTo(replicas.get(1 - spared));
            });
        }
    }

    @Test
    void aReplicaOfPriorityZeroOnlyBringsItsWritesBackToThePrimary() {
        play(1, (world, primary, replicas) -> {
            world.running(replicas.getFirst()).replication.priority = 0;
            world.kill(primary);
            awaitReview(world);

            world.restart(primary);
            world.awaitConfirmedWrite(10 * SECOND);
            world.await(
                    "the return",
                    30 * SECOND,
                    () -> world.invariants.topology().shard(SHARD).primary().equals(primary));
            assertThat(world.invariants.lostConfirmedWrites()).isZero();
        });
    }

    @Test
    void onlyFillsAreAcknowledgedDuringAStall() {
        play(1, (world, primary, replicas) -> {
            cut(world, primary, replicas);
            world.run(100 * MILLI);
            int confirmed = world.invariants.confirmedWrites();
            world.run(SECOND);
            int all = world.invariants.acknowledgedWrites();
            world.run(1_500 * MILLI);

            assertThat(world.invariants.confirmedWrites()).isEqualTo(confirmed);
            assertThat(world.invariants.acknowledgedWrites()).isGreaterThan(all);
            world.awaitConfirmedWrite(1_500 * MILLI);
            assertThat(world.primary(SHARD).id).isEqualTo(primary);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void writesSoonContinueWithoutAKilledReplica(int count) {
        play(count, (world, _, replicas) -> {
            world.kill(replicas.getFirst());
            world.run(600 * MILLI);
            assertThat(world.invariants.lease(SHARD).inSync()).hasSize(count - 1);
            world.awaitConfirmedWrite(SECOND);
        });
    }

    @Test
    void aSilentReplicaIsRemovedWithinASecondIfAnotherKeepsUp() {
        play(2, (world, _, replicas) -> {
            world.running(replicas.getFirst()).stop();
            world.run(1_200 * MILLI);
            assertThat(world.invariants.lease(SHARD).inSync()).hasSize(1);
            world.awaitConfirmedWrite(SECOND);
        });
    }

    @Test
    void twoReplicasArePreferredToAPrimaryThatReachesNeither() {
        play(2, (world, primary, replicas) -> {
            cut(world, primary, replicas);
            world.run(SECOND);
            world.awaitConfirmedWrite(10 * SECOND);
            assertThat(world.primary(SHARD).id).isIn(replicas);
            assertThat(world.invariants.lease(SHARD).inSync()).hasSize(1);
        });
    }

    @Test
    void aPrimaryContinuesAloneWithoutAnActiveManager() {
        play(2, (world, _, replicas) -> {
            world.managers().forEach(SimulatedProcess::stop);
            replicas.forEach(replica -> world.running(replica).stop());
            world.run(SECOND);
            world.awaitConfirmedWrite(7 * SECOND);
        });
    }

    @Test
    void anUnlistedReplicaWaitsForTheOperatorHoweverLittleItLacks() {
        play(1, (world, primary, replicas) -> {
            world.running(replicas.getFirst()).stop();
            world.await(
                    "an empty list",
                    5 * SECOND,
                    () -> world.invariants.lease(SHARD).inSync().isEmpty());
            world.awaitConfirmedWrite(SECOND);
            cut(world, primary, replicas);
            world.kill(primary);
            world.running(replicas.getFirst()).resume();
            awaitReview(world);
            world.run(60 * SECOND);
            assertThat(world.running(replicas.getFirst()).replication.leads()).isFalse();

            world.request(SHARD, new Request(Request.Kind.CONTINUE, ""));
            world.awaitConfirmedWrite(3 * SECOND);
            assertThat(world.invariants.lostConfirmedWrites()).isPositive();
        });
    }

    @Test
    void aStaleReplicaDoesNotSucceedAPrimaryThatRestartsWithoutItsData() {
        play(1, (world, primary, replicas) -> {
            makeStale(world, primary, replicas.getFirst());
            world.remove(primary);
            world.start(primary, new Journal());
            awaitReview(world);
        });
    }

    @Test
    void aPrimaryThatRestartsWithItsJournalNeedsNoReplica() {
        play(1, (world, primary, replicas) -> {
            makeStale(world, primary, replicas.getFirst());
            world.kill(replicas.getFirst());
            world.kill(primary);
            world.restart(primary);
            world.awaitConfirmedWrite(4 * SECOND);
            assertThat(world.invariants.lostConfirmedWrites()).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aResigningPrimaryHandsOverWithoutAnActiveManager(int count) {
        play(count, (world, primary, replicas) -> {
            world.managers().forEach(SimulatedProcess::stop);
            SimulatedNode old = world.running(primary);
            old.local.resign();
            assertThat(old.local.isHandingOver()).isTrue();
            world.await("the end of the handover", SECOND, () -> !old.local.isHandingOver());

            world.awaitConfirmedWrite(SECOND);
            assertThat(world.primary(SHARD).id).isIn(replicas);
            assertThat(world.invariants.lostWrites()).isZero();
        });
    }

    @Test
    void theSimulatorNoticesAConfirmedWriteThatIsUndone() {
        assertThatThrownBy(() -> play(1, (world, primary, replicas) -> {
                    for (String node : List.of(primary, replicas.getFirst())) {
                        world.remove(node);
                        world.start(node, new Journal());
                    }
                    world.run(10 * SECOND);
                }))
                .hasMessageContaining("and not only fills");
    }
}
