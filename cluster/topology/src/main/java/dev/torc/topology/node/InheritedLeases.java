package dev.torc.topology.node;

import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The read leases of earlier primaries, which a new one must outwait. A failover can be faster than their expiry, after
 * a handover or a refused connection.
 *
 * <p>The wait usually ends within a round trip, because a replica gives up its lease before it follows another primary,
 * and the direct predecessor held none.
 */
final class InheritedLeases {
    private final Set<String> possibleHolders = new HashSet<>();
    private Topology topology = Topology.EMPTY;
    private String predecessor = "";
    private long predecessorEpoch;
    private long inUseUntilNanos;

    /** Until this time, a node that has left the shard may hold a lease. */
    private long strangersUntilNanos;

    private long expiryNanos;

    /** Notes that read leases are in use in this shard. */
    void inUse(long now) {
        inUseUntilNanos = now + Timing.READ_LEASE_NANOS;
    }

    /** Notes that this replica has a working link, which proves that its primary leads. */
    void follows(String primary, long epoch) {
        predecessor = primary;
        predecessorEpoch = epoch;
    }

    /** Looks for members that have left, possibly in a topology that this node has skipped. */
    void adopt(Topology next, String self, Timing timing, long now) {
        boolean keepsMembers = topology.shardOf(self) instanceof Shard before
                && next.shardOf(self) instanceof Shard after
                && after.members().containsAll(before.members());
        if (!keepsMembers || next.epoch() > topology.epoch() + 1) {
            strangersUntilNanos = now + timing.recoveryNanos();
        }
        topology = next;
    }

    /** Begins the wait, at a time when no other primary grants leases any more. */
    void lead(long epoch, List<String> replicas, long now) {
        expiryNanos = epoch > 1 && now < inUseUntilNanos ? now + Timing.READ_LEASE_NANOS : 0;
        possibleHolders.clear();
        possibleHolders.addAll(replicas);
        if (predecessorEpoch == epoch - 1) {
            possibleHolders.remove(predecessor);
        } else {
            strangersUntilNanos =
                    Math.max(strangersUntilNanos, expiryNanos); // this node has missed an epoch, or led it
        }
    }

    /** Returns whether any such lease may still be valid. Once false, it stays so until the next {@link #lead}. */
    boolean mayBeValid(List<ReplicaProgress> connected, long now) {
        if (now < expiryNanos) {
            connected.forEach(replica -> possibleHolders.remove(Node.idOf(replica.process())));
            if (possibleHolders.isEmpty() && now >= strangersUntilNanos) {
                expiryNanos = 0;
            }
        }
        return now < expiryNanos;
    }
}
