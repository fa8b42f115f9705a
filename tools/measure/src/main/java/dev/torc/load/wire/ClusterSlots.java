package dev.torc.load.wire;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.List;

/**
 * The primary of each slot of a cluster. Several threads use it. A thread may see a change late, which does no harm.
 *
 * @param primaries all primaries
 * @param bySlot for each slot its primary's index in {@code primaries}
 */
public record ClusterSlots(List<Endpoint> primaries, short[] bySlot) {
    /**
     * Asks a node of the cluster.
     *
     * @throws IOException if the server is in no cluster, or a slot has no primary
     */
    public static ClusterSlots ask(Endpoint node) throws IOException {
        SlotMap map;
        try (Conversation conversation = node.converse()) {
            map = SlotMap.of(conversation.call("CLUSTER", "SLOTS"), NodeAccess.node(node.host(), node.port(), false));
        } catch (ErrorReplyException e) {
            throw new IOException(node.name() + ": " + e.getMessage(), e);
        }
        List<Node> primaries = map.primaries();
        short[] bySlot = new short[Slots.COUNT];
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            bySlot[slot] = (short) primaries.indexOf(map.primary(slot));
        }
        return new ClusterSlots(primaries.stream().map(node::at).toList(), bySlot);
    }

    /**
     * Records a redirect such as {@code MOVED 3999 127.0.0.1:6381}. It is ignored if the address is of no known
     * primary.
     */
    public void moved(String error) {
        String[] words = error.split(" ", -1);
        for (int i = 0; i < primaries.size() && words.length == 3; i++) {
            if (primaries.get(i).name().equals(words[2])) {
                bySlot[Integer.parseInt(words[1])] = (short) i;
            }
        }
    }
}
