package dev.torc.console.live;

import dev.torc.console.live.Members.Member;
import dev.torc.console.live.Members.Shard;
import dev.torc.protocol.client.InfoReply;
import dev.torc.topology.Node;
import dev.torc.topology.load.Outlier;
import dev.torc.topology.load.ShardLoad;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The nodes and their figures as JSON, with shards that stand out and what causes it.
 *
 * @param managers what they know
 * @param showsKeys whether its reader may see which keys others use at a node
 * @param showsLargestKeys whether its reader may see the keys of a node's memory warning
 */
record ClusterJson(
        Watcher.View view, ManagerView managers, Predicate<Node> showsKeys, Predicate<Node> showsLargestKeys) {
    /** Part of its shard's operations from which a key is named as the cause. */
    private static final double CAUSE_PART = 0.25;

    /** Below this rate no key is a problem. */
    private static final long CAUSE_MIN = 500;

    /** @param since the history of figures begins after this moment, in Unix milliseconds; null for none */
    Map<String, Object> toMap(@Nullable Long since) {
        Members members = view.members();
        List<ShardLoad> loads = new ArrayList<>();
        SourceFigures sources = new SourceFigures();
        for (int i = 0; i < members.shards().size(); i++) {
            Shard shard = members.shards().get(i);
            String name = view.tracks().get(i).name();
            if (figures(shard) instanceof Figures figures) {
                loads.add(new ShardLoad(name, 1, figures.operations(), figures.usedBytes(), figures.maxBytes()));
            }
            if (!members.isCluster() || !shard.slots().isEmpty()) { // without slots it has no values that could be old
                sources.add(name, primary(shard) instanceof NodeWatch primary ? primary.info() : Map.of());
            }
        }
        List<Outlier> outliers = Outlier.among(loads);
        List<Object> shards = new ArrayList<>();
        for (int i = 0; i < members.shards().size(); i++) {
            shards.add(shard(members.shards().get(i), view.tracks().get(i), outliers, since));
        }
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("now", System.currentTimeMillis());
        data.put("cluster", members.isCluster());
        data.put("shards", shards);
        data.put(
                "spares",
                members.spares().stream()
                        .map(Member::node)
                        .map(node -> Map.of("id", node.id(), "address", node.address()))
                        .toList());
        List<Map<String, String>> infos = members.inShards().stream()
                .map(member -> view.watches().get(member.node()))
                .filter(Objects::nonNull)
                .map(NodeWatch::info)
                .toList();
        data.put(
                "objectives",
                Objective.of(infos).stream().map(Objective::toJson).toList());
        data.put("sources", sources.toJson());
        data.putAll(managers.more());
        return data;
    }

    private @Nullable NodeWatch primary(Shard shard) {
        return shard.nodes().isEmpty()
                ? null
                : view.watches().get(shard.nodes().getFirst().node());
    }

    private @Nullable Figures figures(Shard shard) {
        return shard.figures(node -> answering(node) instanceof NodeWatch watch ? watch.newest() : null);
    }

    private @Nullable NodeWatch answering(Node node) {
        NodeWatch watch = view.watches().get(node);
        return watch != null && watch.problem().isEmpty() ? watch : null;
    }

    private Map<String, Object> shard(Shard shard, Track track, List<Outlier> outliers, @Nullable Long since) {
        String name = track.name();
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("id", name);
        data.put("slots", shard.slots());
        data.put(
                "slotCount",
                shard.slots().stream()
                        .mapToInt(range -> range.getLast() - range.getFirst() + 1)
                        .sum());
        Figures figures = figures(shard);
        if (figures != null) {
            data.put("load", figures.toMap());
            addCause(shard, data);
        }
        for (Outlier outlier : outliers) {
            if (outlier.load().shard().equals(name)) {
                boolean isHot = outlier.kind() == Outlier.Kind.HOTTER;
                data.put(isHot ? "hotter" : "fuller", Map.of("value", outlier.value(), "others", outlier.others()));
            }
        }
        NodeWatch primary = primary(shard);
        if (primary != null) {
            addMemoryWarning(shard.nodes().getFirst().node(), new InfoReply(primary.info()), data);
        }
        if (since != null) {
            data.put(
                    "history",
                    view.timeline().since(track, since).stream()
                            .map(Figures::toMap)
                            .toList());
        }
        data.put("nodes", shard.nodes().stream().map(one -> node(one, primary)).toList());
        return data;
    }

    private void addMemoryWarning(Node node, InfoReply info, Map<String, Object> data) {
        if (!info.text("eviction_warning").isEmpty()) {
            data.put(
                    "memoryWarning",
                    Map.of(
                            "status", info.text("eviction_status"),
                            "message", info.text("eviction_warning"),
                            "remedy", info.text("eviction_remedy"),
                            "keys", showsLargestKeys.test(node) ? info.text("eviction_largest_keys") : ""));
        }
    }

    private void addCause(Shard shard, Map<String, Object> data) {
        List<NodeWatch> watches = shard.nodes().stream()
                .map(member -> answering(member.node()))
                .filter(Objects::nonNull)
                .toList();
        List<RankedKey> hotKeys = RankedKey.sums(watches.stream().flatMap(watch -> watch.hotKeys().stream()));
        if (hotKeys.isEmpty()) {
            return;
        }
        RankedKey hottest = hotKeys.getFirst();
        double part =
                FadingRate.sum(watches.stream().map(NodeWatch::operations)).partOf(hottest.figure());
        if (hottest.figure() < CAUSE_MIN || part < CAUSE_PART) {
            return;
        }
        if (showsKeys.test(hottest.node())) {
            Map<String, Object> key = hottest.toMap("usesPerSecond");
            key.put("part", part);
            data.put("busiestKey", key);
        } else {
            data.put("hasHiddenCause", true);
        }
    }

    private Map<String, Object> node(Member member, @Nullable NodeWatch primary) {
        NodeWatch watch = view.watches().get(member.node());
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("id", member.node().id());
        data.put("address", member.node().address());
        data.put("role", member.isPrimary() ? "primary" : "replica");
        data.put("zone", member.node().zone());
        String problem = watch == null ? "not asked yet" : watch.problem();
        data.put("health", problem.isEmpty() ? member.health() : "failed");
        if (!problem.isEmpty()) {
            data.put("problem", problem);
        }
        if (watch != null && !watch.info().isEmpty()) {
            Map<String, String> info = watch.info();
            data.put("version", info.getOrDefault("torc_version", info.getOrDefault("redis_version", "")));
            data.put("uptimeSeconds", new InfoReply(info).number("uptime_in_seconds"));
        }
        if (!member.isPrimary() && primary != null) {
            addLag(member.node(), primary.info(), data);
        }
        return data;
    }

    /** Takes what the primary says of a replica: {@code slave0:ip=...,port=...,lag=0,lag_bytes=0,lag_ms=0}. */
    private static void addLag(Node replica, Map<String, String> info, Map<String, Object> data) {
        String port = ",port=" + (replica.port() != 0 ? replica.port() : replica.tlsPort()) + ",";
        info.forEach((field, value) -> {
            if (field.startsWith("slave") && value.startsWith("ip=" + replica.host() + ",") && value.contains(port)) {
                for (String part : value.split(",", -1)) {
                    if (part.matches("lag_bytes=[0-9]{1,18}")) {
                        data.put("lagBytes", Long.parseLong(part.substring(10)));
                    } else if (part.matches("lag_ms=[0-9]{1,18}")) {
                        data.put("lagMs", Long.parseLong(part.substring(7)));
                    }
                }
            }
        });
    }
}
