package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Paths;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.operator.Resizing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestWatcher;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The managers restart with empty or outdated directories. The invariants check every read and write meanwhile. */
class LostManagersTest {
    private static final int SEEDS = Integer.getInteger("torc.seeds", Effort.of(18, 150));

    enum Loss {
        EMPTY,
        COPY,
        /** A copy that the managers cannot recognize as one. */
        DISK_IMAGE
    }

    private final List<String> trace = new ArrayList<>();
    private World world;
    private Map<String, Versioned> copy;

    @RegisterExtension
    final TestWatcher tracePrinter = new TestWatcher() {
        @Override
        public void testFailed(ExtensionContext context, Throwable cause) {
            trace.forEach(System.out::println);
        }
    };

    private void form(long seed, int shards, int replicas) {
        trace.clear();
        world = new World(seed, shards, replicas, Math.min(1, replicas), trace);
        world.startManager("m3");
        world.awaitWhole();
        for (int i = 1; i <= 1 + replicas; i++) {
            world.start("s" + i, new Journal());
        }
        world.run(3 * SECOND);
        copy = world.coordination.backUp();
    }

    private Topology topology() {
        return world.invariants.topology();
    }

    private void lose(Loss loss) {
        world.restoreManagers(loss == Loss.EMPTY ? Map.of() : copy, loss == Loss.COPY);
    }

    private void stopAllNodes() {
        world.nodeIds().forEach(world::kill);
    }

    private void assertRecovers() {
        world.heal();
        world.run(10 * SECOND);
        world.awaitWhole();
        world.run(SECOND);
        world.invariants.checkHealed();
        assertThat(world.invariants.lostWrites()).isZero();
        assertThat(world.lineage().waiting()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"EMPTY, true", "EMPTY, false", "COPY, true", "COPY, false", "DISK_IMAGE, true", "DISK_IMAGE, false"})
    void newShardsAndTheirSlotsSurvive(Loss loss, boolean nodesStop) {
        form(1, 2, 1);
        world.insist("add a shard", world::addShard, () -> topology().shards().size() == 3);
        world.awaitWhole();
        world.run(SECOND);
        int[] owners = topology().owners();
        if (nodesStop) {
            stopAllNodes();
        }

        lose(loss);

        assertRecovers();
        assertThat(topology().owners()).isEqualTo(owners);
    }

    @ParameterizedTest
    @EnumSource
    void aReplacedNodeThatStartsFirstDoesNotLead(Loss loss) {
        form(2, 1, 0);
        world.insist(
                "replace n1",
                now -> Draining.replace(now, "n1", "s1"),
                () -> topology().shardOf("n1") == null);
        world.run(2 * SECOND);
        stopAllNodes();
        lose(loss);

        world.restart("n1");
        world.run(60 * SECOND);

        assertThat(world.running("n1").replication.leads()).isFalse();
        assertThat(world.lineage().waiting()).containsExactly(Map.entry("shard-1", Evidence.INCOMPLETE));
        world.restart("s1");
        world.awaitWhole();
        assertThat(world.primary("shard-1").id).isEqualTo("s1");
        assertThat(topology().drained()).containsExactly("n1");
    }

    @ParameterizedTest
    @EnumSource(names = {"EMPTY", "COPY"})
    void aPrimaryThatMissedItsFailoverWaitsForItsSuccessor(Loss loss) {
        form(3, 1, 2);
        String former = world.primary("shard-1").id;
        world.kill(former);
        world.run(10 * SECOND);
        stopAllNodes();
        lose(loss);

        world.restart(former);
        world.run(200 * SECOND);

        assertThat(world.lineage().waiting()).containsOnlyKeys("shard-1");
        assertRecovers();
    }

    @ParameterizedTest
    @EnumSource(names = {"COPY", "DISK_IMAGE"})
    void aDeposedPrimaryDoesNotRenewItsRestoredLease(Loss loss) {
        for (int seed = 1; seed <= Effort.of(4, 40); seed++) {
            form(seed, 1, 2);
            SimulatedNode former = world.primary("shard-1");
            former.coordination.cut();
            stallUntilReplaced(former);
            world.coordination.loseMajority();
            former.resume();
            former.coordination.heal();
            // The nodes that know better reconnect late. Only they can reveal a disk image.
            List<SimulatedNode> others = world.nodeIds().stream()
                    .map(world::running)
                    .filter(node -> node != former)
                    .toList();
            others.forEach(node -> node.coordination.cut());

            lose(loss);
            world.run(loss == Loss.COPY ? 20 * SECOND : 3 * SECOND / 2);

            assertRecovers();
        }
    }

    @Test
    void aSuccessorThatWasReplacedBeforeItLedDoesNotTakeItsRestoredLease() {
        form(1, 1, 2);
        SimulatedNode first = world.primary("shard-1");
        first.stop();
        world.await("a successor", 10 * SECOND, () -> world.primary("shard-1") != first);
        copy = world.coordination.backUp();
        SimulatedNode successor = world.primary("shard-1");
        successor.coordination.cut();
        first.resume();
        stallUntilReplaced(successor);
        world.nodeIds().forEach(id -> world.running(id).coordination.cut());
        successor.resume();

        lose(Loss.COPY);
        successor.coordination.heal();
        world.run(20 * SECOND);

        assertRecovers();
    }

    private void stallUntilReplaced(SimulatedNode primary) {
        primary.stop();
        world.await("another primary", 10 * SECOND, () -> world.primary("shard-1") != primary);
        world.run(3 * SECOND);
    }

    @ParameterizedTest
    @CsvSource({"false, 500", "true, 4500"})
    void aPrimaryResumesAfterAnOrdinaryRestartOfTheManagers(boolean replicaIsLost, long withinMillis) {
        form(9, 1, 2);
        SimulatedNode primary = world.primary("shard-1");
        int promotions = world.invariants.promotions();
        world.coordination.loseMajority();
        if (replicaIsLost) {
            world.kill(topology().shard("shard-1").replicas().getFirst());
        }
        world.run(60 * SECOND);

        world.restoreManagers(world.coordination.backUp(), false);

        world.await("writes resume", withinMillis * 1_000_000, primary.replication::isOpen);
        assertRecovers();
        assertThat(world.invariants.promotions()).isEqualTo(promotions);
    }

    @Test
    void managersThatRestartBeforeTheRebuildStillWaitForTheNodes() {
        form(3, 1, 2);
        String former = world.primary("shard-1").id;
        world.kill(former);
        world.run(10 * SECOND);
        stopAllNodes();
        lose(Loss.COPY);
        world.await("the copy is marked", 20 * SECOND, () -> world.coordination.newest(Paths.OFFER) != null);

        world.restoreManagers(world.coordination.backUp(), false);
        world.restart(former);
        world.run(200 * SECOND);

        assertThat(world.lineage().waiting()).containsOnlyKeys("shard-1");
        assertRecovers();
    }

    @Test
    void onlyTheShardWithAMissingNodeWaitsForTheOperator() {
        form(4, 2, 2);
        world.kill(topology().shard("shard-2").replicas().getFirst());
        lose(Loss.EMPTY);
        world.run(60 * SECOND);
        assertThat(world.primary("shard-1").replication.isOpen()).isTrue();
        assertThat(world.lineage().waiting()).containsOnlyKeys("shard-2");

        world.request("shard-2", new Request(Request.Kind.CONTINUE, ""));

        world.await(
                "shard-2 is served",
                10 * SECOND,
                () -> world.primary("shard-2").replication.isOpen());
        assertRecovers();
    }

    @Test
    void aShardWhoseNodesAreGoneContinuesEmptyOnASpare() {
        form(5, 2, 0);
        world.remove(world.primary("shard-2").id);
        lose(Loss.EMPTY);
        world.run(20 * SECOND);

        world.request("shard-2", new Request(Request.Kind.CONTINUE_EMPTY, ""));

        world.await("the spare leads", 10 * SECOND, world.running("s1").replication::isOpen);
    }

    @Test
    void theRunningNodesOfAReplacedClusterServeNothing() {
        form(8, 1, 1);
        List<SimulatedNode> members = topology().shard("shard-1").members().stream()
                .map(world::running)
                .toList();
        World other = new World(8, 1, 0, 0, world.timing, null, number -> "other" + number);
        other.awaitWhole();
        world.managers().forEach(SimulatedProcess::kill);
        world.coordination.replaceData(other.coordination.backUp());
        world.run(5 * SECOND);
        assertThat(members).allMatch(node -> node.read(0));

        world.coordination.restoreMajority();
        world.run(SECOND);

        assertThat(members).noneMatch(node -> node.read(0));
    }

    @Test
    void anUnchangedClusterKeepsItsPrimaries() {
        form(6, 2, 0);
        world.run(20 * SECOND);
        List<Shard> shards = topology().shards();

        lose(Loss.COPY);

        assertRecovers();
        assertThat(topology().shards()).isEqualTo(shards);
    }

    @Test
    void aLossIsDetectedAfterTheRestoredManagersHaveIssuedNewerEpochs() {
        form(7, 2, 1);
        world.insist(
                "weigh",
                now -> Resizing.weigh(now, "shard-1", 2, 0),
                () -> !topology().isBalanced());
        world.awaitWhole();
        world.run(SECOND);
        Topology lost = topology();
        stopAllNodes();
        lose(Loss.DISK_IMAGE);

        world.await("a newer epoch", 60 * SECOND, () -> topology().epoch() > lost.epoch());

        assertRecovers();
        assertThat(topology().owners()).isEqualTo(lost.owners());
    }

    /** Faults and resizing go on until the loss. Afterwards the nodes return one by one, in any order. */
    @Large
    @Test
    void noAcknowledgedWriteIsLostWhateverTheClusterWasDoing() {
        for (long seed = Long.getLong("torc.first-seed", 1), end = seed + SEEDS; seed < end; seed++) {
            form(seed, 1 + (int) (seed % 3), 1 + (int) (seed / 3 % 2));
            assertThatCode(this::loseManagersAmidFaults).as("seed %d", seed).doesNotThrowAnyException();
        }
    }

    private void loseManagersAmidFaults() {
        Random random = world.random;
        new Chaos(world).cause(random.nextInt(4));
        copy = world.coordination.backUp();
        new Chaos(world).cause(1 + random.nextInt(5));
        List<String> nodes = world.nodeIds();
        Collections.shuffle(nodes, random);
        for (String node : nodes.subList(0, random.nextBoolean() ? nodes.size() : random.nextInt(nodes.size()))) {
            world.kill(node);
            world.run(random.nextLong(SECOND));
        }
        lose(random.nextBoolean() ? Loss.EMPTY : Loss.COPY);
        Collections.shuffle(nodes, random);
        for (String node : nodes) {
            world.restart(node);
            world.run(random.nextLong(5 * SECOND));
        }
        world.heal();
        world.run(15 * SECOND);
        world.useAllNodes();
        world.shareReplicas();
        assertRecovers();
    }
}
