package dev.torc.topology.node;

import dev.torc.topology.Node;
import dev.torc.topology.Timing;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes that a manager could promote, as a primary knows them. A primary without a lease answers reads only while
 * none of them can lead.
 *
 * <p>A node cannot lead for a moment after it has promised that. A node that the lease does not list cannot lead for a
 * long time after the last renewal, because managers first wait for the listed processes to come back.
 */
final class FailoverCandidates {
    /**
     * @param seenNanos when the node was last a member of the shard, or connected
     * @param promisedNanos when this primary asked for the node's last promise, or 0
     */
    private record Candidate(long seenNanos, long promisedNanos) {
        Candidate newest(Candidate other) {
            return new Candidate(Math.max(seenNanos, other.seenNanos), Math.max(promisedNanos, other.promisedNanos));
        }
    }

    private final Map<String, Candidate> byNode = new HashMap<>();
    private long awakeSinceNanos;

    /**
     * Notes the shard's replicas and their promises. A connected node counts even if it is no member here: managers may
     * have added it since this primary lost them.
     *
     * @param members ids of the shard's replicas
     * @param promises as {@link dev.torc.topology.ShardControl#promises} returns them
     */
    void observe(List<String> members, Map<String, Long> promises, long now) {
        members.forEach(node -> byNode.merge(node, new Candidate(now, 0), Candidate::newest));
        promises.forEach((process, asked) -> {
            if (Node.startOf(process) != 0) { // a replica outside the cluster is never promoted
                byNode.merge(Node.idOf(process), new Candidate(now, asked), Candidate::newest);
            }
        });
    }

    /** Forgets the nodes that have left. Called after a renewal, when the topology here is known to be recent. */
    void forgetUnseenSince(long nanos) {
        byNode.values().removeIf(candidate -> candidate.seenNanos < nanos);
    }

    /** Notes that the machine slept until now: earlier promises are older than the clock says. */
    void awake(long nowNanos) {
        awakeSinceNanos = nowNanos;
    }

    /**
     * Returns the time before which no other node can lead.
     *
     * @param listed the processes that the lease may list
     * @param unlistedWaitUntilNanos the time before which managers promote no other process
     */
    long noneLeadsUntilNanos(Collection<String> listed, long unlistedWaitUntilNanos, long now) {
        long until = now + Timing.PROMISE_NANOS;
        for (String process : listed) {
            until = Math.min(until, promisedUntilNanos(Node.idOf(process)));
        }
        for (String node : byNode.keySet()) {
            until = Math.min(until, Math.max(promisedUntilNanos(node), unlistedWaitUntilNanos));
        }
        return until;
    }

    private long promisedUntilNanos(String node) {
        Candidate candidate = byNode.get(node);
        return candidate != null && candidate.promisedNanos > awakeSinceNanos
                ? candidate.promisedNanos + Timing.PROMISE_NANOS
                : 0;
    }
}
