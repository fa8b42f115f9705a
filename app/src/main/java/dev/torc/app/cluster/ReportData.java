package dev.torc.app.cluster;

import dev.torc.manager.ClusterReport;
import dev.torc.terminal.Json;
import dev.torc.topology.Lineage;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Topology.SlotRange;
import dev.torc.topology.placement.Separation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts a cluster's state to what {@code --json} prints. Fields may be added, but never renamed or removed. */
record ReportData(ClusterReport report, ShownLoad load) {
    ReportData(ClusterReport report) {
        this(report, new ShownLoad(List.of()));
    }

    Json status(String cluster) {
        Json data = new Json()
                .put("cluster", cluster)
                .put("formed", report.topology().isFormed())
                .put("served", report.isServed())
                .put("complete", report.isComplete())
                .put("redundant", report.isRedundant())
                .put(
                        "risks",
                        new RiskText(report).all().stream().map(Advice::text).toList())
                .put("foreignNodes", report.foreignNodes())
                .put("epoch", report.topology().epoch())
                .put("missingManagers", report.missingManagers())
                .put("shards", shards())
                .put("slotsToMove", new SlotsToMove(report.topology()).count())
                .put("spares", report.spares().stream().map(this::node).toList());
        Size size = report.size();
        if (size != null && size.isWanted()) {
            data.put("resizingTo", new TreeMap<>(Map.of("shards", size.shards(), "replicas", size.replicas())));
        }
        return data;
    }

    List<Json> shards() {
        return report.topology().shards().stream().map(this::shard).toList();
    }

    private Json shard(Shard shard) {
        Json data = new Json()
                .put("id", shard.id())
                .put("state", report.state(shard).name())
                .put("epoch", shard.epoch())
                .put("weight", shard.weight())
                .put("slots", ranges(report.topology().slots(shard.id())))
                .put("nodes", report.members(shard).stream().map(this::node).toList())
                .put(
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
        Lineage.Evidence evidence = report.lineage().waiting().get(shard.id());
        if (evidence != null) {
            data.put("evidence", evidence.name());
        }
        return data;
    }

    List<Json> nodes() {
        return report.nodes().stream().map(this::node).toList();
    }

    private Json node(Node node) {
        Shard shard = report.topology().shardOf(node.id());
        Json data = new Json()
                .put("id", node.id())
                .put("state", report.state(node).name())
                .put("shard", shard == null ? "" : shard.id())
                .put("host", node.host())
                .put("port", node.port())
                .put("tlsPort", node.tlsPort())
                .put("zone", node.zone())
                .put("machine", report.places().of(node).machine())
                .put("drained", report.topology().drained().contains(node.id()));
        Pulse pulse = report.pulses().get(node.id());
        if (pulse != null) {
            data.put("journalEpoch", pulse.journalEpoch());
            data.put("offset", pulse.offset());
        }
        return data;
    }

    static List<Object> ranges(List<SlotRange> slots) {
        return slots.stream()
                .<Object>map(range -> List.of(range.first(), range.last()))
                .toList();
    }
}
