package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Effects of a full copy on their way to {@link Lanes}. The caller receives the next ones while workers apply these.
 * Until {@link #close} the keyspace is of no single moment, so nobody may be served from it.
 *
 * <p>Not thread-safe.
 */
public final class EffectQueue implements AutoCloseable {
    /** A slot of a node with 64 GB fills so many chunks, and only one worker can apply a slot. */
    private static final int CHUNKS_PER_WORKER = 8;

    private record Sent(EffectChunk chunk, CompletableFuture<?> applied) {}

    private final PageHeap pages;
    private final Executor executor;
    private final Lanes lanes;
    private final int chunksMax;
    private final ArrayDeque<Sent> sent = new ArrayDeque<>();

    private @Nullable EffectChunk open;
    private long at;
    private long end;
    private long lastMs;

    /** @param workers number of the executor's threads */
    public EffectQueue(Keyspace keyspace, Executor executor, int workers) {
        Replay.Applier applier = Replay.Applier.withoutBarriers(
                (change, key, nowMs) -> ChangeReplay.apply(keyspace, change, key, nowMs));
        this.pages = keyspace.pages();
        this.executor = executor;
        this.lanes = Lanes.ofLoad(keyspace, applier, executor, workers);
        this.chunksMax = CHUNKS_PER_WORKER * workers;
    }

    /**
     * Takes a copy of checked effects. Waits if the workers are far behind.
     *
     * @throws RuntimeException what applying an earlier effect has thrown
     */
    public void add(long effects, long length, long nowMs) {
        lastMs = nowMs;
        EffectChunk chunk = open;
        if (chunk == null || length > end - at) {
            send();
            chunk = begin(Math.max(length, Replay.CHUNK_BYTES));
        }
        Memory.copy(effects, at, length);
        chunk.add(at, length);
        at += length;
        if (length > Replay.CHUNK_BYTES) {
            finish(); // so only one chunk is ever larger than usual
        }
    }

    private void send() {
        EffectChunk full = open;
        if (full != null) {
            CompletableFuture<?> prepared =
                    CompletableFuture.completedFuture(full).thenRunAsync(this::preparePages, executor);
            sent.add(new Sent(full, CompletableFuture.allOf(prepared, lanes.apply(List.of(full), lastMs))));
            open = null;
        }
    }

    private void preparePages() {
        pages.prepareBulk((long) chunksMax * Replay.CHUNK_BYTES);
    }

    private EffectChunk begin(long bytes) {
        boolean reuses = sent.size() == chunksMax
                || !sent.isEmpty() && sent.element().applied.isDone();
        EffectChunk chunk = reuses ? takeOldest() : lanes.newChunk();
        open = chunk;
        at = chunk.memory().room(bytes);
        end = at + bytes;
        return chunk;
    }

    /** Waits for the oldest chunk and returns it empty. One that has failed stays, so that each later call fails. */
    private EffectChunk takeOldest() {
        try {
            sent.element().applied.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
        EffectChunk chunk = sent.remove().chunk;
        chunk.clear();
        return chunk;
    }

    private void finish() {
        send();
        while (!sent.isEmpty()) {
            takeOldest().free();
        }
    }

    /**
     * Waits until all effects are applied, and frees all memory.
     *
     * @throws RuntimeException what applying an effect has thrown
     */
    @Override
    public void close() {
        try {
            finish();
        } finally {
            while (!sent.isEmpty()) {
                Sent dropped = sent.remove();
                dropped.applied.exceptionally(_ -> null).join();
                dropped.chunk.free();
            }
            pages.endBulk();
        }
    }
}
