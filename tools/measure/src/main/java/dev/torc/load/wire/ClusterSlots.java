package dev.torc.load.wire;

import dev.torc.nodes.NodeAccess;
import dev.torc.nodes.SlotMap;
import dev.torc.protocol.client.ErrorReplyException;
import dev.torc.protocol.client.Redirect;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.Slots;
import dev.torc.topology.Node;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Routes the requests of a load run: a {@link SlotMap} as an array of numbered primaries, which redirects update in
 * place. Thread-safe. A thread may see an update late, which costs it another redirect.
 */
public final class ClusterSlots {
    private static final int PRIMARIES_MAX = Slots.COUNT;

    /** Only grows, so that a number keeps its meaning. */
    private final List<Endpoint> primaries = new ArrayList<>();

    private final short[] bySlot = new short[Slots.COUNT];

    private final Homes homes;
    private final int database;

    private ClusterSlots(Endpoint asked, SlotMap map) {
        this.homes = map.homes();
        this.database = Objects.requireNonNullElse(asked.database(), 0);
        for (Node primary : map.primaries()) {
            short number = (short) primaries.size();
            primaries.add(asked.at(primary.host(), primary.port()));
            map.slotsOf(primary).stream().forEach(slot -> bySlot[slot] = number);
        }
    }

    /**
     * Asks a node of the cluster.
     *
     * @throws IOException if the server is in no cluster, or a slot has no primary
     */
    public static ClusterSlots ask(Endpoint node) throws IOException {
        try (Conversation conversation = node.converse()) {
            Node asked = NodeAccess.node(node.host(), node.port(), false);
            return new ClusterSlots(node, SlotMap.of(conversation.call("CLUSTER", "SLOTS"), asked));
        } catch (ErrorReplyException e) {
            throw new IOException(node.name() + ": " + e.getMessage(), e);
        }
    }

    /** Returns all nodes that are or have been primaries, in the order of their numbers. */
    public synchronized List<Endpoint> primaries() {
        return List.copyOf(primaries);
    }

    /** Returns the slot that decides a key's primary, by the placement rules at the start of the run. */
    public int homeOf(long key, int length) {
        return homes.of(database, Slots.of(key, length), key, length);
    }

    /** Returns the number of a slot's primary. */
    public int primaryOf(int slot) {
        return bySlot[slot];
    }

    /** Records a slot's new primary. Returns false if too many primaries are known to add another. */
    public synchronized boolean follow(Redirect moved, Endpoint sender) {
        Endpoint primary = sender.at(moved.hostOr(sender.host()), moved.port());
        if (!primaries.contains(primary)) {
            if (primaries.size() == PRIMARIES_MAX) {
                return false;
            }
            primaries.add(primary);
        }
        bySlot[moved.slot()] = (short) primaries.indexOf(primary);
        return true;
    }
}
