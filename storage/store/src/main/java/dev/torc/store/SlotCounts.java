package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.Hasher;
import dev.torc.store.hashing.Homes;
import dev.torc.store.hashing.SlotSet;
import dev.torc.store.hashing.Slots;

/**
 * Counts the keys of home slots ({@link Homes}) from the index alone, so no write pays for the count.
 *
 * <p>A segment that lies within one slot has its count in its header. A segment that spans several slots has each
 * entry's slot in its prefix and the entry's tag, and a database has at most 8,192 such segments. No record is read,
 * except in a database with placement rules for some of its keys.
 */
public final class SlotCounts {
    private static final int SEGMENTS_AT_ONCE = 16;

    private final long[] counts = new long[Slots.COUNT];
    private final int first;
    private final int last;

    private SlotCounts(int first, int last) {
        this.first = first;
        this.last = last;
    }

    /**
     * Returns the keys of all databases by slot, including expired ones that are not freed yet. Only the numbers from
     * slot {@code first} to {@code last} are valid. Locks one partition at a time.
     */
    public static long[] of(Keyspace keyspace, int first, int last) {
        SlotCounts slots = new SlotCounts(first, last);
        for (int db = 0; db < keyspace.databases(); db++) {
            Homes homes = keyspace.homes();
            if (homes.isWhole(db)) {
                slots.counts[homes.ofWhole(db)] += keyspace.size(db);
                continue;
            }
            if (homes.hasRules(db)) {
                slots.addByName(keyspace, db);
                continue;
            }
            int end = keyspace.partitionOf(SlotSet.firstHash(last)).number();
            for (int i = keyspace.partitionOf(SlotSet.firstHash(first)).number(); i <= end; i++) {
                if (keyspace.partition(i).size(db) > 0) {
                    slots.addPartition(keyspace.partition(i), db);
                }
            }
        }
        return slots.counts;
    }

    private void addByName(Keyspace keyspace, int db) {
        keyspace.walks().forEach(db, 0, record -> counts[keyspace.homeOf(db, record)]++);
    }

    private void addPartition(Partition partition, int db) {
        long start = partition.firstHash();
        long hash = Hasher.slot(start) < first ? SlotSet.firstHash(first) : start;
        partition.lock();
        try {
            for (int segments = 1; ; segments++) {
                Index index = partition.index(db);
                if (index == null) {
                    return;
                }
                long segment = index.segmentAt(hash);
                if (segment != 0) {
                    addSegment(segment, Hasher.slot(hash));
                }
                hash = index.segmentEnd(hash);
                if (!index.covers(hash) || Hasher.slot(hash) > last) {
                    return;
                }
                if (segments % SEGMENTS_AT_ONCE == 0) {
                    partition.letOthersIn();
                }
            }
        } finally {
            partition.unlock();
        }
    }

    /** @param from the lowest slot to count: the index may have been replaced while others had the lock */
    private void addSegment(long segment, int from) {
        int depth = Segment.depth(segment);
        if (depth >= Slots.BITS) {
            counts[from] += Segment.entries(segment);
            return;
        }
        long prefix = Segment.prefix(segment);
        long end = Segment.end(segment);
        for (long at = Segment.bucket(segment, 0); at < end; at += Long.BYTES) {
            long entry = Memory.getLong(at);
            int slot = Hasher.slot(prefix | entry >>> depth); // the tag is the top of an entry
            if (entry != 0 && slot >= from) {
                counts[slot]++;
            }
        }
    }
}
