package dev.torc.commands.feature.tracking;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;
import dev.torc.store.Extension;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.LongToIntFunction;
import java.util.stream.LongStream;

/**
 * Who has read which keys of one partition. Guarded by the partition's lock. It lies outside the Java heap, which would
 * not bear a million keys.
 *
 * <p>Keys are in one hash table, their readers in another, by key and client. So a read costs the same, however many
 * clients read a hot key.
 *
 * <pre>
 *     a key                                    a reader
 *  0  next key of the bucket, or 0             next reader of the bucket, or 0
 *  8  its hash                                 the key's address here
 * 16  its last reader                          the client's id
 * 24  number of readers, 4 bytes               the key's reader before, or 0
 * 28  length, 4 bytes
 * 32  its first tag, or 0: see {@link TrackedTags}; then the key's bytes
 * </pre>
 */
public final class TrackedKeys {

    private static final int HASH = 8;
    private static final int LAST_READER = 16;
    private static final int READERS = 24;
    private static final int LENGTH = 28;
    private static final int TAGS = 32;
    private static final int BYTES = 40;

    private static final int OF_KEY = 8;
    private static final int CLIENT = 16;
    private static final int BEFORE = 24;
    private static final int READER = 32;

    private static final int BUCKETS_MIN = 64;

    /** A key takes one more place of the table's limit for so many bytes of its name. */
    private static final int PLACE_BYTES = 1 << 10;

    /** Most readers of a key that {@link #lowest} asks about. */
    private static final int READERS_RANKED = 4;

    private final Heap heap;
    private final TrackedTags tags;
    private long[] keyBuckets = new long[BUCKETS_MIN];
    private long[] readerBuckets = new long[BUCKETS_MIN];
    private int keys;
    private int readers;
    private long places;

    /** What {@link Tracking}'s sums have of this partition's places and entries. */
    long summedPlaces;

    long summedEntries;

    /** The bucket where {@link #someEntry} continues. */
    private int hand;

    public TrackedKeys(PageHeap pages) {
        this.heap = new Heap(pages);
        this.tags = new TrackedTags(heap);
    }

    /** Returns the sum of all keys' readers. */
    int entries() {
        return readers;
    }

    int keys() {
        return keys;
    }

    /** Returns how many places of the table's limit the keys take. Other threads get a slightly old number. */
    long places() {
        return places;
    }

    static int placesOf(int keyLength) {
        return 1 + keyLength / PLACE_BYTES;
    }

    /**
     * Remembers that a client has read a key.
     *
     * @param extension the key's, with its tags
     * @return how many clients have read it now; 0 if this one had already
     */
    int add(long hash, long key, int length, Extension extension, long client) {
        long entry = find(hash, key, length);
        if (entry != 0) {
            tags.add(entry, entry + TAGS, extension); // the name may have other tags in another database
            if (hasReader(entry, client)) {
                return 0;
            }
        }
        long reader = heap.allocate(READER, Heap.OTHER);
        if (entry == 0) {
            try {
                entry = addKey(hash, key, length, extension);
            } catch (MemoryExhaustedException e) {
                heap.free(reader, Heap.OTHER);
                throw e;
            }
        }
        if (readers == readerBuckets.length) {
            growReaders();
        }
        Memory.putLong(reader + OF_KEY, entry);
        Memory.putLong(reader + CLIENT, client);
        Memory.putLong(reader + BEFORE, Memory.getLong(entry + LAST_READER));
        link(readerBuckets, readerBucket(entry, client), reader);
        readers++;
        int count = Memory.getInt(entry + READERS) + 1;
        Memory.putLong(entry + LAST_READER, reader);
        Memory.putInt(entry + READERS, count);
        return count;
    }

    private long addKey(long hash, long key, int length, Extension extension) {
        long entry = heap.allocate(BYTES + (long) length, Heap.OTHER);
        Memory.putLong(entry + TAGS, 0);
        try {
            tags.add(entry, entry + TAGS, extension);
        } catch (MemoryExhaustedException e) {
            tags.remove(Memory.getLong(entry + TAGS));
            heap.free(entry, Heap.OTHER);
            throw e;
        }
        if (keys == keyBuckets.length) {
            growKeys();
        }
        Memory.putLong(entry + HASH, hash);
        Memory.putLong(entry + LAST_READER, 0);
        Memory.putInt(entry + READERS, 0);
        Memory.putInt(entry + LENGTH, length);
        Memory.copy(key, entry + BYTES, length);
        link(keyBuckets, keyBucket(hash), entry);
        keys++;
        places += placesOf(length);
        return entry;
    }

    private long find(long hash, long key, int length) {
        for (long at = keyBuckets[keyBucket(hash)]; at != 0; at = Memory.getLong(at)) {
            if (hash(at) == hash && keyLength(at) == length && Memory.equal(key(at), key, length)) {
                return at;
            }
        }
        return 0;
    }

    private boolean hasReader(long entry, long client) {
        for (long at = readerBuckets[readerBucket(entry, client)]; at != 0; at = Memory.getLong(at)) {
            if (Memory.getLong(at + OF_KEY) == entry && Memory.getLong(at + CLIENT) == client) {
                return true;
            }
        }
        return false;
    }

    /** Removes some readers of a key. */
    void removeClients(long hash, long key, int length, LongPredicate which) {
        long entry = find(hash, key, length);
        if (entry == 0) {
            return;
        }
        long kept = 0;
        int left = 0;
        for (long at = Memory.getLong(entry + LAST_READER); at != 0; ) {
            long before = Memory.getLong(at + BEFORE);
            if (which.test(Memory.getLong(at + CLIENT))) {
                removeReader(entry, at);
            } else {
                Memory.putLong(at + BEFORE, kept);
                kept = at;
                left++;
            }
            at = before;
        }
        Memory.putLong(entry + LAST_READER, kept);
        Memory.putInt(entry + READERS, left);
        if (left == 0) {
            removeKey(entry);
        }
    }

    /**
     * Removes a key with all its readers.
     *
     * @param key its address, which may be in the entry itself
     */
    void remove(long hash, long key, int length, LongConsumer to) {
        long entry = find(hash, key, length);
        if (entry == 0) {
            return;
        }
        for (long at = Memory.getLong(entry + LAST_READER); at != 0; ) {
            long before = Memory.getLong(at + BEFORE);
            to.accept(Memory.getLong(at + CLIENT));
            removeReader(entry, at);
            at = before;
        }
        removeKey(entry); // removed last, because the caller's key may lie in it
    }

    private void removeReader(long entry, long reader) {
        unlink(readerBuckets, readerBucket(entry, Memory.getLong(reader + CLIENT)), reader);
        heap.free(reader, Heap.OTHER);
        readers--;
    }

    private void removeKey(long entry) {
        tags.remove(Memory.getLong(entry + TAGS));
        unlink(keyBuckets, keyBucket(hash(entry)), entry);
        places -= placesOf(keyLength(entry));
        heap.free(entry, Heap.OTHER);
        keys--;
    }

    /** Returns a key's entry, another one each time if possible, or 0. */
    long someEntry() {
        for (int i = 0; i < keyBuckets.length && keys > 0; i++) {
            hand = (hand + 1) % keyBuckets.length;
            if (keyBuckets[hand] != 0) {
                return keyBuckets[hand];
            }
        }
        return 0;
    }

    /** Returns how many buckets {@link #entryIn} can search. */
    int buckets() {
        return keyBuckets.length;
    }

    /** Returns the first entry in a bucket that passes a test, or 0. */
    long entryIn(int bucket, LongPredicate which) {
        for (long at = keyBuckets[bucket]; at != 0; at = Memory.getLong(at)) {
            if (which.test(at)) {
                return at;
            }
        }
        return 0;
    }

    /** Returns the entries of all keys with a tag. */
    long[] entriesOf(long tag) {
        LongStream.Builder entries = LongStream.builder();
        tags.forEach(tag, entries);
        return entries.build().distinct().toArray();
    }

    /** Returns the lowest rank among a key's last readers. */
    static int lowest(long entry, LongToIntFunction rankOfClient) {
        int lowest = Integer.MAX_VALUE;
        long reader = Memory.getLong(entry + LAST_READER);
        for (int i = 0; reader != 0 && i < READERS_RANKED; i++) {
            lowest = Math.min(lowest, rankOfClient.applyAsInt(Memory.getLong(reader + CLIENT)));
            reader = Memory.getLong(reader + BEFORE);
        }
        return lowest;
    }

    static long hash(long entry) {
        return Memory.getLong(entry + HASH);
    }

    static long key(long entry) {
        return entry + BYTES;
    }

    static int keyLength(long entry) {
        return Memory.getInt(entry + LENGTH);
    }

    void clear() {
        forEach(keyBuckets, entry -> tags.remove(Memory.getLong(entry + TAGS)));
        forEach(keyBuckets, entry -> heap.free(entry, Heap.OTHER));
        forEach(readerBuckets, reader -> heap.free(reader, Heap.OTHER));
        keyBuckets = new long[BUCKETS_MIN];
        readerBuckets = new long[BUCKETS_MIN];
        keys = 0;
        places = 0;
        readers = 0;
    }

    // ---- buckets

    /** Visits all entries of a table. The action may free its entry, or link it into another table. */
    static void forEach(long[] buckets, LongConsumer action) {
        for (long first : buckets) {
            for (long at = first; at != 0; ) {
                long next = Memory.getLong(at);
                action.accept(at);
                at = next;
            }
        }
    }

    private void growKeys() {
        long[] old = keyBuckets;
        keyBuckets = new long[2 * old.length];
        forEach(old, at -> link(keyBuckets, keyBucket(hash(at)), at));
    }

    private void growReaders() {
        long[] old = readerBuckets;
        readerBuckets = new long[2 * old.length];
        forEach(
                old,
                at -> link(readerBuckets, readerBucket(Memory.getLong(at + OF_KEY), Memory.getLong(at + CLIENT)), at));
    }

    private static void link(long[] buckets, int bucket, long entry) {
        Memory.putLong(entry, buckets[bucket]);
        buckets[bucket] = entry;
    }

    private static void unlink(long[] buckets, int bucket, long entry) {
        long next = Memory.getLong(entry);
        if (buckets[bucket] == entry) {
            buckets[bucket] = next;
            return;
        }
        long before = buckets[bucket];
        while (Memory.getLong(before) != entry) {
            before = Memory.getLong(before);
        }
        Memory.putLong(before, next);
    }

    /** Returns the bucket of a key. The low bits of its hash are random. */
    private int keyBucket(long hash) {
        return (int) hash & (keyBuckets.length - 1);
    }

    private int readerBucket(long entry, long client) {
        long mixed = (entry + client * 0x9E3779B97F4A7C15L) * 0xD6E8FEB86659FD93L;
        return (int) (mixed >>> 32) & (readerBuckets.length - 1);
    }
}
