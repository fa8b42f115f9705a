package dev.torc.topology.manager;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Lease;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Pulse;
import dev.torc.topology.Question;
import dev.torc.topology.Request;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl.Upstream;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Watches over one shard's primary, and replaces it.
 *
 * <p>Another process may be made primary as soon as the last one cannot acknowledge any more. There are four proofs of
 * that: it gave the lease back; a later process of its node is running; its address refuses connections after the open
 * ones were closed, here and at a replica; or the lease has not been renewed for longer than it runs, by this manager's
 * clock. The change is one commit that expects the lease's last known version: if the primary renewed it meanwhile,
 * nothing happens.
 *
 * <p>A primary that renews its lease but answers neither the manager nor a replica (its event loop may hang) has the
 * lease revoked first, but only after {@link Timing#busyNanos} if it runs a script. So has one whose writes wait for
 * replicas that it does not reach, if these are enough to go on without it. A primary that cannot write, as its disk is
 * full, is asked to hand over.
 *
 * <table>
 * <caption>States</caption>
 * <tr><th>from</th><th>when</th><th>to</th></tr>
 * <tr><td>healthy</td><td>the primary is silent for {@code cluster-node-timeout}, or late with its lease</td><td>suspected</td></tr>
 * <tr><td>suspected</td><td>it answers and renews</td><td>healthy</td></tr>
 * <tr><td>healthy</td><td>cut off from its replicas, and writes wait for them: the lease is revoked</td><td>failed</td></tr>
 * <tr><td>suspected</td><td>silent to a replica too, while the lease is renewed: the lease is revoked</td><td>failed</td></tr>
 * <tr><td>any</td><td>one of the four proofs</td><td>promoting</td></tr>
 * <tr><td>promoting</td><td>{@link Succession} names a process, and lease and topology are committed</td><td>healthy</td></tr>
 * <tr><td>promoting</td><td>nobody is left who is known to have the newest data</td><td>review</td></tr>
 * <tr><td>review</td><td>such a process comes back, or an operator decides</td><td>promoting</td></tr>
 * </table>
 */
final class ShardGuard {
    enum State {
        HEALTHY,
        SUSPECTED,
        FAILED,
        PROMOTING,
        REVIEW
    }

    private final String id;
    private final Mirror<Lease> mirror;
    private final Probes probes;
    private final BusyCheck busy;
    private final Clocks clocks;
    private final Plan plan;
    private final Consumer<String> log;

    /** The times that the lease was written with, whatever the cluster's are by now. */
    private Timing timing = Timing.DEFAULT;

    private State state = State.HEALTHY;

    /** Time since which the primary certainly does not acknowledge writes, or 0 while it may. */
    private long freeSinceNanos;

    /**
     * Since when the shard's members have had time to come back: not while one of them loads what may be the newest.
     */
    private long waitingSinceNanos;

    private long handoverSinceNanos;

    /**
     * Time at which the primary may next be asked to hand over without an operator's request. Each attempt delays
     * writes for some milliseconds.
     */
    private long nextHandoverNanos;

    /** Time since which the primary has been cut off from its replicas, or 0 if it is not. */
    private long cutOffSinceNanos;

    /** The last epoch whose primary no operator has asked for. */
    private long unrequestedEpoch;

    ShardGuard(
            String id,
            Mirror<Lease> mirror,
            Probes probes,
            BusyCheck busy,
            Clocks clocks,
            Plan plan,
            Consumer<String> log) {
        this.id = id;
        this.mirror = mirror;
        this.probes = probes;
        this.busy = busy;
        this.clocks = clocks;
        this.plan = plan;
        this.log = log;
    }

    boolean watches(Mirror<Lease> lease) {
        return mirror == lease;
    }

    /**
     * Decides what has to be done for the shard now.
     *
     * @param steadySinceNanos since when the coordination service has worked for this manager
     */
    void tick(long steadySinceNanos, @Nullable Mirror<Request> requested, Draft draft) {
        Lease lease = mirror.value();
        Shard shard = draft.topology().shard(id);
        // Lease and topology change the epoch in one commit: where they differ, one of them is old.
        if (lease == null || shard == null || lease.epoch() != shard.epoch() || draft.isFull()) {
            return;
        }
        timing = lease.timing();
        long now = clocks.nanos();
        Request request = requested == null ? null : requested.value();
        if (request == null) {
            handoverSinceNanos = 0; // a primary that appoints its successor deletes the request
        }
        if (cannotAcknowledge(lease, shard, steadySinceNanos, now)) {
            promote(lease, shard, request, draft, now);
        } else {
            freeSinceNanos = 0;
            watch(lease, shard, draft, now);
            if (requested != null
                    && request != null
                    && request.kind() == Request.Kind.FAILOVER
                    && state == State.HEALTHY) {
                handoverSinceNanos = handoverSinceNanos == 0 ? now : handoverSinceNanos;
                handOver(request.node(), requested.version(), lease, draft.topology(), now);
            } else if (request == null
                    && state == State.HEALTHY
                    && (leavesAsPrimary(shard, draft.topology()) || !canWrite(shard.primary()) || standsIn(shard))
                    && now >= nextHandoverNanos) {
                nextHandoverNanos = now + 3 * timing.nodeTimeoutNanos();
                handOver("", -1, lease, draft.topology(), now);
            }
        }
        boolean promoted = !shard.equals(draft.topology().shard(id)) && state == State.HEALTHY;
        if (requested != null && requested.version() >= 0 && (promoted || isOver(request, shard, now))) {
            handoverSinceNanos = 0;
            draft.add("the request for " + id + " is over", new Change.Delete(Paths.request(id), requested.version()));
        }
    }

    private boolean cannotAcknowledge(Lease lease, Shard shard, long steadySince, long now) {
        if (lease.state() == Lease.State.RELEASED || hasEnded(lease, shard)) {
            return true;
        }
        if (!lease.isHeld()) {
            // Nobody can have renewed a revoked lease, so it runs from when the version before was seen.
            return now - mirror.seenBeforeNanos() >= timing.takeoverNanos();
        }
        // Only the expiry is needed for safety. The grace period spares a primary that had no chance to renew.
        boolean hasExpired = now - mirror.seenNanos() >= timing.takeoverNanos();
        boolean isGraceOver = now - steadySince >= timing.takeoverNanos();
        return hasExpired && (isGraceOver || hasVanished(lease, shard, steadySince, now));
    }

    /**
     * Returns whether the primary is silent to this manager and to its replicas, after an interruption as short as an
     * election. Silence means little after a longer one, because all links may still be reconnecting.
     */
    private boolean hasVanished(Lease lease, Shard shard, long steadySince, long now) {
        return steadySince - mirror.seenNanos() < 2 * timing.takeoverNanos()
                && Math.min(probes.silentNanos(shard.primary()), now - steadySince) >= timing.probeNanos()
                && lease.inSync().stream()
                        .anyMatch(replica -> sees(replica, Upstream.SILENT) || sees(replica, Upstream.GONE))
                && lease.inSync().stream().noneMatch(replica -> sees(replica, Upstream.HEARD));
    }

    private boolean hasEnded(Lease lease, Shard shard) {
        if (probes.wasRestarted(lease.primary())) {
            return true;
        }
        return plan.trustsRefusals()
                && probes.isGone(lease.primary())
                && (lease.inSync().stream().anyMatch(replica -> sees(replica, Upstream.GONE))
                        || shard.replicas().stream().anyMatch(replica -> followedAndSeesItGone(replica, lease)));
    }

    /** A replica that is not listed yet may have been the only one. */
    private boolean followedAndSeesItGone(String replica, Lease lease) {
        Pulse pulse = probes.pulseSince(replica, clocks.nanos() - timing.renewalNanos());
        return pulse != null && pulse.upstream() == Upstream.GONE && pulse.journalEpoch() >= lease.epoch();
    }

    private boolean sees(String replica, Upstream upstream) {
        Pulse pulse = probes.pulseSince(Node.idOf(replica), clocks.nanos() - timing.renewalNanos());
        return pulse != null && pulse.process().equals(replica) && pulse.upstream() == upstream;
    }

    private void watch(Lease lease, Shard shard, Draft draft, long now) {
        if (!lease.isHeld()) {
            enter(State.FAILED, lease);
            return;
        }
        if (plan.trustsRefusals() && probes.isGone(lease.primary())) {
            // A replica has to see the end of the primary too, so all are asked at once.
            ask(shard.replicas(), draft.topology(), now);
        }
        boolean silent = probes.silentNanos(shard.primary()) >= timing.nodeTimeoutNanos();
        boolean late = now - mirror.seenNanos() >= 2 * timing.renewalNanos();
        enter(silent || late ? State.SUSPECTED : State.HEALTHY, lease);
        if (silent
                && !late
                && lease.inSync().stream().anyMatch(replica -> sees(replica, Upstream.SILENT))
                && !isExcused(lease, probes.silentNanos(shard.primary()))) {
            revoke(lease, "answers nobody", draft);
        }
        boolean cutOff = !silent && !late && isCutOff(lease, shard);
        cutOffSinceNanos = !cutOff ? 0 : cutOffSinceNanos == 0 ? now : cutOffSinceNanos;
        if (cutOff
                && now - cutOffSinceNanos >= timing.nodeTimeoutNanos()
                && !isExcused(lease, now - cutOffSinceNanos)) {
            revoke(lease, "does not reach its replicas", draft);
        }
        if (shard.state() == Shard.State.REVIEW && state == State.HEALTHY) {
            draft.add(id + " is served again", draft.topology().with(shard.in(Shard.State.SERVED)));
        }
    }

    private boolean isExcused(Lease lease, long silentNanos) {
        return silentNanos < timing.busyNanos() && busy.mayBeBusy(lease, mirror.version());
    }

    private void revoke(Lease lease, String why, Draft draft) {
        draft.add(
                lease.primary() + " renews its lease but " + why + ": revoked",
                new Change.Put(Paths.lease(id), lease.in(Lease.State.REVOKED).encode(), mirror.version()));
    }

    /**
     * Returns whether the primary's writes are stalled by replicas that could continue without it. One of them must be
     * listed, because the others may lack acknowledged writes.
     */
    private boolean isCutOff(Lease lease, Shard shard) {
        long apart = shard.replicas().stream()
                .map(replica -> probes.pulseSince(replica, clocks.nanos() - timing.renewalNanos()))
                .filter(pulse -> pulse != null && pulse.upstream() != Upstream.HEARD)
                .count();
        return apart > Math.max(1, lease.acks())
                && lease.inSync().stream().anyMatch(replica -> sees(replica, Upstream.SILENT));
    }

    private boolean standsIn(Shard shard) {
        return shard.epoch() == unrequestedEpoch && !wantsToLead(shard.primary());
    }

    private boolean wantsToLead(String node) {
        Pulse pulse = probes.pulseSince(node, clocks.nanos() - timing.renewalNanos());
        return pulse == null || pulse.health().wantsToLead();
    }

    private boolean canWrite(String node) {
        Pulse pulse = probes.pulseSince(node, clocks.nanos() - timing.nodeTimeoutNanos());
        return pulse == null || pulse.health().canWrite();
    }

    private void ask(List<String> members, Topology topology, long now) {
        for (String member : members) {
            Node node = topology.node(member);
            if (node != null) {
                probes.ask(node, new Question.Pulse(topology.epoch()), now);
            }
        }
    }

    private void promote(Lease lease, Shard shard, @Nullable Request request, Draft draft, long now) {
        if (freeSinceNanos == 0) {
            freeSinceNanos = now;
            waitingSinceNanos = now;
            log.accept(id + ": " + lease.primary() + " cannot acknowledge any more, looking for a successor");
            if (state != State.REVIEW) {
                enter(State.PROMOTING, lease);
            }
            // Only answers to questions from now on say how far each journal goes.
            ask(shard.members(), draft.topology(), now);
            return;
        }
        Succession succession = new Succession(
                lease,
                shard,
                draft.topology().joining(),
                probes,
                timing,
                plan,
                request,
                freeSinceNanos,
                waitingSinceNanos,
                now);
        if (succession.awaitsLoading()) {
            waitingSinceNanos = now;
        }
        Succession.Choice choice = succession.choose();
        if (choice != null) {
            Topology next = draft.topology()
                    .with(shard.ledBy(
                            Node.idOf(choice.lease().primary()), choice.lease().epoch()));
            draft.add(
                    id + ": " + choice.lease().primary() + " becomes primary, " + choice.reason(),
                    next,
                    new Change.Put(Paths.lease(id), choice.lease().encode(), mirror.version()));
            enter(State.HEALTHY, choice.lease());
            unrequestedEpoch = request == null ? choice.lease().epoch() : 0;
        } else if (succession.isStuck() && shard.state() != Shard.State.REVIEW) {
            enter(State.REVIEW, lease);
            draft.add(
                    id + " needs a decision, because no running node is known to have all confirmed writes. Start "
                            + Node.idOf(lease.primary())
                            + " or an in-sync replica, or accept the loss with: torc cluster"
                            + " continue " + id,
                    draft.topology().with(shard.in(Shard.State.REVIEW)));
        }
    }

    private static boolean leavesAsPrimary(Shard shard, Topology topology) {
        return shard.weight() > 0 && topology.isLeaving(shard.primary());
    }

    /**
     * Asks the primary to leave when the successor has everything. The primary appoints only a successor that could
     * keep a lease just now. Otherwise it gives the lease back, and {@link Succession} decides.
     *
     * @param wanted the node that should become primary, or an empty string for any
     */
    private void handOver(String wanted, int requestVersion, Lease lease, Topology topology, long now) {
        Node primary = topology.node(Node.idOf(lease.primary()));
        for (String replica : lease.inSync()) {
            String id = Node.idOf(replica);
            boolean isWanted =
                    wanted.isEmpty() ? !topology.isLeaving(id) && canWrite(id) && wantsToLead(id) : wanted.equals(id);
            if (primary != null && isWanted) {
                Pulse pulse = probes.pulseSince(id, now - timing.renewalNanos());
                boolean isFit = pulse != null && pulse.process().equals(replica) && pulse.coordinated();
                Question question = isFit
                        ? new Question.Appoint(lease.epoch(), replica, requestVersion)
                        : new Question.HandOver(lease.epoch(), replica);
                probes.ask(primary, question, now);
                return;
            }
        }
    }

    private boolean isOver(@Nullable Request request, Shard shard, long now) {
        if (request == null || request.kind() != Request.Kind.FAILOVER) {
            return request == null || state == State.HEALTHY;
        }
        boolean timedOut = handoverSinceNanos != 0 && now - handoverSinceNanos > timing.nodeTimeoutNanos();
        // A shard has one request at a time, so this one would block the operator's decision.
        return timedOut || state == State.REVIEW || shard.primary().equals(request.node());
    }

    private void enter(State next, Lease lease) {
        if (state != next) {
            log.accept(id + " is " + next + ", was " + state + "; primary " + lease.primary() + " in epoch "
                    + lease.epoch());
            state = next;
        }
    }
}
