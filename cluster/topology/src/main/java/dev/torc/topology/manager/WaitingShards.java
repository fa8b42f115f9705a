package dev.torc.topology.manager;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Lineage.Evidence;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives shards their first primary after a {@link StateRebuild}.
 *
 * <p>No lease says which replicas were in sync, and a missing node may have been promoted in the lost history. A shard
 * therefore waits until all of its {@linkplain Lineage#witnesses witnesses} have accepted the rebuilt topology, and
 * then continues with its longest journal. An operator can overrule the wait.
 */
record WaitingShards(Roster roster, Draft draft) {
    void tick() {
        Lineage lineage = draft.lineage();
        for (Shard shard : lineage.waiting().isEmpty()
                ? List.<Shard>of()
                : draft.topology().shards()) {
            Evidence evidence = lineage.waiting().get(shard.id());
            if (evidence != null && !draft.isFull()) {
                List<Node> witnesses = lineage.witnesses(shard, draft.topology());
                decide(
                        shard,
                        evidence == Evidence.INCOMPLETE && reports(witnesses).size() == witnesses.size());
            }
        }
    }

    private void decide(Shard shard, boolean isComplete) {
        List<Pulse> members = reports(draft.topology().members(shard));
        Pulse longest = members.stream()
                .filter(pulse -> hasDataOf(shard, pulse))
                .max(Comparator.naturalOrder())
                .orElse(null);
        if (isComplete && longest != null && !longest.health().isLoading()) {
            grant(shard, longest, Lease.State.HELD, "all nodes have reported and its journal is the longest");
            return;
        }
        Request request = decision(shard, members);
        if (request == null || request.kind() == Request.Kind.FAILOVER) {
            return;
        }
        boolean keepsData = request.kind() == Request.Kind.CONTINUE;
        List<Pulse> candidates = members.isEmpty() && !keepsData ? reports(roster.spares(draft.topology())) : members;
        candidates.stream()
                .filter(pulse -> !pulse.health().isLoading() && (!keepsData || hasDataOf(shard, pulse)))
                .filter(pulse -> request.node().isEmpty() || request.node().equals(Node.idOf(pulse.process())))
                .max(Comparator.comparing((Pulse pulse) -> winsConflict(shard, pulse))
                        .thenComparing(Comparator.naturalOrder()))
                .ifPresent(next ->
                        grant(shard, next, keepsData ? Lease.State.HELD : Lease.State.HELD_EMPTY, "as requested"));
    }

    /** Returns what an operator has decided for a shard, now or in the managers' options, or null. */
    private @Nullable Request decision(Shard shard, List<Pulse> members) {
        long waitedNanos = roster.nowNanos() - roster.view().lineage.seenNanos();
        if (waitedNanos < roster.timing().takeoverNanos()) {
            return null; // a missing primary may still rely on its deleted lease
        }
        Mirror<Request> requested = roster.view().requests.get(shard.id());
        if (requested != null) {
            return requested.value();
        }
        if (waitedNanos < roster.timing().recoveryNanos()
                || members.isEmpty()
                || members.stream().anyMatch(pulse -> pulse.health().isLoading())) {
            return null;
        }
        return switch (roster.plan().nobodyLeft()) {
            case REVIEW -> null;
            case CONTINUE -> new Request(Request.Kind.CONTINUE, "");
            case CONTINUE_EMPTY -> new Request(Request.Kind.CONTINUE_EMPTY, "");
        };
    }

    /** Returns the answers of the nodes that have accepted the managers' state and do not act as primaries. */
    private List<Pulse> reports(List<Node> nodes) {
        return nodes.stream()
                .filter(roster::isCoordinated)
                .map(node -> roster.probes()
                        .pulseSince(node.id(), roster.view().lineage.seenNanos()))
                .filter(pulse -> pulse != null && pulse.leads() == 0)
                .toList();
    }

    /** Diverged journals cannot be compared by length, so the lost history's primary is preferred. */
    private boolean winsConflict(Shard shard, Pulse pulse) {
        return draft.lineage().waiting().get(shard.id()) == Evidence.CONFLICTING
                && shard.primary().equals(Node.idOf(pulse.process()));
    }

    private boolean hasDataOf(Shard shard, Pulse pulse) {
        String node = Node.idOf(pulse.process());
        return !draft.topology().joining().contains(node)
                || node.equals(shard.primary())
                || pulse.dataOf().equals(shard.id());
    }

    private void grant(Shard shard, Pulse next, Lease.State state, String reason) {
        Topology topology = draft.topology();
        long journalEpoch = Math.max(next.journalEpoch(), roster.journalEpoch(topology.members(shard)));
        long epoch = Math.max(shard.epoch(), journalEpoch) + 1;
        // The nodes of a shard without slots may still have the data of their previous shard.
        boolean isEmpty =
                state == Lease.State.HELD_EMPTY || topology.slots(shard.id()).isEmpty();
        Lease lease = new Lease(
                epoch,
                isEmpty ? Lease.State.HELD_EMPTY : Lease.State.HELD,
                next.process(),
                0,
                isEmpty ? 0 : next.offset(),
                List.of(),
                roster.timing().nodeTimeoutMillis());
        Map<String, Evidence> waiting = new HashMap<>(draft.lineage().waiting());
        waiting.remove(shard.id());
        draft.change(draft.lineage().withWaiting(waiting));
        draft.add(
                shard.id() + ": " + next.process() + " becomes primary, " + reason,
                topology.with(shard.ledBy(Node.idOf(next.process()), epoch)),
                new Change.Create(Paths.lease(shard.id()), lease.encode()));
    }
}
