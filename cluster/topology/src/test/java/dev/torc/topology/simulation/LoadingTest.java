package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.manager.Plan;
import dev.torc.topology.manager.Plan.NobodyLeft;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes may load their files for longer than the cluster waits for lost nodes. */
class LoadingTest {
    private static final String SHARD = "shard-1";
    private static final int RUNS = 10;

    private static World world(int seed, int acks, NobodyLeft nobodyLeft) {
        World world =
                new World(seed, new Plan(1, 1, nobodyLeft, true), acks, Timing.DEFAULT, null, number -> "n" + number);
        world.awaitWhole();
        world.run(5 * SECOND);
        return world;
    }

    @Large
    @ParameterizedTest
    @CsvSource({"0,REVIEW", "0,CONTINUE", "0,CONTINUE_EMPTY", "1,REVIEW", "1,CONTINUE", "1,CONTINUE_EMPTY"})
    void theLongestJournalIsWaitedForWhileItLoads(int acks, NobodyLeft nobodyLeft) {
        for (int seed = 1; seed <= RUNS; seed++) {
            World world = world(seed, acks, nobodyLeft);
            Shard shard = world.invariants.topology().shard(SHARD);
            String replica = shard.replicas().getFirst();
            world.kill(replica);
            world.run(3 * SECOND);
            world.kill(shard.primary());
            world.restart(replica, 10 * SECOND);
            world.restart(shard.primary(), 100 * SECOND);
            world.run(90 * SECOND);
            assertThat(world.invariants.topology().shard(SHARD).state()).isEqualTo(Shard.State.SERVED);
            assertThat(world.invariants.topology().shard(SHARD).epoch()).isEqualTo(shard.epoch());
            world.awaitWhole();
            assertThat(world.primary(SHARD).id).isEqualTo(shard.primary());
            world.run(SECOND);
            world.invariants.checkHealed();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeWithLessDataThatLoadsIsNotWaitedFor(int acks) {
        for (int seed = 1; seed <= RUNS; seed++) {
            World world = world(seed, acks, NobodyLeft.REVIEW);
            Shard shard = world.invariants.topology().shard(SHARD);
            String replica = shard.replicas().getFirst();
            world.kill(replica);
            world.run(3 * SECOND);
            world.kill(shard.primary());
            world.restart(replica, 100 * SECOND);
            world.restart(shard.primary());
            world.await(
                    "the primary leads",
                    5 * SECOND,
                    () -> world.running(shard.primary()).replication.leads());
        }
    }

    @Test
    void noSpareTakesThePlaceOfAReplicaThatLoads() {
        World world = world(1, 0, NobodyLeft.REVIEW);
        List<String> replicas = world.invariants.topology().shard(SHARD).replicas();
        world.start("spare", new Journal());
        world.run(2 * SECOND);
        world.kill(replicas.getFirst());
        world.restart(replicas.getFirst(), 400 * SECOND);
        world.run(390 * SECOND);
        assertThat(world.invariants.topology().shard(SHARD).replicas()).isEqualTo(replicas);
        world.awaitWhole();
    }

    @Test
    void theNodeThatBringsKeysLeadsANewCluster() {
        for (String holder : List.of("n1", "n2", "n3")) {
            World world = new World(1, 1, 2, 0, null);
            world.running(holder).local.hasLoadedKeys(() -> true);
            world.awaitWhole();
            assertThat(world.primary("shard-1").id).isEqualTo(holder);
        }
    }
}
