package dev.torc.proxy.client;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.memory.Memory;
import dev.torc.proxy.client.ReadOrder.Place;
import dev.torc.proxy.link.NodeLink;
import dev.torc.proxy.link.Request;
import dev.torc.proxy.resp.CommandWords;
import dev.torc.proxy.resp.Encoder;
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
 *
 * <p>Reads keep their {@link ReadOrder} unless the replica has recently said that {@code local-reads} is off.
 */
final class ReplicaReads {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaReads.class);

    private static final long TRIAL_NS = 1_000_000_000;
    private static final long QUERY_NS = 500_000_000;

    /** A refusal lands in the node's ACL log, so it should be rare. */
    private static final long REFUSED_QUERY_NS = 600_000_000_000L;

    /** Commands whose cursor is a hash. Each node has its own seed, so a scan must not change its node. */
    private static final Set<String> SCANS = Set.of("scan", "hscan", "sscan", "zscan");

    /** The avoided replicas, each with the time of its next trial. */
    private final Map<NodeAddress, Long> avoided = new HashMap<>();

    private final Map<NodeAddress, SettingQuery> queries = new HashMap<>();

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
        Long trialNs = avoided.get(replica);
        // Reads may return to the replica at any time, and the primary cannot vouch for the replica's freshness.
        if (request.demandsFreshness) {
            return true;
        }
        if (trialNs == null) {
            return !mayHaveLocalReads(client, replica, nowNs) || takesInOrder(client, request);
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

    private static boolean takesInOrder(Client client, ClientRequest request) {
        ReadOrder order = client.queue().order();
        if (client.transaction().isWatching()
                || client.activity().lastCommand instanceof CommandSpec spec && !LocalReads.supports(spec)) {
            order.move(request, Place.WRITE); // the replica's MOVED would make all clients avoid it
        } else {
            order.move(request, order.hasWrites() ? Place.READ_AT_PRIMARY : Place.READ_AT_REPLICA);
        }
        return request.place == Place.READ_AT_REPLICA;
    }

    private boolean mayHaveLocalReads(Client client, NodeAddress replica, long nowNs) {
        SettingQuery query = queries.get(replica);
        if (query == null || nowNs - query.askedNs >= (query.isRefused ? REFUSED_QUERY_NS : QUERY_NS)) {
            query = new SettingQuery(nowNs, query == null ? nowNs : query.offUntilNs);
            queries.put(replica, query);
            Encoder info = new Encoder(client.loop().memory().pool());
            info.command(2).word("INFO").word("replication");
            NodeLink link = client.loop().links().shared(replica, client.linkKind(true));
            if (link != null && info.isComplete()) {
                link.send(query, info.address(), info.length(), 0);
            }
            info.clear();
        }
        return nowNs - query.offUntilNs >= 0;
    }

    /** Asks whether a replica needs a lease for reads. CONFIG GET would miss a setting that only its primary has. */
    private static final class SettingQuery extends Request {
        final long askedNs;
        long offUntilNs;
        boolean isRefused;

        SettingQuery(long askedNs, long offUntilNs) {
            this.askedNs = askedNs;
            this.offUntilNs = offUntilNs;
        }

        @Override
        protected void replied(long address, int replyLength) {
            String reply = Memory.toLatin1(address, replyLength);
            release();
            isRefused = reply.startsWith("-NOPERM");
            boolean isOff = !reply.startsWith("-") && !reply.contains("read_lease_held:");
            offUntilNs = isOff ? askedNs + 2 * QUERY_NS : askedNs;
        }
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
        queries.keySet().removeIf(useless);
    }
}
