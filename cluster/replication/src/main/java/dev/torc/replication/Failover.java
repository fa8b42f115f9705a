package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.feature.maintenance.Destination;
import dev.torc.commands.feature.maintenance.Maintenance;
import dev.torc.journal.Journal;
import dev.torc.links.Connector;
import dev.torc.persistence.ReplicationJournal;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.primary.ConnectedReplicas;
import dev.torc.server.session.HeldReplies;
import dev.torc.store.Keyspace;
import java.util.Comparator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * FAILOVER: this primary changes places with a replica, and no write is lost.
 *
 * <pre>
 *   NONE ──begin──▶ WAITING    the replica is dialed, and clients move ({@link ClientMove}); then writes pause, and
 *                     │        the replica gets what it has not yet
 *                     │ ╲___ time is up, or ABORT: writes go on ──▶ NONE
 *                     ▼
 *                  SWITCHING   this server asks the replica to lead, and follows it ──▶ NONE
 * </pre>
 *
 * <p>Until the replica has answered nobody accepts writes. Its thread is the one that changes roles; others read the
 * state.
 */
final class Failover {
    enum State {
        NONE("no-failover"),
        WAITING("waiting-for-sync"),
        SWITCHING("failover-in-progress");

        final String text;

        State(String text) {
            this.text = text;
        }
    }

    /** Maximum time that writes pause. Every failover without a time-out takes less. */
    private static final long PAUSE_MS = TimeUnit.DAYS.toMillis(1);

    /** How long the pause is put off for a connection to the replica. */
    private static final long DIAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final ServerState server;
    private final ReplicationJournal log;
    private final ConnectedReplicas connectedReplicas;
    private final Connector connector;
    private final Runnable awaitLoops;
    private volatile State state = State.NONE;
    private String host = "";
    private int port;
    private long timeoutMs;
    private long deadlineNs;
    private @Nullable ClientMove move;
    private volatile @Nullable EarlyConnection early;
    private long dialedNs;
    private boolean force;
    private volatile boolean isAborted;

    /**
     * Whether writes are paused and {@link #end} is known. Before that, every replica would seem to have everything.
     */
    private boolean begun;

    /** The end of the journal. It does not change while writes are paused. */
    private long end;

    /** @param awaitLoops returns when all commands have ended that began before it was called */
    Failover(
            ServerState server,
            ReplicationJournal log,
            ConnectedReplicas connectedReplicas,
            Connector connector,
            Runnable awaitLoops) {
        this.connector = connector;
        this.awaitLoops = awaitLoops;
        this.server = server;
        this.log = log;
        this.connectedReplicas = connectedReplicas;
    }

    State state() {
        return state;
    }

    /** Begins to wait for a replica. Returns false if a failover is already running. Any thread may call this. */
    synchronized boolean claim() {
        if (state != State.NONE) {
            return false;
        }
        state = State.WAITING;
        isAborted = false;
        return true;
    }

    /** Keeps a waiting failover from choosing a replica. Returns false if none runs. Any thread may call this. */
    synchronized boolean abort() {
        isAborted = true;
        return state != State.NONE;
    }

    /** Tells the clients, and prepares what needs no pause. A later {@link #look} pauses writes. */
    void begin(String toHost, int toPort, long afterMs, boolean forced) {
        host = toHost;
        port = toPort;
        force = forced;
        timeoutMs = afterMs;
        Maintenance.of(server).note(Maintenance.Cause.FAILOVER, true);
        ConnectedReplica likely = connectedReplicas.all().stream()
                .filter(this::isCandidate)
                .min(Comparator.comparingInt(ConnectedReplica::priority)
                        .thenComparingLong(replica -> -replica.applied()))
                .orElse(null);
        if (likely == null) {
            pauseWrites();
            return;
        }
        dialedNs = server.nanoTime();
        early = EarlyConnection.to(connector, likely.host(), likely.port());
        move = ClientMove.begin(server, connector, likely);
    }

    private boolean isPrepared() {
        EarlyConnection dialed = early;
        return dialed != null
                && (move == null || move.isOver())
                && (!dialed.isDialing() || server.nanoTime() - dialedNs >= DIAL_NS);
    }

    boolean pausesWrites() {
        return begun;
    }

    /** Returns the connector for the link to the replica that takes over. */
    Connector connector() {
        EarlyConnection dialed = early;
        return dialed == null ? connector : dialed;
    }

    /** A replica of priority 0 takes over only if it is named, or if all replicas have that priority. */
    private boolean isCandidate(ConnectedReplica replica) {
        boolean isEligible =
                replica.priority() > 0 || connectedReplicas.all().stream().allMatch(other -> other.priority() == 0);
        return !replica.isCopying() && (host.isEmpty() ? isEligible : isAt(replica, host, port));
    }

    private void pauseWrites() {
        deadlineNs = timeoutMs == 0 ? Long.MAX_VALUE : server.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
        long nowMs = server.wallMs();
        server.pause().start(Pause.Reason.FAILOVER, nowMs + PAUSE_MS, true, nowMs);
        server.keyspace().hold(Keyspace.Hold.HANDOVER, true);
        awaitLoops.run();
        Journal journal = log.journal();
        end = journal == null ? 0 : journal.endPosition();
        connectedReplicas.askToAcknowledge();
        begun = true;
    }

    /** Returns the replica that must be promoted now, or null. */
    @Nullable ConnectedReplica look() {
        if (state == State.WAITING && !begun && isPrepared()) {
            Destination ofClients = move == null ? null : move.destination();
            if (ofClients != null) {
                host = ofClients.host();
                port = ofClients.port();
            }
            pauseWrites();
        }
        if (state != State.WAITING || !begun || isAborted) {
            return null;
        }
        boolean late = deadlineNs != Long.MAX_VALUE && server.nanoTime() - deadlineNs >= 0;
        boolean owesReplies = HeldReplies.areAny(server); // a replica could not send them any more
        ConnectedReplica best = null;
        for (ConnectedReplica replica : connectedReplicas.all()) {
            boolean ready = replica.applied() >= end && !owesReplies || late && force;
            if (isCandidate(replica) && ready && (best == null || replica.priority() < best.priority())) {
                best = replica;
            }
        }
        if (best != null) {
            state = State.SWITCHING;
            return best;
        }
        if (late) {
            server.log().warn("Failover aborted: no replica caught up in time");
            giveUp();
        }
        return null;
    }

    static boolean isAt(ConnectedReplica replica, String host, int port) {
        return replica.port() == port
                && (replica.host().equals(host)
                        || host.equals("localhost") && replica.host().startsWith("127."));
    }

    /** Ends the failover with this server as the primary. */
    void giveUp() {
        ClientMove begunMove = move;
        end();
        if (begunMove != null) {
            begunMove.giveUp();
        }
    }

    /** Ends the failover. Commands continue, whatever role the server has now. */
    void end() {
        EarlyConnection dialed = early;
        early = null; // before the state, so that the next failover finds none
        if (dialed != null) {
            dialed.discard();
        }
        state = State.NONE;
        begun = false;
        move = null;
        server.keyspace().hold(Keyspace.Hold.HANDOVER, false);
        server.pause().end(Pause.Reason.FAILOVER);
        Maintenance.of(server).note(Maintenance.Cause.FAILOVER, false);
    }
}
