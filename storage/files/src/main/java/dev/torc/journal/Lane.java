package dev.torc.journal;

import dev.torc.store.Change;
import dev.torc.store.Keyspace;
import dev.torc.store.LaneReplay;
import dev.torc.store.ReadAhead;
import dev.torc.store.hashing.Key;

/** Applies the effects of some partitions for {@link Lanes}, in their order. One worker at a time runs it. */
final class Lane {
    private final Keyspace keyspace;
    private final Replay.Applier applier;
    private final boolean isLocked;
    private final int number;
    private final LaneReplay partitions;
    private final Effects effects = new Effects();
    private final Key key = new Key();
    private final ReadAhead ahead;

    /** The addresses of the next effects, and their hash slots. */
    private final long[] batch = new long[ReadAhead.KEYS_MAX];

    private final int[] slots = new int[ReadAhead.KEYS_MAX];

    /** @param isLocked whether a thread that waits for the lanes holds the locks of all partitions */
    Lane(Keyspace keyspace, Replay.Applier applier, boolean isLocked, int number, int lanes) {
        this.keyspace = keyspace;
        this.applier = applier;
        this.isLocked = isLocked;
        this.number = number;
        this.partitions = new LaneReplay(keyspace, number, lanes);
        this.ahead = new ReadAhead(keyspace);
    }

    boolean hasWorkIn(EffectChunk chunk) {
        return chunk.first(number) != EffectChunk.NONE || chunk.endsEntries();
    }

    /** Applies the changes of the lane's keys, and its part of each invalidation between them. */
    void applyOwn(EffectChunk chunk, long nowMs) {
        begin();
        long node = chunk.first(number);
        if (chunk.endsEntries()) {
            for (long keyless = chunk.firstKeyless(); keyless != EffectChunk.NONE; keyless = chunk.next(keyless)) {
                if (LaneReplay.endsEntries(effects.checkedAt(chunk.effect(keyless)))) {
                    node = applyBefore(keyless, chunk, node, nowMs);
                    partitions.endEntries(effects.checkedAt(chunk.effect(keyless)), isLocked);
                }
            }
        }
        applyBefore(Long.MAX_VALUE, chunk, node, nowMs);
    }

    /** Applies the effects without a key, which all lanes have passed. */
    void applyKeyless(EffectChunk chunk, long nowMs) {
        begin();
        for (long node = chunk.firstKeyless(); node != EffectChunk.NONE; node = chunk.next(node)) {
            Change change = effects.checkedAt(chunk.effect(node));
            if (change.effect() == Change.Effect.INVALIDATE) {
                LaneReplay.repeatShared(keyspace, change, isLocked, nowMs);
            } else {
                applier.apply(change, key, nowMs);
            }
        }
    }

    /** Applies all effects, while no other lane runs. */
    void applyAll(EffectChunk chunk, long nowMs) {
        begin();
        applyBefore(Long.MAX_VALUE, chunk, chunk.joinLists(), nowMs);
    }

    private void begin() {
        if (isLocked) {
            partitions.takeOverLocks();
        }
    }

    /** Applies a list up to a node of any list, and returns its first node behind that one. */
    private long applyBefore(long end, EffectChunk chunk, long firstNode, long nowMs) {
        long node = firstNode;
        while (node != EffectChunk.NONE && node < end) {
            node = applyBatch(end, chunk, node, nowMs);
        }
        return node;
    }

    /** Applies the next few effects, and returns the node behind them. */
    private long applyBatch(long end, EffectChunk chunk, long firstNode, long nowMs) {
        int count = 0;
        long node = firstNode;
        for (; count < batch.length && node != EffectChunk.NONE && node < end; node = chunk.next(node)) {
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
