package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.manager.Plan;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;

/** Nodes with addresses of their own, such as pods, that name their machines. */
@Large
class MachinesTest {
    private static World cluster(long seed, int shards, int replicas, int acks, IntUnaryOperator machines) {
        Plan plan = new Plan(shards, replicas, Plan.NobodyLeft.REVIEW, true);
        World world = new World(seed, plan, acks, Timing.DEFAULT, null, i -> "n" + i, i -> on(machines.applyAsInt(i)));
        world.awaitWhole();
        return world;
    }

    private static Place on(int machine) {
        return new Place("machine-" + machine, Place.NO_NUMBER);
    }

    private static boolean areApart(World world) {
        return world.invariants.topology().shards().stream()
                .allMatch(shard -> shard.members().stream()
                                .map(world.places::get)
                                .distinct()
                                .count()
                        == shard.members().size());
    }

    /** Lets the first shard's replica come back on its primary's machine. */
    private static void crowd(World world) {
        Shard shard = world.invariants.topology().shards().getFirst();
        String replica = shard.replicas().getFirst();
        world.kill(replica);
        world.places.put(replica, Objects.requireNonNull(world.places.get(shard.primary())));
        world.move(replica);
        world.awaitWhole();
        assertThat(areApart(world)).isFalse();
    }

    private static void awaitRepair(World world) {
        world.await(
                "the nodes are apart",
                300 * SECOND,
                () -> areApart(world)
                        && world.isWhole()
                        && world.invariants.topology().replaced().isEmpty());
        world.run(SECOND);
        world.invariants.checkHealed();
    }

    @Test
    void sixNodesOnThreeMachinesAreApartFromTheStart() {
        assertThat(areApart(cluster(1, 3, 1, 0, node -> node % 3))).isTrue();
        assertThat(areApart(cluster(1, 3, 1, 0, node -> (node - 1) / 2))).isTrue();
    }

    @Test
    void aSpareOnAnotherMachineTakesThePlace() {
        World world = cluster(1, 1, 1, 1, node -> node);
        world.places.put("spare", on(9));
        world.start("spare", new Journal());
        crowd(world);

        awaitRepair(world);

        assertThat(world.invariants.topology().shardOf("spare")).isNotNull();
    }

    @Test
    void withoutASpareTwoShardsExchangeNodes() {
        World world = cluster(1, 3, 1, 0, node -> node % 3);
        crowd(world);

        awaitRepair(world);

        assertThat(world.invariants.topology().shards())
                .allMatch(shard -> shard.replicas().size() == 1);
        assertThat(world.invariants.lostWrites()).isZero();
    }

    @Test
    void nothingChangesIfNoPlacementIsBetterOrWritesNeedTheReplica() {
        World twoMachines = cluster(1, 2, 1, 0, node -> node % 2);
        World waiting = cluster(1, 3, 1, 1, node -> node % 3);
        for (World world : List.of(twoMachines, waiting)) {
            crowd(world);
            Topology before = world.invariants.topology();

            world.run(70 * SECOND);

            assertThat(world.invariants.topology()).isEqualTo(before);
        }
    }

    @Test
    void thePlaceOfAnEndedProcessIsDeleted() {
        World world = cluster(1, 1, 1, 0, node -> node);
        String path = Paths.place(world.running("n1").local.process());
        assertThat(world.coordination.newest(path)).isNotNull();

        world.kill("n1");
        world.restart("n1");

        world.await("the place is deleted", 10 * SECOND, () -> world.coordination.newest(path) == null);
    }

    /** {@code -Dtorc.runs=1000} plays more. */
    @Test
    void anExchangeSurvivesFaults() {
        for (int seed = 1; seed <= Integer.getInteger("torc.runs", 6); seed++) {
            int replicas = 1 + seed % 2;
            World world = cluster(seed, 3, replicas, replicas - 1, node -> node % (3 * replicas));
            crowd(world);
            world.await(
                    "it begins",
                    60 * SECOND,
                    () -> !world.invariants.topology().replaced().isEmpty());
            Random random = new Random(~seed);
            try {
                for (int fault = 0; fault < 3; fault++) {
                    world.run(random.nextLong(SECOND));
                    new Chaos(world).fault();
                }
                world.run(46 * SECOND); // the faults end
                world.heal();
                awaitRepair(world);
            } catch (AssertionError e) {
                throw new AssertionError("Seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
