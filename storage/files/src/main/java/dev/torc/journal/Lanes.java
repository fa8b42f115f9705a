package dev.torc.journal;

import dev.torc.store.Change;
import dev.torc.store.ChangeReplay;
import dev.torc.store.Keyspace;
import dev.torc.store.LaneReplay;
import dev.torc.store.hashing.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Applies effects in parallel, for recovery ({@link Replay}) and for a replica ({@link FrameBatch}).
 *
 * <p>A {@link Lane} is a set of partitions. It applies its effects one chunk at a time, on any worker, so a key's
 * changes stay in order, and two workers never need the same partition. Effects without a key run after all lanes, in
 * their own order; {@link LaneReplay} explains why that is safe. A chunk with an effect for which it is unsafe is a
 * <em>barrier</em>: one worker applies it, after all earlier chunks and before all later ones.
 *
 * <p>One thread calls {@link #apply}. After a failure, all work that depends on it fails too.
 */
final class Lanes {
    private final Keyspace keyspace;
    private final Replay.Applier applier;
    private final Executor executor;
    private final short[] laneOfSlot = new short[Slots.COUNT];
    private final Lane[] lanes;

    /** Has all partitions. It applies barriers, and the effects without a key. */
    private final Lane whole;

    /** The last work of each of the {@link #lanes}, and then that of {@link #whole}. */
    private final CompletableFuture<?>[] done;

    private long barriers;

    private Lanes(Keyspace keyspace, Replay.Applier applier, boolean isLocked, Executor executor, int workers) {
        this.keyspace = keyspace;
        this.applier = applier;
        this.executor = executor;
        this.lanes = new Lane[Math.min(keyspace.partitions(), 2 * workers)];
        Arrays.setAll(lanes, number -> new Lane(keyspace, applier, isLocked, number, lanes.length));
        this.whole = new Lane(keyspace, applier, isLocked, 0, 1);
        this.done = new CompletableFuture<?>[lanes.length + 1];
        Arrays.fill(done, CompletableFuture.completedFuture(true));
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            laneOfSlot[slot] = (short) (slot * keyspace.partitions() / Slots.COUNT % lanes.length);
        }
    }

    /** Returns lanes for a keyspace that nobody reads yet. The applier takes the locks. */
    static Lanes ofLoad(Keyspace keyspace, Replay.Applier applier, Executor executor, int workers) {
        return new Lanes(keyspace, applier, false, executor, workers);
    }

    /** Returns lanes whose caller holds the locks of all partitions until each {@link #apply} is done. */
    static Lanes underLocks(Keyspace keyspace, Executor executor, int workers) {
        Replay.Applier applier = Replay.Applier.withoutBarriers(
                (change, key, nowMs) -> ChangeReplay.applyLocked(keyspace, change, key, nowMs));
        return new Lanes(keyspace, applier, true, executor, workers);
    }

    /** Returns a chunk that sorts its effects for these lanes. The caller frees it. */
    EffectChunk newChunk() {
        return new EffectChunk(keyspace.pages(), laneOfSlot, lanes.length, this::isBarrier);
    }

    private boolean isBarrier(Change keyless) {
        return applier.needsBarriers() || LaneReplay.needsBarrier(keyspace, keyless);
    }

    /** Returns how many chunks were barriers. */
    long barriers() {
        return barriers;
    }

    /**
     * Has workers apply chunks behind the earlier ones.
     *
     * @param nowMs time of the keys' last access, Unix milliseconds
     * @return completes when no worker uses the chunks any more
     */
    CompletableFuture<?> apply(List<EffectChunk> chunks, long nowMs) {
        List<CompletableFuture<?>> begun = new ArrayList<>();
        int from = 0;
        for (int i = 0; i < chunks.size(); i++) {
            EffectChunk chunk = chunks.get(i);
            if (chunk.isBarrier()) {
                spread(chunks.subList(from, i), nowMs, begun);
                begun.add(behindAll(() -> whole.applyAll(chunk, nowMs)));
                Arrays.fill(done, begun.getLast());
                barriers++;
                from = i + 1;
            }
        }
        spread(chunks.subList(from, chunks.size()), nowMs, begun);
        return CompletableFuture.allOf(begun.toArray(new CompletableFuture<?>[0]));
    }

    /** Gives each lane one task for chunks that are no barriers. */
    private void spread(List<EffectChunk> chunks, long nowMs, List<CompletableFuture<?>> begun) {
        for (int i = 0; i < lanes.length; i++) {
            Lane lane = lanes[i];
            if (chunks.stream().anyMatch(lane::hasWorkIn)) {
                done[i] = done[i].thenRunAsync(() -> chunks.forEach(chunk -> lane.applyOwn(chunk, nowMs)), executor);
                begun.add(done[i]);
            }
        }
        if (chunks.stream().anyMatch(chunk -> chunk.firstKeyless() != EffectChunk.NONE)) {
            begun.add(behindAll(() -> chunks.forEach(chunk -> whole.applyKeyless(chunk, nowMs))));
        }
    }

    private CompletableFuture<?> behindAll(Runnable task) {
        done[lanes.length] = CompletableFuture.allOf(done).thenRunAsync(task, executor);
        return done[lanes.length];
    }
}
