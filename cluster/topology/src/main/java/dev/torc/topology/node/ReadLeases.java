package dev.torc.topology.node;

import dev.torc.topology.Node;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.Timing;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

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

    /** The longest bar, which is also the time without a lapse after which earlier ones are forgotten. */
    private static final long MAX_BAR_NANOS = 64_000_000_000L;

    private record Bar(long untilNanos, long nextNanos) {}

    private final Map<String, Long> untilByProcess = new HashMap<>();
    private final Map<String, Bar> barsByNode = new HashMap<>();
    private final Set<String> renewed = new HashSet<>();

    /**
     * Grants, renews and expires leases.
     *
     * @param candidates the connected replicas that may hold a lease
     * @param limitNanos no lease is extended beyond this time
     * @return the holders' processes, with their leases' expiry
     */
    Map<String, Long> renew(List<ReplicaProgress> candidates, long limitNanos, long now) {
        Set<String> lapsed = new HashSet<>(renewed);
        renewed.clear();
        if (now < limitNanos) {
            for (ReplicaProgress replica : candidates) {
                String process = replica.process();
                long currentNanos = Math.min(replica.lastCaughtUpNanos(), replica.lastHeardNanos());
                long allowedLagNanos = lapsed.contains(process) ? RENEWAL_LAG_NANOS : GRANT_LAG_NANOS;
                if (now - currentNanos <= allowedLagNanos && !isBarred(process, now)) {
                    long until = Math.min(limitNanos, currentNanos + Timing.READ_LEASE_NANOS);
                    untilByProcess.merge(process, until, Math::max);
                    renewed.add(process);
                }
            }
            lapsed.removeAll(renewed);
            lapsed.forEach(process -> bar(Node.idOf(process), now));
        }
        untilByProcess.values().removeIf(until -> until <= now);
        barsByNode.values().removeIf(bar -> now - bar.untilNanos > MAX_BAR_NANOS);
        return Map.copyOf(untilByProcess);
    }

    private boolean isBarred(String process, long now) {
        return barsByNode.get(Node.idOf(process)) instanceof Bar bar && now < bar.untilNanos;
    }

    /** The first lapse is free, because a restart or a pause of this primary causes one too. */
    private void bar(String node, long now) {
        long nanos = barsByNode.get(node) instanceof Bar last ? last.nextNanos : 0;
        barsByNode.put(node, new Bar(now + nanos, Math.clamp(2 * nanos, MIN_BAR_NANOS, MAX_BAR_NANOS)));
    }
}
