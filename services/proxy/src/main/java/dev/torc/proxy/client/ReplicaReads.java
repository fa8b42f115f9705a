package dev.torc.proxy.client;

import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.memory.Memory;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.NodeLink.Consistency;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.MultiFetch;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import dev.torc.proxy.zone.NearestNodes;
import dev.torc.proxy.zone.ReadOrder;
import dev.torc.proxy.zone.ReadOrder.Place;
import dev.torc.server.hosting.LocalHosting;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which reads of one event loop go to the replica in the proxy's zone.
 *
 * <p>A replica that refuses a read or does not answer is avoided, and its primary gets the reads. Once a second the
 * replica gets a copy of a read, for which no client waits. When it answers one, the reads return to it.
 *
 * <p>Reads keep their {@link ReadOrder} unless the replica has said that {@code local-reads} is off. A proxy in a node
 * with that setting needs no zone. It uses the {@link NearestNodes}, but only those that promise linearizable reads.
 */
final class ReplicaReads {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReads.class);

    private static final long TRIAL_NS = 1_000_000_000;

    /** Commands whose cursor is a hash. Each node has its own seed, so a scan must not change its node. */
    private static final Set<String> SCANS = Set.of("scan", "hscan", "sscan", "zscan");

    /** The avoided replicas, each with the time of its next trial. */
    private final Map<NodeAddress, Long> avoided = new HashMap<>();

    private final NearestNodes nearest = new NearestNodes();

    /** Null unless the node in this process has local reads. */
    private @Nullable ClusterView view;

    private int changes;
    private boolean hasOrderedReads;

    /** Whether no replica may answer a command, even if it changes nothing. */
    static boolean needsPrimary(CommandSpec spec, CommandWords words) {
        return spec.isReadonly() && (SCANS.contains(spec.name()) || MultiFetch.standsForFetch(spec, words));
    }

    /** Whether a replica can answer a command under a read lease. */
    static boolean suitsLease(CommandSpec spec, CommandWords words) {
        return LocalReads.supports(spec) && !MultiFetch.standsForFetch(spec, words);
    }

    /** Adopts the local node's topology. Returns a number that changes whenever ordered reads may change their node. */
    int changes(@Nullable LocalHosting node) {
        ClusterView now = node == null ? null : node.viewForLocalReads();
        if (!Objects.equals(now, view)) {
            view = now;
            changes++;
        }
        return changes;
    }

    /**
     * Returns the node whose READONLY connection takes a request, or null if it goes where writes go. With local reads,
     * that may be the primary, because on the writers' connection a read would wait for their commits.
     *
     * @param address where the request's bytes are, for a trial
     */
    @Nullable NodeAddress readerFor(Client client, ClientRequest request, Shard shard, long address, int length, long nowNs) {
        boolean isInZone = !shard.reader().equals(shard.primary());
        NodeAddress replica = isInZone || view == null ? shard.reader() : nearest.of(shard, view);
        boolean mayReadLocally =
                isInZone || view != null || client.loop().placement().hasZone();
        if (!request.readOnly || !mayReadLocally || client.tracking().isOn()) {
            return null;
        }
        // Reads may return to the replica at any time, and the primary cannot vouch for a stale one's freshness.
        if (request.demandsFreshness) {
            return isInZone ? replica : null;
        }
        Place place = request.needsPrimary || isAvoided(client, request, replica, address, length, nowNs)
                ? Place.NEEDS_PRIMARY
                : placeOf(client, request, replica, isInZone);
        request.moveTo(place);
        return place == Place.READ_AT_REPLICA || place == Place.ANYWHERE ? replica : null;
    }

    /** Also sends the trial of an avoided replica, when one is due. */
    private boolean isAvoided(
            Client client, ClientRequest request, NodeAddress replica, long address, int length, long nowNs) {
        Long trialNs = avoided.get(replica);
        if (trialNs != null && nowNs - trialNs >= 0 && isPlainRead(request)) {
            avoided.put(replica, nowNs + TRIAL_NS);
            NodeLink link = client.links().shared(replica, client.linkKind(true));
            if (link != null) {
                link.send(new Trial(replica), address, length, 0);
            }
        }
        return trialNs != null;
    }

    private Place placeOf(Client client, ClientRequest request, NodeAddress replica, boolean allowsStale) {
        NodeLink link = client.links().shared(replica, client.linkKind(true));
        Consistency consistency = link == null ? Consistency.UNKNOWN : link.consistency();
        if (consistency == Consistency.MAY_BE_STALE && allowsStale) {
            return Place.ANYWHERE;
        }
        ReadOrder order = client.queue().order();
        boolean isUnsupported = client.activity().lastCommand instanceof CommandSpec spec && !LocalReads.supports(spec);
        boolean needsPrimary = consistency != Consistency.LINEARIZABLE && !allowsStale
                || request.attempts > 0
                || client.transaction().isWatching()
                || isUnsupported && (consistency == Consistency.LINEARIZABLE || order.hasReads());
        hasOrderedReads |= consistency == Consistency.LINEARIZABLE;
        return needsPrimary ? Place.NEEDS_PRIMARY : order.ofNextRead();
    }

    /** Whether a request is one command on a key, which does not block. */
    private static boolean isPlainRead(ClientRequest request) {
        return request.keyWord > 0 && request.repliesBefore == 0 && !request.alone;
    }

    private final class Trial extends Request {
        private final NodeAddress replica;

        Trial(NodeAddress replica) {
            this.replica = replica;
        }

        @Override
        protected void replied(long address, int replyLength) {
            release();
            if (Memory.getByte(address) != '-' && avoided.remove(replica) != null) {
                LOG.info("Reading from replica {} again", replica);
            }
        }
    }

    /** Notes that a request was refused for now, or was lost. If a replica had it, that replica is avoided. */
    void failed(ClientRequest request, String why, long nowNs) {
        NodeAddress replica = request.replica;
        if (replica != null && avoided.putIfAbsent(replica, nowNs + TRIAL_NS) == null) {
            changes += hasOrderedReads ? 1 : 0;
            LOG.info("Reading from the primary instead of replica {}: {}", replica, why);
        }
    }

    /** Forgets the replicas that have left the cluster. */
    void retire(Predicate<NodeAddress> useless) {
        avoided.keySet().removeIf(useless);
        nearest.clear();
    }
}
