package dev.torc.journal;

import dev.torc.store.Keyspace;
import dev.torc.store.ReadAhead;
import dev.torc.store.hashing.Key;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Applies the effects of some partitions for a {@link Replay}, in the order of the file. One worker at a time runs it.
 */
final class Lane {
    private final Keyspace keyspace;
    private final Replay.Applier applier;
    private final long nowMs;
    private final Effects effects = new Effects();
    private final Key key = new Key();
    private final ReadAhead ahead;

    /** The addresses of the next effects, and their hash slots. */
    private final long[] batch = new long[ReadAhead.KEYS_MAX];

    private final int[] slots = new int[ReadAhead.KEYS_MAX];
    private CompletableFuture<?> done = CompletableFuture.completedFuture(true);

    Lane(Keyspace keyspace, Replay.Applier applier, long nowMs) {
        this.keyspace = keyspace;
        this.applier = applier;
        this.nowMs = nowMs;
        this.ahead = new ReadAhead(keyspace);
    }

    /** Has a worker apply a list of a chunk after all earlier lists, unless one of them fails. */
    CompletableFuture<?> add(EffectChunk chunk, long firstNode, Executor executor) {
        done = done.thenRunAsync(() -> apply(chunk, firstNode), executor);
        return done;
    }

    private void apply(EffectChunk chunk, long firstNode) {
        keyspace.pages().prepareBulk();
        for (long node = firstNode; node != EffectChunk.NONE; ) {
            node = applyBatch(chunk, node);
        }
    }

    /** Applies the next few effects, and returns the node behind them. */
    private long applyBatch(EffectChunk chunk, long firstNode) {
        int count = 0;
        long node = firstNode;
        for (; count < batch.length && node != EffectChunk.NONE; node = chunk.next(node)) {
            batch[count++] = chunk.effect(node);
        }
        readAhead(count);
        for (int i = 0; i < count; i++) {
            applier.apply(effects.checkedAt(batch[i]), key, nowMs);
        }
        return node;
    }

    /** Loads the effects' heads into the processor's cache side by side, and then what their look-ups need. */
    private void readAhead(int count) {
        for (int i = 0; i < count; i++) {
            slots[i] = Effects.slot(batch[i]);
        }
        for (int i = 1; i < count; i++) {
            // A snapshot has the keys of a slot together, so their part of the index is in the cache already.
            if (slots[i] != slots[i - 1]) {
                Effects.readAhead(batch[i], keyspace, ahead);
            }
        }
        ahead.run();
    }
}
