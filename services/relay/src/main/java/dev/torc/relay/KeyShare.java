package dev.torc.relay;

import dev.torc.nodes.ClusterClient;
import dev.torc.nodes.NodeClient;
import dev.torc.nodes.SlotMap;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.topology.Node;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The keys of a hash slot that are on one shard. Events name hash slots, because regions may have different placement
 * rules. A command for a hash slot therefore goes to the slot's owner, and to each shard that has keys under rules.
 *
 * @param ruleSlots the home slots of the share's rules; none for the share of the hash slot's owner
 * @param option the words that name the share to a node
 */
record KeyShare(SlotSet ruleSlots, List<Object> option) {
    /** The database that regions synchronize. */
    static final int DB = 0;

    /** Returns the shares that together have all keys. A node refuses them if the map is outdated. */
    static List<KeyShare> of(SlotMap map) {
        Homes homes = map.homes();
        if (!homes.hasRules(DB) || map.primaries().size() == 1) {
            return List.of(new KeyShare(SlotSet.NONE, List.of()));
        }
        List<KeyShare> shares = new ArrayList<>();
        if (!homes.isWhole(DB)) {
            shares.add(of(homes, SlotSet.NONE));
        }
        for (Node primary : map.primaries()) {
            BitSet own = new BitSet();
            for (int slot : homes.slotsOfRules(DB)) {
                own.set(slot, map.primary(slot).equals(primary));
            }
            if (!own.isEmpty()) {
                shares.add(of(homes, SlotSet.of(own)));
            }
        }
        return List.copyOf(shares);
    }

    private static KeyShare of(Homes homes, SlotSet ruleSlots) {
        return new KeyShare(ruleSlots, List.of("RULES", homes.digest(), ruleSlots.toString()));
    }

    boolean isOfRules() {
        return !ruleSlots.isEmpty();
    }

    /** Returns a command for this share of a hash slot. */
    ClusterClient.Request request(int hashSlot, Object... words) {
        Object[] all = Stream.concat(Stream.of(words), option.stream()).toArray();
        return new ClusterClient.Request(isOfRules() ? ruleSlots.first() : hashSlot, NodeClient.words(all));
    }
}
