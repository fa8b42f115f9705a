package dev.torc.topology.node;

import dev.torc.topology.Clocks;
import dev.torc.topology.Coordination;
import dev.torc.topology.Coordination.Outcome;
import dev.torc.topology.Lease;
import dev.torc.topology.Lineage;
import dev.torc.topology.Lineage.Relation;
import dev.torc.topology.Node;
import dev.torc.topology.Paths;
import dev.torc.topology.Place;
import dev.torc.topology.Pulse;
import dev.torc.topology.Question;
import dev.torc.topology.Shard;
import dev.torc.topology.ShardControl;
import dev.torc.topology.SharedSettings;
import dev.torc.topology.SlotTransfers;
import dev.torc.topology.SlotTransfers.Progress;
import dev.torc.topology.Timing;
import dev.torc.topology.Topology;
import dev.torc.topology.node.StandbyRole.Reason;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * This process in its cluster. It registers itself, reads the topology, and takes the role that topology and lease give
 * it. All its methods are called on one thread, on which {@link Coordination} calls back, too.
 *
 * <p>A process is a shard's primary only if the shard's lease names it. The topology tells all others whom to follow.
 * Lease and topology are read separately. Both carry the shard's epoch, and the newer one counts.
 *
 * <table>
 * <caption>Changes of the role</caption>
 * <tr><th>from</th><th>when</th><th>to</th></tr>
 * <tr><td>any</td><td>the lease names this process, in an epoch of its own</td><td>primary</td></tr>
 * <tr><td>primary</td><td>the lease names another, the topology does not say yet whom to follow</td><td>standby, undecided</td></tr>
 * <tr><td>any</td><td>the topology names another node as primary, in a newer epoch</td><td>replica</td></tr>
 * <tr><td>standby, loading</td><td>its files are loaded</td><td>standby, spare</td></tr>
 * <tr><td>start</td><td>the topology names this node as primary, but the lease its former process</td><td>standby, undecided</td></tr>
 * <tr><td>any</td><td>the topology has this node in no shard, or in another one than before</td><td>standby, spare</td></tr>
 * <tr><td>any</td><td>a newer process registered under this node's id</td><td>standby, superseded, for good</td></tr>
 * </table>
 */
public final class LocalNode {
    private final VerifiedCoordination coordination;
    private final ShardControl control;
    private final SlotTransfers transfers;
    private final Clocks clocks;
    private final ExtraTicks extraTicks;
    private final Consumer<Topology> onTopology;
    private final Consumer<String> log;
    private final Registration registration;
    private final KnownTopology known;
    private final ReplicaReads replicaReads;
    private final InheritedLeases inheritedLeases = new InheritedLeases();
    private final long startedNanos;
    private Topology stored = Topology.EMPTY;
    private Consumer<Relation> onRelation = _ -> {};
    private @Nullable Relation relation;
    private BooleanSupplier hasLoadedKeys = () -> false;
    private Role role;
    private int acks;

    /** The shard that the role belongs to, or an empty string. */
    private String roleShard = "";

    private @Nullable Lease lease;
    private int leaseVersion;
    private String leaseShard = "";
    private boolean readingLease;
    private boolean settingsAreOld = true;
    private boolean settingsAreKnown;
    private Timing timing;
    private long nextLookNanos;
    private long answeredNanos;

    /** The shard whose complete data this process has, or an empty string. */
    private String dataOf = "";

    /**
     * Creates a node whose files are not loaded yet. It registers nevertheless, so managers see that it runs and how
     * much it has loaded.
     *
     * @param self this node; its start is in Unix milliseconds, at least 1
     * @param timing used until the cluster's timing is known
     * @param acks {@code min-replicas-to-ack}
     * @param onTopology gets each new topology; requests are routed by it
     * @param log gets a sentence for each change of the role
     */
    public LocalNode(
            Node self,
            Coordination service,
            ShardControl control,
            SlotTransfers transfers,
            Clocks clocks,
            Timer timer,
            Timing timing,
            int acks,
            Consumer<Topology> onTopology,
            Consumer<String> log) {
        this.coordination = new VerifiedCoordination(service, timer, new Verification(), log);
        this.control = control;
        this.transfers = transfers;
        this.clocks = clocks;
        this.extraTicks = new ExtraTicks(timer, () -> role.tick(clocks.nanos()));
        this.timing = timing;
        this.acks = acks;
        this.onTopology = onTopology;
        this.log = log;
        this.known = new KnownTopology(coordination, this::adopt, this::heardOfCoordination, log);
        this.registration = new Registration(coordination, clocks, self, log);
        this.replicaReads = new ReplicaReads(control, clocks);
        this.startedNanos = clocks.nanos();
        this.role = new StandbyRole(control, Reason.LOADING, 0);
    }

    /**
     * Replaces the decoder of topologies. Many nodes in one process can so share one decoded topology. Must be called
     * before {@link #start}.
     */
    public void readTopologiesBy(Function<byte[], Topology> decoder) {
        known.readBy(decoder);
        coordination.readBy(decoder);
    }

    /**
     * Sets the topology that this node's last process stored. Must be called before {@link #start}.
     *
     * @param listener gets the first result of comparing this node's topology with the managers', and each change of it
     */
    public void resumeFrom(Topology topology, Consumer<Relation> listener) {
        stored = topology;
        onRelation = listener;
        registration.succeed(topology);
    }

    /** Tells whether this node's files had keys, which a new cluster should keep. */
    public void hasLoadedKeys(BooleanSupplier answer) {
        hasLoadedKeys = answer;
    }

    /** Tells where this process runs. Must be called before {@link #start}. */
    public void runsAt(Place place) {
        registration.runsAt(place);
    }

    public void start() {
        noticeLoaded();
        known.follow(this::readLeaseAhead);
        coordination.watch(Paths.SETTINGS, () -> settingsAreOld = true);
    }

    /** Ends the role of a loading process if its files are loaded. {@link #tick} does the same, but later. */
    public void noticeLoaded() {
        if (isLoading() && !control.health().isLoading()) {
            role = new StandbyRole(control, Reason.SPARE, 0);
            role.begin();
            decide();
        }
    }

    private boolean isLoading() {
        return role instanceof StandbyRole standby && standby.reason() == Reason.LOADING;
    }

    /** Changes the address at which others reach this node. */
    public void announce(Node self) {
        registration.change(self);
    }

    /** Changes {@code min-replicas-to-ack}. A primary writes it into its lease. */
    public void changeAcks(int newAcks) {
        acks = newAcks;
        role.tick(clocks.nanos());
    }

    /** Must be called every {@link Timing#TICK_NANOS}. */
    public void tick() {
        long now = clocks.nanos();
        noticeLoaded();
        if (now >= nextLookNanos) {
            nextLookNanos = now + timing.renewalNanos();
            look();
        }
        known.refresh();
        control.limitScripts(timing.scriptLimitNanos());
        role.tick(now);
        dataOf();
    }

    /**
     * Reads what may have changed without a notice. So a node notices that the coordination service is unreachable, or
     * that another process runs under its id because somebody has copied a node's directory.
     */
    private void look() {
        coordination.verify();
        if (settingsAreOld) {
            readSettings();
        }
        if (settingsAreKnown) {
            registration.check(timing);
        }
        if (topology().shardOf(id()) == null) {
            known.read();
        } else if (!(role instanceof PrimaryRole)) {
            readLease();
        }
        if (registration.problem() != null) {
            decide();
        }
    }

    /**
     * Must be called when a replica that answers no reads has got a watermark, and when a primary whose writes wait has
     * got a replica's answer. Clients then need not wait for a tick.
     */
    public void replicationChanged() {
        role.tick(clocks.nanos());
    }

    /** Must be called when a move of slots has reached another stage. Its next step then needs not wait for a tick. */
    public void transfersChanged() {
        role.tick(clocks.nanos());
    }

    /** Answers a manager's question without waiting for anything. */
    public Pulse answer(Question question) {
        switch (question) {
            case Question.Pulse pulse -> {
                if (pulse.topologyEpoch() > topology().epoch()) {
                    known.expire();
                }
            }
            case Question.HandOver asked -> handOver(asked.epoch(), asked.successor(), false, -1);
            case Question.Appoint asked -> handOver(asked.epoch(), asked.successor(), true, asked.requestVersion());
        }
        return new Pulse(
                process(),
                role instanceof PrimaryRole ? role.epoch() : 0,
                control.epoch(),
                control.offset(),
                isCoordinated(),
                control.upstream(),
                !topology().isFormed() && hasLoadedKeys.getAsBoolean() ? Pulse.STANDALONE : dataOf(),
                role instanceof PrimaryRole primary ? primary.leaving() : Progress.NONE,
                control.health());
    }

    private boolean isCoordinated() {
        return relation == Relation.KNOWN && clocks.nanos() - answeredNanos < 2 * timing.renewalNanos();
    }

    /** Begins a handover if this process is a primary with a successor, because it is about to stop. */
    public void resign() {
        if (role instanceof PrimaryRole primary && isCoordinated()) {
            primary.resign();
        }
    }

    /** Returns whether this process is still a primary, and tries to hand over. */
    public boolean isHandingOver() {
        return role instanceof PrimaryRole primary && primary.isHandingOver();
    }

    private void handOver(long epoch, String successor, boolean appoints, int requestVersion) {
        if (role instanceof PrimaryRole primary && primary.epoch() == epoch) {
            primary.handOver(successor, appoints, requestVersion);
        }
    }

    /**
     * Returns and updates the shard whose complete data this process has. Each tick calls this, so that no stay in
     * another shard is missed.
     */
    private String dataOf() {
        Shard shard = topology().shardOf(id());
        if (shard != null) {
            boolean leads = role instanceof PrimaryRole;
            boolean follows = role instanceof ReplicaRole replica
                    && replica.primary().id().equals(shard.primary())
                    && control.hasFollowed();
            if (role.epoch() == shard.epoch() && (leads || follows)) {
                dataOf = shard.id();
            } else if (!dataOf.equals(shard.id()) || control.isSyncUnfinished()) {
                dataOf = "";
            }
        }
        return dataOf;
    }

    public Topology topology() {
        return known.current();
    }

    /** Replaces the cluster's topology. The outcome is a conflict if {@code before} is no longer the newest. */
    public void commit(Topology before, Topology next, Coordination.CommitReply reply) {
        if (before.epoch() != topology().epoch()) {
            reply.committed(Outcome.CONFLICT);
        } else if (relation != Relation.KNOWN) {
            reply.committed(Outcome.UNAVAILABLE);
        } else {
            known.commit(next, List.of(), reply);
        }
    }

    /** Returns why this process can never be a node of the cluster again, or null if it can. */
    public @Nullable String problem() {
        return registration.problem();
    }

    /** Returns the name under which this process is registered, or "unregistered". */
    public String process() {
        Node written = registration.written();
        return written == null ? "unregistered" : written.process();
    }

    private String id() {
        return Node.idOf(process());
    }

    private void readSettings() {
        settingsAreOld = false;
        coordination.read(Paths.SETTINGS, (outcome, found) -> {
            if (outcome != Outcome.DONE) {
                settingsAreOld = true;
                return;
            }
            heardOfCoordination();
            if (found != null) {
                timing = SharedSettings.decode(found.value()).timing();
                // At the old interval, this node would seem isolated under a shorter timeout, and not be promoted.
                nextLookNanos = Math.min(nextLookNanos, clocks.nanos() + timing.renewalNanos());
            }
            if (!settingsAreKnown) {
                settingsAreKnown = true;
                registration.check(timing);
            }
        });
    }

    /** A new topology may make this replica primary. Writes then wait for one round trip instead of two. */
    private void readLeaseAhead() {
        if (role instanceof ReplicaRole) {
            readLease();
        }
    }

    private void adopt(Topology next) {
        Shard mine = next.shardOf(id());
        if (mine != null && mine.primary().equals(id()) && mine.epoch() > role.epoch() && !knowsLeaseOf(mine)) {
            readLease(); // writes wait for the answer, so it is on its way while the topology is shown
        }
        inheritedLeases.adopt(next, id(), timing, clocks.nanos());
        role.adopt(next);
        onTopology.accept(next);
        decide();
        role.tick(clocks.nanos()); // held slots are redirected now
    }

    private boolean knowsLeaseOf(Shard shard) {
        return lease != null && leaseShard.equals(shard.id()) && lease.epoch() >= shard.epoch();
    }

    private void readLease() {
        Shard shard = topology().shardOf(id());
        if (readingLease || shard == null) {
            return;
        }
        readingLease = true;
        coordination.read(Paths.lease(shard.id()), (outcome, found) -> {
            readingLease = false;
            if (outcome == Outcome.DONE) {
                heardOfCoordination();
            }
            if (found != null) {
                learn(shard.id(), Lease.decode(found.value()), found.version());
            }
        });
    }

    void heardOfCoordination() {
        answeredNanos = clocks.nanos();
    }

    void learn(String shard, Lease found, int version) {
        lease = found;
        leaseVersion = version;
        leaseShard = shard;
        decide();
    }

    /** Gives this process the role that follows from topology and lease. */
    private void decide() {
        if (isLoading()) {
            return;
        }
        Shard shard = topology().shardOf(id());
        String current = shard == null ? "" : shard.id();
        if (!current.equals(roleShard) && registration.problem() == null) {
            // The epochs of two shards cannot be compared, so the old role ends before the new one is chosen.
            roleShard = current;
            become(standby(Reason.SPARE, 0));
        }
        become(next());
    }

    private void become(Role next) {
        if (!next.equals(role)) {
            log.accept(process() + " is " + next + ", was " + role);
            role = next;
            if (!(next instanceof PrimaryRole)) {
                transfers.rest();
            }
            if (!(next instanceof ReplicaRole)) {
                replicaReads.forget();
            }
            next.begin();
        }
    }

    private Role next() {
        if (registration.problem() != null) {
            return standby(Reason.SUPERSEDED, Long.MAX_VALUE);
        }
        Shard shard = topology().shardOf(id());
        if (shard == null) {
            return standby(Reason.SPARE, 0);
        }
        Lease found = leaseShard.equals(shard.id()) ? lease : null;
        if (found != null && found.epoch() >= shard.epoch()) {
            if (found.primary().equals(process())) {
                if (found.epoch() > shard.epoch()) {
                    // Slots may have left the shard meanwhile. The topology of the lease's epoch tells which.
                    known.expire();
                    return role;
                }
                boolean begins = found.isHeld() && role.epoch() < found.epoch();
                return begins ? new PrimaryRole(this, shard.id(), found, leaseVersion) : role;
            }
            if (found.epoch() > shard.epoch()) {
                known.expire();
                return role instanceof PrimaryRole ? standby(Reason.UNDECIDED, found.epoch()) : role;
            }
        }
        if (shard.primary().equals(id())) {
            if (found == null || found.epoch() < shard.epoch()) {
                readLease();
                // Managers that rebuild their state begin an epoch without a lease.
                boolean isDeposed = shard.state() == Shard.State.REVIEW && role.epoch() < shard.epoch();
                return isDeposed ? standby(Reason.UNDECIDED, role.epoch()) : role;
            }
            return standby(Reason.UNDECIDED, shard.epoch());
        }
        return role.epoch() > shard.epoch()
                ? role
                : new ReplicaRole(this, shard.id(), topology().primary(shard), shard.epoch());
    }

    private Role standby(Reason reason, long epoch) {
        return role instanceof StandbyRole standby && standby.reason() == reason
                ? role
                : new StandbyRole(control, reason, epoch);
    }

    /** Whether the managers run another cluster. This node then keeps its data and role, but serves nothing. */
    boolean isForeign() {
        return relation == Relation.FOREIGN;
    }

    boolean isIn(Role asked) {
        return role.equals(asked);
    }

    /** Returns the ids of a shard's replicas. */
    List<String> replicasOf(String shard) {
        Shard found = topology().shard(shard);
        return found == null ? List.of() : found.replicas();
    }

    void log(String text) {
        log.accept(text);
    }

    InheritedLeases inheritedLeases() {
        return inheritedLeases;
    }

    ReplicaReads replicaReads() {
        return replicaReads;
    }

    /** Returns a time at which this node's former process had ended. */
    long startedNanos() {
        return startedNanos;
    }

    VerifiedCoordination coordination() {
        return coordination;
    }

    ShardControl control() {
        return control;
    }

    SlotTransfers transfers() {
        return transfers;
    }

    /** Returns the object that reads and replaces the topology. */
    KnownTopology known() {
        return known;
    }

    ExtraTicks extraTicks() {
        return extraTicks;
    }

    Clocks clocks() {
        return clocks;
    }

    /** Returns the cluster's timing, or the default while this node has not read it. */
    public Timing timing() {
        return timing;
    }

    int acks() {
        return acks;
    }

    private final class Verification implements VerifiedCoordination.Owner {
        @Override
        public Topology newest() {
            return topology().isFormed() ? topology() : stored;
        }

        @Override
        public void accepted(Topology next, int version, Lineage lineage) {
            if (topology().epoch() < lineage.rebuiltAt() && !roleShard.isEmpty() && !keepsPrimaryIn(next)) {
                lease = null; // the epochs of a lost history cannot be compared with the new ones
                roleShard = "";
            }
            found(Relation.KNOWN);
            known.restartAt(next, version);
            nextLookNanos = 0;
            tick();
        }

        private boolean keepsPrimaryIn(Topology next) {
            Shard before = topology().shardOf(id());
            Shard after = next.shardOf(id());
            return before != null && after != null && before.hasPrimaryOf(after);
        }

        @Override
        public void rejected(Relation result) {
            found(result);
        }

        private void found(Relation result) {
            if (relation != result) {
                relation = result;
                onRelation.accept(result);
            }
        }
    }
}
