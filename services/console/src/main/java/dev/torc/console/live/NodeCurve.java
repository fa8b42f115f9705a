package dev.torc.console.live;

import dev.torc.protocol.client.InfoReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What a node's {@code INFO curve memory ssd} says about its hit ratio by memory. */
record NodeCurve(InfoReply info, boolean isPrimary) {
    private static final String OK = "ok";
    private static final String POINT = "curve_hit_ratio_at_";
    private static final List<String> CAUSES = List.of("first_use", "expired", "evicted", "invalidated");

    /** Nodes without an estimate may serve this part of the reads. They count with today's hit ratio at all sizes. */
    private static final double UNKNOWN_SHARE_MAX = 0.02;

    /** Returns {@code ok}, or why there is no estimate; empty for a server that has no curve at all. */
    String status() {
        return info.text("curve_status");
    }

    private boolean isOk() {
        return status().equals(OK);
    }

    private long reads() {
        return info.number("curve_reads");
    }

    private double hitsAt(int percent) {
        String ratio = info.fields().get(POINT + percent);
        return ratio == null ? info.number("curve_hits") : Double.parseDouble(ratio) * reads();
    }

    private static long total(List<NodeCurve> nodes, String field) {
        return nodes.stream().mapToLong(node -> node.info.number(field)).sum();
    }

    /** Returns as JSON the curve of several nodes if the memory of each is scaled alike. Reads are their weights. */
    static Map<String, Object> sum(List<NodeCurve> nodes) {
        long reads = total(nodes, "curve_reads");
        String status = status(nodes, reads);
        List<NodeCurve> primaries = nodes.stream().filter(NodeCurve::isPrimary).toList();
        List<NodeCurve> holders = primaries.isEmpty() ? nodes : primaries; // replicas hold the same data again
        long memory = total(holders, "curve_memory");
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("status", status);
        data.put("reads", reads);
        data.put("hits", total(nodes, "curve_hits"));
        data.put("memory", memory);
        data.put("used", total(holders, "used_memory"));
        data.put("limited", nodes.stream().allMatch(node -> node.info.number("maxmemory") > 0));
        data.put("evicts", nodes.stream().noneMatch(node -> "noeviction".equals(node.info.text("maxmemory_policy"))));
        data.put("ssd", total(nodes, "ssd_size_bytes") > 0);
        data.put("sampledKeys", total(holders, "curve_sampled_keys"));
        if (status.equals(OK)) {
            data.put("points", points(nodes, reads, memory));
            Map<String, Object> misses = new LinkedHashMap<>();
            CAUSES.forEach(cause -> misses.put(cause, total(nodes, "curve_misses_" + cause)));
            data.put("misses", misses);
        }
        return data;
    }

    private static String status(List<NodeCurve> nodes, long reads) {
        List<NodeCurve> unknown = nodes.stream().filter(node -> !node.isOk()).toList();
        if (unknown.stream().anyMatch(node -> node.isPrimary && node.status().equals("off"))) {
            return "off"; // such a node counts no reads, so its weight is unknown
        }
        if (unknown.size() < nodes.size() && total(unknown, "curve_reads") <= reads * UNKNOWN_SHARE_MAX) {
            return OK;
        }
        return unknown.stream()
                .max(Comparator.comparingLong(NodeCurve::reads))
                .map(NodeCurve::status)
                .orElse("unknown");
    }

    private static List<Map<String, Object>> points(List<NodeCurve> nodes, long reads, long memory) {
        List<Map<String, Object>> points = new ArrayList<>();
        for (int percent : nodes.stream()
                .flatMap(node -> node.info.fields().keySet().stream())
                .filter(field -> field.startsWith(POINT))
                .mapToInt(field -> Integer.parseInt(field.substring(POINT.length())))
                .distinct()
                .sorted()
                .toArray()) {
            Map<String, Object> point = new LinkedHashMap<>();
            point.put("percent", percent);
            point.put("memory", Math.round(memory / 100.0 * percent));
            point.put(
                    "hitRatio",
                    nodes.stream().mapToDouble(node -> node.hitsAt(percent)).sum() / reads);
            points.add(point);
        }
        return points;
    }
}
