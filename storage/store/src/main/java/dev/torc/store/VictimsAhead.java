package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.store.eviction.Evictor;

/**
 * Loads into the processor's cache what a round of eviction will probably read, as {@link ReadAhead} does for look-ups:
 * first its buckets and their segments' headers, then the sizes of their records. Outside a slab, each size costs a
 * cache miss of its own.
 *
 * <p>Guarded by the partition's lock.
 */
final class VictimsAhead {
    private final Evictor evictor;
    private final long[] segments = new long[Evictor.BUCKETS];
    private final long[] buckets = new long[Evictor.BUCKETS];

    @SuppressWarnings("unused") // prevents the compiler from removing the loads
    private long read;

    VictimsAhead(Evictor evictor) {
        this.evictor = evictor;
    }

    /** Reads ahead in one database, for the round that has just begun. */
    void run(Index index) {
        int n = 0;
        for (int i = 0; i < buckets.length; i++) {
            long hash = evictor.likelyHash(i);
            segments[n] = index.segmentAt(hash);
            if (segments[n] != 0) {
                buckets[n++] = index.bucketOf(hash);
            }
        }
        long sum = 0;
        for (int i = 0; i < n; i++) {
            sum += Memory.getLong(segments[i]) + Memory.getLong(buckets[i]);
        }
        for (int i = 0; i < n && evictor.wantsBytes(); i++) {
            for (int slot = 0; slot < Segment.SLOTS; slot++) {
                sum += Heap.peekCapacity(Index.recordAt(buckets[i] + 8L * slot));
            }
        }
        read = sum;
    }
}
