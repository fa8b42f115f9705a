package dev.torc.topology.simulation;

import dev.torc.topology.Health;
import dev.torc.topology.Node;
import dev.torc.topology.ShardControl;
import dev.torc.topology.Topology.SlotRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A small model of a node's replication. A replica asks its primary for the entries after its own journal, which also
 * tells the primary how far the replica is. The primary answers when it has something new, or after a while.
 */
final class Replication implements ShardControl {
    private static final long HEARTBEAT_NANOS = 250_000_000;

    /** @param wasOwner whether the shard really owned the slots when the change was made */
    private record Reply(int offset, Entry entry, boolean wasOwner, boolean isConfirmed) {}

    /**
     * What a replica's question says about times.
     *
     * @param echoNanos the primary's time in its last message
     * @param promisedNanos the primary's time in the last message upon which the replica promised not to lead
     * @param clockNanos the replica's own time
     */
    private record Times(long echoNanos, long promisedNanos, long clockNanos) {}

    /** What a primary's answer says beside the entries. */
    private record Beat(
            long sentNanos, @Nullable Watermark watermark, boolean asksForPromise, boolean hasLeases, int committed) {}

    private final SimulatedNode node;
    private final World world;
    private final Journal journal;
    final ReadLeaseModel leases;
    private final Map<String, ReplicaProgress> connectedReplicas = new TreeMap<>();
    private final Set<String> olderReplicas = new HashSet<>();
    private final Map<String, Long> promises = new TreeMap<>();
    private final Map<String, Runnable> parked = new TreeMap<>();

    /** Questions of replicas that came before this node led. */
    private final Map<String, Runnable> early = new TreeMap<>();

    private final Deque<Reply> replies = new ArrayDeque<>();

    private long leads;
    private long follows;
    private @Nullable Node primary;
    private int fetch;

    /** The primary's time in its last message. The next question sends it back. */
    private long echoNanos;

    private long promisedNanos;
    private long lastPromiseNanos;
    private boolean givesPromises;
    private boolean asksForPromises;
    private @Nullable Watermark watermark;
    private List<SlotRange> watermarkSlots = List.of();
    private long heardNanos;
    private boolean gone;
    private boolean hasFollowed;
    private long deadlineNanos;
    private long deadlineWallMillis;
    private long readsUntilNanos;
    private long readsUntilWallMillis;
    private List<String> required = List.of();
    private boolean held;
    private boolean hasOpenWatch;
    private boolean diskIsFull;

    int priority = Health.USUAL_PRIORITY;
    private long scriptStartNanos;
    private boolean isScriptStoppable;
    private long probeNanos;
    private boolean hasAbandonedFullSync;
    private boolean repliesStall;
    private final long loadNanos;
    private final long startedNanos;

    /** @param loadNanos how long the process takes to load the journal */
    Replication(SimulatedNode node, Journal journal, long loadNanos) {
        this.loadNanos = loadNanos;
        this.startedNanos = node.nanos();
        this.node = node;
        this.world = node.world;
        this.journal = journal;
        this.leases = new ReadLeaseModel(node, journal);
    }

    Journal journal() {
        return journal;
    }

    boolean leads() {
        return leads != 0;
    }

    /** Returns whether the node may send replies to clients now. */
    boolean isOpen() {
        return leads != 0
                && node.isRunning()
                && !node.isStopped()
                && node.nanos() < deadlineNanos
                && node.wallMillis() < deadlineWallMillis;
    }

    /** Returns whether the node answers reads as a primary. */
    boolean servesReads() {
        return leads != 0 && mayRead();
    }

    /** Returns whether the node answers a READONLY client about a key, as a replica. */
    boolean servesAsReplica(int key) {
        return follows != 0 && !hasAbandonedFullSync && mayRead() && Transfers.has(watermarkSlots, key);
    }

    private boolean mayRead() {
        return !node.isStopped() && node.nanos() < readsUntilNanos && node.wallMillis() < readsUntilWallMillis;
    }

    /** Called when another process has ended and its connections are closed. */
    void connectionClosed(String from) {
        connectedReplicas.keySet().removeIf(process -> Node.idOf(process).equals(from) && !world.runs(process));
        if (primary != null && primary.id().equals(from)) {
            fetch();
        }
    }

    long leadsEpoch() {
        return leads;
    }

    void fillDisk(boolean isFull) {
        diskIsFull = isFull;
    }

    /** Gives up a full sync and stops following, as a node does that is too small for its shard. */
    void abandonFullSync() {
        hasAbandonedFullSync = true;
        hasFollowed = false;
        fetch++;
        journal.truncate(0);
    }

    @Override
    public boolean isSyncUnfinished() {
        return hasAbandonedFullSync;
    }

    /** Keeps replies back although they may leave, as an event loop does that gets no processor. */
    void stallReplies(boolean stall) {
        repliesStall = stall;
        acknowledge();
    }

    @Override
    public boolean owesReplies() {
        return !replies.isEmpty();
    }

    /** Begins a client's write. Returns false if the node refuses it. */
    boolean write(Entry.Change change, boolean isFill) {
        if (leads == 0 || held || diskIsFull) {
            return false;
        }
        Reply reply = new Reply(
                journal.length(), append(change), world.invariants.owns(node, change), confirmsWrites() && !isFill);
        replies.add(reply);
        acknowledge();
        return true;
    }

    /** Appends a change of this node. No client waits for it. */
    Entry append(Entry.Change change) {
        Entry entry = new Entry(leads, change);
        journal.append(entry, node.nanos());
        answerParked();
        return entry;
    }

    @Override
    public void askReplicas() {
        node.service.execute(this::answerParked);
    }

    private void answerParked() {
        List<Runnable> waiting = List.copyOf(parked.values());
        parked.clear();
        waiting.forEach(Runnable::run);
    }

    private void acknowledge() {
        for (Iterator<Reply> waiting = replies.iterator(); !repliesStall && waiting.hasNext() && isOpen(); ) {
            Reply reply = waiting.next();
            int end = reply.offset + 1;
            if (end <= leases.atHolders(connectedReplicas)
                    && have(required, end)
                    && (!reply.isConfirmed || have(node.transfers.successors(), end))) {
                waiting.remove();
                journal.sync(reply.isConfirmed ? end : 0);
                world.invariants.acknowledged(node, leads, reply.entry, reply.wasOwner, reply.isConfirmed);
            }
        }
    }

    @Override
    public boolean confirmsWrites() {
        return world.confirmsWrites;
    }

    private boolean have(List<String> processes, int offset) {
        for (String process : processes) {
            ReplicaProgress connected = connectedReplicas.get(process);
            if (connected == null || connected.acknowledgedOffset() < offset) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void lead(long epoch, boolean empty) {
        reset();
        if (empty) {
            journal.truncate(0);
        }
        leads = epoch;
        leases.heard(false, -1);
        world.invariants.leads(node, epoch);
        world.reached(CrashPoint.FAILOVER_LED, world.invariants.lastPrimary(node), node.id);
        early.values().forEach(question -> world.events.after(0, () -> node.service.execute(question)));
        early.clear();
    }

    @Override
    public void follow(Node newPrimary, long epoch) {
        reset();
        follows = epoch;
        primary = newPrimary;
        givesPromises = true;
        fetch();
    }

    @Override
    public void standBy() {
        reset();
    }

    @Override
    public Health health() {
        long loaded = loadNanos == 0 ? 100 : (node.nanos() - startedNanos) * 100 / loadNanos;
        return new Health((int) Math.min(100, loaded), !diskIsFull, priority);
    }

    private void reset() {
        if (health().isLoading()) {
            throw new AssertionError(node + " gets a role while it loads");
        }
        world.invariants.unanswered(replies.size());
        leases.linkEnds();
        leads = 0;
        follows = 0;
        primary = null;
        deadlineNanos = 0;
        required = List.of();
        replies.clear();
        connectedReplicas.clear();
        parked.clear();
        heardNanos = node.nanos();
        echoNanos = 0;
        promisedNanos = 0;
        promises.clear();
        watermark = null;
        gone = false;
        hasFollowed = false;
    }

    private void fetch() {
        Node asked = primary;
        if (asked == null || hasAbandonedFullSync) {
            return;
        }
        int number = ++fetch;
        long epoch = follows;
        Times times = new Times(echoNanos, promisedNanos, node.nanos());
        SimulatedNode source = world.node(asked.id());
        if (source == null) {
            world.network.send(asked.id(), node.id, () -> node.service.execute(() -> gone |= number == fetch));
        } else {
            world.network.send(
                    node.id,
                    source.id,
                    () -> source.service.execute(() -> source.replication.serve(node, number, epoch, times)));
        }
        // Ask again if no answer comes.
        world.events.after(
                2 * HEARTBEAT_NANOS,
                () -> node.service.execute(() -> {
                    if (number == fetch) {
                        fetch();
                    }
                }));
    }

    private void serve(SimulatedNode replica, int number, long epoch, Times times) {
        if (leads == 0) {
            early.put(replica.id, () -> serve(replica, number, epoch, times));
        }
        if (leads != epoch || replica.replication.fetch != number) {
            return;
        }
        int common = journal.commonPrefix(replica.replication.journal);
        int has = common < replica.replication.journal.length() ? common : replica.replication.journal.length();
        String process = replica.local.process();
        if (replica.predatesReadLeases) {
            olderReplicas.add(process);
        }
        long caughtUp = has == journal.length() ? Long.MAX_VALUE : journal.arrivedNanos(has) - 1;
        ReplicaProgress before =
                connectedReplicas.put(process, new ReplicaProgress(process, has, caughtUp, times.echoNanos));
        boolean isNews = before == null || before.lastHeardNanos() != times.echoNanos;
        if (isNews && (held || node.nanos() >= deadlineNanos)) {
            world.events.after(0, () -> node.decisions.execute(node.local::replicationChanged));
        }
        promises.merge(process, times.promisedNanos, Math::max);
        acknowledge();
        boolean isComplete = has == journal.length() && has == replica.replication.journal.length();
        if (isComplete) {
            Runnable answer = () -> answer(replica, number, epoch, common, times);
            parked.put(process, answer);
            world.events.after(
                    HEARTBEAT_NANOS,
                    () -> node.service.execute(() -> {
                        if (parked.remove(process, answer)) {
                            answer.run();
                        }
                    }));
        } else {
            answer(replica, number, epoch, common, times);
        }
    }

    private void answer(SimulatedNode replica, int number, long epoch, int from, Times times) {
        if (leads != epoch) {
            return;
        }
        List<Entry> entries = journal.from(from);
        boolean givesWatermark = servesReads() && !node.transfers.holdsAny();
        Watermark given = givesWatermark
                ? new Watermark(times.clockNanos, node.view().epoch(), leases.nanosFor(replica.local.process()))
                : null;
        Beat beat =
                new Beat(node.nanos(), given, asksForPromises, leases.areInUse(), leases.atHolders(connectedReplicas));
        world.network.send(
                node.id,
                replica.id,
                () -> replica.service.execute(() -> replica.replication.append(number, epoch, from, entries, beat)));
    }

    private void append(int number, long epoch, int from, List<Entry> entries, Beat beat) {
        if (number != fetch || epoch != follows) {
            return;
        }
        heardNanos = node.nanos();
        gone = false;
        echoNanos = beat.sentNanos;
        leases.heard(beat.hasLeases && !node.predatesReadLeases, beat.committed);
        watermark = beat.watermark == null ? watermark : beat.watermark;
        if (beat.asksForPromise && givesPromises) {
            promisedNanos = beat.sentNanos;
            lastPromiseNanos = node.nanos();
        }
        journal.truncate(from);
        for (Entry entry : entries) {
            journal.append(entry, node.nanos());
        }
        if (!hasFollowed && primary != null) {
            hasFollowed = true;
            world.reached(CrashPoint.JOIN_COPIED, primary.id(), node.id);
        }
        world.invariants.followed(node, from + entries.size());
        fetch();
    }

    @Override
    public void acknowledgeUntil(long newDeadlineNanos, long wallMillis) {
        deadlineNanos = newDeadlineNanos;
        deadlineWallMillis = wallMillis;
        world.invariants.gateChanged(node);
        acknowledge();
    }

    @Override
    public void requireAcknowledgements(List<String> processes) {
        required = processes;
    }

    @Override
    public void serveReadsUntil(long untilNanos, long wallMillis) {
        readsUntilNanos = untilNanos;
        readsUntilWallMillis = wallMillis;
    }

    @Override
    public void serveReadsOf(List<SlotRange> slots) {
        watermarkSlots = slots;
    }

    @Override
    public @Nullable Watermark watermark() {
        return watermark;
    }

    @Override
    public void askForPromises(boolean ask) {
        asksForPromises = ask;
    }

    @Override
    public Map<String, Long> promises() {
        return promises;
    }

    @Override
    public long endPromises() {
        givesPromises = false;
        return lastPromiseNanos;
    }

    /** Every other call finds an open watch. */
    @Override
    public boolean finishWatches() {
        hasOpenWatch = !hasOpenWatch;
        return !hasOpenWatch;
    }

    @Override
    public void holdWrites(boolean hold) {
        held = hold;
        if (hold && leads != 0 && !connectedReplicas.isEmpty()) {
            world.reached(
                    CrashPoint.FAILOVER_HELD,
                    node.id,
                    Node.idOf(connectedReplicas.keySet().iterator().next()));
        }
    }

    boolean holdsWrites() {
        return held;
    }

    @Override
    public long epoch() {
        return journal.lastEpoch();
    }

    @Override
    public long offset() {
        return journal.length();
    }

    @Override
    public List<ReplicaProgress> connectedReplicas() {
        long now = node.nanos();
        return connectedReplicas.values().stream()
                .filter(connected -> now - connected.lastHeardNanos() < 4 * HEARTBEAT_NANOS)
                .map(connected -> new ReplicaProgress(
                        connected.process(),
                        connected.acknowledgedOffset(),
                        caughtUp(connected, now),
                        connected.lastHeardNanos()))
                .toList();
    }

    @Override
    public boolean hasFollowed() {
        return hasFollowed;
    }

    private long caughtUp(ReplicaProgress connected, long now) {
        int has = (int) connected.acknowledgedOffset();
        return has == journal.length() ? now : journal.arrivedNanos(has) - 1;
    }

    @Override
    public Upstream upstream() {
        if (primary == null || gone) {
            return gone ? Upstream.GONE : Upstream.HEARD;
        }
        return node.nanos() - heardNanos < 4 * HEARTBEAT_NANOS ? Upstream.HEARD : Upstream.SILENT;
    }

    void beginScript() {
        scriptStartNanos = node.nanos();
        node.service.stall();
    }

    void beginReadOnlyScript() {
        beginScript();
        isScriptStoppable = true;
    }

    void endScript() {
        scriptStartNanos = 0;
        isScriptStoppable = false;
        node.service.resume();
    }

    @Override
    public void limitScripts(long limitNanos) {
        if (isScriptStoppable && scriptNanos() >= limitNanos) {
            endScript();
        }
    }

    @Override
    public long scriptNanos() {
        return scriptStartNanos == 0 ? 0 : node.nanos() - scriptStartNanos;
    }

    @Override
    public long stalledNanos() {
        if (probeNanos == 0) {
            probeNanos = node.nanos();
            node.service.execute(() -> probeNanos = 0);
        }
        return probeNanos == 0 ? 0 : node.nanos() - probeNanos;
    }

    /** Returns whether a read of a key is answered now, and claims to be linearizable. */
    boolean showsCommitted(int key) {
        return leads != 0 ? leases.isUnchangedSince(key, leases.atHolders(connectedReplicas)) : leases.mayRead(key);
    }

    long servedEpoch() {
        return Math.max(leads, follows);
    }

    @Override
    public boolean wantsReadLeases() {
        // The managers' census of versions may lag without bound, so this counts only what the links have shown.
        return hasLocalReads() && connectedReplicas.keySet().stream().noneMatch(olderReplicas::contains);
    }

    private boolean hasLocalReads() {
        return !node.predatesReadLeases && world.hasLocalReads.test(node.id);
    }

    @Override
    public boolean expectsReadLeases() {
        return hasLocalReads() || leases.areAnnounced();
    }

    @Override
    public void grantReadLeases(ReadGrants grants) {
        leases.grant(grants);
    }

    @Override
    public void holdReadLease(Watermark of, long untilNanos, long wallMillis) {
        leases.hold(of, untilNanos, wallMillis);
    }
}
