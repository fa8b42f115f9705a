package dev.torc.topology;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Coordination.Versioned;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PatchingCoordinationTest {
    private static final long SECOND = 1_000_000_000;

    private final Random random = new Random(1);
    private final EventQueue events = new EventQueue();
    private final Traffic traffic = new Traffic();
    private final ModelCoordination service = new ModelCoordination(events, random, traffic);
    private final Coordination oldVersion = service.connect(Runnable::run);
    private final Coordination writer = new PatchingCoordination(service.connect(Runnable::run));
    private final Coordination reader = new PatchingCoordination(service.connect(Runnable::run));
    private Topology newest = Topology.EMPTY;

    @BeforeEach
    void anOldVersionHasStoredALargeTopology() {
        commit(oldVersion, new Change.Create(Paths.TOPOLOGY, withMoreNodes(1_000)));
        assertThat(bytesToReadNewest(reader)).isGreaterThan(10_000);
    }

    @Test
    void aReaderFetchesOnlyWhatHasChanged() {
        assertThat(bytesToReadNewest(reader)).isLessThan(400);
        change(writer);
        assertThat(bytesToReadNewest(reader)).isLessThan(800);
        change(writer);
        change(writer);
        change(writer);
        assertThat(bytesToReadNewest(reader)).isLessThan(1_800);
    }

    @Test
    void oldAndNewVersionsReadEachOthersChanges() {
        for (int step = 0; step < 20; step++) {
            change(random.nextBoolean() ? oldVersion : writer);
            bytesToReadNewest(random.nextBoolean() ? oldVersion : reader);
        }
        bytesToReadNewest(reader);
        change(writer);
        assertThat(bytesToReadNewest(reader)).isLessThan(800);
    }

    @Test
    void aDamagedPatchMakesTheReaderFetchEverything() {
        change(writer);
        change(writer);
        commit(oldVersion, new Change.Put(Paths.patch(1), new byte[] {'?'}, 0));
        assertThat(bytesToReadNewest(reader)).isGreaterThan(10_000);
    }

    @Test
    void aCommitThatLosesLeavesNoPatch() {
        change(oldVersion);
        byte[] lost = TopologyFormat.encode(newest.withDrained(List.of()));
        assertThat(commit(reader, new Change.Put(Paths.TOPOLOGY, lost, 0))).isEqualTo(Outcome.CONFLICT);
        assertThat(service.newest(Paths.patch(1))).isNull();
        bytesToReadNewest(reader);
    }

    @Test
    void aTopologyWhoseVersionsBeginAgainIsReadWhole() {
        change(reader);
        commit(oldVersion, new Change.Delete(Paths.TOPOLOGY, 1));
        commit(oldVersion, new Change.Create(Paths.TOPOLOGY, withMoreNodes(1)));
        assertThat(bytesToReadNewest(reader)).isGreaterThan(10_000);
    }

    private byte[] withMoreNodes(int count) {
        List<Node> nodes = new ArrayList<>(newest.nodes());
        random.longs(count).forEach(id -> nodes.add(new Node(Long.toHexString(id), 1, "host", 6379, 0, "", "")));
        newest = newest.withNodes(nodes);
        return TopologyFormat.encode(newest);
    }

    private void change(Coordination client) {
        Change put =
                new Change.Put(Paths.TOPOLOGY, withMoreNodes(1), read(client).version());
        assertThat(commit(client, put)).isEqualTo(Outcome.DONE);
    }

    /** Checks that a client reads the newest topology, and returns the traffic of that. */
    private long bytesToReadNewest(Coordination client) {
        long before = traffic.bytes();
        assertThat(TopologyFormat.decode(read(client).value())).isEqualTo(newest);
        return traffic.bytes() - before;
    }

    private Versioned read(Coordination client) {
        List<Versioned> answers = new ArrayList<>();
        client.read(Paths.TOPOLOGY, (outcome, found) -> answers.add(found));
        return only(answers);
    }

    private Outcome commit(Coordination client, Change change) {
        List<Outcome> answers = new ArrayList<>();
        client.commit(List.of(change), answers::add);
        return only(answers);
    }

    private <T> T only(List<T> answers) {
        events.runUntil(() -> false, SECOND);
        assertThat(answers).hasSize(1);
        return answers.getFirst();
    }
}
