package dev.torc.topology.simulation;

import static dev.torc.topology.simulation.World.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.torc.topology.Lease;
import dev.torc.topology.Paths;
import dev.torc.topology.Request;
import dev.torc.topology.simulation.ReadLeaseModel.Rule;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scenarios with {@code local-reads}. {@link Invariants} checks every read at every node. */
class ReadLeasesTest {
    private static final String SHARD = "shard-1";

    private final World world = new World(1, 1, 2, 0, null);
    private final SimulatedNode primary;
    private final SimulatedNode near;
    private final SimulatedNode far;

    ReadLeasesTest() {
        world.hasLocalReads = _ -> true;
        world.awaitWhole();
        primary = world.primary(SHARD);
        List<String> replicas = world.invariants.topology().shard(SHARD).replicas();
        near = world.running(replicas.getFirst());
        far = world.running(replicas.getLast());
        awaitLeases();
    }

    private void awaitLeases() {
        world.await("leases", 3 * SECOND, () -> near.replication.leases.isHeld() && far.replication.leases.isHeld());
    }

    private void isolate(SimulatedNode node) {
        node.coordination.cut();
        for (String other : world.nodeIds()) {
            world.network.cut(node.id, other);
            world.network.cut(other, node.id);
        }
        world.managers().forEach(manager -> world.network.cut(manager.name, node.id));
    }

    /** Runs for a time, and returns for how many milliseconds of it the primary owed a reply. */
    private long stalledMillis(long nanos) {
        long[] millis = {0};
        for (long at = 0; at < nanos; at += SECOND / 100) {
            world.events.after(
                    at, () -> millis[0] += world.primary(SHARD).replication.owesReplies() ? 10 : 0);
        }
        world.run(nanos);
        return millis[0];
    }

    @Test
    void aPartitionedReplicaDelaysWritesOnce() {
        isolate(far);

        assertThat(stalledMillis(10 * SECOND)).isBetween(500L, 1_300L);
        assertThat(far.replication.leases.isHeld()).isFalse();
        assertThat(world.invariants.unansweredWrites()).isZero();
        assertThat(world.invariants.leasedReads()).isGreaterThan(100);
        world.heal();
        awaitLeases();
    }

    @ParameterizedTest
    @EnumSource(names = {"LEASES_EXPIRE", "WRITES_WAIT", "READS_WAIT"})
    void aPartitionCausesAStaleReadWithout(Rule rule) {
        world.removedRule = rule;
        isolate(far);

        assertThatThrownBy(() -> world.run(10 * SECOND)).hasMessageContaining("answers for key");
    }

    /** The far replica has everything, so the handover succeeds, but it hears nothing of that. */
    private void handOverBehindTheFarReplica() {
        world.run(world.timing.recoveryNanos() * 11 / 10);
        far.coordination.cut();
        world.request(SHARD, new Request(Request.Kind.FAILOVER, near.id));
        world.await("a successor", 3 * SECOND, near.replication::leads);

        world.run(3 * SECOND);
    }

    @Test
    void aSuccessorOutwaitsTheLeaseOfAReplicaThatDoesNotFollowIt() {
        handOverBehindTheFarReplica();

        assertThat(near.replication.isOpen()).isTrue();
        assertThat(far.replication.leases.isHeld()).isFalse();
    }

    @Test
    void aFailoverCausesAStaleReadIfTheSuccessorDoesNotWait() {
        world.removedRule = Rule.SUCCESSORS_WAIT;

        assertThatThrownBy(this::handOverBehindTheFarReplica).hasMessageContaining("answers for key");
    }

    @Test
    void aFailoverOutwaitsNothingIfAllReplicasFollowTheSuccessor() {
        world.run(world.timing.recoveryNanos() * 11 / 10);
        world.kill(primary.id);
        world.await("a successor", 3 * SECOND, () -> near.replication.leads() || far.replication.leads());

        assertThat(stalledMillis(2 * SECOND)).isLessThan(400);
    }

    @Test
    void aLeaseEndsInTimeOnASlowClock() {
        primary.drift(1.05);
        far.drift(0.95);
        world.run(SECOND);
        isolate(far);
        world.await("the primary stops waiting", 2 * SECOND, () -> primary.replication.leases.holders() == 1);

        assertThat(far.replication.leases.isHeld()).isFalse();
    }

    @Test
    void driftBeyondTheStatedBoundCausesAStaleRead() {
        primary.drift(3);
        isolate(far);

        assertThatThrownBy(() -> world.run(3 * SECOND)).hasMessageContaining("answers for key");
    }

    /** It would not outwait them as the next primary. */
    @Test
    void anOlderReplicaCannotBePromotedWhileLeasesLast() {
        world.predatesReadLeases = near.id::equals;
        world.kill(near.id);
        world.run(2 * SECOND);
        world.restart(near.id);
        world.await(
                "it is in sync",
                5 * SECOND,
                () -> Lease.decode(world.coordination.newest(Paths.lease(SHARD)).value())
                        .inSync()
                        .contains(world.running(near.id).local.process()));
        assertThat(far.replication.leases.isHeld()).isFalse();

        world.predatesReadLeases = _ -> false;
        world.request(SHARD, new Request(Request.Kind.FAILOVER, near.id));
        world.await("it leads", 5 * SECOND, world.running(near.id).replication::leads);
        world.run(2 * SECOND);
        assertThat(far.read(0)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicasAreNotBlamedForTheirPrimarysPauses(boolean onlyServiceStalls) {
        if (!onlyServiceStalls) {
            world.kill(near.id);
        }
        for (int pause = 0; pause < 4; pause++) {
            if (onlyServiceStalls) {
                primary.service.stall();
            } else {
                primary.stop();
            }
            world.run(SECOND * 7 / 10);
            primary.resume();
            world.run(2 * SECOND);

            assertThat(far.replication.leases.isHeld())
                    .as("after pause %d", pause)
                    .isTrue();
        }
    }

    @Test
    void aFlappingReplicaIsLeftOut() {
        int leased = 0;
        for (int flap = 0; flap < 20; flap++) {
            leased += far.replication.leases.isHeld() ? 1 : 0;
            far.stop();
            world.run(SECOND);
            far.resume();
            world.run(2 * SECOND);
        }

        assertThat(leased).isBetween(2, 6);
        world.await("another chance", 70 * SECOND, far.replication.leases::isHeld);
    }

    @Test
    void replicasThatFlapTogetherAreLeftOut() {
        int leased = 0;
        for (int flap = 0; flap < 30; flap++) {
            leased += primary.replication.leases.holders() > 0 ? 1 : 0;
            List.of(near, far).forEach(SimulatedNode::stop);
            world.run(SECOND);
            List.of(near, far).forEach(SimulatedNode::resume);
            world.run(2 * SECOND);
        }

        assertThat(leased).isBetween(2, 12);
    }

    @Test
    void leasesExpireBeforeSlotsLeave() {
        List.of("s1", "s2", "s3").forEach(id -> world.start(id, new Journal()));
        world.run(2 * SECOND);
        world.addShard();
        world.await("frozen slots", 20 * SECOND, primary.transfers::holdsAny);

        assertThat(List.of(near, far)).noneMatch(node -> node.replication.leases.isHeld());
        world.awaitWhole();
        awaitLeases();
    }

    @Test
    void writesStopWaitingAfterTheSettingIsTurnedOff() {
        world.changeLocalReads(false);
        world.run(4 * SECOND);

        assertThat(primary.replication.leases.holders()).isZero();
        assertThat(far.replication.expectsReadLeases()).isFalse();
    }
}
