package dev.torc.topology;

import dev.torc.topology.Topology.SlotRange;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A change of placement rules that takes keys to other shards.
 *
 * <p>A change concerns one group, whose home slot is the <em>pivot</em>. Each key that it affects has the pivot as its
 * home on one side of the change, and some <em>other slot</em> on the other side. The key follows the next rules once
 * its other slot is <em>switched</em>. Each shard's slots are switched by one {@link Move}, which carries only the
 * affected keys, and which is committed like any other. Every topology therefore gives each key exactly one owner.
 * Slots keep their owners while a change is partly switched.
 *
 * @param next the rules after the change
 * @param gathers whether keys move to the pivot; otherwise they leave it
 * @param switched in ascending order
 */
public record RuleChange(String next, int pivot, boolean gathers, List<SlotRange> switched) {
    public RuleChange {
        switched = List.copyOf(switched);
    }

    /** Returns the slots that are not switched yet. */
    public BitSet remaining() {
        BitSet remaining = new BitSet();
        remaining.set(0, Topology.SLOTS);
        switched.forEach(range -> remaining.clear(range.first(), range.last() + 1));
        return remaining;
    }

    RuleChange with(List<SlotRange> more) {
        BitSet left = remaining();
        more.forEach(range -> left.clear(range.first(), range.last() + 1));
        return new RuleChange(next, pivot, gathers, Topology.runs(slot -> !left.get(slot)));
    }

    /** Returns the change that leads from {@link #next} back to some rules, with each key where it is now. */
    RuleChange reversed(String rules) {
        return new RuleChange(rules, pivot, !gathers, Topology.runs(remaining()::get));
    }

    /** Returns the text from which nodes, proxies and clients compute home slots. */
    String text(String rules, List<SlotRange> slots) {
        return rules + "/" + next + "/" + pivot + "/"
                + slots.stream()
                        .map(range -> range.first() + "-" + range.last())
                        .collect(Collectors.joining(","));
    }
}
