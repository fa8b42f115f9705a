package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.StepDown;
import dev.torc.commands.call.environment.Replication.Link;
import dev.torc.commands.feature.blocking.Leases;
import dev.torc.commands.feature.shield.Shield;
import dev.torc.journal.Epoch;
import dev.torc.journal.Journal;
import dev.torc.links.Connector;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.replication.primary.ConnectedReplicas;
import dev.torc.replication.replica.PrimaryLink;
import dev.torc.replication.replica.PromisesNotToLead;
import dev.torc.replication.replica.ReplicaCapacity;
import dev.torc.replication.replica.Target;
import dev.torc.server.TaskThread;
import dev.torc.server.TorcServer;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.SlotSet;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A server's role: it is a primary, or has a link to the primary that it follows.
 *
 * <pre>
 *   PRIMARY ──follow──▶ REPLICA     writes are refused at once; then the link begins
 *   REPLICA ──lead────▶ PRIMARY     the link ends, a new epoch begins, and only then writes are accepted
 *   REPLICA ──follow──▶ REPLICA     of another primary
 * </pre>
 *
 * <p>Changes belong to the thread {@code torc-replication}, except that {@link #follow} may be called from any thread.
 * Any thread may read.
 */
final class ServerRole {
    private final TorcServer torc;
    private final ServerState server;
    private final ReplicationJournal log;
    private final Connector connector;
    private final TaskThread thread;
    private final Acknowledgements gate;
    private final ConnectedReplicas connectedReplicas;
    private final Runnable progress;
    private final PromisesNotToLead promises = new PromisesNotToLead();
    private volatile String processName;
    private volatile ReplicaCapacity capacity;

    /** The primary to follow, or null if this server is a primary. */
    private volatile @Nullable Target target;

    private volatile @Nullable PrimaryLink link;

    /** The primary of the last link. */
    private volatile @Nullable Target linked;

    /** Opens the connections of a link to {@link #target} that must still be started; null if none is due. */
    private @Nullable Connector linkDue;

    /** Whether this server was promoted, and has not recorded its {@link StepDown} since. */
    private boolean hasLed;

    private long divergedBefore;
    private long receivedBefore;

    /**
     * @param processName name of this run of the server
     * @param progress called when more of the primary's changes were applied, and when this server has become primary
     */
    ServerRole(
            TorcServer torc,
            Connector connector,
            TaskThread thread,
            Acknowledgements gate,
            ConnectedReplicas connectedReplicas,
            String processName,
            Runnable progress) {
        this.torc = torc;
        this.server = torc.state();
        this.log = torc.persistence().replicationJournal();
        this.connector = connector;
        this.thread = thread;
        this.gate = gate;
        this.connectedReplicas = connectedReplicas;
        this.processName = processName;
        this.progress = progress;
        this.capacity = new ReplicaCapacity(server.settings().memory, 0);
    }

    /** Makes later links stop before this server runs out of memory. */
    void enforceCapacity() {
        capacity = new ReplicaCapacity(
                server.settings().memory, server.settings().memory.capacityBytes());
    }

    boolean isPrimary() {
        return target == null;
    }

    /** Returns the primary to follow, or null if this server is a primary. */
    @Nullable Target target() {
        return target;
    }

    /** Returns the last link, or null if there was none since this server was a primary. */
    @Nullable PrimaryLink link() {
        return link;
    }

    /** Returns whether this server follows {@link #target} and has had all of its data at some position. */
    boolean isLinked() {
        Target wanted = target;
        PrimaryLink current = link;
        return wanted != null && wanted.equals(linked) && current != null && current.state() == Link.CONNECTED;
    }

    /** Returns what this server has promised its primaries, on any link. */
    PromisesNotToLead promises() {
        return promises;
    }

    /** Sets the name of this run of the server for later links. */
    void processName(String name) {
        processName = name;
    }

    /** Makes this server a replica from its start on. Called before the server loads its data. */
    void startAsReplica(Target first) {
        target = first;
        server.keyspace().hold(Keyspace.Hold.REPLICA, true);
        log.startAsReplica();
    }

    // ---- changes

    /**
     * Follows a primary. Writes are refused when this method returns, and the link is opened later. Any thread may call
     * this.
     */
    void follow(Target next) {
        becomeReplica(next);
        thread.submit(() -> followNow(next));
    }

    /** Follows a primary before any other change of the role can come in between. */
    void followNow(Target next) {
        followNow(next, connector);
    }

    /** @param through opens the connections of the new link */
    void followNow(Target next, Connector through) {
        if (!next.equals(target)) { // an order to lead may have undone what follow() did
            becomeReplica(next);
        }
        stopLink();
        linkDue = through;
        look();
    }

    private void becomeReplica(Target next) {
        target = next; // writes are refused from now on
        server.keyspace().hold(Keyspace.Hold.REPLICA, true);
        server.settings().replication.replicaOf.now(next.host(), next.port());
    }

    /** Lets a restarted primary follow a replica until it has its lost writes again. */
    void copyBackFrom(Target replica) {
        server.keyspace().hold(Keyspace.Hold.REPLICA, true);
        target = replica;
        connect();
    }

    /** Opens a link to the target as soon as that is possible. */
    void connect() {
        linkDue = connector;
        look();
    }

    /** Opens the link if one is due and possible. */
    void look() {
        Target wanted = target;
        Connector through = linkDue;
        if (through == null || wanted == null) {
            return;
        }
        try {
            torc.awaitLoops(); // all commands that were not refused have ended then
            if (log.journal() != null) {
                log.follow(); // this server adds no changes of its own from here on
            }
        } catch (IOException e) {
            server.log().info("Cannot replicate from {}:{} yet: {}", wanted.host(), wanted.port(), e.getMessage());
            return;
        }
        linkDue = null;
        if (hasLed && log.journal() instanceof Journal journal) {
            StepDown.of(server)
                    .position(
                            Position.of(journal.epochs(), journal.endPosition()).toString());
        }
        hasLed = false;
        if (!wanted.isNobody()) {
            startLink(wanted, through);
        }
    }

    private void startLink(Target wanted, Connector through) {
        PrimaryLink before = link;
        boolean isPartial = before != null && before.isCopying();
        PrimaryLink next =
                new PrimaryLink(wanted, processName, isPartial, server, log, through, promises, capacity, progress);
        replaceLink(next);
        linked = wanted;
        next.start();
    }

    /** The last steps before a new primary accepts writes. */
    interface Preparation {
        void run() throws IOException;
    }

    /**
     * Becomes primary in an epoch of its own, because no manager gives one. If the journal refuses, nothing changes.
     */
    void lead() {
        try {
            lead(log.nextEpoch(), () -> {});
        } catch (IOException e) {
            server.log().error("Cannot become primary: {}", e.getMessage());
            linkDue = target == null ? null : connector;
        }
    }

    /**
     * Becomes primary, or stays primary in a newer epoch.
     *
     * @param preparation run when the journal is in this epoch and writes are still refused
     * @throws IOException if the journal or the preparation fails; a replica then stays one
     */
    void lead(Epoch epoch, Preparation preparation) throws IOException {
        stopLink();
        linkDue = null;
        log.lead(epoch);
        hasLed = true;
        StepDown.of(server).position(null);
        preparation.run();
        replaceLink(null);
        capacity = capacity.reset();
        gate.reset();
        if (epoch.number() > 1) { // nobody has led before the first epoch
            Shield.of(server).takeovers().addAll();
        }
        server.keyspace().hold(Keyspace.Hold.REPLICA, false);
        server.settings().replication.replicaOf.now("", 0);
        Leases.of(server)
                .forget(server.keyspace(), SlotSet.ALL); // since they were granted, another primary may have answered
        connectedReplicas.cutAll(); // replicas connect again and learn the epoch
        target = null; // writes and replicas are accepted from now on
        server.log().info("This server is a primary now, in epoch {}", epoch);
        progress.run();
    }

    void stopLink() {
        PrimaryLink current = link;
        if (current != null) {
            current.stop();
        }
    }

    /** Adds the old link's counts to the totals. A link may be stopped several times, but is replaced only once. */
    private synchronized void replaceLink(@Nullable PrimaryLink next) {
        divergedBefore = divergedWrites();
        receivedBefore = receivedBytes();
        link = next;
    }

    // ---- of all links since the start

    synchronized long divergedWrites() {
        PrimaryLink current = link;
        return divergedBefore + (current == null ? 0 : current.divergedWrites());
    }

    synchronized long receivedBytes() {
        PrimaryLink current = link;
        return receivedBefore + (current == null ? 0 : current.receivedBytes());
    }
}
