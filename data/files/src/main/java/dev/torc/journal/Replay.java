package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.memory.PageHeap;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Key;
import dev.torc.store.Keyspace;
import dev.torc.store.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Applies a journal's changes to a keyspace with several threads. The thread that scans the journal passes frame after
 * frame, and these are collected in chunks. Each worker reads all chunks and applies the changes of its own partitions.
 * So the changes of a key stay in order, and two workers never need the same partition. Changes of all keys (FLUSH,
 * SWAP) wait until all earlier ones are applied.
 *
 * <p>Between two calls, a group may be applied only in part. So nobody may read before {@link #finish}.
 */
public final class Replay implements AutoCloseable {
    private static final int CHUNK = 1 << 20;
    private static final int CHUNKS = 4;

    /** Effects, one after the other. */
    private static final class Chunk {
        private final AtomicInteger walking = new AtomicInteger();
        private long address;
        private long size;
        private long filled;
    }

    /** Applies one change like {@link ChangeReplay#apply}. Several threads call it, each for keys of its own. */
    @FunctionalInterface
    public interface Applier {
        void apply(Change change, Key key, long nowMs);
    }

    private final Applier applier;
    private final PageHeap pages;
    private final long nowMs;
    private final List<Chunk> chunks = new ArrayList<>();
    private final BlockingQueue<Chunk> free = new ArrayBlockingQueue<>(CHUNKS);
    private final List<Worker> workers = new ArrayList<>();
    private final CountDownLatch running;
    private final Effects effects = new Effects();
    private final Key key = new Key();
    private @Nullable Chunk current;
    private volatile @Nullable Throwable failure;

    /**
     * @param executor must have a thread for each worker
     * @param nowMs time of the keys' last access, Unix milliseconds
     */
    public Replay(Keyspace keyspace, Applier applier, Executor executor, int workers, long nowMs) {
        this.applier = applier;
        this.pages = keyspace.pages();
        this.nowMs = nowMs;
        for (int i = 0; i < CHUNKS; i++) {
            Chunk chunk = new Chunk();
            chunk.size = CHUNK;
            chunk.address = pages.allocateBytes(CHUNK);
            chunks.add(chunk);
            free.add(chunk);
        }
        running = new CountDownLatch(workers);
        for (int i = 0; i < workers; i++) {
            Worker worker = new Worker(i, workers, keyspace.partitions());
            this.workers.add(worker);
            executor.execute(worker);
        }
    }

    /**
     * Takes the next frame, which must be checked. If applying a change has failed, throws that failure and applies
     * nothing more.
     */
    public void frame(long frame, long length) {
        effects(frame + Frame.HEADER, length - Frame.HEADER - Frame.TRAILER);
    }

    /** Takes checked effects that are in no frame, like {@link #frame}. */
    public void effects(long address, long bytes) {
        if (concernsAllKeys(address, bytes)) {
            finish();
            effects.of(address, bytes);
            while (effects.hasNext()) {
                applier.apply(effects.next(), key, nowMs);
            }
            return;
        }
        Chunk chunk = current;
        if (chunk == null || chunk.filled + bytes > chunk.size) {
            submit();
            chunk = take(bytes);
            current = chunk;
        }
        Memory.copy(address, chunk.address + chunk.filled, bytes);
        chunk.filled += bytes;
    }

    /** Waits until everything is applied. Throws like {@link #frame}. */
    public void finish() {
        submit();
        List<Chunk> idle = new ArrayList<>();
        while (idle.size() < CHUNKS) {
            idle.add(takeFree());
        }
        free.addAll(idle);
        rethrow();
    }

    private boolean concernsAllKeys(long address, long bytes) {
        effects.of(address, bytes);
        while (effects.hasNext()) {
            if (effects.concernsAllKeys()) {
                return true;
            }
            effects.skip();
        }
        return false;
    }

    private void submit() {
        Chunk chunk = current;
        if (chunk != null) {
            current = null;
            chunk.walking.set(workers.size());
            for (Worker worker : workers) {
                worker.chunks.add(chunk);
            }
        }
    }

    private Chunk take(long bytes) {
        Chunk chunk = takeFree();
        if (failure != null) {
            free.add(chunk);
            rethrow();
        }
        chunk.filled = 0;
        long size = Math.max(bytes, CHUNK);
        if (chunk.size != size) {
            pages.free(chunk.address, PageHeap.pages(chunk.size));
            chunk.size = 0;
            chunk.address = pages.allocateBytes(size);
            chunk.size = size;
        }
        return chunk;
    }

    private Chunk takeFree() {
        try {
            return free.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a journal is replayed", e);
        }
    }

    private void rethrow() {
        Throwable thrown = failure;
        if (thrown instanceof RuntimeException e) {
            throw e;
        }
        if (thrown instanceof Error e) {
            throw e;
        }
    }

    /** Ends the workers and waits for them. */
    @Override
    public void close() {
        workers.forEach(worker -> worker.chunks.add(Worker.END));
        boolean interrupted = false;
        while (running.getCount() > 0) {
            try {
                running.await();
            } catch (InterruptedException e) {
                interrupted = true; // the workers still use the chunks
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        for (Chunk chunk : chunks) {
            if (chunk.size > 0) {
                pages.free(chunk.address, PageHeap.pages(chunk.size));
            }
        }
    }

    /** Applies the changes in every n-th partition. So all workers are busy even if a shard has few slots. */
    private final class Worker implements Runnable {
        private static final Chunk END = new Chunk();

        private final BlockingQueue<Chunk> chunks = new ArrayBlockingQueue<>(CHUNKS + 1);
        private final boolean[] isOwn = new boolean[Slots.COUNT];
        private final Effects effects = new Effects();
        private final Key key = new Key();

        Worker(int number, int of, int partitions) {
            for (int slot = 0; slot < Slots.COUNT; slot++) {
                isOwn[slot] = slot * partitions / Slots.COUNT % of == number;
            }
        }

        @Override
        public void run() {
            try {
                for (Chunk chunk = chunks.take(); chunk != END; chunk = chunks.take()) {
                    if (failure == null) {
                        walk(chunk);
                    }
                    if (chunk.walking.decrementAndGet() == 0) {
                        free.add(chunk);
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                failure = new IllegalStateException("interrupted while a journal is replayed", e);
            } finally {
                running.countDown();
            }
        }

        private void walk(Chunk chunk) {
            try {
                pages.prepareBulk();
                effects.of(chunk.address, chunk.filled);
                while (effects.hasNext()) {
                    if (isOwn[effects.slot()]) {
                        applier.apply(effects.next(), key, nowMs);
                    } else {
                        effects.skip();
                    }
                }
            } catch (RuntimeException | Error e) {
                failure = e;
            }
        }
    }
}
