package dev.torc.commands.feature.crossshard;

import dev.torc.commands.call.ServerState;
import dev.torc.commands.call.environment.Cluster;
import dev.torc.commands.call.environment.ClusterView;
import dev.torc.store.notes.OpenTransaction;
import dev.torc.store.notes.OpenTransaction.Decision;
import dev.torc.store.notes.OpenTransaction.Part;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Finishes the cross-shard transactions that their proxies have abandoned. A primary asks the decider about each old
 * part, and asks the participants whether an old decision is still needed. It acts by sending TORC FINISH to itself, so
 * that step is admitted and confirmed like a proxy's.
 */
public final class TransactionRecovery {
    /** How long a primary leaves a transaction to its proxy, which needs the replies. A promotion restarts this. */
    private static final long GRACE_NS = TimeUnit.SECONDS.toNanos(2);

    private static final long REPORT_NS = TimeUnit.SECONDS.toNanos(10);

    /** The links to the primaries, including this node. */
    @FunctionalInterface
    public interface Primaries {
        /** Sends a command. The result is its reply of one line without the line end, and fails on an error reply. */
        CompletableFuture<String> ask(ClusterView view, ClusterView.Shard shard, List<String> words);
    }

    private final ServerState server;
    private final Primaries primaries;
    private final Set<String> underWay = ConcurrentHashMap.newKeySet();
    private final AtomicInteger committed = new AtomicInteger();
    private final AtomicInteger aborted = new AtomicInteger();
    private Map<String, Long> firstSeenNs = Map.of();
    private long reportedNs;

    /** Why the last attempt has failed, or null. */
    private volatile @Nullable Throwable problem;

    public TransactionRecovery(ServerState server, Primaries primaries) {
        this.server = server;
        this.primaries = primaries;
        this.reportedNs = server.nanoTime() - REPORT_NS;
    }

    /** Starts to finish each abandoned transaction, or tries again. Called several times per second by one thread. */
    public void look() {
        long nowNs = server.nanoTime();
        ClusterView view = server.cluster() instanceof Cluster cluster ? cluster.view() : null;
        List<OpenTransaction> all = view == null || view.isPrimary()
                ? server.keyspace().transactions().all()
                : List.of();
        Map<String, Long> seen = all.isEmpty() ? Map.of() : new HashMap<>();
        for (OpenTransaction open : all) {
            long sinceNs = firstSeenNs.getOrDefault(open.id(), nowNs);
            seen.put(open.id(), sinceNs);
            if (nowNs - sinceNs < GRACE_NS) {
                continue;
            }
            if (view == null || view.isOk() && !view.hasFrozen() && !view.has(open.slot())) {
                discard(open);
            } else if (underWay.add(open.id())) {
                var _ = recover(view, open).whenComplete((_, failure) -> {
                    problem = failure instanceof CompletionException ? failure.getCause() : failure;
                    underWay.remove(open.id());
                });
            }
        }
        firstSeenNs = seen;
        if (nowNs - reportedNs >= REPORT_NS) {
            report(all.size(), nowNs);
        }
    }

    /** Drops a record that has come with the files of another shard, or from a cluster to a standalone server. */
    private void discard(OpenTransaction open) {
        server.keyspace().runAllLocked(() -> {
            if (server.keyspace().mayDelete()) {
                Reservations.of(server).end(open);
                server.log().warn("Dropped the cross-shard transaction {}, whose shard this data has left", open.id());
            }
        });
    }

    private void report(int open, long nowNs) {
        if (open > 0 && problem instanceof Throwable why) {
            reportedNs = nowNs;
            problem = null;
            server.log().warn("{} cross-shard transactions wait for another shard: {}", open, why.getMessage());
        }
        if (committed.get() + aborted.get() > 0) {
            reportedNs = nowNs;
            server.log()
                    .info(
                            "Finished cross-shard transactions without their proxy: {} committed, {} aborted",
                            committed.getAndSet(0),
                            aborted.getAndSet(0));
        }
    }

    private CompletableFuture<?> recover(ClusterView view, OpenTransaction open) {
        return switch (open) {
            case Part part ->
                stateAt(view, part, part.deciderSlot()).thenCompose(state -> {
                    boolean commits = TransactionState.COMMITTED.isIn(state);
                    return finish(view, part, commits).thenRun((commits ? committed : aborted)::incrementAndGet);
                });
            case Decision decision -> {
                CompletableFuture<Boolean> isNeeded = CompletableFuture.completedFuture(false);
                for (int slot : decision.participants()) {
                    isNeeded = isNeeded.thenCombine(
                            stateAt(view, decision, slot),
                            (needed, state) -> needed || TransactionState.PREPARED.isIn(state));
                }
                yield isNeeded.thenCompose(
                        needed -> needed ? CompletableFuture.completedFuture("") : finish(view, decision, true));
            }
        };
    }

    private CompletableFuture<String> stateAt(ClusterView view, OpenTransaction open, int slot) {
        return ask(view, slot, List.of("TORC", "STATE", open.id(), Integer.toString(slot)));
    }

    private CompletableFuture<String> finish(ClusterView view, OpenTransaction open, boolean commits) {
        String slot = Integer.toString(open.slot());
        return ask(view, open.slot(), List.of("TORC", "FINISH", open.id(), slot, commits ? "COMMIT" : "ABORT", "QUIET"));
    }

    private CompletableFuture<String> ask(ClusterView view, int slot, List<String> words) {
        return view.owner(slot) instanceof ClusterView.Shard shard
                ? primaries.ask(view, shard, words)
                : CompletableFuture.failedFuture(new IOException("no shard has slot " + slot));
    }
}
