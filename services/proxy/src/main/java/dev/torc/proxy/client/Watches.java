package dev.torc.proxy.client;

import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The connections on which a client watches keys: one per shard, because a node keeps them for each connection. */
final class Watches {
    private final Map<NodeAddress, NodeLink> links = new HashMap<>();

    /** The node at which each group's keys are watched. */
    private final Map<Integer, NodeAddress> nodes = new HashMap<>();

    /** The groups that only the latest WATCH has named. If a node refuses that, it may be repeated at another. */
    private final Set<Integer> newGroups = new HashSet<>();

    private boolean isBroken;
    private boolean isClosed;
    private int lent;
    private int keys;

    /** Returns the connection for a group's keys, or null if none can be opened now. */
    @Nullable NodeLink linkFor(Client client, int group, Shard shard) {
        NodeLink link =
                links.computeIfAbsent(shard.primary(), node -> client.links().take(node, client.linkKind()));
        if (link != null) {
            NodeAddress before = nodes.put(group, shard.primary());
            if (before == null) {
                newGroups.add(group);
            }
            isBroken |= !newGroups.contains(group) && !shard.primary().equals(before);
        }
        return link;
    }

    /** Makes EXEC fail, because a key could not be watched. */
    void breakOff() {
        isBroken = true;
    }

    /** Begins a WATCH with so many keys. */
    void begin(int more) {
        newGroups.clear();
        keys += more;
    }

    int keys() {
        return keys;
    }

    Set<Integer> groups() {
        return nodes.keySet();
    }

    /** Whether all watched keys are {@linkplain Placement#areTogether together} with a group. */
    boolean areWith(int group, Placement placement) {
        for (int watched : nodes.keySet()) {
            if (!placement.areTogether(watched, group)) {
                return false;
            }
        }
        return true;
    }

    /** Whether each key is still watched at its primary. If not, it may have changed unnoticed. */
    boolean areIntact(Placement placement) {
        return !isBroken
                && nodes.values().stream().allMatch(node -> links.get(node) instanceof NodeLink link && link.isUsable())
                && nodes.entrySet().stream()
                        .allMatch(watched -> placement.shard(watched.getKey()) instanceof Shard shard
                                && shard.primary().equals(watched.getValue()));
    }

    /** Starts to give a connection the client's database and protocol. Returns false if all have them. */
    boolean switchTo(int kind, Runnable then) {
        for (NodeLink link : links.values()) {
            if (link.switchTo(kind, then)) {
                return true;
            }
        }
        return false;
    }

    /** Hands a node's connection over to the caller. Returns null if no key is watched there. */
    @Nullable NodeLink take(NodeAddress node) {
        NodeLink link = links.remove(node);
        lent += link == null ? 0 : 1;
        return link;
    }

    /** Takes a connection back whose transaction was not executed, so that its keys are still watched. */
    void putBack(NodeLink link) {
        lent--;
        if (isClosed) {
            link.close();
        } else {
            links.put(link.node(), link);
        }
    }

    /** Whether a connection has yet to be {@linkplain #putBack put back}, and the watches are worth the wait. */
    boolean awaitsLinks() {
        return lent > 0 && !isBroken;
    }

    void close() {
        isClosed = true;
        links.values().forEach(NodeLink::close);
        links.clear();
    }
}
