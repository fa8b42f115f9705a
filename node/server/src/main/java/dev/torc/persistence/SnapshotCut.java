package dev.torc.persistence;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Makes a snapshot's cut, for which all partitions are locked. An event loop does it if one comes soon. The thread that
 * saves has a low priority: if the system took its core away meanwhile, all loops would wait for it.
 *
 * @param <T> the result of the cut
 */
final class SnapshotCut<T> {
    private final Supplier<T> cut;
    private final AtomicBoolean begun = new AtomicBoolean();
    private final CompletableFuture<T> result = new CompletableFuture<>();

    /** @param cut run once, by the first thread that comes */
    SnapshotCut(Supplier<T> cut) {
        this.cut = cut;
    }

    /** Makes the cut unless another thread has begun to. Returns whether it made it. */
    boolean cutIfFirst() {
        if (begun.getAndSet(true)) {
            return false;
        }
        try {
            result.complete(cut.get());
        } catch (RuntimeException | Error e) {
            result.completeExceptionally(e);
        }
        return true;
    }

    /**
     * Returns the cut, or throws what making it threw. Called by the thread that saves.
     *
     * @param callLoop has a loop call {@link #cutIfFirst}; null if loops take no part
     */
    T await(@Nullable Runnable callLoop) {
        if (callLoop != null) {
            callLoop.run();
            awaitLoop();
        }
        cutIfFirst();
        try {
            return result.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    private void awaitLoop() {
        try {
            result.get(CopySlices.PATIENCE_NS, TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // does not wait then
        } catch (TimeoutException | ExecutionException e) {
            // The cut's result tells of the failure.
        }
    }
}
