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
 *   <li>a listed replica that runs: each one has what was promised; the longest journal first, or the one that was
 *       asked for;
 *   <li>the last primary itself, if it runs but lost its lease;
 *   <li>if the last primary's process has ended: a replica that came back, and has all that the primary had when it
 *       answered last, but is not listed yet;
 *   <li>if all listed processes have ended, and later ones of their nodes run: the longest journal of the shard. A
 *       restarted process may have lost data, so whoever has more goes first, listed or not. If that one has less than
 *       the lease said that the primary had, members that do not answer may have more: they are waited for, without end
 *       where writes wait for replicas;
 *   <li>if some of them do not come back in time: the longest journal, if it goes as far as the lease said that the
 *       primary's did. Not where writes wait for replicas: there the missing one may be the only one to have them all;
 *   <li>otherwise nobody, until the missing come back or somebody decides.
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
        if (!listed.isEmpty()) {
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
        if (!awaitsLoading() && longest != null && allRestarted() && !mayBeExceeded(longest)) {
            return grant(longest, "all were restarted and its journal is the longest");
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
        if (lease.acks() == 0 && hasWhatTheLeaseSays(longest)) {
            return grant(longest, "others did not come back in time");
        }
        return switch (plan.nobodyLeft()) {
            case REVIEW -> null;
            case CONTINUE -> grant(longest, "nobody in sync is left");
            case CONTINUE_EMPTY -> grantEmpty(longest, "without data, as nobody in sync is left");
        };
    }

    /** Where writes wait for replicas, one can stay listed although it has deleted its data for a full sync. */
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
        return isPatienceOver()
                && running.stream().noneMatch(pulse -> pulse.process().equals(lease.primary()));
    }

    private Pulse preferred(List<Pulse> listed) {
        List<Pulse> able =
                listed.stream().filter(pulse -> pulse.health().canWrite()).toList();
        for (Pulse pulse : listed) {
            if (request != null && Node.idOf(pulse.process()).equals(request.node())) {
                return pulse;
            }
        }
        return Collections.max(able.isEmpty() ? listed : able);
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
     * Whether an unlisted replica has every write that was acknowledged, as far as the shard promises. Where writes
     * wait for replicas, the primary has acknowledged none since a listed process ended. So its next process has them
     * all if it has what the primary had later. Otherwise the primary must have answered so shortly before its end that
     * a listed replica might lack as much.
     */
    private boolean hasAllOfThePrimary(Pulse replica) {
        Probes.LastWord last = probes.lastWordOf(lease.primary());
        if (last == null
                || last.pulse().leads() != lease.epoch()
                || replica.journalEpoch() < lease.epoch()
                || replica.offset() < last.pulse().offset()) {
            return false;
        }
        if (lease.acks() == 0) {
            return last.endedNanos() - last.askedNanos() <= timing.maxLagNanos();
        }
        String node = Node.idOf(replica.process());
        return lease.inSync().stream().anyMatch(process -> Node.idOf(process).equals(node))
                && last.askedNanos() >= probes.startedNanos(node);
    }

    private boolean hasWhatTheLeaseSays(Pulse longest) {
        return longest.journalEpoch() >= lease.epoch() && longest.offset() >= lease.reached();
    }

    /** Whether a member that does not answer may have a longer journal. */
    private boolean mayBeExceeded(Pulse longest) {
        boolean waits = lease.acks() > 0 || !isPatienceOver();
        return waits
                && !hasWhatTheLeaseSays(longest)
                && alive.size() < shard.members().size();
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
     * Returns the processes that the new lease lists beside its primary. Where writes wait for replicas, all that were
     * listed have every acknowledged write, and so has the last primary, whether they run now or not: should the new
     * primary lose its data at once, they are waited for. Otherwise only processes that run are listed; the new primary
     * waits for them, or removes them, before it acknowledges.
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
