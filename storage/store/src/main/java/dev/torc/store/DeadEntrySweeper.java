package dev.torc.store;

import dev.torc.memory.Memory;

/**
 * Frees a partition's entries whose tags were invalidated, in slices, and reports the tags of the others again. The
 * journal does not record this: its readers know of the invalidation and free their own entries. Only tools need more
 * ({@link Keyspace#reportDeadKeys}).
 *
 * <p>Guarded by the partition's lock.
 */
final class DeadEntrySweeper {
    private final Partition partition;
    private final Keyspace keyspace;
    private final ExpiryCrawler crawler;
    private int joined;
    private int finished;
    private int db;
    private long hash;

    DeadEntrySweeper(Keyspace keyspace, Partition partition, ExpiryCrawler crawler) {
        this.partition = partition;
        this.keyspace = keyspace;
        this.crawler = crawler;
    }

    /** Starts the round again after databases were swapped, because a swap mixes visited and unvisited ones. */
    void restart() {
        joined = finished;
    }

    /**
     * Visits at most {@code segments} segments.
     *
     * @return whether more are to be visited
     */
    boolean run(int segments) {
        int round = keyspace.invalidations().sweeps().round();
        if (finished == round) {
            return false;
        }
        if (joined != round) {
            joined = round;
            partition.tags().dead().beginSweep(round);
            db = 0;
            hash = partition.firstHash();
        }
        for (int i = 0; i < segments; i++) {
            Index index = partition.index(db);
            if (index != null && index.covers(hash)) {
                long segment = index.segmentAt(hash);
                long next = index.segmentEnd(hash);
                if (segment != 0) {
                    sweep(index, segment);
                }
                hash = next;
            } else {
                db++;
                hash = partition.firstHash();
                if (db > keyspace.hidden()) {
                    finished = round;
                    partition.tags().dead().endSweep();
                    keyspace.invalidations().sweeps().swept();
                    return false;
                }
            }
        }
        return true;
    }

    private void sweep(Index index, long segment) {
        index.readAhead(segment);
        long slotsEnd = Segment.end(segment);
        for (long slot = Segment.bucket(segment, 0); slot < slotsEnd; ) {
            long value = Memory.getLong(slot);
            if (value != 0 && partition.tags().isDead(Index.record(value))) {
                crawler.removeDead(db, index, slot); // another entry may have moved here
            } else {
                if (value != 0) {
                    partition.tags().renew(Index.record(value));
                }
                slot += 8;
            }
        }
        index.shrinkIfSparse(hash, segment);
        partition.memory().publish();
    }
}
