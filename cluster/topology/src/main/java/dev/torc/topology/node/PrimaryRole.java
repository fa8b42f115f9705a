package dev.torc.topology.node;

import dev.torc.topology.BusyNote;
import dev.torc.topology.Coordination.Change;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Lease;
import dev.torc.topology.Lease.State;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl;
import dev.torc.topology.ShardControl.ReplicaProgress;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a shard's lease, and with it the right to acknowledge writes.
 *
 * <p>The lease is a value that this process writes every second, each time with the expected version: as long as that
 * succeeds, nobody else was made primary. It then runs from the moment <em>before</em> the write was sent, so however
 * late the answer comes, the lease never runs longer than a manager waits. Only a write that succeeded extends it. The
 * connection to the coordination service proves nothing, nor does a read.
 *
 * <p>The same write carries the {@link InSyncList}. So a manager that takes the lease over by compare-and-set also has
 * the last list there is.
 *
 * <p>The deadline for replies is the lease's end, unless the list has an earlier one. It is checked when a reply
 * leaves: a thread, a process or a machine that stood still finds it passed.
 *
 * <p>Reads go on without a lease while no {@linkplain FailoverCandidates other node} can lead. So a primary whose lease
 * is about to end asks its replicas for that promise, and a successor keeps its own promise before it leads.
 */
final class PrimaryRole implements Role {
    /** How long a handover waits for open watches. Only new watches wait meanwhile. */
    private static final long WATCHES_NANOS = 500_000_000;

    private final LocalNode node;
    private final ShardControl control;
    private final String shard;
    private final long epoch;
    private final InSyncList inSync;
    private final SlotMoves moves;
    private final ReadGrantor readLeases;
    private final boolean beginsEmpty;
    private final SuspendDetector sleep;
    private final RestoreFence fence;
    private final FailoverCandidates candidates = new FailoverCandidates();

    /** The time before which this process has promised its last primary not to lead. */
    private final long promisedUntilNanos;

    private int version;
    private boolean leads;
    private long leadsSinceNanos;
    private boolean busy;

    /** How long the lease runs; the shorter time where two are possible. */
    private Timing timing;

    /** Whether the lease was taken or given back: it cannot be renewed, only granted anew in a later epoch. */
    private boolean over;

    private long leaseUntilNanos;

    /** When the last successful renewal was sent; 0: before the machine slept, or before the lease was given back. */
    private long lastLeaseNanos;

    private long leaseUntilWallMillis;
    private long renewNanos;
    private long reached;
    private long offsetAtRenewal;
    private @Nullable Handover handover;

    /** A handover that waits for open watches before it holds writes. */
    private record PendingHandover(String successor, boolean appoints, int version, long sinceNanos) {}

    private @Nullable PendingHandover pending;

    PrimaryRole(LocalNode node, String shard, Lease granted, int version) {
        this.node = node;
        this.control = node.control();
        this.timing = granted.timing();
        this.shard = shard;
        this.epoch = granted.epoch();
        this.beginsEmpty = granted.state() == State.HELD_EMPTY;
        this.version = version;
        this.reached = granted.reached();
        this.offsetAtRenewal = granted.reached();
        this.sleep = new SuspendDetector(node.clocks());
        this.fence = new RestoreFence(node.coordination(), shard, epoch, node::heardOfCoordination);
        this.promisedUntilNanos = endPromises(node, shard, granted);
        this.inSync = new InSyncList(
                timing.maxLagNanos(),
                node.acks(),
                granted.inSync(),
                Math.max(promisedUntilNanos, node.clocks().nanos()));
        this.moves = new SlotMoves(node, shard, epoch);
        this.readLeases = new ReadGrantor(control, node.inheritedLeases(), inSync, node::log);
    }

    /** Returns when the last promise of this node ends. Its former process may have given one just before its end. */
    private static long endPromises(LocalNode node, String shard, Lease granted) {
        boolean mayHaveFollowed = granted.epoch() > 1 && !node.replicasOf(shard).isEmpty();
        long last = Math.max(node.control().endPromises(), mayHaveFollowed ? node.startedNanos() : 0);
        return last == 0 ? 0 : last + Timing.PROMISE_KEPT_NANOS;
    }

    @Override
    public void begin() {
        control.serveReadsUntil(0, 0);
        control.holdWrites(false);
        tick(node.clocks().nanos());
    }

    @Override
    public long epoch() {
        return epoch;
    }

    Progress leaving() {
        return moves.progress();
    }

    @Override
    public void adopt(Topology topology) {
        if (leads) {
            moves.adopt(topology);
        }
    }

    @Override
    public void tick(long nowNanos) {
        if (pending != null) {
            beginHandover(pending, nowNanos);
        }
        noticeSleep(nowNanos);
        leadIfAllowed(nowNanos);
        List<ReplicaProgress> connectedReplicas = leads ? control.connectedReplicas() : List.of();
        candidates.observe(node.replicasOf(shard), leads ? control.promises() : Map.of(), nowNanos);
        inSync.configure(control.confirmsWrites(), timing);
        inSync.want(node.acks());
        // The limit lets the other loops continue if managers never notice the stalled one.
        long stalledNanos = inSync.isAnyLagging(nowNanos) ? Math.min(control.stalledNanos(), timing.busyNanos()) : 0;
        inSync.excuse(Math.max(control.scriptNanos(), stalledNanos));
        inSync.observe(
                connectedReplicas,
                process -> InSyncList.isEligible(process, shard, inSync.listed(), node.topology())
                        && (inSync.isListed(process) || readLeases.allowsNewSuccessors()),
                nowNanos);
        if (!busy) {
            act(nowNanos);
        }
        openGates(nowNanos);
        if (leads) {
            // A read lease covers all of the shard's slots, so none may be valid when some change their owner.
            readLeases.tick(connectedReplicas, moves.isAboutToEnd() ? 0 : leaseUntilNanos, nowNanos);
            moves.tick(!isHandingOver() && nowNanos < leaseUntilNanos && !readLeases.hasHolders(), nowNanos);
        }
        tickSoonIfClientsWait(nowNanos);
    }

    /** Asks the replicas, and looks again soon, if writes wait for them at the end or the beginning of this role. */
    private void tickSoonIfClientsWait(long now) {
        if (!leads || busy || over) {
            return;
        }
        long waited = handover != null ? handover.waitedNanos(now) : now - leadsSinceNanos;
        boolean clientsWait = waited < timing.maxLagNanos() && (handover != null || inSync.awaitsReplica(now));
        if (clientsWait && node.extraTicks().tickSoon(waited)) { // each answer causes a tick, which must not ask again
            control.askReplicas();
        }
    }

    private void act(long now) {
        if (over) {
            if (now >= renewNanos) {
                renewNanos = now + timing.renewalNanos();
                look();
            }
        } else if (handover != null && handover.isReady(now) && mayWriteLease(now)) {
            leave(handover);
        } else if (handover != null && handover.isInVain(timing.renewalNanos(), now)) {
            handover = null;
            control.holdWrites(false);
        } else if ((now >= renewNanos || inSync.wantsChange()) && !yieldsToReplica() && mayWriteLease(now)) {
            renew(now);
        }
    }

    /** Lets the lease expire under an endless script, which managers do not notice if another event loop answers. */
    private boolean yieldsToReplica() {
        return control.scriptNanos() > timing.busyNanos() && !inSync.listed().isEmpty();
    }

    /** A primary that may have been deposed relies on compare-and-set, which proves nothing in a restored tree. */
    private boolean mayWriteLease(long now) {
        return now < leaseUntilNanos || now < noRivalLeadsUntilNanos(now) || fence.tryToPass();
    }

    /**
     * Begins to leave; a process that is not in sync, or is not soon, is no successor, and nothing happens.
     *
     * @param appoints whether this process may commit the successor's lease itself
     * @param requestVersion version of the operator's request that an appointment deletes, or -1
     */
    void handOver(String successor, boolean appoints, int requestVersion) {
        if (!isHandingOver() && !over && inSync.isListed(successor)) {
            long now = node.clocks().nanos();
            pending = new PendingHandover(successor, appoints, requestVersion, now);
            tick(now);
        }
    }

    private void beginHandover(PendingHandover request, long now) {
        long waited = now - request.sinceNanos;
        if (!control.finishWatches() && waited < WATCHES_NANOS) {
            node.extraTicks().tickSoon(waited);
            return;
        }
        pending = null;
        if (!over && inSync.isListed(request.successor)) {
            handover = new Handover(control, inSync, request.successor, request.appoints, request.version, now);
        }
        control.holdWrites(handover != null);
    }

    /** Begins to hand over to the listed replica that has the most, if there is one that stays in the shard. */
    void resign() {
        control.connectedReplicas().stream()
                .filter(replica -> inSync.isListed(replica.process()))
                .filter(replica -> !node.topology().isLeaving(Node.idOf(replica.process())))
                .max(Comparator.comparingLong(ReplicaProgress::acknowledgedOffset)
                        .thenComparingLong(ReplicaProgress::lastHeardNanos))
                .ifPresent(replica -> handOver(replica.process(), true, -1));
    }

    boolean isHandingOver() {
        return handover != null || pending != null;
    }

    private void renew(long now) {
        List<String> list = inSync.ask();
        openGates(now);
        long sentNanos = now;
        long sentWallMillis = node.clocks().wallMillis();
        Timing asked = node.timing();
        if (asked.leaseNanos() < timing.leaseNanos()) {
            // Managers may know of the shorter lease before this process does.
            timing = asked;
            leaseUntilNanos = Math.min(leaseUntilNanos, now + asked.leaseNanos());
            openGates(now);
        }
        Lease next = lease(State.HELD, list, asked);
        long connection = node.coordination().connection();
        write(next, () -> {
            fence.leaseWrittenOn(connection);
            if (list.isEmpty() && !inSync.listed().isEmpty()) {
                node.log("No replica of " + shard + " is in sync, so this primary continues alone. Until one has caught"
                        + " up, the shard cannot fail over");
            }
            inSync.committed(list, next.acks());
            timing = asked;
            renewed(sentNanos, sentWallMillis);
            if (control.scriptNanos() > 0) {
                writeBusyNote();
            }
        });
    }

    /** A failed attempt is repeated with the next renewal. */
    private void writeBusyNote() {
        String path = Paths.busy(shard);
        byte[] note = new BusyNote(node.process(), version).encode();
        node.coordination().read(path, (outcome, found) -> {
            if (outcome == Outcome.DONE) {
                node.coordination().commit(List.of(Change.write(path, note, found)), _ -> {});
            }
        });
    }

    /** Lets the lease run from when its renewal was sent. The machine may have slept since, or the lease be over. */
    private void renewed(long sentNanos, long sentWallMillis) {
        long now = node.clocks().nanos();
        noticeSleep(now);
        long ageMillis = node.clocks().wallMillis() - sentWallMillis - SuspendDetector.TOLERANCE_MILLIS;
        lastLeaseNanos = Math.min(sentNanos, now - ageMillis * 1_000_000);
        leaseUntilNanos = lastLeaseNanos + timing.leaseNanos();
        leaseUntilWallMillis = sentWallMillis + timing.leaseNanos() / 1_000_000 + SuspendDetector.TOLERANCE_MILLIS;
        renewNanos = lastLeaseNanos + timing.renewalNanos();
        reached = offsetAtRenewal;
        offsetAtRenewal = beginsEmpty && !leads ? 0 : control.offset();
        candidates.forgetUnseenSince(now - timing.recoveryNanos());
        leadIfAllowed(now);
    }

    private void leadIfAllowed(long now) {
        if (!leads && now < leaseUntilNanos && now >= promisedUntilNanos) {
            leads = true;
            leadsSinceNanos = now;
            readLeases.begin(epoch, node.replicasOf(shard), now);
            control.lead(epoch, beginsEmpty);
        }
    }

    private void leave(Handover ready) {
        // From now on this process acknowledges nothing, whatever becomes of the write: only a later renewal starts the
        // lease again.
        leaseUntilNanos = 0;
        lastLeaseNanos = 0;
        openGates(node.clocks().nanos());
        Lease released = lease(State.RELEASED, inSync.listed(), timing);
        Lease next = ready.leaseAfter(released);
        String successor = Node.idOf(next.primary());
        Topology topology = node.topology();
        Shard mine = topology.shard(shard);
        if (ready.tryToAppoint()
                && mine != null
                && mine.epoch() == epoch
                && mine.replicas().contains(successor)) {
            busy = true;
            node.known()
                    .commit(
                            topology.with(mine.ledBy(successor, next.epoch())),
                            ready.changes(shard, next, version),
                            outcome -> written(outcome, () -> over = true));
        } else {
            write(released, () -> over = true);
        }
    }

    private Lease lease(State state, List<String> list, Timing runs) {
        return new Lease(epoch, state, node.process(), node.acks(), reached, list, runs.nodeTimeoutMillis());
    }

    private void write(Lease next, Runnable done) {
        busy = true;
        Change change = new Change.Put(Paths.lease(shard), next.encode(), version);
        node.coordination().commit(List.of(change), outcome -> written(outcome, done));
    }

    private void written(Outcome outcome, Runnable done) {
        busy = false;
        if (!node.isIn(this)) {
            return;
        }
        if (outcome == Outcome.DONE) {
            node.heardOfCoordination();
            version++;
            done.run();
            long now = node.clocks().nanos();
            openGates(now);
            tickSoonIfClientsWait(now);
        } else if (outcome != Outcome.UNAVAILABLE) {
            look();
        }
    }

    /** Finds out what became of the lease, after a write that failed or may have. */
    private void look() {
        busy = true;
        node.coordination().read(Paths.lease(shard), (outcome, found) -> {
            busy = false;
            if (!node.isIn(this) || outcome != Outcome.DONE || found == null) {
                return;
            }
            node.heardOfCoordination();
            Lease there = Lease.decode(found.value());
            if (there.epoch() != epoch) {
                stop();
                node.learn(shard, there, found.version());
                return;
            }
            if (found.version() != version) {
                // An earlier write was carried out after all, and no other that this process sent can be any more.
                // A lower version means that the managers were restored from a copy.
                version = found.version();
                inSync.committed(there.inSync(), there.acks());
            }
            if (!there.isHeld()) {
                stop();
            }
        });
    }

    private void stop() {
        over = true;
        leaseUntilNanos = 0;
        openGates(node.clocks().nanos());
    }

    private void openGates(long now) {
        if (!leads) {
            return;
        }
        control.requireAcknowledgements(inSync.required());
        node.transfers().confirmWith(List.copyOf(inSync.counted()));
        inSync.countFrom(control.offset());
        long repliesUntil = node.isForeign() ? 0 : Math.min(leaseUntilNanos, inSync.deadlineNanos());
        control.acknowledgeUntil(repliesUntil, Math.min(leaseUntilWallMillis, sleep.wallMillisAt(repliesUntil, now)));
        // A primary that leaves asks for no promises, because they would hold its successor up.
        // Any other asks only when its lease is about to end, so that the failover after a crash meets no promise.
        control.askForPromises(!over && handover == null && leaseUntilNanos - now < timing.renewalNanos());
        long readsUntil = node.isForeign() ? 0 : Math.max(leaseUntilNanos, over ? 0 : noRivalLeadsUntilNanos(now));
        control.serveReadsUntil(readsUntil, sleep.wallMillisAt(readsUntil, now));
    }

    private long noRivalLeadsUntilNanos(long now) {
        long unlistedWaitUntil = lastLeaseNanos == 0 ? 0 : lastLeaseNanos + timing.recoveryNanos();
        return candidates.noneLeadsUntilNanos(inSync.counted(), unlistedWaitUntil, now);
    }

    /** Forgets what was heard before the machine slept. */
    private void noticeSleep(long now) {
        if (sleep.hasSlept()) {
            inSync.awake(now);
            candidates.awake(now);
            renewNanos = 0;
            lastLeaseNanos = 0;
            leaseUntilNanos = 0;
        }
    }

    @Override
    public String toString() {
        return "primary in epoch " + epoch;
    }
}
