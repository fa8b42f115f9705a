package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.commands.feature.scripting.RunningScripts;
import dev.torc.journal.Epoch;
import dev.torc.journal.Journal;
import dev.torc.links.Heartbeat;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.protocol.reply.Errors;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.primary.ConnectedReplicas;
import dev.torc.replication.replica.PrimaryLink;
import dev.torc.replication.replica.ReplicaWatermarks;
import dev.torc.replication.replica.Target;
import dev.torc.server.TaskThread;
import dev.torc.server.TorcServer;
import dev.torc.server.session.HeldReplies;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The role of a server in a cluster. The cluster's decisions set it, and tell until when it may acknowledge writes and
 * answer reads.
 *
 * <p><b>Threads.</b> Any thread may call this object. Changes happen on the thread {@code torc-replication}.
 */
public final class ClusterRole {
    /**
     * Maximum time that writes are held. A change of primaries is faster, and clients would time out after a longer
     * wait.
     */
    private static final long HOLD_MS = 5_000;

    /** New writes are refused if a reply has waited for this long. A slow replica or a late renewal takes less. */
    private static final long WAITING_NS = TimeUnit.SECONDS.toNanos(1);

    /** How long a new primary waits for its first replicas before it refuses writes because it has too few. */
    private static final long REPLICAS_WAIT_NS = TimeUnit.SECONDS.toNanos(2);

    /** A replica that has become too old for reads dials again if it has heard nothing for this long. */
    private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(2);

    /** An order to lead in an epoch. */
    private record Order(Epoch epoch, boolean empty) {}

    private final TorcServer torc;
    private final ServerState server;
    private final ReplicationJournal log;
    private final TaskThread thread;
    private final ServerRole role;
    private final ConnectedReplicas connectedReplicas;
    private final Acknowledgements gate;
    private final ReadGate reads;
    private final InSyncReplicas inSync;
    private final BooleanSupplier lacksReplicas;
    private final Runnable progress;
    private final AtomicReference<@Nullable Runnable> onLinked = new AtomicReference<>();

    private volatile Runnable onNews = () -> {};

    /** The last watermark for which {@link #onNews} ran. */
    private volatile ReplicaWatermarks.@Nullable Watermark noticed;

    /** An order that could not be carried out yet, or null. */
    private @Nullable Order due;

    private volatile long repliesUntilNs;
    private volatile boolean writesOver;

    private volatile boolean holds;

    /** Whether the cluster's decisions want writes held. The end of a new primary's own hold must not undo that. */
    private boolean holdIsOrdered;

    /** Whether this new primary still holds writes, because it waits for a lease and replicas. */
    private volatile boolean isBeginning;

    private volatile long leadsSinceNs;

    /** Completes when all commands have ended that began before the hold of writes; null until somebody asks. */
    private volatile @Nullable CompletableFuture<?> commandsEnded;

    // Only the caller of stalledNs uses these.
    private CompletableFuture<?> loopProbe = CompletableFuture.completedFuture(true);
    private long loopProbeNs;

    /**
     * @param lacksReplicas whether writes would be refused because no replica can acknowledge them
     * @param progress checks whether replies can be sent
     */
    ClusterRole(
            TorcServer torc,
            TaskThread thread,
            ServerRole role,
            ConnectedReplicas connectedReplicas,
            Acknowledgements gate,
            InSyncReplicas inSync,
            BooleanSupplier lacksReplicas,
            Runnable progress) {
        this.torc = torc;
        this.server = torc.state();
        this.log = torc.persistence().replicationJournal();
        this.thread = thread;
        this.role = role;
        this.connectedReplicas = connectedReplicas;
        this.gate = gate;
        this.inSync = inSync;
        this.lacksReplicas = lacksReplicas;
        this.progress = progress;
        this.reads = new ReadGate(server, role);
        connectedReplicas.sendWatermarks(reads::watermarkFor, () -> gate.hasReadLeases() ? gate.committed() : -1);
        connectedReplicas.onAnswer(this::noticeAnswer);
        role.enforceCapacity();
        gate.shut();
        inSync.list(List.of());
    }

    // ---- what the cluster's decisions command

    /** Sets the name of this run of the server. Called before the server follows anybody. */
    public void processName(String name) {
        role.processName(name);
    }

    /**
     * Makes this server primary in an epoch that no other server has. A failed attempt is repeated.
     *
     * @param empty whether to delete all data first
     */
    public void lead(long number, boolean empty) {
        // The role's thread may let clients in before the caller gives the first deadline. Their replies wait for it.
        gate.until(server.nanoTime(), 0);
        synchronized (this) {
            holdIsOrdered = false; // a hold that runs ends when this server is ready
            isBeginning = false;
            beginToLead();
        }
        thread.submit(() -> lead(new Order(new Epoch(number, server.random().getAsLong() | 1), empty)));
    }

    private void lead(Order order) {
        try {
            role.lead(order.epoch, () -> prepare(order));
            due = null;
            serveWhenReady();
        } catch (IOException e) {
            if (due == null) {
                server.log().error("Cannot become primary in epoch {} yet: {}", order.epoch, e.getMessage());
            }
            due = order;
        }
    }

    private void prepare(Order order) throws IOException {
        LocalReads.of(server).track(null);
        log.want();
        if (order.empty) {
            empty();
        }
        inSync.beginEpoch();
        beginToLead();
        isBeginning = true;
        if (server.settings().replication.minReplicasToAck.intValue() > 0) {
            hold(true); // its replicas have not connected yet
        }
    }

    private synchronized void beginToLead() {
        leadsSinceNs = server.nanoTime();
        writesOver = false;
    }

    private void empty() {
        Keyspace keyspace = server.keyspace();
        keyspace.runAllLocked(keyspace::clear);
    }

    /** Follows a primary in this epoch or a later one. */
    public void follow(String host, int port, long epoch) {
        follow(new Target(host, port, epoch, false));
    }

    /** Takes this server's role away. It changes nothing and serves nobody. */
    public void standBy() {
        follow(Target.NOBODY);
    }

    private void follow(Target target) {
        gate.shut();
        if (holds && target.isNobody()) {
            pause(false);
        }
        thread.submit(() -> due = null);
        role.promises().resume();
        role.follow(target);
        torc.persistence().replyGateMoved();
    }

    /**
     * Lets replies to writes be sent until a deadline, which is given for the monotonic clock and for the boot-time
     * clock.
     */
    public void acknowledgeUntil(long deadlineNs, long deadlineMs) {
        repliesUntilNs = deadlineNs;
        noteWritesOver(); // before the gate opens, or a client whose reply has waited could have its next write refused
        gate.until(deadlineNs, deadlineMs);
        torc.persistence().replyGateMoved();
    }

    /**
     * Lets this server answer reads until a deadline, which is given for the monotonic clock and for the boot-time
     * clock. If a primary's reads end while it holds writes, it hands over, and they wait too.
     */
    public void readUntil(long deadlineNs, long deadlineMs) {
        if (holds && reads.hasPassed(deadlineNs, deadlineMs) && reads.leads(server.wallMs())) {
            pause(false);
        }
        reads.openUntil(deadlineNs, deadlineMs);
        serveWhenReady();
    }

    /** Limits the reads of READONLY clients at this replica to some slots. */
    public void readAsReplica(SlotSet slots) {
        reads.watermarkSlots(slots);
    }

    /**
     * Sets the read leases that replies wait for, and that heartbeats may give.
     *
     * @param areInherited whether a predecessor's leases may be valid
     * @param untilNs the monotonic expiry of each holder's lease, by process
     */
    public void grantReadLeases(boolean areInUse, boolean areInherited, Map<String, Long> untilNs) {
        boolean isChanged = gate.awaitLeaseHolders(areInUse, areInherited, untilNs.keySet());
        reads.grant(areInUse ? untilNs : null);
        if (isChanged) {
            progress.run();
            torc.persistence().replyGateMoved();
            askReplicas();
        }
    }

    /** Lets this primary's heartbeats ask the replicas for the promise not to lead for a while. */
    public void askForPromises(boolean ask) {
        reads.askForPromises(ask);
    }

    /**
     * Gives no more promises until the next {@link #follow}. Returns the monotonic time of the last one, or
     * {@link Heartbeat.Reads#NO_TIME}.
     */
    public long endPromises() {
        return role.promises().end();
    }

    /**
     * Ends the hold when this new primary has a lease and the replicas that must acknowledge. Clients that were
     * admitted earlier would get CLUSTERDOWN or NOREPLICAS.
     */
    private synchronized void serveWhenReady() {
        if (!isBeginning || !reads.leads(server.wallMs())) {
            return;
        }
        if (lacksReplicas.getAsBoolean() && server.nanoTime() - leadsSinceNs < REPLICAS_WAIT_NS) {
            server.pause().allowReads(Pause.Reason.FAILOVER);
            return;
        }
        isBeginning = false;
        if (!holdIsOrdered) {
            hold(false);
        }
    }

    /**
     * Lets writing commands wait, and reads, too, unless this is a primary that may answer them. The wait ends after a
     * few seconds, or when this server becomes primary.
     */
    public synchronized void holdWrites(boolean hold) {
        holdIsOrdered = hold;
        commandsEnded = null;
        hold(hold);
    }

    private void hold(boolean hold) {
        holds = hold;
        Maintenance.of(server).note(Maintenance.Cause.FAILOVER, hold);
        if (hold) {
            pause(reads.leads(server.wallMs()));
        }
        server.keyspace().hold(Keyspace.Hold.HANDOVER, hold);
        if (!hold) {
            server.pause().end(Pause.Reason.FAILOVER); // last, because the waiting writes may have to evict
        }
    }

    /**
     * Returns whether a client still waits for a reply that needs the lease, or may do so. Asked while writes are held.
     * It never waits itself, so the first answer is mostly yes.
     */
    public boolean owesReplies() {
        CompletableFuture<?> ended = commandsEnded;
        if (ended == null) {
            // The last write may serve a blocked client. Its loop hears of that in one turn, and replies in the next.
            ended = torc.loopsHaveTurned()
                    .thenComposeAsync(done -> torc.loopsHaveTurned(), thread::submit)
                    .thenComposeAsync(done -> torc.loopsHaveTurned(), thread::submit);
            commandsEnded = ended;
            var _ = ended.thenRun(onNews);
        }
        boolean readsWait = gate.guardsReads() && !gate.isSafe(journalEnd());
        return !ended.isDone() || HeldReplies.areAny(server) || readsWait;
    }

    private void pause(boolean writesOnly) {
        long nowMs = server.wallMs();
        server.pause().start(Pause.Reason.FAILOVER, nowMs + HOLD_MS, writesOnly, nowMs);
        if (!writesOnly) {
            reads.expectChange();
        }
    }

    /** Asks all replicas for their positions. This also tells them that this server runs. */
    public void askReplicas() {
        connectedReplicas.askToAcknowledge();
    }

    /** Lets replies to writes wait until each of these processes has the write. */
    public void requireAcknowledgements(List<String> processes) {
        if (gate.require(processes) || inSync.areAsked() || (gate.wantReplicas() && !gate.isSafe(journalEnd()))) {
            thread.submit(progress);
        }
    }

    /** Names the processes of the replicas that a manager may promote. Confirmed writes wait for them. */
    public void listInSync(List<String> processes) {
        inSync.list(processes);
    }

    /** Returns whether {@code replicas-confirm} covers at least all writes but fills. */
    public boolean confirmsWrites() {
        return switch (server.settings().replication.replicasConfirm.choice()) {
            case "none", "invalidations", "deletes" -> false;
            default -> true;
        };
    }

    /** Returns whether each replica that a manager may promote has the journal up to a position. */
    public boolean isReplicated(long position) {
        return inSync.have(position);
    }

    // ---- of the thread that changes roles

    void look() {
        if (due != null) {
            lead(due);
        }
        reads.look();
        PrimaryLink current = role.link();
        if (current != null && reads.isOutdated()) {
            current.giveUpIfSilentFor(SILENCE_NS, "the node timeout");
        }
        noteWritesOver();
    }

    // ---- what commands ask

    /** Returns why the cluster forbids a command at this wall time, or null if it does not. */
    @Nullable String refusal(CommandSpec command, long nowMs) {
        String refusal = reads.refusal(command, nowMs);
        if (refusal != null) {
            return refusal;
        }
        return role.target() == null && writesOver && command.isWrite() ? Errors.CLUSTER_DOWN_FOR_WRITES.text() : null;
    }

    ReadGate reads() {
        return reads;
    }

    /** A new primary has no deadline until its lease lists its replicas. Its first writes wait for that. */
    private synchronized void noteWritesOver() {
        long nowNs = server.nanoTime();
        writesOver = nowNs - repliesUntilNs >= WAITING_NS
                && nowNs - leadsSinceNs >= REPLICAS_WAIT_NS
                && nowNs - repliesUntilNs
                        >= WAITING_NS + RunningScripts.of(server).stallNs();
    }

    // ---- what the cluster's decisions ask

    /** Returns whether this server is primary in the epoch of this number. */
    public boolean leads(long number) {
        return role.isPrimary() && epoch() == number;
    }

    /** Returns whether the primary's process has ended. */
    public boolean isPrimaryGone() {
        PrimaryLink current = role.link();
        return current != null && current.isGone();
    }

    /** Returns whether this server follows its primary and has everything up to some position. */
    public boolean isLinked() {
        return role.isLinked();
    }

    /** Returns whether this server has deleted its data for a full sync that is still running, or was abandoned. */
    public boolean isSyncUnfinished() {
        return role.link() instanceof PrimaryLink current && current.isCopying();
    }

    /** Runs a short action once, as soon as {@link #isLinked} holds. It replaces an action that still waits. */
    public void whenLinked(Runnable action) {
        onLinked.set(action);
        noticeLink();
    }

    private void noticeAnswer() {
        if (holds || server.nanoTime() - repliesUntilNs >= 0 || gate.committed() < 0) {
            onNews.run();
        }
    }

    /** Called after each message of the primary. */
    void noticeLink() {
        Runnable action = onLinked.get();
        if (action != null && isLinked() && onLinked.compareAndSet(action, null)) {
            action.run();
        }
        ReplicaWatermarks.Watermark watermark = watermark();
        if (watermark != null && !watermark.equals(noticed) && reads.isClosed()) {
            noticed = watermark;
            onNews.run();
        }
    }

    /** Returns the newest watermark of the primary that this server follows now, or null. */
    public ReplicaWatermarks.@Nullable Watermark watermark() {
        PrimaryLink current = isLinked() ? role.link() : null;
        return current == null ? null : current.watermark();
    }

    /**
     * Sets a short action for the events that clients may be waiting for: a watermark while this replica answers no
     * reads, a replica's answer while writes wait, and the end of the commands that began before a hold.
     */
    public void onNews(Runnable action) {
        onNews = action;
    }

    /** Returns for how long nothing was heard of the primary, or 0 without a primary. */
    public long primarySilentNs() {
        PrimaryLink current = role.link();
        return current == null ? 0 : server.nanoTime() - current.heardNs();
    }

    /** Returns the number of the newest epoch in this server's journal. */
    public long epoch() {
        Journal journal = log.journal();
        return journal == null ? 0 : journal.epochs().newest().number();
    }

    /** Returns the end of the journal, or 0 without a journal and during a full copy. */
    public long journalEnd() {
        Journal journal = log.journal();
        return journal == null ? 0 : journal.endPosition();
    }

    /** Returns the replicas that follow now. */
    public List<ConnectedReplica> connectedReplicas() {
        return connectedReplicas.all();
    }

    /** Returns the age of the event loops' unanswered probe. If there is none, it sends one and returns 0. */
    public long stalledNs() {
        long nowNs = server.nanoTime();
        if (loopProbe.isDone()) {
            loopProbe = torc.loopsHaveTurned();
            loopProbeNs = nowNs;
        }
        return nowNs - loopProbeNs;
    }
}
