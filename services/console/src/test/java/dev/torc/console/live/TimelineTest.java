package dev.torc.console.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.torc.console.live.Members.Member;
import dev.torc.console.live.Members.Shard;
import dev.torc.topology.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Plays rounds of two shards. A node is named by its port, and makes as many operations as its port says. */
class TimelineTest {
    private final Timeline timeline = new Timeline();
    private final Set<Integer> down = new HashSet<>();
    private final Map<Integer, String> runIds = new HashMap<>();
    private List<Integer> first = List.of(1, 2);
    private int firstEndsAt = 8_191;
    private List<Track> tracks = List.of();
    private long now = 1_000_000_000;

    private static Shard shard(int from, int to, List<Integer> ports) {
        List<Member> members = new ArrayList<>();
        for (int port : ports) {
            members.add(new Member(new Node("n" + port, 1, "h", port, 0, "", ""), members.isEmpty(), "online"));
        }
        return new Shard(List.of(List.of(from, to)), members);
    }

    private void rounds(int count) {
        List<Shard> shards = List.of(shard(0, firstEndsAt, first), shard(firstEndsAt + 1, 16_383, List.of(30, 40)));
        for (int i = 0; i < count; i++) {
            now += Watcher.PERIOD_MS;
            tracks = timeline.add(now, new Members(true, shards, List.of(), false), this::look);
        }
    }

    private NodeSample look(Node node) {
        int port = node.port();
        return down.contains(port)
                ? new NodeSample(false, "", null)
                : new NodeSample(
                        true,
                        runIds.getOrDefault(port, "a"),
                        new Figures(now, port, port, 1, 1, port, 100, 0, 0, 0, 5, 1));
    }

    private List<@Nullable Object> column(String list, String field, int minutes, @Nullable Track only) {
        List<@Nullable Object> values = new ArrayList<>();
        if (timeline.toMap(now, minutes * 60_000L, only).get(list) instanceof List<?> entries) {
            entries.forEach(entry -> values.add(((Map<?, ?>) entry).get(field)));
        }
        return values;
    }

    private List<@Nullable Object> events(String field) {
        return column("events", field, 60, null);
    }

    @Test
    void aFailoverIsToldWithItsCauseAndTheShardKeepsItsPast() {
        rounds(1);
        down.add(1);
        rounds(2);
        first = List.of(2, 1);
        rounds(1);
        down.clear();
        runIds.put(1, "b");
        rounds(2);
        assertThat(events("kind")).containsExactly("down", "failover", "restart");
        assertThat(events("text"))
                .containsExactly(
                        "Primary h:1 stopped answering.",
                        "h:2 took over from h:1, which was down.",
                        "h:1 has restarted, and is back after 6 s.");
        assertThat(column("points", "operationsPerSecond", 60, tracks.getFirst()))
                .containsExactly(3.0, null, null, 2.0, 3.0, 3.0);
        assertThat(column("events", "kind", 60, tracks.getLast())).isEmpty();
    }

    @Test
    void aPrimaryThatRestartedBetweenTwoRoundsHasFailedToo() {
        rounds(1);
        runIds.put(1, "b");
        rounds(1);
        first = List.of(2, 1);
        rounds(1);
        assertThat(events("kind")).containsExactly("restart", "failover");
    }

    @Test
    void aRollingRestartHasNoFailover() {
        rounds(1);
        runIds.put(2, "b");
        rounds(1);
        first = List.of(2, 1);
        rounds(1);
        down.add(1);
        rounds(1);
        down.clear();
        rounds(1);
        first = List.of(1, 2);
        rounds(1);
        assertThat(events("kind")).containsExactly("restart", "hand-over", "down", "back", "hand-over");
    }

    @Test
    void aMoveInBatchesIsOneEventWithTheNamesThatTheManagersTellLater() {
        rounds(1);
        for (int i = 0; i < 4; i++) {
            firstEndsAt -= 500;
            rounds(2);
        }
        first = List.of(1, 3);
        rounds(1);
        tracks.getLast().learnName(new ManagerView(Map.of("n40", "shard-7"), Map.of(), List.of()));
        assertThat(events("text"))
                .containsExactly("2,000 slots moved from shard-1 to shard-7.", "h:3 joined.", "h:2 left.");
    }

    @Test
    void shardsAndReplicasAddUpByTheirReads() {
        rounds(1);
        assertThat(column("points", "operationsPerSecond", 5, null)).containsExactly(73.0);
        assertThat(column("points", "hitRatio", 5, null)).containsExactly(0.9481); // 73 of 77
        assertThat(column("points", "p99Micros", 5, null)).containsExactly(40.0);
        assertThat(column("busiest", "id", 5, null)).containsExactly("shard-2", "shard-1");
    }

    @Test
    void anHourIsKeptAndNoMore() {
        for (int i = 0; i < 2_000; i++) {
            runIds.put(2, "run " + i);
            rounds(1);
        }
        assertThat(column("points", "at", 5, null)).hasSize(151);
        assertThat(column("points", "at", 600, null)).hasSize(360).startsWith(now - 3_590_000);
        assertThat(column("points", "usedBytes", 60, null)).containsOnly(200L);
        assertThat(timeline.since(tracks.getFirst(), 0)).hasSize(300);
        assertThat(events("kind")).hasSize(500);
    }

    @Test
    void theLastPointOfAnHourIsTheNewestRound() {
        rounds(Timeline.ROUNDS_MAX + 7);
        first = List.of(7, 2);
        rounds(1);
        assertThat(column("points", "at", 60, null).getLast()).isEqualTo(now);
        assertThat(column("points", "operationsPerSecond", 60, null).getLast())
                .isEqualTo(column("points", "operationsPerSecond", 1, null).getLast());
    }
}
