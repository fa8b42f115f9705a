package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Lineage.Relation;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.Size;
import dev.torc.topology.Topology;
import dev.torc.topology.TopologyFormat;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rebuilds the managers' state from the nodes after it was lost, or restored from an older copy.
 *
 * <ol>
 *   <li>A node whose topology the {@link Lineage} lacks offers it, and takes no part until it has been merged.
 *   <li>The active manager decides nothing while there is an offer. It waits one lease period, in which the running
 *       nodes reconnect and the newest offer prevails.
 *   <li>One commit stores the {@linkplain TopologyMerge merged topology} and deletes the outdated leases and requests.
 *   <li>{@link WaitingShards} gives each shard a primary once its nodes have reported. A node that starts late with a
 *       still newer topology repeats these steps for the shards that are waiting.
 * </ol>
 */
final class StateRebuild {
    /** A lost history goes unnoticed only if its newest epoch happens to be issued again, after a gap of this range. */
    private static final int GAP_RANGE = 100_000;

    private static final int MIN_GAP = 1_000;

    /** More than any unreported part of the lost history can have skipped, so that late offers are recognized. */
    private static final int REBUILD_GAP = 1_000 * GAP_RANGE;

    private record Renewal(long epoch, int version) {}

    private final Clocks clocks;
    private final Map<String, Renewal> renewals = new HashMap<>();

    /** The shards whose primary has renewed its lease since the last interruption. */
    private final Set<String> served = new HashSet<>();

    private long steadySinceNanos;
    private boolean needsGap = true;
    private boolean mayBeRestored;

    StateRebuild(Clocks clocks) {
        this.clocks = clocks;
    }

    /** Sets whether the nodes must confirm the state even if none of them objects to it. */
    void mayBeRestored(boolean suspected) {
        mayBeRestored = suspected;
    }

    boolean mayBeRestored() {
        return mayBeRestored;
    }

    /** Begins a turn's draft, which skips epochs if the coordination service was interrupted since the last change. */
    Draft draft(View view, Topology topology, int maxChanges, long steadySince) {
        if (steadySince != steadySinceNanos) {
            steadySinceNanos = steadySince;
            needsGap = true;
            renewals.clear();
            served.clear();
        }
        noteRenewals(view);
        mayBeRestored &= topology.isFormed();
        Draft draft = new Draft(topology, view.lineage(), maxChanges);
        if (needsGap) {
            draft.skipTo(topology.epoch() + gap());
        }
        return draft;
    }

    void topologyCommitted() {
        needsGap = false;
        mayBeRestored = false;
    }

    private int gap() {
        return MIN_GAP + Math.floorMod(clocks.wallMillis(), GAP_RANGE);
    }

    private void noteRenewals(View view) {
        view.leases.all().forEach((shard, mirror) -> {
            Lease lease = mirror.value();
            if (lease != null && lease.isHeld() && !served.contains(shard)) {
                Renewal last = renewals.put(shard, new Renewal(lease.epoch(), mirror.version()));
                if (last != null && last.epoch == lease.epoch() && last.version < mirror.version()) {
                    served.add(shard);
                }
            }
        });
    }

    /** Returns whether the state is in doubt, so that nothing else may be decided in this turn. */
    boolean tick(Roster roster, Draft draft) {
        Mirror<Topology> offer = roster.view().offer;
        if (offer.version() < 0 && !mayBeRestored) {
            return false;
        }
        if (offer.version() < 0) {
            draft.add(
                    "the state may be a copy, so nodes wait",
                    Change.write(Paths.OFFER, TopologyFormat.encode(draft.topology()), -1));
            return true;
        }
        if (roster.nowNanos() - steadySinceNanos < roster.timing().takeoverNanos()) {
            return true;
        }
        Topology offered = offer.value();
        // Only a manager offers the current topology. It may have stopped before it could rebuild.
        boolean isCopy = mayBeRestored
                || (offered != null && offered.epoch() == draft.topology().epoch());
        if (offered != null && roster.view().lineage().relation(offered, draft.topology()) == Relation.LOST) {
            merge(offered, isCopy, roster, draft);
        } else if (isCopy) {
            merge(draft.topology(), true, roster, draft);
        }
        draft.add("the offered topology is handled", new Change.Delete(Paths.OFFER, offer.version()));
        return true;
    }

    private void merge(Topology lost, boolean isCopy, Roster roster, Draft draft) {
        Topology current = draft.topology();
        Lineage before = draft.lineage();
        boolean isLate = lost.epoch() < before.rebuiltAt() && !isCopy;
        Set<String> settled = new HashSet<>();
        Set<String> written = new HashSet<>();
        for (Shard shard : current.shards()) {
            Evidence evidence = before.waiting().get(shard.id());
            boolean isServed = evidence == null && (isLate || served.contains(shard.id()));
            if (isServed && (isLate || current.members(shard).stream().allMatch(roster::isCoordinated))) {
                settled.add(shard.id());
            } else if (isServed || evidence == Evidence.CONFLICTING) {
                written.add(shard.id());
            }
        }
        TopologyMerge merge = new TopologyMerge(current, lost, settled, written);
        List<Change> changes = new ArrayList<>();
        deleteUnless(settled, roster.view().leases, changes);
        deleteUnless(settled, roster.view().requests, changes);
        if (!isLate) {
            draft.skipTo(Math.max(current.epoch(), lost.epoch()) + REBUILD_GAP + gap());
            draft.change(draft.lineage().withRebuildAt(draft.nextEpoch()));
            keepSize(lost, roster, changes);
        }
        draft.change(draft.lineage().including(lost.epoch()).withWaiting(merge.waiting()));
        draft.add(
                "the managers' state was lost or restored, and is rebuilt from the nodes' topology " + lost.epoch(),
                merge.topology(),
                changes.toArray(Change[]::new));
    }

    private static void deleteUnless(Set<String> settled, MirrorFolder<?> folder, List<Change> changes) {
        folder.all().forEach((shard, mirror) -> {
            if (!settled.contains(shard) && mirror.version() >= 0) {
                changes.add(new Change.Delete(mirror.path, mirror.version()));
            }
        });
    }

    /** Replaces a requested size, which may be outdated, by the size that the cluster has. */
    private static void keepSize(Topology lost, Roster roster, List<Change> changes) {
        long[] members = lost.shards().stream()
                .mapToLong(shard -> shard.members().stream()
                        .filter(node -> !lost.isLeaving(node))
                        .count())
                .sorted()
                .toArray();
        int replicas = Math.clamp(members[(members.length - 1) / 2] - 1, 0, Size.MAX_REPLICAS);
        int version = roster.view().size.version();
        if (version >= 0
                || (replicas > roster.plan().replicas() && lost.joining().isEmpty())) {
            Size size = new Size(members.length, replicas, Size.ALL_NODES, 0, Size.State.ENDED);
            changes.add(Change.write(Paths.SIZE, size.encode(), version));
        }
    }
}
