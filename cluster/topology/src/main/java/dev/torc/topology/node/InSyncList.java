package dev.torc.topology.node;

import dev.torc.topology.Node;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The replicas that may be promoted, as their primary keeps the list.
 *
 * <p>A replica <em>counts</em> while writes wait for it. It begins to count when it has nearly caught up, is listed
 * once it has everything that was written before then, and counts until its removal is committed. So every replica that
 * a manager finds in the lease has every confirmed write.
 *
 * <p>A replica that lags is removed if another one is well ahead of it. The last ones stay for the node timeout, and
 * writes wait, because the stall may be the first sign of this primary's own failure. Only a replica whose process has
 * ended is removed sooner. The list never gets shorter than {@code acks}: nothing is acknowledged then anyway.
 *
 * <p>If {@code replicas-confirm} exempts ordinary writes, every replica that lags is removed, and no reply leaves while
 * a listed one lags by more than {@code maxLagNanos}.
 *
 * <p>A higher {@code acks} holds at once, and a lower one only when the lease has it. So the lease never promises more
 * than the primary keeps.
 */
final class InSyncList {
    private static final int MAX = 16;
    private static final long UNKNOWN_OFFSET = Long.MAX_VALUE;

    private final long maxLagNanos;
    private final long beganNanos;
    private final Map<String, ReplicaProgress> connectedReplicas = new HashMap<>();
    private final Map<String, Long> caughtUp = new HashMap<>();
    private final Set<String> asked = new LinkedHashSet<>();

    /** The replicas that count but are not listed yet, each with the offset that it needs for that. */
    private final Map<String, Long> joining = new LinkedHashMap<>();

    /** When replicas that had just answered lost their links. A silent network closes none so soon. */
    private final Map<String, Long> closedNanos = new HashMap<>();

    private long observedNanos;
    private long nodeTimeoutNanos = Timing.DEFAULT.nodeTimeoutNanos();
    private boolean confirmsWrites = true;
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
        boolean wasRestarted = topology.node(id) instanceof Node node && node.start() > Node.startOf(process);
        if (found == null || !found.id().equals(shard) || wasRestarted) {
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

    /** @param confirms whether all writes but fills wait for the replicas that count */
    void configure(boolean confirms, Timing timing) {
        confirmsWrites = confirms;
        nodeTimeoutNanos = timing.nodeTimeoutNanos();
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
        return listed.stream().anyMatch(process -> lagNanos(process, now) > maxLagNanos / 4);
    }

    private long lagNanos(String process, long now) {
        return now - caughtUp.getOrDefault(process, beganNanos);
    }

    /** Looks at the connected replicas and decides who should count and be listed. */
    void observe(List<ReplicaProgress> connected, Predicate<String> isMember, long now) {
        noteLinks(connected, now);
        List<String> next = staying(isMember, now);
        List<String> dropped = new ArrayList<>(listed);
        dropped.removeAll(next);

        List<ReplicaProgress> recent = connected.stream()
                .filter(replica -> now - replica.lastCaughtUpNanos() <= maxLagNanos / 4)
                .filter(replica -> !isListed(replica.process()) && isMember.test(replica.process()))
                .limit(Math.max(0, MAX - next.size()))
                .toList();
        joining.keySet().retainAll(recent.stream().map(ReplicaProgress::process).toList());
        for (ReplicaProgress replica : recent) {
            String process = replica.process();
            if (replica.acknowledgedOffset() >= joining.computeIfAbsent(process, _ -> UNKNOWN_OFFSET)) {
                dropped.removeIf(old -> Node.idOf(old).equals(Node.idOf(process)));
                next.add(process);
            }
        }
        while (next.size() < wantedAcks && !dropped.isEmpty()) {
            next.add(dropped.removeFirst());
        }
        wanted = next;
    }

    private void noteLinks(List<ReplicaProgress> connected, long now) {
        connectedReplicas.forEach((process, last) -> {
            if (observedNanos - last.lastHeardNanos() <= maxLagNanos / 2) {
                closedNanos.put(process, now); // undone below if the link is still there
            }
        });
        observedNanos = now;
        connectedReplicas.clear();
        for (ReplicaProgress replica : connected) {
            connectedReplicas.put(replica.process(), replica);
            caughtUp.put(replica.process(), replica.lastCaughtUpNanos());
            closedNanos.remove(replica.process());
        }
        Set<String> counted = counted();
        closedNanos.keySet().retainAll(counted);
        caughtUp.keySet().removeIf(process -> !connectedReplicas.containsKey(process) && !counted.contains(process));
    }

    /** Returns the listed replicas that stay listed. */
    private List<String> staying(Predicate<String> isMember, long now) {
        List<String> staying = new ArrayList<>(listed);
        staying.removeIf(isMember.negate());
        // The last replica gets a moment to reconnect, in case only its link has ended.
        long graceNanos = staying.stream().anyMatch(connectedReplicas::containsKey) ? 0 : maxLagNanos / 4;
        staying.removeIf(process -> closedNanos.get(process) instanceof Long closed && now - closed >= graceNanos);

        long leastLagNanos = staying.stream()
                .mapToLong(process -> lagNanos(process, now))
                .min()
                .orElse(0);
        // If several replicas stall together, the managers get time to prefer them to this primary.
        long patienceNanos = staying.size() > 1 ? 2 * nodeTimeoutNanos + maxLagNanos : nodeTimeoutNanos;
        staying.removeIf(process -> {
            long lagNanos = lagNanos(process, now);
            boolean isAmongLast = confirmsWrites && lagNanos - leastLagNanos <= maxLagNanos / 2;
            return lagNanos - excusedNanos > (isAmongLast ? patienceNanos : maxLagNanos * 3 / 4);
        });
        return staying;
    }

    /** Notes the journal's end at a time when writes already wait for all of {@link #counted}. */
    void countFrom(long offset) {
        joining.replaceAll((_, needed) -> needed == UNKNOWN_OFFSET ? offset : needed);
    }

    /** Notes that the machine slept until now: whatever a replica lacks is older than the clock says. */
    void awake(long nowNanos) {
        awakeSinceNanos = nowNanos;
    }

    boolean wantsChange() {
        return !wanted.equals(listed) || leasedAcks != wantedAcks || acks != wantedAcks;
    }

    /** Returns the list to commit. Its replicas count until the outcome is known. */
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
        counted.addAll(joining.keySet());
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
        if (confirmsWrites) {
            return Long.MAX_VALUE;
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
