package dev.torc.store;

import java.util.Arrays;

/**
 * The segments of an {@link Index} in no order, to draw fair samples of its keys. A random hash alone is fair only if
 * the keys are spread evenly. Keys with one hash tag fill many segments in a single slot, which it would seldom meet.
 *
 * <p>Each segment knows its position in the list. Guarded by the partition's lock.
 */
final class SegmentList {
    private final int prefixBits;
    private long[] segments = new long[4];
    private int size;

    /** Number of segments that would cover the index if all were as deep as the deepest so far. */
    private long sizeIfEven;

    SegmentList(int prefixBits) {
        this.prefixBits = prefixBits;
    }

    int size() {
        return size;
    }

    long get(int position) {
        return segments[position];
    }

    boolean contains(long segment) {
        return Segment.position(segment) < size && segments[Segment.position(segment)] == segment;
    }

    void add(long segment) {
        if (size == segments.length) {
            segments = Arrays.copyOf(segments, size + size / 2);
        }
        put(size++, segment);
        sizeIfEven = Math.max(sizeIfEven, 1L << (Segment.depth(segment) - prefixBits));
    }

    void remove(long segment) {
        put(Segment.position(segment), segments[--size]);
    }

    /** Notes the new address of a segment that compaction has copied. */
    void moved(long to) {
        segments[Segment.position(to)] = to;
    }

    private void put(int position, long segment) {
        segments[position] = segment;
        Segment.setPosition(segment, position);
    }

    /** Turns a random hash of the index's range into one that meets each bucket about equally often. */
    long sample(long randomHash) {
        if (size == 0 || sizeIfEven <= 2L * size) {
            return randomHash;
        }
        long random = randomHash;
        while (true) {
            random = next(random);
            long segment = segments[(int) Math.unsignedMultiplyHigh(random, size)];
            random = next(random);
            if (Math.unsignedMultiplyHigh(random, Segment.BUCKETS_MAX) < Segment.buckets(segment)) {
                return Segment.prefix(segment) | next(random) >>> Segment.depth(segment);
            }
        }
    }

    /** Steps Knuth's linear congruential generator of MMIX. Only the high bits are random enough. */
    private static long next(long random) {
        return random * 6364136223846793005L + 1442695040888963407L;
    }
}
