package dev.torc.topology.manager;

import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.operator.Draining;
import dev.torc.topology.placement.Separation;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Separates the nodes of a shard that have come to share a machine. It takes one {@link Separation} at a time, and only
 * when the topology has not changed for a while: during an upgrade, nodes move again soon.
 *
 * <p>Without a fitting spare, two shards exchange a node. The replica that shares a machine goes first, and its partner
 * leaves only when it is in sync. So only the shard that was at risk anyway has one copy less for a while. An exchange
 * is not stored: if it breaks off, {@link ReplicaPlacement} makes both shards whole as after any other change.
 */
final class MachineRepair {
    /**
     * The node {@code first} goes from shard {@code from} to shard {@code to}, and then {@code second} the other way.
     */
    private record Exchange(String first, String from, String second, String to) {}

    private final Timing timing;
    private @Nullable Exchange exchange;
    private long seenEpoch = -1;
    private long quietSinceNanos;

    MachineRepair(Timing timing) {
        this.timing = timing;
    }

    /** Returns the ids of the shards that exchange nodes. Nobody else may change their members. */
    Set<String> busyShards() {
        return exchange == null ? Set.of() : Set.of(exchange.from, exchange.to);
    }

    void tick(Roster roster, Draft draft, long now) {
        if (draft.isFull()) {
            return;
        }
        if (draft.topology().epoch() != seenEpoch) {
            seenEpoch = draft.topology().epoch();
            quietSinceNanos = now;
        }
        if (exchange == null && now - quietSinceNanos >= timing.recoveryNanos()) {
            quietSinceNanos = now;
            begin(roster, draft);
        } else if (exchange != null && !goOn(exchange, roster, draft)) {
            exchange = null;
        }
    }

    private void begin(Roster roster, Draft draft) {
        Topology topology = draft.topology();
        if (!topology.isBalanced()) {
            return;
        }
        List<Shard> whole = topology.shards().stream()
                .filter(shard -> isWhole(shard, topology, roster))
                .toList();
        List<Node> spares = roster.spares(topology);
        for (Shard shard : whole) {
            List<Shard> partners = Separation.mayExchange(shard, roster.lease(shard)) ? whole : List.of();
            Optional<Separation> found = Separation.find(shard, topology, roster, spares, partners);
            if (found.isPresent()) {
                String leaving = found.get().leaving().id();
                String coming = found.get().coming().id();
                Shard partner = topology.shardOf(coming);
                exchange = partner == null ? null : new Exchange(leaving, shard.id(), coming, partner.id());
                draft.add(
                        leaving + " shares a machine with another node of " + shard.id() + ": " + coming
                                + " takes its place",
                        Draining.release(partner == null ? Draining.join(topology, shard, coming) : topology, leaving));
                return;
            }
        }
    }

    private static boolean isWhole(Shard shard, Topology topology, Roster roster) {
        Lease lease = roster.lease(shard);
        return isUndisturbed(shard, topology, roster)
                && shard.members().stream().noneMatch(topology::isLeaving)
                && lease != null
                && roster.suffice(shard.replicas(), lease);
    }

    private static boolean isUndisturbed(Shard shard, Topology topology, Roster roster) {
        return shard.weight() > 0
                && topology.members(shard).stream()
                        .allMatch(node -> roster.isRunning(node)
                                && roster.admits(node)
                                && !topology.drained().contains(node.id()));
    }

    /** Takes the next step of an exchange if it is due. Returns false if the exchange is over. */
    private static boolean goOn(Exchange exchange, Roster roster, Draft draft) {
        Topology topology = draft.topology();
        Shard from = topology.shard(exchange.from);
        Shard to = topology.shard(exchange.to);
        if (from == null
                || to == null
                || !isUndisturbed(from, topology, roster)
                || !isUndisturbed(to, topology, roster)
                || !to.members().contains(exchange.second)) {
            return false;
        }
        boolean isFirstStep = !to.members().contains(exchange.first);
        String node = isFirstStep ? exchange.first : exchange.second;
        Shard source = isFirstStep ? from : to;
        Shard target = isFirstStep ? to : from;
        Lease lease = roster.lease(source);
        List<String> staying =
                source.replicas().stream().filter(other -> !other.equals(node)).toList();
        if (lease == null
                || staying.size() < lease.acks() && !source.primary().equals(node)
                || !source.members().contains(node)
                || !source.members().stream()
                        .filter(topology::isLeaving)
                        .toList()
                        .equals(List.of(node))) {
            return false;
        }
        if (!source.primary().equals(node) && roster.suffice(staying, lease) && !Roster.isNeeded(node, lease)) {
            Set<String> marked = new HashSet<>(topology.replaced());
            marked.remove(node);
            if (isFirstStep) {
                marked.add(exchange.second);
            }
            draft.add(
                    node + " goes from " + source.id() + " to " + target.id(),
                    Draining.join(topology.with(source.withReplicas(staying)), target, node)
                            .withReplaced(marked));
        }
        return true;
    }
}
