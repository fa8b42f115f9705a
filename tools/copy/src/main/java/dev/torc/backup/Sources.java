package dev.torc.backup;

import dev.torc.nodes.Cluster;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Tells which nodes together have all keys. */
@FunctionalInterface
public interface Sources {
    /** A shard to back up: its name, the node that sends its keys, and the shard's slots. */
    record Source(String shard, Node node, SlotSet slots) {}

    List<Source> now() throws IOException;

    /** Asks each primary for its own slots, because others learn a little later that a slot has moved. */
    static Sources of(Cluster cluster) {
        return () -> {
            List<Source> sources = new ArrayList<>();
            SlotSet all = SlotSet.NONE;
            for (Node node : cluster.now().primaries()) {
                SlotSet own = SlotSet.of(cluster.asKnownBy(node).slotsOf(node)).without(all);
                all = all.with(own);
                sources.add(new Source("shard-" + (sources.size() + 1), node, own));
            }
            if (all.count() < Slots.COUNT) {
                throw new IOException("slots are moving to other shards: try again");
            }
            return sources;
        };
    }
}
