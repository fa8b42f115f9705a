package dev.torc.server;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.client.Pause;
import dev.torc.commands.feature.maintenance.HandOverNotices;
import dev.torc.commands.feature.scripting.RunningScripts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a shutdown waits for before its last snapshot, unless it says NOW. Thread-safe.
 *
 * <ol>
 *   <li>A cluster's primary hands over to an in-sync replica.
 *   <li>A server that is still primary pauses writes for good, and waits up to {@code shutdown-timeout} until its
 *       connected replicas have everything. In a cluster it then tries the handover again.
 *   <li>A former primary waits until its clients have found the new one.
 * </ol>
 */
final class ShutdownDelay {
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** A handover takes milliseconds, unless the managers or the successor are stopping too. */
    private static final long HANDOVER_NS = TimeUnit.SECONDS.toNanos(2);

    /** How long a replica that has just caught up may take to be listed as in sync. */
    private static final long LISTING_NS = TimeUnit.SECONDS.toNanos(1);

    private final ServerState server;
    private final @Nullable ServerReplication replication;
    private final @Nullable ServerCluster cluster;
    private final Supplier<CompletableFuture<?>> loopsHaveTurned;
    private final BooleanSupplier isOpen;

    /** The attempts that can still be aborted. */
    private final Set<Attempt> waiting = new HashSet<>();

    private final Set<Attempt> pausing = new HashSet<>();

    ShutdownDelay(
            ServerState server,
            @Nullable ServerReplication replication,
            @Nullable ServerCluster cluster,
            Supplier<CompletableFuture<?>> loopsHaveTurned,
            BooleanSupplier isOpen) {
        this.server = server;
        this.replication = replication;
        this.cluster = cluster;
        this.loopsHaveTurned = loopsHaveTurned;
        this.isOpen = isOpen;
    }

    boolean isNeeded() {
        return leadsReplicas() || HandOverNotices.of(server).delaysShutdown();
    }

    private boolean leadsReplicas() {
        return replication != null
                && (cluster == null
                        ? replication.primary() == null
                        : cluster.view().isPrimary())
                && !replication.replicas().isEmpty();
    }

    synchronized Attempt begin() {
        Attempt attempt = new Attempt();
        waiting.add(attempt);
        return attempt;
    }

    /** Aborts the shutdowns that wait, and returns whether there were any. */
    synchronized boolean abort() {
        boolean wereAny = !waiting.isEmpty();
        waiting.clear();
        pausing.removeIf(attempt -> !attempt.hasWaited);
        resumeIfUnpaused();
        return wereAny;
    }

    /** Returns how long a shutdown may still wait for replicas, or -1 if none waits. */
    synchronized long remainingMs() {
        return pausing.stream()
                .filter(waiting::contains)
                .mapToLong(attempt -> Math.max(0, attempt.deadlineNs - server.nanoTime()) / 1_000_000)
                .min()
                .orElse(-1);
    }

    private void resumeIfUnpaused() {
        if (pausing.isEmpty()) {
            server.pause().end(Pause.Reason.SHUTDOWN);
        }
    }

    /** One SHUTDOWN command or signal. */
    final class Attempt {
        private long deadlineNs;
        private boolean hasWaited;
        private boolean isHandoverStuck;

        /** Blocks until the server may stop. Returns false after SHUTDOWN ABORT. Not on an event loop. */
        boolean await() {
            boolean wasPrimary = cluster != null && cluster.view().isPrimary();
            handOver();
            if (replication != null && leadsReplicas() && awaitReplicas(replication) && cluster != null) {
                awaitUntil(server.nanoTime() + LISTING_NS, () -> {
                    handOver();
                    return !leadsReplicas();
                });
            }
            HandOverNotices notices = HandOverNotices.of(server);
            if (cluster != null && !cluster.view().isPrimary()) {
                if (wasPrimary) {
                    server.log().info("Another node has taken over as primary");
                }
                resumeWrites(); // they are redirected
            } else if (isHandoverStuck) {
                notices.skipDelay(); // clients have no new primary to find
            }
            while (isWanted() && notices.delaysShutdown()) {
                LockSupport.parkNanos(POLL_NS);
            }
            synchronized (ShutdownDelay.this) {
                hasWaited = waiting.remove(this);
                return hasWaited;
            }
        }

        /** Lets the writes run that this attempt has paused. */
        void resumeWrites() {
            synchronized (ShutdownDelay.this) {
                pausing.remove(this);
                resumeIfUnpaused();
            }
        }

        private void handOver() {
            if (cluster != null && leadsReplicas() && isWanted()) {
                isHandoverStuck =
                        !awaitUntil(server.nanoTime() + HANDOVER_NS, cluster.handOver()::isDone) && isWanted();
            }
        }

        /** Returns whether all connected replicas have caught up. */
        private boolean awaitReplicas(ServerReplication source) {
            long seconds = server.settings().server.shutdownTimeout.longValue();
            synchronized (ShutdownDelay.this) {
                if (seconds == 0 || !isWanted()) {
                    return false;
                }
                deadlineNs = server.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
                pausing.add(this);
                server.pause().start(Pause.Reason.SHUTDOWN, Long.MAX_VALUE, true, server.wallMs());
            }
            RunningScripts.of(server).ending(true);
            awaitUntil(deadlineNs, loopsHaveTurned.get()::isDone);
            RunningScripts.of(server).ending(false);

            long end = source.journalEnd();
            server.log().info("Waiting for replicas before shutting down");
            awaitUntil(deadlineNs, () -> source.askReplicasBehind(end).isEmpty());
            List<String> behind = source.askReplicasBehind(end);
            if (!behind.isEmpty() && isWanted()) {
                server.log()
                        .warn(
                                "Stopping although these replicas lack writes after {} s (shutdown-timeout): {}",
                                seconds,
                                String.join(", ", behind));
            }
            return behind.isEmpty();
        }

        private boolean isWanted() {
            synchronized (ShutdownDelay.this) {
                return waiting.contains(this) && isOpen.getAsBoolean();
            }
        }

        private boolean awaitUntil(long untilNs, BooleanSupplier isDone) {
            while (!isDone.getAsBoolean()) {
                if (!isWanted() || server.nanoTime() - untilNs >= 0) {
                    return false;
                }
                LockSupport.parkNanos(POLL_NS);
            }
            return true;
        }
    }
}
