package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;

/** Checks the invariants that every {@link Index} keeps between two calls. */
record IndexCheck(Index index, Heap heap) {

    /** Checks the whole index. Throws AssertionError at the first broken invariant. */
    void run() {
        long[] counted = new long[1];
        int[] segments = new int[1];
        index.forEachSegment(segment -> {
            counted[0] += checkSegment(segment);
            segments[0]++;
        });
        require(counted[0] == index.size(), "entries counted", counted[0]);
        require(segments[0] == index.segments().size(), "segments counted", segments[0]);
    }

    private int checkSegment(long segment) {
        int n = Segment.buckets(segment);
        require(
                n >= Segment.BUCKETS_MIN && n <= Segment.BUCKETS_MAX && (n + 1) % Segment.BUCKETS_STEP == 0,
                "buckets",
                n);
        require(index.segmentAt(Segment.prefix(segment)) == segment, "directory leads to segment", segment);
        require(index.segments().contains(segment), "segment is listed", segment);
        int[] count = new int[1];
        Segment.forEachSlot(segment, slot -> {
            checkSlot(segment, slot);
            count[0]++;
        });
        require(count[0] == Segment.entries(segment) && count[0] > 0, "entries of segment", count[0]);
        return count[0];
    }

    private void checkSlot(long segment, long slot) {
        int depth = Segment.depth(segment);
        long value = Memory.getLong(slot);
        long record = Index.record(value);
        long layout = Record.layout(record);
        require(Record.type(record) != 0, "live record", record);
        require(index.cut() != null || !index.isOwed(value), "owed to no snapshot", value);
        require(Record.footprint(record, layout) <= heap.capacity(record), "record fits its chunk", record);
        long hash = index.hashOf(record);
        require(Directory.prefixOf(hash, depth) == Segment.prefix(segment), "hash in segment", hash);
        require(value >>> Segment.TAG_SHIFT == Segment.tag(hash, depth), "tag", value);
        require(index.locateRecord(hash, record) == slot, "found again", slot);
        require(
                index.locate(hash, Record.keyAddress(record, layout), Record.keyLength(layout)) == slot,
                "key found once",
                slot);
        long expiry = Record.expireAtMs(record, layout);
        require(
                expiry == Record.NEVER || expiry >= Segment.earliestExpiryMs(segment),
                "earliest expiry is a lower bound",
                expiry);
    }

    private static void require(boolean holds, String what, long value) {
        if (!holds) {
            throw new AssertionError("index invariant broken: " + what + ", " + value);
        }
    }
}
