package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.eviction.Evictor;

/**
 * Keeps the eviction state of a partition's entries up to date. It visits the indexes segment by segment, in rounds.
 * Guarded by the partition's lock.
 */
final class AgeSweeper {
    private static final long ROUND_MS = 60_000;

    private final Partition partition;
    private int db;
    private long hash;
    private long nextRoundMs;
    private boolean inRound;

    AgeSweeper(Partition partition) {
        this.partition = partition;
    }

    /** Gives every entry a fair state after a change of the eviction policy. Visits the whole partition at once. */
    void neutralise(long nowMs) {
        Evictor evictor = partition.evictor();
        for (int db = 0; db < partition.databases.count(); db++) {
            Index index = partition.index(db);
            if (index != null) {
                index.forEachSlot(slot -> {
                    long value = Memory.getLong(slot);
                    Index.setState(slot, value, evictor.neutral(Index.state(value), nowMs));
                });
            }
        }
    }

    boolean isInRound() {
        return inRound;
    }

    /** Continues the round and visits at most {@code segments} segments. */
    void run(int segments, long nowMs) {
        if (!inRound) {
            if (nowMs < nextRoundMs) {
                return;
            }
            inRound = true;
            nextRoundMs = nowMs + ROUND_MS;
            db = 0;
            hash = partition.firstHash();
        }
        for (int i = 0; i < segments && inRound; i++) {
            step(nowMs);
        }
    }

    private void step(long nowMs) {
        Index index = partition.index(db);
        if (index == null || !index.covers(hash)) {
            db++;
            hash = partition.firstHash();
            inRound = db < partition.databases.count();
            return;
        }
        long segment = index.segmentAt(hash);
        hash = index.segmentEnd(hash);
        if (segment == 0) {
            return;
        }
        long end = Segment.end(segment);
        for (long slot = Segment.bucket(segment, 0); slot < end; slot += 8) {
            long value = Memory.getLong(slot);
            if (value != 0) {
                int state = Index.state(value);
                int aged = partition.evictor().age(state, nowMs);
                if (aged != state) {
                    Index.setState(slot, value, aged);
                }
            }
        }
    }
}
