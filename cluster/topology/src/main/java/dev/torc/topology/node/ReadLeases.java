package dev.torc.topology.node;

import dev.torc.topology.Node;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Timing;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Decides which replicas hold a read lease from this primary. Each holder delays every write by its own lag, so a lease
 * runs from the last moment at which its holder was known to keep up, and a replica that keeps falling behind is barred
 * for longer and longer.
 *
 * <p>A lease is never revoked. It is only not renewed, and its holder counts until it has expired.
 */
final class ReadLeases {
    private static final long GRANT_LAG_NANOS = 300_000_000;
    private static final long RENEWAL_LAG_NANOS = 500_000_000;
    private static final long MIN_BAR_NANOS = 4_000_000_000L;
    private static final long MAX_BAR_NANOS = 64_000_000_000L;

    /** After this time without a lapse, earlier ones are forgotten. */
    private static final long PROBATION_NANOS = 30_000_000_000L;

    /** When all replicas lag together, the likely cause is a large write, so they are blamed only if it recurs. */
    private static final int FREE_JOINT_LAPSES = 3;

    private record Bar(long untilNanos, long nextNanos, int jointLapses) {}

    private final Map<String, Long> untilByProcess = new HashMap<>();
    private final Map<String, Bar> barsByNode = new HashMap<>();
    private final Set<String> renewed = new HashSet<>();
    private final Consumer<String> log;
    private long renewedNanos;
    private long excusedUntilNanos;
    private long jointUntilNanos;

    ReadLeases(Consumer<String> log) {
        this.log = log;
    }

    /** Notes that the primary itself delays its links, so that no replica is to blame for the next lapses. */
    void excuse(long now) {
        excusedUntilNanos = now + RENEWAL_LAG_NANOS;
    }

    /**
     * Grants, renews and expires leases.
     *
     * @param candidates the connected replicas that may hold a lease
     * @param limitNanos no lease is extended beyond this time
     * @return the holders' processes, with their leases' expiry
     */
    Map<String, Long> renew(List<ReplicaProgress> candidates, long limitNanos, long now) {
        boolean allLag = renewed.size() > 1
                && candidates.stream().allMatch(replica -> now - currentNanos(replica) > GRANT_LAG_NANOS);
        if (allLag) {
            jointUntilNanos = now + RENEWAL_LAG_NANOS;
        }
        if (now - renewedNanos > GRANT_LAG_NANOS) {
            excuse(now);
        }
        renewedNanos = now;
        Set<String> lapsed = new HashSet<>(renewed);
        renewed.clear();
        if (now < limitNanos) {
            for (ReplicaProgress replica : candidates) {
                String process = replica.process();
                long currentNanos = currentNanos(replica);
                long allowedLagNanos = lapsed.contains(process) ? RENEWAL_LAG_NANOS : GRANT_LAG_NANOS;
                if (now - currentNanos <= allowedLagNanos && !isBarred(process, now)) {
                    long until = Math.min(limitNanos, currentNanos + Timing.READ_LEASE_NANOS);
                    untilByProcess.merge(process, until, Math::max);
                    renewed.add(process);
                }
            }
            lapsed.removeAll(renewed);
            if (now >= excusedUntilNanos) {
                lapsed.forEach(process -> bar(Node.idOf(process), now));
            }
        }
        untilByProcess.values().removeIf(until -> until <= now);
        barsByNode.values().removeIf(bar -> now - bar.untilNanos > PROBATION_NANOS);
        return Map.copyOf(untilByProcess);
    }

    private static long currentNanos(ReplicaProgress replica) {
        return Math.min(replica.lastCaughtUpNanos(), replica.lastHeardNanos());
    }

    private boolean isBarred(String process, long now) {
        return barsByNode.get(Node.idOf(process)) instanceof Bar bar && now < bar.untilNanos;
    }

    /** The first lapse is free, because a restart causes one too. */
    private void bar(String node, long now) {
        Bar last = barsByNode.getOrDefault(node, new Bar(now, 0, 0));
        long nanos = last.nextNanos;
        if (now < jointUntilNanos && last.jointLapses < FREE_JOINT_LAPSES) {
            barsByNode.put(node, new Bar(now, nanos, last.jointLapses + 1));
            return;
        }
        if (nanos > 0) {
            log.accept("Replica " + node + " keeps falling behind, so it gets no read lease for "
                    + nanos / 1_000_000_000 + " s");
        }
        barsByNode.put(
                node, new Bar(now + nanos, Math.clamp(2 * nanos, MIN_BAR_NANOS, MAX_BAR_NANOS), last.jointLapses));
    }
}
