package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.topology.Place;
import dev.torc.topology.Size;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.manager.Plan;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster follows its size as under the chart: the highest pods go after the hook, and their volumes come back. */
class SizeTest {
    /** Numbered nodes on four machines. */
    private static final class Pods {
        final World world;
        private final Map<Integer, Journal> volumes = new HashMap<>();
        private int count;
        private Size size;

        Pods(long seed, int shards, int replicas, int acks, List<String> trace) {
            Plan plan = new Plan(shards, replicas, Plan.NobodyLeft.REVIEW, true);
            world = new World(seed, plan, acks, Timing.DEFAULT, trace, i -> "n" + (i - 1), i -> place(i - 1));
            size = size(shards, replicas);
            count = size.members();
            world.awaitWhole();
        }

        private static Place place(int number) {
            return new Place("machine-" + number % 4, number);
        }

        private static Size size(int shards, int replicas) {
            return new Size(shards, replicas, shards * (1 + replicas), 0, Size.State.WANTED);
        }

        void beginHook(int shards, int replicas) {
            size = size(shards, replicas);
            world.wantSize(size);
        }

        void awaitHookAndScale() {
            world.await(
                    "no shard has a node beyond " + size,
                    400 * SECOND,
                    () -> topology().shards().stream()
                            .allMatch(shard -> size.beyondLimit(shard, topology(), world.currentPlaces())
                                    .isEmpty()));
            for (; count > size.nodes(); count--) {
                volumes.put(count - 1, world.remove("n" + (count - 1)));
            }
            for (; count < size.nodes(); count++) {
                world.places.put("n" + count, place(count));
                world.start("n" + count, volumes.getOrDefault(count, new Journal()));
            }
        }

        void upgrade(int shards, int replicas) {
            beginHook(shards, replicas);
            awaitHookAndScale();
            awaitSize();
        }

        void awaitSize() {
            world.await(
                    "the cluster has " + size + " and no other nodes",
                    400 * SECOND,
                    () -> topology().nodes().size() == count
                            && size.isSizeOf(topology(), world.currentPlaces())
                            && world.isWhole());
            world.run(SECOND);
            world.invariants.checkHealed();
        }

        Topology topology() {
            return world.invariants.topology();
        }
    }

    @Large
    @ParameterizedTest(name = "{0} shards with {1} replicas to {2} with {3}")
    @CsvSource({"3,1,2,1", "3,1,1,0", "2,2,2,1", "3,1,2,2", "4,1,2,2", "2,3,3,1", "3,0,1,1", "2,1,3,0"})
    void theClusterTakesAnotherSizeAndGoesBackWithoutLoss(int shards, int replicas, int nextShards, int nextReplicas) {
        Pods pods = new Pods(1, shards, replicas, 0, new ArrayList<>());

        pods.upgrade(nextShards, nextReplicas);
        pods.upgrade(shards, replicas);

        assertThat(pods.world.invariants.acknowledgedWrites()).isPositive();
        assertThat(pods.world.invariants.lostWrites()).isZero();
    }

    @Test
    void aRollbackKeepsTheShardsThatWereLeaving() {
        Pods pods = new Pods(1, 3, 1, 0, new ArrayList<>());
        Topology before = pods.topology();
        pods.beginHook(1, 1);
        pods.world.await(
                "slots move", 20 * SECOND, () -> !pods.topology().moves().isEmpty());

        pods.upgrade(3, 1);

        assertThat(pods.topology().shards()).isEqualTo(before.shards());
    }

    /** {@code -Dtorc.runs=1000} plays more, and {@code -Dtorc.seed=42} plays one. */
    @Large
    @Test
    void sizesAreReachedDespiteFaultsAndInterruptions() {
        long first = Long.getLong("torc.seed", 1);
        int runs = Long.getLong("torc.seed") != null ? 1 : Integer.getInteger("torc.runs", 10);
        for (long seed = first; seed < first + runs; seed++) {
            List<String> trace = new ArrayList<>();
            try {
                play(seed, trace);
            } catch (AssertionError | RuntimeException e) {
                System.out.println(String.join("\n", trace.subList(Math.max(0, trace.size() - 400), trace.size())));
                throw new AssertionError("Seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }

    private static void play(long seed, List<String> trace) {
        Random random = new Random(~seed);
        int acks = random.nextInt(2);
        Pods pods = new Pods(seed, 1 + random.nextInt(3), 1 + random.nextInt(2), acks, trace);
        Chaos chaos = new Chaos(pods.world);
        for (int upgrade = 0; upgrade < 4; upgrade++) {
            pods.beginHook(1 + random.nextInt(3), 1 + random.nextInt(2));
            for (int faults = random.nextInt(4); faults > 0; faults--) {
                pods.world.run(random.nextLong(3 * SECOND));
                chaos.fault();
            }
            pods.world.run(random.nextLong(3 * SECOND));
            pods.world.heal();
            if (upgrade == 3 || random.nextInt(3) > 0) {
                pods.awaitHookAndScale();
            }
        }
        pods.world.run(45 * SECOND); // the last faults end
        pods.awaitSize();
    }
}
