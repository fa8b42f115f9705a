package dev.torc.topology.node;

import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The replicas that may be promoted, as their primary keeps the list.
 *
 * <p>A replica counts from before the primary asks to list it until after its removal was committed: whatever a manager
 * reads in the lease, each replica named there had to keep up with every acknowledged write. Where writes wait for
 * replicas ({@code acks} above 0) that means that it has them all, and the list never gets shorter than {@code acks}:
 * nothing is acknowledged then anyway, and a listed replica can take over by itself. Otherwise it means that nothing it
 * lacks is older than {@code maxLagNanos}.
 *
 * <p>A higher {@code acks} holds at once, and a lower one only when the lease has it. So the lease never promises more
 * than the primary keeps.
 */
final class InSyncList {
    private static final int MAX = 16;

    private final long maxLagNanos;
    private final long beganNanos;
    private final Map<String, ReplicaProgress> connectedReplicas = new HashMap<>();
    private final Map<String, Long> caughtUp = new HashMap<>();
    private final Set<String> asked = new LinkedHashSet<>();
    private long awakeSinceNanos;
    private long excusedNanos;
    private List<String> listed;
    private List<String> wanted;

    /** The number of replicas that writes wait for now, in the lease, and in the settings. */
    private int acks;

    private int leasedAcks;
    private int wantedAcks;

    InSyncList(long maxLagNanos, int acks, List<String> listed, long nowNanos) {
        this.maxLagNanos = maxLagNanos;
        this.acks = acks;
        this.leasedAcks = acks;
        this.wantedAcks = acks;
        this.listed = listed;
        this.wanted = listed;
        this.beganNanos = nowNanos;
    }

    /**
     * Returns whether a shard's replica may be on the list. A drained replica leaves the list once all others are on
     * it, and then leaves the shard. If the whole shard is drained, it keeps its replicas until its last slot has
     * moved.
     *
     * @param process the replica's process
     * @param listed processes on the list
     */
    static boolean isEligible(String process, String shard, List<String> listed, Topology topology) {
        String id = Node.idOf(process);
        Shard found = topology.shardOf(id);
        if (found == null || !found.id().equals(shard)) {
            return false;
        }
        return found.weight() == 0
                || !topology.isLeaving(id)
                || found.replicas().stream()
                        .filter(other -> !topology.isLeaving(other))
                        .anyMatch(other -> listed.stream().map(Node::idOf).noneMatch(other::equals));
    }

    /** Notes how many replicas writes shall wait for. The next lease must have this number. */
    void want(int newAcks) {
        wantedAcks = newAcks;
        acks = Math.max(acks, newAcks);
    }

    /**
     * Keeps the replicas that lag only because an event loop has stalled their links for this long. Replies wait
     * instead, so the shard still has a successor if the stall never ends.
     */
    void excuse(long stalledNanos) {
        excusedNanos = stalledNanos;
    }

    /** Whether a listed replica is on its way to being removed. */
    boolean isAnyLagging(long now) {
        return listed.stream().anyMatch(process -> now - caughtUp.getOrDefault(process, beganNanos) > maxLagNanos / 4);
    }

    /**
     * Looks at the connected replicas and decides who should be listed.
     *
     * @param floor the offset that a replica must have to be listed now, however recent it is
     */
    void observe(List<ReplicaProgress> connected, Predicate<String> isMember, long floor, long now) {
        connectedReplicas.clear();
        for (ReplicaProgress replica : connected) {
            connectedReplicas.put(replica.process(), replica);
            caughtUp.put(replica.process(), replica.lastCaughtUpNanos());
        }
        caughtUp.keySet()
                .removeIf(process ->
                        !connectedReplicas.containsKey(process) && !counted().contains(process));

        List<String> next = new ArrayList<>();
        List<String> dropped = new ArrayList<>();
        for (String process : listed) {
            // Replicas that lag are removed early, so that no reply has to wait for the commit.
            boolean keepsUp = now - caughtUp.getOrDefault(process, beganNanos) <= maxLagNanos * 3 / 4 + excusedNanos;
            (keepsUp && isMember.test(process) ? next : dropped).add(process);
        }
        for (ReplicaProgress replica : connected) {
            String process = replica.process();
            boolean caughtUpNow = now - replica.lastCaughtUpNanos() <= maxLagNanos / 4
                    && (listed.contains(process) || replica.acknowledgedOffset() >= floor);
            if (caughtUpNow && !next.contains(process) && next.size() < MAX && isMember.test(process)) {
                dropped.removeIf(old -> Node.idOf(old).equals(Node.idOf(process)));
                next.add(process);
            }
        }
        while (next.size() < wantedAcks && !dropped.isEmpty()) {
            next.add(dropped.removeFirst());
        }
        wanted = next;
    }

    /** Notes that the machine slept until now: whatever a replica lacks is older than the clock says. */
    void awake(long nowNanos) {
        awakeSinceNanos = nowNanos;
    }

    boolean wantsChange() {
        return !wanted.equals(listed) || leasedAcks != wantedAcks || acks != wantedAcks;
    }

    /** Returns the list to commit. From now on all its replicas count. */
    List<String> ask() {
        asked.addAll(wanted);
        return List.copyOf(wanted);
    }

    /** Notes that a list is in the lease, and that none that was asked for before can get there any more. */
    void committed(List<String> list, int committedAcks) {
        listed = list;
        leasedAcks = committedAcks;
        acks = Math.max(committedAcks, wantedAcks);
        asked.clear();
    }

    List<String> listed() {
        return listed;
    }

    boolean isListed(String process) {
        return listed.contains(process);
    }

    Set<String> counted() {
        Set<String> counted = new LinkedHashSet<>(listed);
        counted.addAll(asked);
        return counted;
    }

    /** The processes that must have a write before it is acknowledged. */
    List<String> required() {
        return acks == 0 ? List.of() : List.copyOf(counted());
    }

    /** Returns until when writes may be acknowledged, as far as replicas are concerned; 0: not at all. */
    long deadlineNanos() {
        if (acks > 0) {
            return listed.size() < acks ? 0 : Long.MAX_VALUE;
        }
        long deadline = Long.MAX_VALUE;
        for (String process : counted()) {
            Long last = caughtUp.get(process);
            deadline = Math.min(deadline, last == null || last <= awakeSinceNanos ? 0 : last + maxLagNanos);
        }
        return deadline;
    }

    /** Whether a replica has answered a message that was sent at this time or later. */
    boolean hasAnswered(String process, long sinceNanos) {
        ReplicaProgress replica = connectedReplicas.get(process);
        return replica != null && replica.lastHeardNanos() >= sinceNanos;
    }

    /** Whether writes wait for a replica that counts, because it is not connected or has not caught up yet. */
    boolean awaitsReplica(long now) {
        return !connectedReplicas.keySet().containsAll(counted()) || acks == 0 && deadlineNanos() <= now;
    }

    /** Whether the successor and all others that count have the journal up to an offset. */
    boolean allHave(long offset, String successor) {
        return isListed(successor)
                && counted().stream().allMatch(process -> {
                    ReplicaProgress replica = connectedReplicas.get(process);
                    return replica != null && replica.acknowledgedOffset() >= offset;
                });
    }
}
