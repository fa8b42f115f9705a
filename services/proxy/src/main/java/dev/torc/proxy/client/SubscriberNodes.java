package dev.torc.proxy.client;

import dev.torc.memory.NativeBuffer;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.resp.Encoder;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Placement;
import dev.torc.proxy.topology.Shard;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides at which nodes one client's subscriptions must be, and has its connections to them.
 *
 * <ul>
 *   <li>Channels and patterns are at one node, the client's <em>home</em>, since nodes pass messages on. The home stays
 *       the same when it becomes a replica, so that no message is lost or doubled.
 *   <li>Those that hear key-space events are also at every primary.
 *   <li>A shard channel stays at its node until that node ends it. Then it goes to the primary of its slot.
 *   <li>A subscription at a replica has a muted twin at its primary, where PUBLISH and PUBSUB count subscribers.
 * </ul>
 */
final class SubscriberNodes {
    private final Client client;
    private final Subscriptions owner;
    private final Map<NodeAddress, SubscriberLink> links = new LinkedHashMap<>();
    private @Nullable NodeAddress home;

    SubscriberNodes(Client client, Subscriptions owner) {
        this.client = client;
        this.owner = owner;
    }

    /** Returns the nodes that must have a subscription: its sources, and their primaries. */
    private Set<NodeAddress> withPrimaries(Set<NodeAddress> sources) {
        Set<NodeAddress> nodes = new LinkedHashSet<>(sources);
        for (Shard shard : client.loop().placement().shards()) {
            if (!Collections.disjoint(sources, shard.replicas())) {
                nodes.add(shard.primary());
            }
        }
        return nodes;
    }

    /**
     * Returns the nodes that deliver a subscription's messages. None if the cluster has no node for it at the moment.
     */
    private Set<NodeAddress> sourcesOf(Subscription subscription) {
        Placement placement = client.loop().placement();
        Set<NodeAddress> nodes = new LinkedHashSet<>();
        if (subscription.kind() == Subscription.Kind.SHARD_CHANNEL) {
            holders(subscription).stream()
                    .filter(link -> !link.isMuted(subscription))
                    .forEach(link -> nodes.add(link.node()));
            Shard shard = nodes.isEmpty() ? placement.shard(group(subscription.name(), placement)) : null;
            return shard == null ? nodes : Set.of(shard.primary());
        }
        List<Shard> connected =
                placement.channelShard() instanceof Shard shard ? List.of(shard) : placement.connected();
        if (!links.containsKey(home)) {
            home = connected.isEmpty()
                    ? null
                    : connected.get((int) (client.id() % connected.size())).primary();
        }
        if (home != null) {
            nodes.add(home);
        }
        if (subscription.hearsEvents()) {
            placement.shards().forEach(shard -> nodes.add(shard.primary()));
        }
        return nodes;
    }

    private static int group(String channel, Placement placement) {
        try (NativeBuffer name = NativeBuffer.copyOf(channel.getBytes(StandardCharsets.ISO_8859_1))) {
            return placement.group(name.address(), channel.length());
        }
    }

    private List<SubscriberLink> holders(Subscription subscription) {
        return links.values().stream()
                .filter(link -> link.held().contains(subscription))
                .toList();
    }

    /** Whether the nodes have confirmed that a subscription has begun, or has ended. */
    boolean isSettled(Subscription subscription, boolean isWanted) {
        List<SubscriberLink> holders = holders(subscription);
        if (!isWanted) {
            return holders.isEmpty();
        }
        Set<NodeAddress> nodes = withPrimaries(sourcesOf(subscription));
        return holders.stream().anyMatch(link -> !link.isMuted(subscription))
                && holders.stream().map(SubscriberLink::node).toList().containsAll(nodes);
    }

    /** Tells the nodes what differs from where a subscription must be. */
    void settle(Subscription subscription, boolean isWanted, Encoder encoder) {
        Set<NodeAddress> sources = isWanted ? sourcesOf(subscription) : Set.of();
        Set<NodeAddress> nodes = withPrimaries(sources);
        for (SubscriberLink link : holders(subscription)) {
            if (!nodes.contains(link.node())) {
                link.change(subscription, false, encoder);
            }
        }
        for (NodeAddress node : nodes) {
            SubscriberLink link = link(node);
            if (link != null) {
                link.mute(subscription, !sources.contains(node));
                if (!link.held().contains(subscription)) {
                    link.change(subscription, true, encoder);
                }
            }
        }
    }

    private @Nullable SubscriberLink link(NodeAddress node) {
        return links.computeIfAbsent(node, _ -> {
            NodeLink link = client.links().open(node, client.linkKind());
            return link == null ? null : new SubscriberLink(owner, link);
        });
    }

    /** Whether a message of a subscription that hears events counts if it comes from this link. */
    boolean isSourceOf(String channel, SubscriberLink link) {
        return Subscription.isEvent(channel)
                ? client.loop().placement().shards().stream()
                        .anyMatch(shard -> shard.primary().equals(link.node()))
                : link.node().equals(home);
    }

    boolean isBusy() {
        return links.values().stream().anyMatch(SubscriberLink::isBusy);
    }

    /** Forgets a closed link. Returns false if it was closed on purpose. */
    boolean forget(SubscriberLink link) {
        return links.remove(link.node(), link);
    }

    void closeUnused() {
        close(links.values().stream().filter(link -> link.held().isEmpty()).toList());
    }

    void close() {
        close(new ArrayList<>(links.values()));
    }

    private void close(Collection<SubscriberLink> some) {
        some.forEach(this::forget);
        some.forEach(SubscriberLink::close);
    }
}
