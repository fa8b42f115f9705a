package dev.torc.console.live;

import dev.torc.console.live.Members.Shard;
import dev.torc.topology.Node;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The last hour of all shards: their figures and their {@link Events}. It keeps each round for ten minutes, and the
 * mean of five rounds for an hour. A shard's figures are those of the node that was its primary then, plus the reads at
 * its replicas.
 */
final class Timeline {
    static final long KEPT_MS = TimeUnit.HOURS.toMillis(1);
    static final int ROUNDS_MAX = 300;
    static final int MEANS_MAX = 360;
    private static final int ROUNDS_A_MEAN = 5;

    /** Shards that get a line of their own in a chart. */
    static final int LINES_MAX = 10;

    /** @param shards lacks those whose primary did not answer */
    private record Moment(long at, Map<Track, Figures> shards) {}

    private final Deque<Moment> rounds = new ArrayDeque<>();
    private final Deque<Moment> means = new ArrayDeque<>();
    private final List<Moment> unmerged = new ArrayList<>();
    private final Events events = new Events();
    private Map<String, Track> byNodeId = Map.of();
    private long beganAt;

    /**
     * Adds a round.
     *
     * @param at Unix milliseconds
     * @return the shards, in the order of {@code members}
     */
    synchronized List<Track> add(long at, Members members, Function<Node, NodeSample> looks) {
        List<Track> tracks = follow(members);
        Map<Track, Figures> figures = new HashMap<>();
        for (int i = 0; i < tracks.size(); i++) {
            if (members.shards().get(i).figures(node -> looks.apply(node).figures()) instanceof Figures ofShard) {
                figures.put(tracks.get(i), ofShard);
            }
        }
        beganAt = rounds.isEmpty() ? at : beganAt;
        keep(rounds, new Moment(at, Map.copyOf(figures)), ROUNDS_MAX);
        unmerged.add(rounds.getLast());
        if (unmerged.size() == ROUNDS_A_MEAN) {
            keep(means, mean(unmerged), MEANS_MAX);
            unmerged.clear();
        }
        events.notice(at, members, tracks, looks);
        return tracks;
    }

    private List<Track> follow(Members members) {
        List<Track> tracks = new ArrayList<>();
        Map<String, Track> known = new HashMap<>();
        for (Shard shard : members.shards()) {
            Track track = shard.nodes().stream()
                    .map(member -> byNodeId.get(member.node().id()))
                    .filter(found -> found != null && !tracks.contains(found))
                    .findFirst()
                    .orElseGet(Track::new);
            tracks.add(track);
            track.follow(shard, members.isCluster() ? "shard-" + tracks.size() : "server");
            shard.nodes().forEach(member -> known.put(member.node().id(), track));
        }
        byNodeId = known;
        return tracks;
    }

    private static void keep(Deque<Moment> moments, Moment moment, int max) {
        moments.addLast(moment);
        if (moments.size() > max) {
            moments.removeFirst();
        }
    }

    private static Moment mean(List<Moment> moments) {
        Map<Track, List<Figures>> all = new HashMap<>();
        for (Moment moment : moments) {
            moment.shards.forEach((track, figures) ->
                    all.computeIfAbsent(track, _ -> new ArrayList<>()).add(figures));
        }
        Map<Track, Figures> merged = new HashMap<>();
        all.forEach((track, figures) -> merged.put(track, Figures.mean(figures)));
        return new Moment(moments.getLast().at, Map.copyOf(merged));
    }

    /** Returns a shard's figures of each round after a moment, the oldest first. */
    synchronized List<Figures> since(Track shard, long unixMillis) {
        return rounds.stream()
                .map(moment -> moment.shards.get(shard))
                .filter(Objects::nonNull)
                .filter(figures -> figures.at() > unixMillis)
                .toList();
    }

    /**
     * Returns the reply of {@code /v1/history}.
     *
     * @param only the shard whose figures are wanted; null for the sum of all
     */
    synchronized Map<String, Object> toMap(long now, long spanMs, @Nullable Track only) {
        long from = Math.max(now - spanMs, beganAt);
        boolean isFine = rounds.isEmpty() || rounds.getFirst().at <= from;
        List<Moment> shown = new ArrayList<>(isFine ? rounds : means);
        if (!isFine) { // the last point is the present, because the page shows it as a number too
            shown.removeIf(moment -> moment.at == rounds.getLast().at);
            shown.add(rounds.getLast());
        }
        shown.removeIf(moment -> moment.at < from);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("now", now);
        data.put("watchedSince", beganAt);
        data.put("stepMs", Watcher.PERIOD_MS * (isFine ? 1 : ROUNDS_A_MEAN));
        data.put("points", shown.stream().map(moment -> point(moment, only)).toList());
        data.put("busiest", only == null ? busiest(shown) : List.of());
        data.put("events", events.since(now - spanMs, only));
        return data;
    }

    private static Map<String, Object> point(Moment moment, @Nullable Track only) {
        List<Figures> parts = moment.shards.entrySet().stream()
                .filter(entry -> only == null || entry.getKey().equals(only))
                .map(Map.Entry::getValue)
                .toList();
        return parts.isEmpty()
                ? Map.of("at", moment.at)
                : Figures.sum(parts, moment.at).toMap();
    }

    /** Returns the operations of the busiest shards at each moment, with null where a shard did not answer. */
    private static List<Map<String, Object>> busiest(List<Moment> moments) {
        Map<Track, Double> totals = new HashMap<>();
        for (Moment moment : moments) {
            moment.shards.forEach((track, figures) -> totals.merge(track, figures.operations(), Double::sum));
        }
        return totals.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(LINES_MAX)
                .map(entry -> line(entry.getKey(), moments))
                .toList();
    }

    private static Map<String, Object> line(Track shard, List<Moment> moments) {
        List<@Nullable Long> operations = new ArrayList<>();
        for (Moment moment : moments) {
            Figures figures = moment.shards.get(shard);
            operations.add(figures == null ? null : Math.round(figures.operations()));
        }
        return Map.of("id", shard.name(), "operationsPerSecond", operations);
    }
}
