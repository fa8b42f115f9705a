package dev.torc.commands.feature.cluster;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.ClusterView.Shard;
import dev.torc.commands.call.environment.ClusterView.SlotRange;
import dev.torc.settings.ClusterSettings;

/**
 * Numbers about a cluster for CLUSTER INFO and metrics.
 *
 * @param up whether commands with keys are answered at all
 * @param slotsFailed slots whose shard has no primary now
 * @param shards shards that have slots
 * @param epoch grows with each change of the topology
 * @param myEpoch the epoch of this node's shard; 0 for a spare
 */
public record ClusterFigures(
        boolean up, long slotsAssigned, long slotsFailed, long nodes, long shards, long epoch, long myEpoch) {
    public static ClusterFigures of(ClusterView view, ClusterSettings settings) {
        long failed = 0;
        long nodes = view.spares().size();
        long withSlots = 0;
        for (int i = 0; i < view.shards().size(); i++) {
            Shard shard = view.shards().get(i);
            nodes += 1 + shard.replicas().size();
            withSlots += view.slots(i).isEmpty() ? 0 : 1;
            if (!shard.served() || shard.primary().failed()) {
                failed += view.slots(i).stream().mapToLong(SlotRange::count).sum();
            }
        }
        Shard mine = view.myShard();
        return new ClusterFigures(
                view.isUp(settings.requireFullCoverage.isOn()),
                view.assignedSlots(),
                failed,
                nodes,
                withSlots,
                view.epoch(),
                mine == null ? 0 : mine.epoch());
    }
}
