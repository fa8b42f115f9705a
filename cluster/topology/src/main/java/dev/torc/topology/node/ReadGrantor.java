package dev.torc.topology.node;

import dev.torc.topology.ShardControl;
import dev.torc.topology.ShardControl.ReadGrants;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Timing;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** A primary's part in local reads: turns read leases on and off, and tells replication whom to wait for. */
final class ReadGrantor {
    private final ShardControl control;
    private final InheritedLeases inherited;
    private final InSyncList inSync;
    private final ReadLeases leases;
    private ReadGrants grants = ReadGrants.NONE;

    /** Since when heartbeats have announced that leases are wanted, or 0. */
    private long announcedNanos;

    /** Whether all possible successors have heard that, so that they would outwait the leases. */
    private boolean isAnnouncementHeard;

    ReadGrantor(ShardControl control, InheritedLeases inherited, InSyncList inSync, Consumer<String> log) {
        this.leases = new ReadLeases(log);
        this.control = control;
        this.inherited = inherited;
        this.inSync = inSync;
    }

    /** Must be called before this process leads. */
    void begin(long epoch, List<String> replicas, long now) {
        if (control.expectsReadLeases()) {
            inherited.inUse(now);
        }
        inherited.lead(epoch, replicas, now);
        boolean waits = inherited.mayBeValid(List.of(), now);
        grants = new ReadGrants(waits || control.wantsReadLeases(), waits, Map.of());
        control.grantReadLeases(grants);
    }

    /** @param limitNanos no lease is extended beyond this time */
    void tick(List<ReplicaProgress> connected, long limitNanos, long now) {
        boolean isWanted = control.wantsReadLeases();
        if (!isWanted && !grants.areInUse()) {
            return;
        }
        if (!isWanted) {
            announcedNanos = 0;
            isAnnouncementHeard = false;
        } else if (announcedNanos == 0) {
            announcedNanos = grants.areInUse() ? now : 0;
        } else if (!isAnnouncementHeard) {
            isAnnouncementHeard =
                    inSync.counted().stream().allMatch(process -> inSync.hasAnswered(process, announcedNanos));
        }
        List<ReplicaProgress> listed = connected.stream()
                .filter(replica -> inSync.isListed(replica.process()))
                .toList();
        if (control.scriptNanos() > Timing.TICK_NANOS) {
            leases.excuse(now);
        }
        Map<String, Long> holders = leases.renew(listed, isAnnouncementHeard ? limitNanos : 0, now);
        boolean waits = inherited.mayBeValid(connected, now);
        grants = new ReadGrants(isWanted || waits || !holders.isEmpty(), waits, holders);
        inherited.inUse(now);
        control.grantReadLeases(grants);
    }

    /** Whether a replica may join the possible successors. It may be an older one, which would outwait no lease. */
    boolean allowsNewSuccessors() {
        return !hasHolders() || control.wantsReadLeases();
    }

    /** Returns whether any replica may hold a lease. */
    boolean hasHolders() {
        return grants.areInherited() || !grants.untilNanos().isEmpty();
    }
}
