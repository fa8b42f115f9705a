package dev.torc.backup;

import dev.torc.nodes.AskedOwners;
import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.Owners;
import dev.torc.store.SlotSet;
import dev.torc.store.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/** Tells which nodes together have all keys. */
@FunctionalInterface
public interface Sources {
    /** A shard to back up: its name, the node that sends the snapshot, and the shard's slots. */
    record Source(String shard, Node node, SlotSet slots) {}

    List<Source> now() throws IOException;

    /** Asks each primary for its own slots, because others learn a little later that a slot has moved. */
    static Sources asked(NodeAccess access, AskedOwners owners) {
        return () -> {
            owners.now();
            List<Source> sources = new ArrayList<>();
            BitSet all = new BitSet();
            for (Node node : owners.primaries()) {
                String host = node.host();
                Owners.Table table = new AskedOwners(access, host, Math.max(node.port(), node.tlsPort())).now();
                BitSet own = new BitSet();
                for (int slot = 0; slot < Slots.COUNT; slot++) {
                    own.set(slot, table.primary(slot).equals(node) && !all.get(slot));
                }
                all.or(own);
                sources.add(new Source("shard-" + (sources.size() + 1), node, SlotSet.of(own)));
            }
            if (all.cardinality() < Slots.COUNT) {
                throw new IOException("slots are moving to other shards: try again");
            }
            return sources;
        };
    }
}
