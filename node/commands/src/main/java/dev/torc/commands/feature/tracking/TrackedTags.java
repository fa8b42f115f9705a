package dev.torc.commands.feature.tracking;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.store.Extension;
import dev.torc.store.hashing.TagHash;
import java.util.function.LongConsumer;

/**
 * Which of a partition's {@link TrackedKeys} have which tag: an invalidated tag is told of at once, while the keys
 * themselves are freed later. Tags of a key that change are a change of the key, which is forgotten then. Guarded by
 * the partition's lock.
 *
 * <pre>
 *     a tag of a key
 *  0  next of the bucket, or 0
 *  8  the one before in the bucket, or 0
 * 16  the key's entry
 * 24  next tag of the same key, or 0
 * 32  the tag's hash
 * </pre>
 */
final class TrackedTags {
    private static final int BEFORE = 8;
    private static final int OF_KEY = 16;
    private static final int NEXT_OF_KEY = 24;
    private static final int TAG = 32;
    private static final int BYTES = 40;

    private static final int BUCKETS_MIN = 16;

    private final Heap heap;
    private long[] buckets = new long[BUCKETS_MIN];
    private int size;

    TrackedTags(Heap heap) {
        this.heap = heap;
    }

    /**
     * Remembers those tags of a key that are new. If memory runs out, the list keeps the tags added so far.
     *
     * @param list address of the field with the key's first tag
     */
    void add(long entry, long list, Extension tags) {
        for (int i = 0; i < tags.tagCount(); i++) {
            long first = Memory.getLong(list);
            if (has(first, tags.tagHash(i))) {
                continue;
            }
            long added = heap.allocate(BYTES, Heap.OTHER);
            if (size == buckets.length) {
                grow();
            }
            Memory.putLong(added + OF_KEY, entry);
            Memory.putLong(added + NEXT_OF_KEY, first);
            Memory.putLong(added + TAG, tags.tagHash(i));
            link(added);
            size++;
            Memory.putLong(list, added);
        }
    }

    private static boolean has(long first, long tag) {
        long at = first;
        while (at != 0 && Memory.getLong(at + TAG) != tag) {
            at = Memory.getLong(at + NEXT_OF_KEY);
        }
        return at != 0;
    }

    /**
     * Forgets the tags of a key.
     *
     * @param first the key's first tag, or 0
     */
    void remove(long first) {
        for (long at = first; at != 0; ) {
            long next = Memory.getLong(at + NEXT_OF_KEY);
            unlink(at);
            heap.free(at, Heap.OTHER);
            size--;
            at = next;
        }
    }

    /** Visits a key's entry for each of its tags that an invalidation ends. None must be removed meanwhile. */
    void forEach(long invalidated, LongConsumer to) {
        boolean isFamily = TagHash.isFamily(invalidated);
        int last = isFamily ? buckets.length - 1 : bucket(invalidated);
        for (int bucket = isFamily ? 0 : last; bucket <= last; bucket++) {
            for (long at = buckets[bucket]; at != 0; at = Memory.getLong(at)) {
                if (TagHash.ends(invalidated, Memory.getLong(at + TAG))) {
                    to.accept(Memory.getLong(at + OF_KEY));
                }
            }
        }
    }

    private int bucket(long tag) {
        return (int) tag & (buckets.length - 1); // it is a hash
    }

    private void link(long added) {
        int bucket = bucket(Memory.getLong(added + TAG));
        long next = buckets[bucket];
        Memory.putLong(added, next);
        Memory.putLong(added + BEFORE, 0);
        if (next != 0) {
            Memory.putLong(next + BEFORE, added);
        }
        buckets[bucket] = added;
    }

    private void unlink(long removed) {
        long next = Memory.getLong(removed);
        long before = Memory.getLong(removed + BEFORE);
        if (before == 0) {
            buckets[bucket(Memory.getLong(removed + TAG))] = next;
        } else {
            Memory.putLong(before, next);
        }
        if (next != 0) {
            Memory.putLong(next + BEFORE, before);
        }
    }

    private void grow() {
        long[] old = buckets;
        buckets = new long[2 * old.length];
        TrackedKeys.forEach(old, this::link);
    }
}
