package dev.torc.topology.node;

import dev.torc.topology.Clocks;
import dev.torc.topology.RuleChange;
import dev.torc.topology.ShardControl;
import dev.torc.topology.ShardControl.Watermark;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a replica answer reads while its data is known to be younger than the node timeout.
 *
 * <p>The replica sends its own time to the primary. The primary sends it back with the end of its journal, but only
 * while no other node can lead. A replica that has reached this end has every write that was acknowledged before its
 * own time. No two clocks are compared, and a late message only makes the data look older.
 */
final class ReplicaReads {
    private final ShardControl control;
    private final Clocks clocks;
    private final SuspendDetector sleep;
    private long awakeSinceNanos;

    /** The replica has every write that was acknowledged before this time; 0 if that is not known. */
    private long asOfNanos;

    /** The last topology whose slots the primary's watermark covers, or 0. */
    private long slotsEpoch;

    /** The placement rules of that topology, and their change. */
    private String rules = "";

    private @Nullable RuleChange ruleChange;

    ReplicaReads(ShardControl control, Clocks clocks) {
        this.control = control;
        this.clocks = clocks;
        this.sleep = new SuspendDetector(clocks);
    }

    /**
     * Forgets the age of the data, because this process is no replica any more. A mere change of primaries keeps it.
     */
    void forget() {
        asOfNanos = 0;
        forgetSlots();
    }

    private void forgetSlots() {
        if (slotsEpoch != 0) {
            slotsEpoch = 0;
            control.serveReadsOf(List.of());
        }
    }

    /** @param topology the one by which this node routes requests */
    void tick(Timing timing, Topology topology, String shard, long now) {
        if (sleep.hasSlept()) {
            awakeSinceNanos = clocks.nanos();
            asOfNanos = 0;
        }
        if (topology.shards().size() > 1
                && !(rules.equals(topology.rules()) && Objects.equals(ruleChange, topology.ruleChange()))) {
            forgetSlots(); // keys may have joined them that this replica lacks
        }
        Watermark watermark = control.watermark();
        if (watermark != null && watermark.topologyEpoch() > topology.epoch()) {
            forgetSlots(); // some may have left the shard
        } else if (watermark != null && watermark.asOfNanos() > awakeSinceNanos) {
            asOfNanos = Math.max(asOfNanos, watermark.asOfNanos());
            if (watermark.topologyEpoch() == topology.epoch() && slotsEpoch != topology.epoch()) {
                slotsEpoch = topology.epoch();
                rules = topology.rules();
                ruleChange = topology.ruleChange();
                control.serveReadsOf(topology.slots(shard));
            }
            if (watermark.leaseNanos() > 0) {
                long expiry = watermark.asOfNanos() + watermark.leaseNanos() * 7 / 8; // this clock may be slower
                control.holdReadLease(watermark, expiry, sleep.wallMillisAt(expiry, now));
            }
        }
        long until = asOfNanos == 0 ? 0 : asOfNanos + timing.replicaReadsNanos();
        control.serveReadsUntil(until, sleep.wallMillisAt(until, now));
    }
}
