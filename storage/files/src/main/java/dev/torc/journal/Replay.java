package dev.torc.journal;

import dev.torc.memory.Memory;
import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Applies the effects of files to a keyspace with all threads of an executor. The calling thread only hands out work.
 *
 * <ol>
 *   <li>Any worker reads a {@link Part} of a file into an {@link EffectChunk}, checks it, and sorts its effects.
 *   <li>The {@link Lanes} apply the chunks in the order of the file. Each lane needs a task for a group of chunks. More
 *       workers have more lanes and larger groups, so the calling thread's work for a byte does not grow with them.
 * </ol>
 *
 * <p>Between two calls, a group may be applied only in part. So nobody may read before {@link #finish}. After a failure
 * all methods but {@link #close} throw it again.
 */
public final class Replay implements AutoCloseable {
    /** The usual size of a part in bytes. It fits into a core's cache. */
    public static final int CHUNK_BYTES = 512 << 10;

    /** More workers than this get no more lanes and chunks. */
    private static final int WORKERS_MAX = 64;

    /** Applies one change like {@link ChangeReplay#apply}. Several threads call it, each for keys of its own. */
    @FunctionalInterface
    public interface Applier {
        void apply(Change change, Key key, long nowMs);

        /**
         * Returns whether all lanes must stop for each change without a key. Otherwise most notes come late, and the
         * lanes apply most invalidations themselves.
         */
        default boolean needsBarriers() {
            return true;
        }

        /** Returns an applier that does the same, and {@linkplain #needsBarriers needs no barriers}. */
        static Applier withoutBarriers(Applier applier) {
            return new Applier() {
                @Override
                public void apply(Change change, Key key, long nowMs) {
                    applier.apply(change, key, nowMs);
                }

                @Override
                public boolean needsBarriers() {
                    return false;
                }
            };
        }
    }

    /** A part of a file. */
    @FunctionalInterface
    public interface Part {
        /** Reads and checks the part, and adds its effects to the chunk. Runs in a worker, beside other parts. */
        void read(EffectChunk chunk) throws IOException;

        /** Returns whether the effects are to be applied. Runs in the calling thread, in the order of the file. */
        default boolean accept() {
            return true;
        }
    }

    /** A chunk that is being read or applied. */
    private record Work(EffectChunk chunk, Part part, long bytes, CompletableFuture<?> done) {}

    private final Keyspace keyspace;
    private final Executor executor;
    private final int workers;
    private final int groupSize;
    private final long heldMax;
    private final Lanes lanes;
    private final long nowMs;
    private final List<EffectChunk> chunks = new ArrayList<>();
    private final ArrayDeque<EffectChunk> free = new ArrayDeque<>();
    private final ArrayDeque<Work> reading = new ArrayDeque<>();

    /** Chunks that are read, and that the lanes get together. */
    private final List<Work> gathered = new ArrayList<>();

    private final ArrayDeque<Work> applying = new ArrayDeque<>();
    private long heldBytes;
    private @Nullable Throwable failure;

    /**
     * @param executor must start tasks in the order in which it gets them
     * @param workers number of the executor's threads
     * @param nowMs time of the keys' last access, Unix milliseconds
     */
    public Replay(Keyspace keyspace, Applier applier, Executor executor, int workers, long nowMs) {
        this.keyspace = keyspace;
        this.executor = executor;
        this.workers = Math.min(workers, WORKERS_MAX);
        this.groupSize = Math.max(1, this.workers / 2);
        this.heldMax = (4L * this.workers + 2) * CHUNK_BYTES;
        this.lanes = Lanes.ofLoad(keyspace, applier, executor, this.workers);
        this.nowMs = nowMs;
    }

    /** Returns how many parts one worker had to apply alone. */
    long barriers() {
        return lanes.barriers();
    }

    /** Returns the number of workers that the replay keeps busy. */
    public int workers() {
        return workers;
    }

    /** Returns whether the keyspace has all databases that checked effects name. */
    boolean hasDatabasesOf(Effects checked) {
        return checked.highestDatabase() < keyspace.databases();
    }

    /** Returns an empty chunk for the next part. Waits until there is room for a part of this size. */
    public EffectChunk take(long bytes) throws IOException {
        if (reading.size() >= workers + groupSize) {
            // The group's last part is mostly read last, so this thread wakes up only once.
            awaitQuietly(reading.stream().skip(groupSize - 1).findFirst().orElseThrow());
            for (int i = 0; i < groupSize; i++) {
                endReading();
            }
        }
        while (heldBytes > 0 && heldBytes + bytes > heldMax) {
            if (applying.isEmpty()) {
                finishReading();
            }
            endApplying();
        }
        rethrow();
        if (free.isEmpty()) {
            chunks.add(lanes.newChunk());
            return chunks.getLast();
        }
        return free.pop();
    }

    /** Takes back a chunk that is not to be submitted. */
    public void giveBack(EffectChunk chunk) {
        chunk.clear();
        free.push(chunk);
    }

    /** Has a worker read the next part, into the chunk that {@link #take} has returned for this size. */
    public void submit(EffectChunk chunk, long bytes, Part part) {
        long held = Math.max(bytes, CHUNK_BYTES);
        heldBytes += held;
        reading.add(new Work(chunk, part, held, inWorker(() -> {
            part.read(chunk);
            keyspace.pages().prepareBulk(heldMax);
            return chunk;
        })));
    }

    /** Hands a task to the executor. Whatever it throws completes the result. */
    public <T> CompletableFuture<T> inWorker(Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        executor.execute(() -> {
            try {
                result.complete(task.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            }
        });
        return result;
    }

    /** Takes a copy of a single checked frame. */
    void frame(long frame, long length) throws IOException {
        long bytes = length - Frame.HEADER - Frame.TRAILER;
        EffectChunk chunk = take(bytes);
        long copy = chunk.memory().room(bytes);
        Memory.copy(frame + Frame.HEADER, copy, bytes);
        submit(chunk, bytes, into -> into.add(copy, bytes));
    }

    /** Waits until all parts are read, and accepted or not. */
    void finishReading() throws IOException {
        while (!reading.isEmpty()) {
            endReading();
        }
        startApplying();
    }

    /** Waits until everything is applied. */
    public void finish() throws IOException {
        finishReading();
        finishApplying();
        rethrow();
    }

    private void finishApplying() throws IOException {
        while (!applying.isEmpty()) {
            endApplying();
        }
    }

    /** Waits until the oldest part is read. */
    private void endReading() throws IOException {
        Work work = reading.element();
        await(work.done);
        if (!accept(work.part)) {
            work.chunk.clear();
        }
        gathered.add(reading.remove());
        if (gathered.size() == groupSize) {
            startApplying();
        }
    }

    private void startApplying() {
        CompletableFuture<?> applied =
                lanes.apply(gathered.stream().map(Work::chunk).toList(), nowMs);
        gathered.forEach(work -> applying.add(new Work(work.chunk, work.part, work.bytes, applied)));
        gathered.clear();
    }

    private boolean accept(Part part) {
        try {
            return part.accept();
        } catch (RuntimeException e) {
            failure = e;
            throw e;
        }
    }

    /** Waits until the oldest chunk is applied, and frees it for the next part. */
    private void endApplying() throws IOException {
        await(applying.element().done);
        Work work = applying.remove();
        heldBytes -= work.bytes;
        giveBack(work.chunk);
    }

    private void await(CompletableFuture<?> done) throws IOException {
        rethrow();
        try {
            done.join();
        } catch (CompletionException e) {
            failure = e.getCause();
            rethrow();
        }
    }

    /** Waits without throwing, because the failure of an earlier part is the one to report. */
    private static void awaitQuietly(Work work) {
        work.done.handle((_, _) -> true).join();
    }

    private void rethrow() throws IOException {
        switch (failure) {
            case null -> {}
            case IOException e -> throw e;
            case RuntimeException e -> throw e;
            case Error e -> throw e;
            default -> throw new IllegalStateException(failure);
        }
    }

    /** Waits until no worker uses a chunk, and frees them. */
    @Override
    public void close() {
        for (ArrayDeque<Work> stage : List.of(reading, applying)) {
            stage.forEach(Replay::awaitQuietly);
        }
        chunks.forEach(EffectChunk::free);
        keyspace.pages().endBulk();
    }
}
