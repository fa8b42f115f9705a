package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.topology.Coordination.Versioned;
import dev.torc.topology.FailedNodes;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Some managers do not reach some nodes, while all other links work. */
class BlindManagerTest {
    private static final String SHARD = "shard-1";
    private static final int RUNS = Integer.getInteger("torc.runs", 10);

    private static void play(int shards, int replicas, int acks, Consumer<World> scenario) {
        for (int seed = 1; seed <= RUNS; seed++) {
            World world = new World(seed, shards, replicas, acks, null);
            world.awaitWhole();
            world.run(world.random.nextLong(3 * SECOND));
            scenario.accept(world);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aFailoverNeedsOnlyOneManagerThatReachesTheReplica(int acks) {
        play(1, 1, acks, world -> {
            String replica = replicaOf(world, SHARD);
            cut(world, active(world), replica);
            world.run(world.random.nextLong(10 * SECOND));
            world.kill(shard(world, SHARD).primary());
            world.await("a failover", 13 * SECOND, world.running(replica).replication::leads);
            world.run(5 * SECOND);
            assertThat(failed(world)).doesNotContain(replica);
        });
    }

    @Large
    @Test
    void aShardWithoutAPrimaryCountsMoreThanAnyNumberOfOtherNodes() {
        play(3, 1, 0, world -> {
            String replica = replicaOf(world, SHARD);
            cut(world, active(world), replica);
            for (String other : List.of("shard-2", "shard-3")) {
                String standby = standby(world);
                shard(world, other).members().forEach(member -> cut(world, standby, member));
            }
            world.run(10 * SECOND);
            world.kill(shard(world, SHARD).primary());
            world.await("a failover", 13 * SECOND, world.running(replica).replication::leads);
        });
    }

    @Test
    void aReplicaCountsMoreThanAPrimaryWithoutALease() {
        play(1, 1, 0, world -> {
            String replica = replicaOf(world, SHARD);
            cut(world, active(world), replica);
            cut(world, standby(world), world.primary(SHARD).id);
            world.primary(SHARD).coordination.cut();
            // The replica also keeps its promise to the old primary, which still reaches it.
            world.await("a failover", 17 * SECOND, world.running(replica).replication::leads);
        });
    }

    @Test
    void twoShardsFailOverThatNeedDifferentManagers() {
        play(2, 1, 0, world -> {
            SimulatedNode first = world.running(replicaOf(world, SHARD));
            SimulatedNode second = world.running(replicaOf(world, "shard-2"));
            cut(world, active(world), first.id);
            cut(world, standby(world), second.id);
            world.kill(shard(world, SHARD).primary());
            world.kill(shard(world, "shard-2").primary());
            world.await("both failovers", 20 * SECOND, () -> first.replication.leads() && second.replication.leads());
        });
    }

    @Test
    void theActiveManagerStaysIfNobodyReachesANode() {
        play(1, 1, 0, world -> {
            String before = active(world);
            shard(world, SHARD).members().forEach(world::kill);
            assertThat(activeDuring(world, 60 * SECOND)).containsExactly(before);
        });
    }

    @Test
    void theActiveManagerStaysWhenANodeComesBack() {
        play(1, 1, 0, world -> {
            String before = active(world);
            String replica = replicaOf(world, SHARD);
            world.kill(replica);
            world.events.after(5 * SECOND, () -> world.restart(replica));
            assertThat(activeDuring(world, 20 * SECOND)).containsExactly(before);
        });
    }

    @Large
    @Test
    void whateverLinksAreCutTheManagersSettle() {
        play(3, 1, 0, world -> {
            world.startManager("m3");
            for (SimulatedManager manager : world.managers()) {
                world.nodeIds().stream()
                        .filter(_ -> world.random.nextInt(3) == 0)
                        .forEach(node -> cut(world, manager.name, node));
            }
            String primary = shard(world, SHARD).primary();
            String replica = replicaOf(world, SHARD);
            boolean isReached =
                    world.managers().stream().anyMatch(manager -> world.network.joins(manager.name, replica));
            world.kill(primary);
            world.run(40 * SECOND);
            assertThat(shard(world, SHARD).primary()).isEqualTo(isReached ? replica : primary);
            assertThat(activeDuring(world, 40 * SECOND)).hasSize(1);
        });
    }

    /** Returns the managers that were active at some time. */
    private static List<String> activeDuring(World world, long nanos) {
        List<String> all = new ArrayList<>();
        for (long passed = 0; passed < nanos; passed += SECOND / 4) {
            world.managers().stream()
                    .filter(manager -> manager.manager.isActive() && !all.contains(manager.name))
                    .forEach(manager -> all.add(manager.name));
            world.run(SECOND / 4);
        }
        return all;
    }

    private static void cut(World world, String manager, String node) {
        world.network.cut(manager, node);
        world.network.cut(node, manager);
    }

    private static String active(World world) {
        return manager(world, true);
    }

    private static String standby(World world) {
        return manager(world, false);
    }

    private static String manager(World world, boolean isActive) {
        return world.managers().stream()
                .filter(manager -> manager.manager.isActive() == isActive)
                .findFirst()
                .orElseThrow()
                .name;
    }

    private static Shard shard(World world, String id) {
        return Objects.requireNonNull(world.invariants.topology().shard(id));
    }

    private static String replicaOf(World world, String shard) {
        return shard(world, shard).replicas().getFirst();
    }

    private static Set<String> failed(World world) {
        Versioned found = world.coordination.newest(Paths.FAILED);
        return found == null ? Set.of() : FailedNodes.decode(found.value()).ids();
    }
}
