package dev.torc.replication;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.commands.call.environment.Successors;
import dev.torc.replication.primary.ConnectedReplica;
import dev.torc.replication.primary.ConnectedReplicas;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The replicas that keep up, and so could be promoted. In a cluster, the primary's in-sync list decides who counts.
 * Elsewhere all linked replicas count, except those that have owed an answer for half a second to a second, so that no
 * reply waits long for a replica that is down or slow. Thread-safe.
 */
final class InSyncReplicas implements Successors {
    private static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long WARNING_PAUSE_NS = TimeUnit.MINUTES.toNanos(1);

    private final ServerState server;
    private final ConnectedReplicas connectedReplicas;
    private final AtomicLong unreplicated = new AtomicLong();
    private final AtomicLong nextWarningNs;

    /** The highest position that the replicas were asked for. */
    private final AtomicLong asked = new AtomicLong();

    /** The processes that the lease may list, or null outside of a cluster. */
    private volatile @Nullable List<String> listed;

    /**
     * In a cluster, the highest position of this epoch that all listed replicas have had. It never falls, because a
     * replica cannot be promoted before it has what was confirmed without it.
     */
    private volatile long confirmed;

    /** The highest asked position that they are known to have. */
    private volatile long answered;

    /** Outside of a cluster, a replica counts only if it has this position. */
    private volatile long overdue;

    /** The position that is overdue next. Only {@link #look} uses these two fields. */
    private long due;

    private long dueSinceNs;

    InSyncReplicas(ServerState server, ConnectedReplicas connectedReplicas) {
        this.server = server;
        this.connectedReplicas = connectedReplicas;
        this.dueSinceNs = server.nanoTime();
        this.nextWarningNs = new AtomicLong(dueSinceNs);
    }

    synchronized void list(List<String> processes) {
        listed = List.copyOf(processes);
        confirm();
    }

    synchronized void beginEpoch() {
        confirmed = 0;
    }

    /** Synchronized, so that no position is confirmed by a list that has been replaced. */
    private synchronized void confirm() {
        List<String> processes = listed;
        if (processes == null || processes.isEmpty()) {
            return;
        }
        long position = Long.MAX_VALUE;
        for (int i = 0; i < processes.size(); i++) {
            position = Math.min(position, connectedReplicas.reachedBy(processes.get(i), false));
        }
        confirmed = Math.max(confirmed, position);
    }

    @Override
    public void ask(long position) {
        asked.accumulateAndGet(position, Math::max);
        connectedReplicas.askToAcknowledge();
    }

    /** Returns whether a reply may be waiting, so that replicas should acknowledge each message. */
    boolean areAsked() {
        return asked.get() > answered;
    }

    /** Called when a replica has connected, disconnected or acknowledged. */
    void progress() {
        confirm();
        long position = asked.get();
        if (position != answered && have(position)) {
            answered = position;
        }
    }

    /** Stops waiting for replicas that lag. One thread calls this ten times a second. */
    void look(LongSupplier journalEnd) {
        long position = asked.get();
        if (position > journalEnd.getAsLong()) { // the journal has begun anew
            asked.compareAndSet(position, 0);
            answered = 0;
            overdue = 0;
            due = 0;
        }
        long nowNs = server.nanoTime();
        if (nowNs - dueSinceNs >= PATIENCE_NS) {
            overdue = due;
            due = asked.get();
            dueSinceNs = nowNs;
        }
        progress();
    }

    @Override
    public boolean have(long position) {
        List<String> processes = listed;
        if (processes != null) {
            return position <= confirmed || processes.isEmpty();
        }
        for (ConnectedReplica replica : connectedReplicas.all()) {
            long applied = replica.applied();
            if (applied < position && applied >= overdue) {
                return false;
            }
        }
        return true;
    }

    @Override
    public void replied(long position) {
        if (!shouldHaveReplicas() || connectedReplicas.countAt(position, false) > 0) {
            return;
        }
        unreplicated.incrementAndGet();
        long nowNs = server.nanoTime();
        long nextNs = nextWarningNs.get();
        if (nowNs - nextNs >= 0 && nextWarningNs.compareAndSet(nextNs, nowNs + WARNING_PAUSE_NS)) {
            server.log()
                    .warn("No replica is keeping up, so writes are acknowledged without one. They may be"
                            + " lost if this server fails");
        }
    }

    private boolean shouldHaveReplicas() {
        Cluster cluster = server.cluster();
        if (cluster == null) {
            return connectedReplicas.copies() + connectedReplicas.continued() > 0;
        }
        ClusterView.Shard shard = cluster.view().myShard();
        return shard != null && !shard.replicas().isEmpty();
    }

    /** Returns how often replies have left although no replica had their changes. */
    long unreplicated() {
        return unreplicated.get();
    }
}
