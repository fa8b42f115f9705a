package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.topology.Coordination;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Question;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what happens after a single fault, both if writes wait for a replica and if they do not. */
@Large
class FailoverTest {
    private static final String SHARD = "shard-1";
    private static final int RUNS = Integer.getInteger("torc.runs", Effort.of(2, 10));

    private interface Scenario {
        void play(World world, String primary);
    }

    private static void play(int acks, int replicas, Scenario scenario) {
        play(acks, replicas, Timing.DEFAULT, scenario);
    }

    private static void play(int acks, int replicas, Timing timing, Scenario scenario) {
        for (int seed = 1; seed <= RUNS; seed++) {
            World world = new World(seed, 1, replicas, acks, timing, null);
            world.awaitWhole();
            world.run(world.random.nextLong(3 * SECOND));
            scenario.play(world, world.primary(SHARD).id);
        }
    }

    private static void awaitWrite(World world, long within) {
        int before = world.invariants.acknowledgedWrites();
        world.await("a write", within, () -> world.invariants.acknowledgedWrites() > before);
    }

    /**
     * Checks that the simulator can fail: a manager with a fast clock promotes a replica while the old lease is still
     * valid.
     */
    @Test
    void theSimulatorNoticesTwoPrimaries() {
        assertThatThrownBy(() -> play(0, 1, (world, primary) -> {
                    world.managers().forEach(manager -> manager.hurry(4));
                    world.running(primary).coordination.cut();
                    world.run(5 * SECOND);
                }))
                .hasMessageContaining("may both acknowledge writes of shard-1");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aKilledPrimaryIsReplacedWithinTwoSeconds(int acks) {
        play(acks, 2, (world, primary) -> {
            world.kill(primary);
            awaitWrite(world, 2 * SECOND);
            assertThat(world.primary(SHARD).id).isNotEqualTo(primary);
        });
    }

    @Test
    void writesGoOnWithoutAReplicaOnceTheyNeedNoneAnyMore() {
        play(1, 1, (world, primary) -> {
            world.kill(world.invariants.topology().shard(SHARD).replicas().getFirst());
            world.run(5 * SECOND);
            world.running(primary).local.changeAcks(0);
            awaitWrite(world, SECOND);
        });
    }

    @Test
    void aReplicaThatWritesHaveBegunToWaitForStaysASuccessor() {
        play(0, 1, (world, primary) -> {
            SimulatedNode replica = world.running(
                    world.invariants.topology().shard(SHARD).replicas().getFirst());
            world.running(primary).local.changeAcks(1);
            world.run(SECOND);
            replica.stop();
            world.run(5 * SECOND);
            world.kill(primary);
            replica.resume();
            world.await("another primary", 10 * SECOND, replica.replication::leads);
            assertThat(world.invariants.lostWrites()).isZero();
        });
    }

    /** The answer to its first renewal has waited for it, but that lease is long over. */
    @Test
    void aSuccessorThatSleptThroughItsLeaseDoesNotLead() {
        play(0, 2, (world, primary) -> {
            List<SimulatedNode> replicas = world.invariants.topology().shard(SHARD).replicas().stream()
                    .map(world::running)
                    .toList();
            Predicate<SimulatedNode> renews =
                    node -> node.local.answer(new Question.Pulse(0)).leads() > 0;
            world.kill(primary);
            world.await("a successor", 3 * SECOND, () -> replicas.stream().anyMatch(renews));
            SimulatedNode sleeper = replicas.stream().filter(renews).findFirst().orElseThrow();
            sleeper.stop();
            world.run(8 * SECOND);
            sleeper.sleptFor(8 * SECOND);
            sleeper.resume();
            awaitWrite(world, SECOND);
            world.run(3 * SECOND);
            assertThat(world.primary(SHARD)).isNotSameAs(sleeper);
        });
    }

    /** The replica has all data, but the lease does not list it yet. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aReplicaThatHasJustComeBackReplacesAKilledPrimary(int acks) {
        play(acks, 1, (world, primary) -> {
            String replica = world.nodeIds().stream()
                    .filter(id -> !id.equals(primary))
                    .findFirst()
                    .orElseThrow();
            world.kill(replica);
            world.run(3 * SECOND);
            world.restart(replica);
            world.await(
                    "the replica has everything",
                    10 * SECOND,
                    () -> world.running(replica).replication.hasFollowed());
            world.run(600_000_000 + world.random.nextLong(200_000_000));
            world.kill(primary);
            world.await(
                    "another primary",
                    3 * SECOND,
                    () -> world.running(replica).replication.leads());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aStoppedPrimaryIsReplacedWithinSixSeconds(int acks) {
        play(acks, 2, (world, primary) -> {
            world.running(primary).stop();
            awaitWrite(world, 6 * SECOND);
            assertThat(world.primary(SHARD).id).isNotEqualTo(primary);
            world.running(primary).resume();
            world.awaitWhole();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryThatStopsForTwoAndAHalfSecondsStaysPrimary(int acks) {
        play(acks, 2, (world, primary) -> {
            int before = world.invariants.promotions();
            world.running(primary).stop();
            world.run(5 * SECOND / 2);
            world.running(primary).resume();
            world.run(5 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(before);
        });
    }

    /**
     * A server of the coordination service that has lost the others answers reads for a while. Such reads must not
     * extend a lease.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryThatCanOnlyReadStopsBeforeAnotherLeads(int acks) {
        play(acks, 1, (world, primary) -> {
            SimulatedNode node = world.running(primary);
            node.coordination.strand();
            world.await("no acknowledgement", 4 * SECOND, () -> !node.replication.isOpen());
            world.await(
                    "another primary",
                    3 * SECOND,
                    () -> !world.primary(SHARD).id.equals(primary));
            node.coordination.heal();
            world.awaitWhole();
        });
    }

    /** The primary never hears that its shorter lease was committed, but managers wait only for the shorter one. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryKeepsToAShorterLeaseFromTheMomentItAsksForIt(int acks) {
        play(acks, 2, Timing.of(6_000), (world, primary) -> {
            world.changeNodeTimeout(1_000);
            world.await(
                    "a shorter lease",
                    10 * SECOND,
                    () -> world.invariants.lease(SHARD).runsMillis() == 1_000);
            world.running(primary).coordination.cut();
            world.await(
                    "another primary",
                    5 * SECOND,
                    () -> !world.primary(SHARD).id.equals(primary));
            awaitWrite(world, Timing.PROMISE_KEPT_NANOS + 2 * SECOND); // the last primary has asked for a promise
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aReplicaCanBePromotedRightAfterTheNodeTimeoutWasLowered(int acks) {
        play(acks, 1, Timing.of(10_000), (world, primary) -> {
            SimulatedNode replica = world.running(
                    world.invariants.topology().shard(SHARD).replicas().getFirst());
            world.changeNodeTimeout(1_000);
            world.await(
                    "the replica has the new timeout",
                    10 * SECOND,
                    () -> replica.local.timing().equals(Timing.of(1_000)));
            world.run(2 * SECOND);
            world.request(SHARD, new Request(Request.Kind.FAILOVER, replica.id));
            world.await("the replica leads", 10 * SECOND, replica.replication::leads);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCopyOfARunningNodeStaysOut(int acks) {
        play(acks, 1, (world, primary) -> {
            int before = world.invariants.promotions();
            for (String node : world.nodeIds()) {
                SimulatedNode copy = world.startCopy(node);
                world.await("the copy knows that it is one", 10 * SECOND, () -> copy.local.problem() != null);
                assertThat(copy.replication.leads()).isFalse();
            }
            world.run(10 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(before);
            assertThat(world.isWhole()).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeMayRestartAtAnotherAddress(int acks) {
        play(acks, 1, (world, primary) -> {
            for (String node : world.nodeIds()) {
                world.kill(node);
                world.move(node);
                world.awaitWhole();
            }
            world.run(SECOND);
            world.invariants.checkHealed();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPlannedFailoverLosesNothingAndLeavesNoWriteUnanswered(int acks) {
        play(acks, 2, (world, primary) -> {
            world.request(SHARD, new Request(Request.Kind.FAILOVER, ""));
            world.await("another primary", 2 * SECOND, () -> {
                Shard shard = world.invariants.topology().shard(SHARD);
                return shard != null && !shard.primary().equals(primary);
            });
            awaitWrite(world, SECOND);
            assertThat(world.invariants.lostWrites()).isZero();
            assertThat(world.invariants.unansweredWrites()).isZero();
            world.run(3 * SECOND);
            assertThat(world.invariants.promotions()).as("the request is over").isEqualTo(2);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPlannedFailoverWaitsForRepliesThatAreLate(int acks) {
        play(acks, 2, (world, primary) -> {
            Replication old = world.running(primary).replication;
            old.stallReplies(true);
            world.await("a reply waits", SECOND, old::owesReplies);
            world.request(SHARD, new Request(Request.Kind.FAILOVER, ""));
            world.run(3 * SECOND / 2);
            old.stallReplies(false);

            world.await("another primary", 2 * SECOND, () -> !old.leads());
            awaitWrite(world, 2 * SECOND);
            assertThat(world.invariants.unansweredWrites()).isZero();
        });
    }

    /** A server holds writes for five seconds at most, however long the node timeout is. */
    @Test
    void aSuccessorThatCatchesUpAfterTheHoldOfWritesWaitsForTheNextHold() {
        play(0, 1, Timing.of(60_000), (world, primary) -> {
            Replication old = world.running(primary).replication;
            SimulatedNode successor = world.running(world.nodeIds().stream()
                    .filter(id -> !id.equals(primary))
                    .findFirst()
                    .orElseThrow());
            successor.stop();
            awaitWrite(world, SECOND);
            world.request(SHARD, new Request(Request.Kind.FAILOVER, ""));
            world.run(6 * SECOND);
            successor.resume();

            world.run(5 * SECOND);
            assertThat(old.leads()).isTrue();
            world.await("another primary", 20 * SECOND, () -> !old.leads());
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryWhoseRepliesNeverLeaveStillHandsOver(int acks) {
        play(acks, 2, (world, primary) -> {
            Replication old = world.running(primary).replication;
            old.stallReplies(true);
            world.await("a reply waits", SECOND, old::owesReplies);
            world.request(SHARD, new Request(Request.Kind.FAILOVER, ""));

            world.await("another primary", 4 * SECOND, () -> !old.leads());
            awaitWrite(world, 2 * SECOND);
            assertThat(world.invariants.lostWrites()).isZero();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void withoutAMajorityNobodyIsPromotedAndWritesComeBackWithIt(int acks) {
        play(acks, 1, (world, primary) -> {
            int before = world.invariants.promotions();
            world.coordination.loseMajority();
            world.run(4 * SECOND);
            int acknowledged = world.invariants.acknowledgedWrites();
            world.run(60 * SECOND);
            assertThat(world.invariants.acknowledgedWrites()).isEqualTo(acknowledged);
            world.coordination.restoreMajority();
            awaitWrite(world, SECOND);
            world.run(10 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(before);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWholeRestartBringsEverythingBack(int acks) {
        play(acks, 1, (world, primary) -> {
            world.nodeIds().forEach(world::kill);
            world.managers().forEach(SimulatedProcess::kill);
            world.run(20 * SECOND);
            world.heal();
            world.awaitWhole();
            world.invariants.checkHealed();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void withoutAnInSyncReplicaAnOperatorHasToDecide(int acks) {
        play(acks, 1, (world, primary) -> {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            world.kill(replica);
            world.run(5 * SECOND);
            world.kill(primary);
            world.restart(replica);
            world.await("a review", 40 * SECOND, () -> {
                Shard shard = world.invariants.topology().shard(SHARD);
                return shard != null && shard.state() == Shard.State.REVIEW;
            });
            if (acks == 0) {
                world.request(SHARD, new Request(Request.Kind.CONTINUE, ""));
                awaitWrite(world, 3 * SECOND);
                assertThat(world.primary(SHARD).id).isEqualTo(replica);
            } else {
                world.restart(primary);
                awaitWrite(world, 3 * SECOND);
                assertThat(world.invariants.lostWrites()).isZero();
            }
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aSpareTakesThePlaceOfALostReplica(int acks) {
        play(acks, 1, (world, primary) -> {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            world.start("spare", new Journal());
            world.run(2 * SECOND);
            assertThat(world.invariants.topology().shardOf("spare")).isNull();
            world.kill(replica);
            world.await(
                    "the spare", 130 * SECOND, () -> world.invariants.topology().shardOf("spare") != null);
            world.awaitWhole();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryWithAFullDiskHandsOver(int acks) {
        play(acks, 2, (world, primary) -> {
            world.running(primary).replication.fillDisk(true);
            world.await(
                    "another primary",
                    3 * SECOND,
                    () -> !world.primary(SHARD).id.equals(primary));
            awaitWrite(world, SECOND);
            assertThat(world.invariants.lostWrites()).isZero();
            int before = world.invariants.promotions();
            world.nodeIds().forEach(node -> world.running(node).replication.fillDisk(true));
            world.run(30 * SECOND);
            assertThat(world.invariants.promotions())
                    .as("nobody else could write")
                    .isEqualTo(before);
        });
    }

    /** Such a primary could never acknowledge a write again. */
    @Test
    void aPrimaryThatDoesNotReachItsReplicasIsReplaced() {
        play(1, 2, (world, primary) -> {
            for (String replica : world.invariants.topology().shard(SHARD).replicas()) {
                world.network.cut(primary, replica);
                world.network.cut(replica, primary);
            }
            world.run(SECOND);
            awaitWrite(world, 12 * SECOND);
            assertThat(world.primary(SHARD).id).isNotEqualTo(primary);
            assertThat(world.invariants.lostWrites()).isZero();
            world.heal();
            world.awaitWhole();
        });
    }

    @Test
    void aPrimaryStaysIfTooFewReplicasWouldRemain() {
        play(1, 1, (world, primary) -> {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            int before = world.invariants.promotions();
            world.network.cut(primary, replica);
            world.network.cut(replica, primary);
            world.run(60 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(before);
        });
    }

    @Test
    void clientsHearWhichNodesDoNotAnswer() {
        play(0, 1, (world, primary) -> {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            world.kill(replica);
            world.await("it is named", 5 * SECOND, () -> failed(world).equals(Set.of(replica)));
            world.killActiveManager(SECOND);
            world.run(20 * SECOND);
            assertThat(failed(world)).containsExactly(replica);
            world.restart(replica);
            world.await("all answer", 5 * SECOND, () -> failed(world).isEmpty());
        });
    }

    private static Set<String> failed(World world) {
        Coordination.Versioned found = world.coordination.newest(Paths.FAILED);
        return found == null ? Set.of() : FailedNodes.decode(found.value()).ids();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aDrainedShardKeepsItsReplicaUntilTheEnd(int acks) {
        play(acks, 1, (world, primary) -> {
            world.start("s1", new Journal());
            world.start("s2", new Journal());
            world.run(2 * SECOND);
            world.addShard();
            world.await(
                    "a shard more", SECOND, () -> !world.invariants.topology().isBalanced());
            world.awaitWhole();
            world.operate("remove " + SHARD, topology -> Resizing.remove(topology, SHARD, 0));
            world.run(SECOND / 2);
            assertThat(world.invariants.topology().slots(SHARD)).isNotEmpty();
            assertThat(world.invariants.lease(SHARD).inSync()).hasSize(1);
            world.kill(primary);
            world.await(
                    "another primary",
                    2 * SECOND,
                    () -> !world.invariants.topology().shard(SHARD).primary().equals(primary));
            world.awaitWhole();
            assertThat(world.invariants.topology().shard(SHARD)).isNull();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void twoReplicasMayBeDrainedAtOnce(int acks) {
        play(acks, 3, (world, primary) -> {
            List<String> replicas = world.invariants.topology().shard(SHARD).replicas();
            List<String> leaving = replicas.subList(0, 2);
            world.operate("drain " + leaving, topology -> topology.withDrained(leaving));
            world.await(
                    "they leave",
                    20 * SECOND,
                    () -> world.invariants.topology().shard(SHARD).replicas().equals(replicas.subList(2, 3)));
        });
    }

    /**
     * If another node has already replaced the drained one, the shard has too many replicas, and another shard may have
     * too few.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aDrainedNodeThatMayBeUsedAgainLeavesNoReplicaTooMany(int acks) {
        play(acks, 1, (world, primary) -> {
            world.start("spare", new Journal());
            world.run(2 * SECOND);
            world.operate("drain " + primary, topology -> Draining.drain(topology, primary));
            world.await(
                    "the spare joins",
                    20 * SECOND,
                    () -> world.invariants.topology().shardOf("spare") != null);
            world.useAllNodes();
            world.await("one replica", 60 * SECOND, () -> {
                Topology topology = world.invariants.topology();
                return topology.shard(SHARD).replicas().size() == 1
                        && topology.replaced().isEmpty()
                        && topology.drained().isEmpty();
            });
            world.awaitWhole();
        });
    }

    /** No other node has replaced the drained one yet, so it stays in its shard. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aDrainedNodeThatMayBeUsedAgainStaysWhereItIsNeeded(int acks) {
        play(acks, 1, (world, primary) -> {
            world.operate("drain " + primary, topology -> Draining.drain(topology, primary));
            world.await(
                    "it is drained",
                    SECOND,
                    () -> !world.invariants.topology().drained().isEmpty());
            world.useAllNodes();
            world.run(20 * SECOND);
            assertThat(world.invariants.topology().shard(SHARD).members()).hasSize(2);
            assertThat(world.invariants.topology().replaced()).isEmpty();
        });
    }

    /** Without this, a target that has confirmed a move would keep the slots frozen forever. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aMoveEndsWhenItsSourceShardIsLost(int acks) {
        play(acks, 1, (world, primary) -> {
            world.start("s1", new Journal());
            world.start("s2", new Journal());
            world.run(2 * SECOND);
            world.addShard();
            world.await(
                    "a move",
                    5 * SECOND,
                    () -> !world.invariants.topology().moves().isEmpty());
            world.run(world.random.nextLong(SECOND / 2));
            List<String> lost = world.invariants.topology().shard(SHARD).members();
            lost.forEach(world::kill);
            world.await(
                    "no move",
                    40 * SECOND,
                    () -> world.invariants.topology().moves().isEmpty());
            assertThat(world.invariants.topology().isBalanced()).isFalse();
            lost.forEach(world::restart);
            world.awaitWhole();
            assertThat(world.invariants.topology().isBalanced()).isTrue();
            world.run(SECOND);
            world.invariants.checkHealed();
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNewShardWithTheNameOfARemovedOneIsWatched(int acks) {
        play(acks, 1, (world, primary) -> {
            for (int i = 1; i <= 4; i++) {
                world.start("s" + i, new Journal());
            }
            world.run(2 * SECOND);
            String added = "shard-2";
            BooleanSupplier isThere = () -> world.invariants.topology().shard(added) != null;
            world.insist("add", world::addShard, isThere);
            world.run(SECOND);
            world.insist("remove", topology -> Resizing.remove(topology, added, 0), () -> !isThere.getAsBoolean());
            world.insist("add again", world::addShard, isThere); // before the manager has looked again
            world.run(2 * SECOND);
            String lost = world.invariants.topology().shard(added).primary();
            world.kill(lost);
            world.run(SECOND);
            world.restart(lost);
            world.awaitWhole();
            world.run(SECOND);
            world.invariants.checkHealed();
        });
    }

    /**
     * All nodes that the lease lists have come back without their data. A new replica that is not listed yet has
     * everything, but only an operator may promote it.
     */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anEmptyNodeIsNotPreferredToANewReplicaThatHasTheData(int acks) {
        play(acks, 1, (world, primary) -> {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            world.start("spare", new Journal());
            world.run(2 * SECOND);
            world.operate("drain " + replica, topology -> Draining.drain(topology, replica));
            world.await("the spare", SECOND, () -> world.invariants.topology().shardOf("spare") != null);
            world.running(primary).decisions.stall();
            world.run(SECOND);
            assertThat(world.invariants.lease(SHARD).inSync())
                    .noneMatch(process -> Node.idOf(process).equals("spare"));
            world.await(
                    "the spare has the last write",
                    SECOND,
                    () -> world.invariants.isComplete(
                            SHARD, world.running("spare").replication.journal()));
            for (String node : List.of(replica, primary)) {
                world.kill(node);
                assertThat(world.loseDisk(node)).isTrue();
            }
            world.restart(primary);
            world.restart(replica);
            world.await(
                    "a review",
                    40 * SECOND,
                    () -> world.invariants.topology().shard(SHARD).state() == Shard.State.REVIEW);
            world.continueWaitingShards();
            awaitWrite(world, 3 * SECOND);
            assertThat(world.primary(SHARD).id).isEqualTo("spare");
            assertThat(world.invariants.lostWrites()).isZero();
        });
    }

    /** Otherwise the shard would silently be left without a replica. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aReplacedNodeStaysWhileTheOnlyOtherReplicaIsLost(int acks) {
        play(acks, 1, (world, primary) -> {
            String replica = world.invariants.topology().shard(SHARD).replicas().getFirst();
            world.start("spare", new Journal());
            world.run(2 * SECOND);
            world.kill(replica);
            world.operate("replace " + primary, topology -> Draining.replace(topology, primary, "spare"));
            world.await(
                    "the spare leads",
                    30 * SECOND,
                    () -> world.invariants.topology().shard(SHARD).primary().equals("spare"));
            world.run(130 * SECOND);
            assertThat(world.invariants.topology().shard(SHARD).replicas()).contains(primary, replica);
            world.restart(replica);
            world.await(
                    "the replaced node has left",
                    30 * SECOND,
                    () -> world.invariants.topology().shardOf(primary) == null);
            assertThat(world.invariants.topology().shard(SHARD).replicas()).containsExactly(replica);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aLongScriptCausesNoFailover(int acks) {
        play(acks, 2, (world, primary) -> {
            int before = world.invariants.promotions();
            for (int seconds : List.of(4, 6, 25)) {
                world.running(primary).replication.beginScript();
                world.run(seconds * SECOND);
                world.running(primary).replication.endScript();
                awaitWrite(world, 2 * SECOND);
                world.run(6 * SECOND);
            }
            assertThat(world.invariants.promotions()).isEqualTo(before);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aPrimaryWithAnEndlessScriptIsReplacedWithinFortySeconds(int acks) {
        play(acks, 2, (world, primary) -> {
            world.running(primary).replication.beginScript();
            world.run(SECOND);
            awaitWrite(world, 39 * SECOND);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anEndlessScriptThatHasNotWrittenIsStoppedWithoutAFailover(int acks) {
        play(acks, 2, (world, primary) -> {
            int before = world.invariants.promotions();
            world.running(primary).replication.beginReadOnlyScript();
            world.run(SECOND);
            awaitWrite(world, 31 * SECOND);
            world.run(15 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(before);
        });
    }

    @Test
    void anEarlierScriptDoesNotExcuseAStuckPrimary() {
        play(1, 2, (world, primary) -> {
            world.running(primary).replication.beginScript();
            world.run(6 * SECOND);
            world.running(primary).replication.endScript();
            world.run(3 * SECOND);
            world.running(primary).service.stall();
            world.run(SECOND);
            awaitWrite(world, 8 * SECOND);
        });
    }

    @Test
    void aPrimaryWhoseLoopHangsBeforeSendingAWriteKeepsItsSuccessors() {
        play(0, 2, (world, primary) -> {
            SimulatedNode node = world.running(primary);
            node.service.stall();
            node.replication.append(new Entry.Put(Map.of()));
            world.run(2 * SECOND);

            assertThat(world.invariants.lease("shard-1").inSync()).hasSize(2);
            awaitWrite(world, 8 * SECOND);
        });
    }
}
