package dev.torc.server.session;

import dev.torc.commands.call.environment.ReplyGate;
import dev.torc.commands.feature.cluster.LeasedCopy;
import dev.torc.commands.feature.cluster.LocalReads;
import dev.torc.settings.ReplicationSettings;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tells when the changes that precede a message are committed, so that its receiver finds them at every replica. The
 * messages of one turn share a round. One per event loop.
 *
 * <p>A round that is not committed still passes once all read leases have expired, because no replica then serves the
 * old values. With {@code min-replicas-to-ack} it fails instead, since a failover may undo its changes.
 */
final class CommitFence {
    private record Round(BooleanSupplier isCommitted, long startNs, CompletableFuture<Boolean> passed) {}

    private final LoopContext context;
    private final LocalReads reads;
    private final ArrayDeque<Round> rounds = new ArrayDeque<>();
    private @Nullable CompletableFuture<Boolean> next;
    private volatile boolean isWaiting;

    CommitFence(LoopContext context) {
        this.context = context;
        this.reads = LocalReads.of(context.server);
    }

    boolean isNeeded() {
        return reads.unsettledCopy() != null || context.log.hasReadLeases();
    }

    /**
     * Returns a future that completes on this loop: with true when all changes that have begun by now are committed, or
     * with false if they may be undone.
     */
    CompletableFuture<Boolean> pass() {
        CompletableFuture<Boolean> passed = next;
        if (passed == null) {
            passed = new CompletableFuture<>();
            next = passed;
            onLoop(this::begin);
        }
        return passed;
    }

    /** A command sends its messages before its changes have a position, so all running commands must end first. */
    private void begin() {
        CompletableFuture<Boolean> passed = Objects.requireNonNull(next);
        next = null;
        var _ = context.busyLoops
                .allHaveTurned()
                .thenRun(() -> onLoop(() -> {
                    rounds.add(new Round(commitOfAll(), context.server.nanoTime(), passed));
                    isWaiting = true;
                    release();
                }));
    }

    private BooleanSupplier commitOfAll() {
        if (reads.unsettledCopy() instanceof LeasedCopy copy) {
            return copy.commitOfAll();
        }
        long end = context.log.endOfAll();
        ReplyGate gate = context.server.replication().gate();
        return () -> gate.isSafe(end) && gate.timeoutNs() >= 0; // a former primary's positions mean nothing
    }

    /** Called from any thread when the commit position may have moved, and ten times a second. */
    void moved() {
        if (isWaiting) {
            onLoop(this::release);
        }
    }

    private void release() {
        ReplicationSettings settings = context.server.settings().replication;
        boolean needsReplicas = settings.minReplicasToAck.longValue() > 0;
        long timeoutNs = ReplyGate.READ_LEASE_WAIT_NS
                + (needsReplicas ? TimeUnit.MILLISECONDS.toNanos(settings.ackTimeout.longValue()) : 0);
        while (rounds.peek() instanceof Round first) {
            boolean isCommitted = first.isCommitted.getAsBoolean();
            if (!isCommitted && context.server.nanoTime() - first.startNs <= timeoutNs) {
                break;
            }
            rounds.remove().passed.complete(isCommitted || !needsReplicas);
        }
        isWaiting = !rounds.isEmpty();
    }

    private void onLoop(Runnable task) {
        try {
            context.loop.execute(task);
        } catch (RejectedExecutionException e) {
            isWaiting = false; // the loop has ended, and its sessions with it
        }
    }
}
