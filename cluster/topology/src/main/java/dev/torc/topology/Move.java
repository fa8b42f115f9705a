package dev.torc.topology;

import dev.torc.topology.Topology.SlotRange;
import java.util.List;

/**
 * Slots that move from one shard to another. The source owns them until its primary commits the new owner, which also
 * ends the move.
 *
 * @param id id that no other move ever has
 * @param slots slots in ascending order
 * @param from id of the shard that has the slots
 * @param to id of the shard that gets the slots
 * @param maxRate limit for the source in bytes per second, or 0 for none
 */
public record Move(String id, List<SlotRange> slots, String from, String to, long maxRate) {
    /**
     * The start of the id of a step of a {@link RuleChange}. Its slots are the present homes of the keys it carries.
     */
    public static final String OF_RULES = "rules.";

    public Move {
        Fields.checkedName("move id", id);
        slots = List.copyOf(slots);
    }

    /** Whether this is a step of a {@link RuleChange}, after which the slots still belong to the source. */
    public boolean isOfRules() {
        return id.startsWith(OF_RULES);
    }

    public int size() {
        return SlotRange.count(slots);
    }
}
