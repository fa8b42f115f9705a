package dev.torc.topology.node;

import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.ShardControl;
import java.util.ArrayList;
import java.util.List;

/**
 * A primary's attempt to leave without losing a write. It holds writes until its replies have left and all listed
 * replicas have its journal. Then it stops acknowledging, and ends its lease in one of two ways:
 *
 * <ul>
 *   <li>It <em>appoints</em> the successor: it commits the next lease and topology itself, as a manager would.
 *   <li>It <em>releases</em> the lease, and a manager promotes a replica. That takes some ticks. Managers ask for it if
 *       the successor cannot keep a lease yet, and it follows an appointment that has failed.
 * </ul>
 */
final class Handover {
    /** How long a handover waits for replies. A primary whose disk or event loop hangs must still be able to leave. */
    private static final long REPLIES_WAIT_NANOS = 2_000_000_000;

    /** How long a handover relies on the hold of writes, which ends by itself a little later. */
    private static final long HOLD_NANOS = 3_000_000_000L;

    private final ShardControl control;
    private final InSyncList inSync;
    private final String successor;
    private final int requestVersion;
    private final long sinceNanos;
    private boolean appoints;

    /** @param requestVersion version of the operator's request that an appointment deletes, or -1 */
    Handover(
            ShardControl control, InSyncList inSync, String successor, boolean appoints, int requestVersion, long now) {
        this.control = control;
        this.inSync = inSync;
        this.successor = successor;
        this.appoints = appoints;
        this.requestVersion = requestVersion;
        this.sinceNanos = now;
    }

    long waitedNanos(long now) {
        return now - sinceNanos;
    }

    /** Asks for replies first: only when none is owed does the journal's end stand still. */
    boolean isReady(long now) {
        boolean answered = !control.owesReplies() || waitedNanos(now) > REPLIES_WAIT_NANOS;
        return answered && waitedNanos(now) <= HOLD_NANOS && hasCaughtUp();
    }

    /** Whether the successor lags, or this process has stood still for so long that writes may be running again. */
    boolean isInVain(long patienceNanos, long now) {
        return waitedNanos(now) > patienceNanos && (waitedNanos(now) > HOLD_NANOS || !hasCaughtUp());
    }

    /** In an idle shard even a stopped process has everything, so the successor must also have answered. */
    private boolean hasCaughtUp() {
        return inSync.allHave(control.offset(), successor) && inSync.hasAnswered(successor, sinceNanos);
    }

    /** Returns whether to appoint the successor. That is tried once, because the topology may change all the time. */
    boolean tryToAppoint() {
        boolean tries = appoints;
        appoints = false;
        return tries;
    }

    /** Returns the successor's lease. It lists the last primary, which has everything too. */
    Lease leaseAfter(Lease last) {
        List<String> others = new ArrayList<>(last.inSync());
        others.add(last.primary());
        String node = Node.idOf(successor);
        others.removeIf(process -> Node.idOf(process).equals(node));
        long epoch = Math.max(last.epoch(), control.epoch()) + 1;
        return new Lease(epoch, Lease.State.HELD, successor, last.acks(), control.offset(), others, last.runsMillis());
    }

    /** Returns what an appointment changes beside the topology. */
    List<Change> changes(String shard, Lease next, int leaseVersion) {
        Change lease = new Change.Put(Paths.lease(shard), next.encode(), leaseVersion);
        return requestVersion < 0
                ? List.of(lease)
                : List.of(lease, new Change.Delete(Paths.request(shard), requestVersion));
    }
}
