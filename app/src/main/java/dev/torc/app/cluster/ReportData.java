package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Topology.SlotRange;
import dev.torc.topology.placement.Separation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts a cluster's state to what {@code --json} prints. Fields may be added, but never renamed or removed. */
final class ReportData {
    private final ClusterReport report;

    private final ShownLoad load;

    ReportData(ClusterReport report) {
        this(report, new ShownLoad(List.of()));
    }

    ReportData(ClusterReport report, ShownLoad load) {
        this.report = report;
        this.load = load;
    }

    Map<String, Object> status(String cluster) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("cluster", cluster);
        data.put("formed", report.topology().isFormed());
        data.put("served", report.isServed());
        data.put("complete", report.isComplete());
        data.put("epoch", report.topology().epoch());
        data.put("missingManagers", List.<Object>copyOf(report.missingManagers()));
        data.put("shards", shards());
        data.put("slotsToMove", new SlotsToMove(report.topology()).count());
        data.put("spares", report.spares().stream().map(this::node).toList());
        Size size = report.size();
        if (size != null && size.isWanted()) {
            data.put("resizingTo", new TreeMap<>(Map.of("shards", size.shards(), "replicas", size.replicas())));
        }
        return data;
    }

    List<Object> shards() {
        List<Object> shards = new ArrayList<>();
        for (Shard shard : report.topology().shards()) {
            Map<String, Object> data = new LinkedHashMap<>();
            data.put("id", shard.id());
            data.put("state", report.state(shard).name());
            data.put("epoch", shard.epoch());
            data.put("weight", shard.weight());
            data.put("slots", slots(shard));
            data.put("nodes", report.members(shard).stream().map(this::node).toList());
            data.put(
                    "sharesMachine",
                    !Separation.crowded(shard, report.topology(), report.places())
                            .isEmpty());
            load.addTo(data, shard);
            if (report.requests().containsKey(shard.id())) {
                data.put("request", report.requests().get(shard.id()).kind().name());
            }
            if (report.state(shard) == ClusterReport.ShardState.REVIEW) {
                data.put("lostBytes", report.lostBytes(shard));
            }
            shards.add(data);
        }
        return shards;
    }

    List<Object> nodes() {
        List<Object> nodes = new ArrayList<>();
        report.topology().shards().forEach(shard -> report.members(shard).forEach(node -> nodes.add(node(node))));
        report.spares().forEach(node -> nodes.add(node(node)));
        return nodes;
    }

    private Map<String, Object> node(Node node) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("id", node.id());
        data.put("state", report.state(node).name());
        Shard shard = report.topology().shardOf(node.id());
        data.put("shard", shard == null ? "" : shard.id());
        data.put("host", node.host());
        data.put("port", node.port());
        data.put("tlsPort", node.tlsPort());
        data.put("zone", node.zone());
        data.put("machine", report.places().of(node).machine());
        data.put("drained", report.topology().drained().contains(node.id()));
        Pulse pulse = report.pulses().get(node.id());
        if (pulse != null) {
            data.put("journalEpoch", pulse.journalEpoch());
            data.put("offset", pulse.offset());
        }
        return data;
    }

    private List<Object> slots(Shard shard) {
        return ranges(report.topology().slots(shard.id()));
    }

    static List<Object> ranges(List<SlotRange> slots) {
        return slots.stream()
                .<Object>map(range -> List.of(range.first(), range.last()))
                .toList();
    }
}
