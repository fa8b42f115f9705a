package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Large;
import dev.torc.topology.Timing;
import java.util.LongSummaryStatistics;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Shows what a node timeout gives and risks, and prints the figures from docs/clusters.md. In all runs,
 * {@link Invariants} checks that two primaries never acknowledge writes together, and that no write is lost if writes
 * wait for a replica.
 */
@Large
class NodeTimeoutTest {
    private static final String SHARD = "shard-1";
    private static final int RUNS = 20;
    private static final long MILLI = 1_000_000;

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_000})
    void aPrimaryThatStopsIsReplacedSoonAfterItsLease(long timeoutMillis) {
        checkFailover(timeoutMillis, "stops", SimulatedNode::stop);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_000})
    void aPrimaryThatIsCutOffIsReplacedSoonAfterItsLease(long timeoutMillis) {
        checkFailover(timeoutMillis, "is cut off", primary -> {
            World world = primary.world;
            primary.coordination.cut();
            Stream.concat(world.nodeIds().stream(), world.managers().stream().map(manager -> manager.name))
                    .forEach(other -> {
                        world.network.cut(primary.id, other);
                        world.network.cut(other, primary.id);
                    });
        });
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_000})
    void onlyALongPauseCausesAFailover(long timeoutMillis) {
        assertThat(clusters(timeoutMillis)).noneMatch(failsOverAfterPause(timeoutMillis * 8 / 10));
        assertThat(clusters(timeoutMillis)).allMatch(failsOverAfterPause(timeoutMillis * 2));
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 3_000})
    void writesStopWhenTheManagersAreAwayForLong(long timeoutMillis) {
        clusters(timeoutMillis).forEach(world -> {
            Replication primary = world.primary(SHARD).replication;
            world.coordination.loseMajority();
            long millis = millisUntil(world, "writes stop", () -> !primary.isOpen());
            assertThat(millis).isBetween(timeoutMillis / 2, timeoutMillis * 12 / 10);
        });
    }

    private static void checkFailover(long timeoutMillis, String what, Consumer<SimulatedNode> fault) {
        LongSummaryStatistics millis = new LongSummaryStatistics();
        clusters(timeoutMillis).forEach(world -> {
            SimulatedNode old = world.primary(SHARD);
            fault.accept(old);
            millis.accept(millisUntil(
                    world,
                    "another primary",
                    () -> world.primary(SHARD) != old
                            && world.primary(SHARD).replication.isOpen()));
            world.heal();
            world.awaitWhole();
            world.run(SECOND);
            world.invariants.checkHealed();
        });
        System.out.printf(
                "Node timeout %d ms: a primary that %s is replaced after %d to %d ms, %.0f on average%n",
                timeoutMillis, what, millis.getMin(), millis.getMax(), millis.getAverage());
        assertThat(millis.getMax()).isLessThan(timeoutMillis * 3 / 2 + 750);
    }

    private static Predicate<World> failsOverAfterPause(long millis) {
        return world -> {
            SimulatedNode primary = world.primary(SHARD);
            primary.stop();
            world.run(millis * MILLI);
            primary.resume();
            world.run(2 * SECOND);
            return world.primary(SHARD) != primary;
        };
    }

    private static long millisUntil(World world, String what, BooleanSupplier condition) {
        long began = world.events.now();
        world.await(what, 10 * SECOND, condition);
        return (world.events.now() - began) / MILLI;
    }

    /** Returns running clusters of one shard with two replicas. In every second one, writes wait for a replica. */
    private static Stream<World> clusters(long timeoutMillis) {
        return IntStream.rangeClosed(1, RUNS).mapToObj(seed -> {
            World world = new World(seed, 1, 2, seed % 2, Timing.of(timeoutMillis), null);
            world.awaitWhole();
            world.run(SECOND + world.random.nextLong(SECOND));
            return world;
        });
    }
}
