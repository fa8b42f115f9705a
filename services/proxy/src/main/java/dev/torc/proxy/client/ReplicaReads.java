package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.memory.Memory;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.MultiFetch;
import dev.torc.proxy.topology.NodeAddress;
import dev.torc.proxy.topology.Shard;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which reads of one event loop go to the replica in the proxy's zone.
 *
 * <p>A replica that refuses a read or does not answer is avoided, and its primary gets the reads. Once a second the
 * replica gets a copy of a read, for which no client waits. When it answers one, the reads return to it.
 */
final class ReplicaReads {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReads.class);

    private static final long TRIAL_NS = 1_000_000_000;

    /** Commands whose cursor is a hash. Each node has its own seed, so a scan must not change its node. */
    private static final Set<String> SCANS = Set.of("scan", "hscan", "sscan", "zscan");

    /** The avoided replicas, each with the time of its next trial. */
    private final Map<NodeAddress, Long> avoided = new HashMap<>();

    /** Whether no replica may answer a command, even if it changes nothing. */
    static boolean needsPrimary(CommandSpec spec, CommandWords words) {
        return spec.isReadonly() && (SCANS.contains(spec.name()) || MultiFetch.standsForFetch(spec, words));
    }

    /**
     * Whether a request goes to the replica that is its shard's reader.
     *
     * @param address where the request's bytes are, for a trial
     */
    boolean takes(Client client, ClientRequest request, Shard shard, long address, int length, long nowNs) {
        NodeAddress replica = shard.reader();
        if (!request.readOnly
                || replica.equals(shard.primary())
                || request.needsPrimary
                || client.tracking().isOn()) {
            return false;
        }
        if (!request.demandsFreshness
                && (client.queue().hasWritesAhead() || client.transaction().isWatching())) {
            return false;
        }
        Long trialNs = avoided.get(replica);
        // Reads may return to the replica at any time, and the primary cannot vouch for the replica's freshness.
        if (trialNs == null || request.demandsFreshness) {
            return true;
        }
        if (nowNs - trialNs >= 0 && isPlainRead(request)) {
            avoided.put(replica, nowNs + TRIAL_NS);
            NodeLink link = client.links().shared(replica, client.linkKind(true));
            if (link != null) {
                link.send(new Trial(replica), address, length, 0);
            }
        }
        return false;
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
            LOG.info("Reading from the primary instead of replica {}: {}", replica, why);
        }
    }

    /** Forgets the replicas that have left the cluster. */
    void retire(Predicate<NodeAddress> useless) {
        avoided.keySet().removeIf(useless);
    }
}
