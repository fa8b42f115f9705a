package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.peers.Effort;
import dev.torc.peers.Large;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine falls silent, together with the roles that it happens to have. */
@Large
class PowerLossTest {
    private static final String SHARD = "shard-1";
    private static final long MILLI = 1_000_000;

    /** ZooKeeper's followers wait 1.5 s for their leader. Then they elect another, and clients reconnect. */
    private static final long ELECTION_NANOS = 2_500 * MILLI;

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true", "true, true"})
    void writesPauseForAboutFourSecondsWhateverThePrimarysMachineRuns(boolean activeManager, boolean leader) {
        List<Long> millis = new ArrayList<>();
        clusters().forEach(world -> {
            long began = world.events.now();
            SimulatedNode old = world.primary(SHARD);
            old.stop();
            if (activeManager) {
                stopActiveManager(world);
            }
            if (leader) {
                elect(world, ELECTION_NANOS);
            }
            world.await(
                    "another primary",
                    15 * SECOND,
                    () -> world.primary(SHARD) != old
                            && world.primary(SHARD).replication.isOpen());
            millis.add((world.events.now() - began) / MILLI);
            world.heal();
            world.awaitWhole();
            world.run(SECOND);
            world.invariants.checkHealed();
        });
        millis.sort(null);
        long median = millis.get(millis.size() / 2);
        long ninetieth = millis.get(millis.size() * 9 / 10);
        System.out.printf(
                "Power loss with active manager %b, leader %b: median %d ms, 90th percentile %d ms, longest %d ms%n",
                activeManager, leader, median, ninetieth, millis.getLast());
        assertThat(median).isLessThan(4_200);
        assertThat(ninetieth).isLessThan(4_500);
        // A renewal that is in flight when the leader fails is first seen after the election, and counts from then.
        assertThat(millis.getLast()).isLessThan(4_600 + (leader ? ELECTION_NANOS / MILLI : 0));
    }

    /** The lost replica cannot promise that it does not lead, so the primary may have to wait for a manager. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesResumeWithinFourSecondsAfterLosingAReplicaWithTheLeader(boolean activeManager) {
        clusters().forEach(world -> {
            SimulatedNode primary = world.primary(SHARD);
            world.running(world.invariants.topology().shard(SHARD).replicas().getFirst())
                    .stop();
            if (activeManager) {
                stopActiveManager(world);
            }
            elect(world, ELECTION_NANOS);
            world.run(4 * SECOND);
            assertThat(primary.replication.isOpen()).isTrue();
        });
    }

    /** The primary is the last to reconnect, after its lease has expired. */
    @ParameterizedTest
    @CsvSource({"false, 2500", "true, 2500", "false, 4500", "true, 4500", "true, 20000"})
    void anElectionAloneCausesNoFailover(boolean activeManager, long electionMillis) {
        clusters().forEach(world -> {
            int before = world.invariants.promotions();
            SimulatedNode primary = world.primary(SHARD);
            if (activeManager) {
                stopActiveManager(world);
            }
            primary.coordination.cut();
            elect(world, electionMillis * MILLI);
            world.run(electionMillis * MILLI + 5 * SECOND / 2);
            primary.coordination.heal();
            world.run(5 * SECOND);
            assertThat(world.invariants.promotions()).isEqualTo(before);
            assertThat(world.isWhole()).isTrue();
        });
    }

    private static void stopActiveManager(World world) {
        world.managers().stream().filter(each -> each.manager.isActive()).forEach(SimulatedProcess::stop);
    }

    private static void elect(World world, long nanos) {
        world.coordination.loseMajority();
        world.events.after(nanos, world.coordination::restoreMajority);
    }

    private static Stream<World> clusters() {
        return IntStream.rangeClosed(1, Effort.of(12, 100)).mapToObj(seed -> {
            World world = new World(seed, 1, 2, seed % 2, null);
            world.startManager("m3");
            world.awaitWhole();
            world.run(3 * SECOND + world.random.nextLong(3 * SECOND));
            return world;
        });
    }
}
