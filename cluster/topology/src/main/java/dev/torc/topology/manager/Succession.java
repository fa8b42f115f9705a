package dev.torc.topology.manager;

import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Pulse;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.Timing;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Who becomes primary after one that cannot acknowledge any more. In this order:
 *
 * <ol>
 *   <li>a listed replica that runs: each one has what was promised; the one that was asked for, or else by priority and
 *       then the longest journal. One of priority 0 only stands in for a running member that lacks its writes;
 *   <li>the last primary itself, if it runs but lost its lease;
 *   <li>with {@code min-replicas-to-ack}, if the last primary's process has ended: the next process of a listed
 *       replica, if it has all that the primary had since;
 *   <li>if the primary and all listed processes have ended, and later ones of their nodes run: the longest journal of
 *       the shard. If these nodes have less than the lease says that the primary had, they have lost data. One of them
 *       then leads only if all other members answer and have no more;
 *   <li>otherwise nobody, until the missing come back, or an operator or {@code --lost-data} decides.
 * </ol>
 *
 * <p>A node that loads its files is not missing. If it may have the longest journal, it is waited for, and the time
 * that others have to come back begins when it is done.
 */
final class Succession {
    /** The new primary's lease, and a few words for the log. */
    record Choice(Lease lease, String reason) {}

    private final Lease lease;
    private final Shard shard;
    private final Probes probes;
    private final Timing timing;
    private final Plan plan;
    private final @Nullable Request request;
    private final long freeSinceNanos;
    private final long waitingSinceNanos;
    private final long nowNanos;

    /** What the shard's members answered since the last primary was out. */
    private final List<Pulse> alive;

    /** Members that are alive and have loaded their files. */
    private final List<Pulse> running;

    /** Members that are alive and had all of the shard's data once. */
    private final List<Pulse> eligible;

    /**
     * @param freeSinceNanos since when the last primary is out
     * @param waitingSinceNanos since when nobody loads who may have the longest journal
     */
    Succession(
            Lease lease,
            Shard shard,
            Set<String> joining,
            Probes probes,
            Timing timing,
            Plan plan,
            @Nullable Request request,
            long freeSinceNanos,
            long waitingSinceNanos,
            long nowNanos) {
        this.lease = lease;
        this.shard = shard;
        this.probes = probes;
        this.timing = timing;
        this.plan = plan;
        this.request = request;
        this.freeSinceNanos = freeSinceNanos;
        this.waitingSinceNanos = waitingSinceNanos;
        this.nowNanos = nowNanos;
        long recent = Math.max(freeSinceNanos, nowNanos - timing.renewalNanos());
        this.alive = shard.members().stream()
                .map(member -> probes.pulseSince(member, recent))
                .filter(Objects::nonNull)
                .filter(Pulse::coordinated)
                .toList();
        this.running =
                alive.stream().filter(pulse -> !pulse.health().isLoading()).toList();
        List<String> inSync = lease.inSync().stream().map(Node::idOf).toList();
        this.eligible = alive.stream()
                .filter(pulse -> {
                    String node = Node.idOf(pulse.process());
                    return !joining.contains(node)
                            || inSync.contains(node)
                            || pulse.dataOf().equals(shard.id());
                })
                .toList();
    }

    @Nullable Choice choose() {
        if (running.isEmpty()) {
            return null;
        }
        List<Pulse> listed = running.stream()
                .filter(pulse -> lease.inSync().contains(pulse.process()) && !hasDiscardedData(pulse))
                .toList();
        boolean isUnwilling = request == null && listed.stream().noneMatch(Succession::wantsToLead);
        if (!listed.isEmpty() && !(isUnwilling && isLastPrimaryRunning())) {
            if (isUnwilling && running.stream().noneMatch(Succession::wantsToLead)) {
                return null;
            }
            boolean complete = listed.size()
                    == lease.inSync().stream()
                            .filter(process -> !probes.wasRestarted(process))
                            .count();
            boolean patient = nowNanos - freeSinceNanos < timing.probeNanos();
            return !complete && patient ? null : grant(preferred(listed), "it was in sync");
        }
        for (Pulse pulse : running) {
            if (pulse.process().equals(lease.primary())) {
                return lease.isHeld() ? null : grant(pulse, "again");
            }
        }
        if (lastPrimaryMayRead()) {
            return null;
        }
        Pulse longest = eligible.stream()
                .filter(running::contains)
                .max(Comparator.naturalOrder())
                .orElse(null);
        if (longest != null && hasAllOfThePrimary(longest)) {
            return grant(longest, "it had everything, though it was not listed yet");
        }
        Pulse restarted = longest != null && !awaitsLoading() && allRestarted() ? afterRestart(longest) : null;
        if (restarted != null) {
            return grant(restarted, "all were restarted and its journal is the longest");
        }
        if (longest != null && request != null && request.kind() == Request.Kind.CONTINUE) {
            return grant(longest, "as requested");
        }
        if (request != null && request.kind() == Request.Kind.CONTINUE_EMPTY) {
            return grantEmpty(Collections.max(running), "without data, as requested");
        }
        if (longest == null || !isPatienceOver()) {
            return null;
        }
        return switch (plan.nobodyLeft()) {
            case REVIEW -> null;
            case CONTINUE -> grant(longest, "nobody in sync is left");
            case CONTINUE_EMPTY -> grantEmpty(longest, "without data, as nobody in sync is left");
        };
    }

    /** A replica can still be listed although it has deleted its data for a full sync. */
    private boolean hasDiscardedData(Pulse pulse) {
        return pulse.dataOf().isEmpty() && pulse.offset() == 0 && lease.reached() > 0;
    }

    /** Whether the last primary may still answer reads, trusting that no unlisted process is promoted so soon. */
    private boolean lastPrimaryMayRead() {
        String primary = lease.primary();
        boolean hasEnded = probes.wasRestarted(primary) || plan.trustsRefusals() && probes.isGone(primary);
        return !hasEnded
                && lease.state() != Lease.State.RELEASED
                && shard.state() != Shard.State.REVIEW
                && nowNanos - freeSinceNanos < timing.recoveryNanos();
    }

    /** Whether the member that may have the longest journal still loads it. */
    boolean awaitsLoading() {
        return !eligible.isEmpty() && Collections.max(eligible).health().isLoading();
    }

    private boolean isPatienceOver() {
        return !awaitsLoading() && nowNanos - waitingSinceNanos >= timing.recoveryNanos();
    }

    /** Whether only an operator, or a process that comes back, can help. */
    boolean isStuck() {
        return isPatienceOver() && !isLastPrimaryRunning();
    }

    private boolean isLastPrimaryRunning() {
        return running.stream().anyMatch(pulse -> pulse.process().equals(lease.primary()));
    }

    private static boolean wantsToLead(Pulse pulse) {
        return pulse.health().wantsToLead();
    }

    private Pulse preferred(List<Pulse> listed) {
        List<Pulse> able =
                listed.stream().filter(pulse -> pulse.health().canWrite()).toList();
        for (Pulse pulse : listed) {
            if (request != null && Node.idOf(pulse.process()).equals(request.node())) {
                return pulse;
            }
        }
        Comparator<Pulse> byPriority = Comparator.comparing(Succession::wantsToLead)
                .thenComparingInt(pulse -> -pulse.health().priority());
        return Collections.max(able.isEmpty() ? listed : able, byPriority.thenComparing(Comparator.naturalOrder()));
    }

    /**
     * Whether all processes that the lease names have ended and their nodes are back. Replicas that left the shard do
     * not count: the others had what they have.
     */
    private boolean allRestarted() {
        List<String> had = new ArrayList<>(lease.inSync());
        had.removeIf(process -> !shard.members().contains(Node.idOf(process)));
        alive.stream().filter(this::hasDiscardedData).forEach(pulse -> had.remove(pulse.process()));
        had.add(lease.primary());
        return had.stream()
                .allMatch(process -> probes.wasRestarted(process)
                        && alive.stream()
                                .anyMatch(pulse -> Node.idOf(pulse.process()).equals(Node.idOf(process))));
    }

    /**
     * Whether the next process of a listed replica has every acknowledged write. With {@code min-replicas-to-ack}, the
     * primary has acknowledged none since the listed process ended, so what the primary had later is enough.
     */
    private boolean hasAllOfThePrimary(Pulse replica) {
        Probes.LastWord last = probes.lastWordOf(lease.primary());
        return lease.acks() > 0
                && last != null
                && last.pulse().leads() == lease.epoch()
                && replica.journalEpoch() >= lease.epoch()
                && replica.offset() >= last.pulse().offset()
                && isNamed(replica)
                && last.askedNanos() >= probes.startedNanos(Node.idOf(replica.process()));
    }

    /** Whether the lease names a process of this node. */
    private boolean isNamed(Pulse pulse) {
        return Roster.isNeeded(Node.idOf(pulse.process()), lease);
    }

    /** Returns who leads after the nodes that the lease names have restarted, or null if nobody can be trusted. */
    private @Nullable Pulse afterRestart(Pulse longest) {
        Pulse named = running.stream()
                .filter(this::isNamed)
                .max(Comparator.naturalOrder())
                .orElse(null);
        if (named == null) {
            return null;
        }
        Pulse best = named.compareTo(longest) >= 0 ? named : longest;
        boolean isOnlyChoice =
                best.equals(named) && alive.size() == shard.members().size();
        return hasWhatTheLeaseSays(named) || isOnlyChoice ? best : null;
    }

    /** A primary that ended before its first write has nothing of its own epoch. */
    private boolean hasWhatTheLeaseSays(Pulse pulse) {
        boolean wasPrimary = Node.idOf(pulse.process()).equals(Node.idOf(lease.primary()));
        return pulse.offset() >= lease.reached()
                && (pulse.journalEpoch() >= lease.epoch() || wasPrimary && pulse.offset() > 0);
    }

    private Choice grant(Pulse next, String reason) {
        return new Choice(lease(next, Lease.State.HELD, next.offset(), others(next.process())), reason);
    }

    private Choice grantEmpty(Pulse next, String reason) {
        return new Choice(lease(next, Lease.State.HELD_EMPTY, 0, List.of()), reason);
    }

    private Lease lease(Pulse next, Lease.State state, long reached, List<String> inSync) {
        long newest = Math.max(lease.epoch(), shard.epoch());
        for (Pulse pulse : alive) {
            newest = Math.max(newest, pulse.journalEpoch());
        }
        return new Lease(newest + 1, state, next.process(), lease.acks(), reached, inSync, lease.runsMillis());
    }

    /**
     * Returns the processes that the new lease lists beside its primary. With {@code min-replicas-to-ack}, all that
     * were listed have every acknowledged write, and so has the last primary, whether they run now or not: should the
     * new primary lose its data at once, they are waited for. Otherwise only processes that run are listed; the new
     * primary waits for them, or removes them, before it acknowledges.
     */
    private List<String> others(String next) {
        List<String> others = new ArrayList<>(lease.inSync());
        if (lease.acks() > 0) {
            others.add(lease.primary());
        } else {
            others.removeIf(process ->
                    running.stream().noneMatch(pulse -> pulse.process().equals(process)));
        }
        others.removeIf(process -> Node.idOf(process).equals(Node.idOf(next)));
        return others;
    }
}
