package dev.torc.topology.manager;

import dev.torc.text.Plural;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Move;
import dev.torc.topology.Paths;
import dev.torc.topology.RuleChange;
import dev.torc.topology.Shard;
import dev.torc.topology.Topology;
import dev.torc.topology.Topology.SlotRange;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Brings the slots to where an operator wants them, a few at a time. It only begins moves: the source's primary ends
 * them. A shard without weight leaves the cluster when its last slot has gone. A {@link RuleChange} goes first, and
 * waits only for the moves that have begun.
 *
 * <p>A move is withdrawn when one of its shards has nobody left to lead it. Otherwise the other one would wait for
 * ever: a target that has confirmed keeps the slots still, and refuses commands on all keys, until it hears what became
 * of the move. A commit that the lost source sent late expects the topology before the withdrawal, and changes nothing.
 */
final class Balancer {
    private static final int MAX_SLOTS = 256;

    /** A move contains this fraction of a shard's slots. Not more is lost if it has to begin again. */
    private static final int PARTS = 20;

    private static final int MAX_RANGES = 64;
    private static final int MAX_MOVES = 32;
    private static final int MAX_TO_ONE_SHARD = 4;

    private Balancer() {}

    static void tick(MirrorFolder<Lease> leases, Draft draft) {
        withdraw(draft);
        if (draft.topology().ruleChange() instanceof RuleChange change) {
            if (!draft.isFull() && draft.topology().moves().isEmpty()) {
                step(change, draft);
            }
            return;
        }
        for (Shard shard : draft.topology().shards()) {
            if (draft.isFull()) {
                return;
            }
            if (!draft.topology().isBalanced()) {
                begin(shard, draft);
            } else if (shard.weight() == 0) {
                dissolve(shard, leases.get(shard.id()), draft);
            }
        }
    }

    /** Switches the slots of one more shard to the next rules. */
    private static void step(RuleChange change, Draft draft) {
        Topology topology = draft.topology();
        BitSet remaining = change.remaining();
        Shard pivot = topology.shard(change.pivot());
        Shard other = topology.shard(Math.max(0, remaining.nextSetBit(0)));
        List<SlotRange> slots = Topology.runs(
                slot -> remaining.get(slot) && topology.shard(slot).equals(other));
        if (other.equals(pivot) || slots.isEmpty()) {
            draft.add("the new placement rules apply within " + pivot.id(), topology.switched(slots));
        } else if (pivot.state() == Shard.State.SERVED && other.state() == Shard.State.SERVED) {
            String id = Move.OF_RULES + draft.nextEpoch();
            List<SlotRange> home = List.of(new SlotRange(change.pivot(), change.pivot()));
            Move move = change.gathers()
                    ? new Move(id, slots, other.id(), pivot.id(), topology.maxRate())
                    : new Move(id, home, pivot.id(), other.id(), topology.maxRate());
            draft.add(
                    "keys begin to move from " + move.from() + " to " + move.to() + " for new placement rules",
                    topology.with(move));
        }
    }

    private static void withdraw(Draft draft) {
        for (Move move : draft.topology().moves()) {
            List<String> ends = List.of(move.from(), move.to());
            if (draft.lineage().waiting().keySet().containsAll(ends)) {
                continue; // a missing node may know that the move has finished
            }
            for (String id : ends) {
                Shard shard = draft.topology().shard(id);
                if (!draft.isFull() && shard != null && shard.state() == Shard.State.REVIEW) {
                    draft.add(
                            "the move of " + Plural.of(move.size(), "slot") + " from " + move.from() + " to "
                                    + move.to() + " is withdrawn, as " + id + " has no primary",
                            draft.topology().without(move));
                    break;
                }
            }
        }
    }

    private static void begin(Shard source, Draft draft) {
        Topology topology = draft.topology();
        if (topology.moves().size() >= MAX_MOVES || source.state() != Shard.State.SERVED) {
            return;
        }
        Map<String, Integer> incoming = new HashMap<>();
        for (Move move : topology.moves()) {
            if (move.from().equals(source.id())) {
                return;
            }
            incoming.merge(move.to(), 1, Integer::sum);
        }
        for (int slot : slotsOf(source, topology)) {
            int from = topology.owner(slot);
            int to = topology.goal(slot);
            if (to == from) {
                continue;
            }
            Shard target = topology.shards().get(to);
            if (target.state() == Shard.State.SERVED && incoming.getOrDefault(target.id(), 0) < MAX_TO_ONE_SHARD) {
                String id = draft.nextEpoch() + "." + from;
                Move move = new Move(id, slots(topology, from, to, slot), source.id(), target.id(), topology.maxRate());
                draft.add(
                        Plural.of(move.size(), "slot") + (move.size() == 1 ? " begins" : " begin") + " to move from "
                                + source.id() + " to " + target.id(),
                        topology.with(move));
                return;
            }
        }
    }

    private static int[] slotsOf(Shard shard, Topology topology) {
        return topology.slots(shard.id()).stream()
                .flatMapToInt(range -> IntStream.rangeClosed(range.first(), range.last()))
                .toArray();
    }

    private static List<SlotRange> slots(Topology topology, int from, int to, int first) {
        List<SlotRange> ranges = new ArrayList<>();
        int left = Math.clamp(Topology.SLOTS / topology.shards().size() / PARTS, 1, MAX_SLOTS);
        for (SlotRange run :
                Topology.runs(slot -> slot >= first && topology.owner(slot) == from && topology.goal(slot) == to)) {
            int last = Math.min(run.last(), run.first() + left - 1);
            ranges.add(new SlotRange(run.first(), last));
            left -= last - run.first() + 1;
            if (left == 0 || ranges.size() == MAX_RANGES) {
                break;
            }
        }
        return ranges;
    }

    private static void dissolve(Shard shard, @Nullable Mirror<Lease> lease, Draft draft) {
        if (lease != null
                && lease.value() != null
                && draft.topology().slots(shard.id()).isEmpty()) {
            draft.add(
                    shard.id() + " has no slots any more, and leaves the cluster",
                    draft.topology().without(shard),
                    new Change.Delete(Paths.lease(shard.id()), lease.version()));
        }
    }
}
