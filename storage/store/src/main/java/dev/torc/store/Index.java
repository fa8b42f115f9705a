package dev.torc.store;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.memory.PageHeap;
import dev.torc.store.hashing.Hasher;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The index of one database in one partition. It finds a key's record.
 *
 * <h2>Shape</h2>
 *
 * A key's hash ({@link Hasher}) is used from its top bits down. The first bits select the partition. The next ones lead
 * through a {@link Directory} to a {@link Segment} of at most 4 KiB. The 16 bits after them are the tag: it selects the
 * bucket and tells the bucket's entries apart. A look-up reads a directory entry (small and usually cached), one bucket
 * and one record.
 *
 * <h2>Growth</h2>
 *
 * A segment grows by four buckets at a time until it has 63. This moves 8-byte slots and reads no record. Then the
 * segment splits by the next hash bit into two of half the size, which reads its records (about 440) once. So the index
 * is about four fifths full at any size, and it is never rehashed as a whole. The longest single step is the split of
 * one segment. A bulk load ({@link #beginBulk}) uses larger steps: segments double, or have their final size from the
 * start if the number of keys is known.
 *
 * <h2>Order</h2>
 *
 * Directory, segments and buckets are ordered by hash, whatever their depth and size. {@link #scanBucket} visits the
 * buckets in that order, and a cursor is the lowest hash of the next bucket. So a scan visits each entry that stays
 * exactly once, even if the index grows, shrinks or splits meanwhile. The keys of one slot are one range.
 *
 * <p>Guarded by the partition's lock, except for {@link #entryOf}, which {@link ReadAhead} calls without it. Sources:
 * Fagin et al., Extendible Hashing (1979); bucketised linear probing after Knuth, TAOCP 3, 6.4.
 */
final class Index {
    /** Maximum depth of a segment. A cursor holds 52 bits of a hash, and the last 16 of them are the tag. */
    static final int DEPTH_MAX = 36;

    /** Average number of entries for which segments are prepared. A segment takes 441, so few of them have to split. */
    private static final int EXPECTED_IN_SEGMENT = 400;

    /** Kept by the partition's ledger. */
    final ClassCounts classes = new ClassCounts();

    private final Heap heap;
    private final IndexLayout layout;
    private final Hasher hasher;
    private final int prefixBits;
    private final long prefix;
    private final Directory root;
    private final SegmentList segments;
    private long entries;

    @SuppressWarnings("unused") // prevents the compiler from removing the loads
    private long read;

    /** Lowest hash that {@link #clearSegment} has not cleared yet. */
    private long clearedTo;

    /**
     * Whether a bulk load is under way. Segments then grow in few, large steps, and {@link #trim} shrinks them later.
     */
    private boolean bulk;

    /** Number of entries announced by {@link #expect}. {@link #trim} resets it. */
    private long expected;

    /** Number of buckets of a new segment. */
    private int firstBuckets = Segment.BUCKETS_MIN;

    /**
     * The snapshot that still has to save entries of this index, or null. It receives their records when a command
     * replaces or removes them.
     */
    private @Nullable IndexCut cut;

    /** Value of the bit {@link Segment#CUT_SIDE} in slots of entries that no snapshot still has to save. */
    private long settled;

    /**
     * @param prefixBits number of hash bits that select the partition
     * @param prefix value of these bits, at the top of the number
     */
    Index(Heap heap, IndexLayout layout, Hasher hasher, int prefixBits, long prefix) {
        this.heap = heap;
        this.layout = layout;
        this.hasher = hasher;
        this.prefixBits = prefixBits;
        this.prefix = prefix;
        this.clearedTo = prefix;
        this.root = new Directory(prefixBits, Directory.entry(0, prefixBits, 0));
        this.segments = new SegmentList(prefixBits);
    }

    SegmentList segments() {
        return segments;
    }

    long size() {
        return entries;
    }

    /** Prepares for a bulk load. The index grows faster and uses more memory, which {@link #trim} frees later. */
    void beginBulk() {
        bulk = true;
    }

    /** Gives a new index the shape for this many entries at once. Only during a bulk load. */
    void expect(long entriesToCome) {
        expected = entriesToCome;
        int depth = prefixBits;
        long each = entriesToCome;
        while (each > EXPECTED_IN_SEGMENT && depth < DEPTH_MAX) {
            each /= 2;
            depth++;
        }
        for (long i = 0; i < 1L << (depth - prefixBits); i++) {
            root.put(prefix | i << (64 - depth), depth, Directory.entry(0, depth, 0));
        }
        firstBuckets = Segment.bucketsFor((int) each);
    }

    /** Ends a bulk load. {@link #trim} frees the surplus memory. */
    void endBulk() {
        bulk = false;
        firstBuckets = Segment.BUCKETS_MIN;
    }

    /**
     * Returns whether far fewer entries came than were announced. Such an index should be built anew, because
     * {@link #trim} cannot merge segments.
     */
    boolean isOversized() {
        return entries < expected / 4 && cut == null;
    }

    /**
     * Frees surplus buckets of all segments. The announced number of entries is forgotten, unless a snapshot prevents
     * building the index anew.
     */
    void trim() {
        if (cut == null) {
            expected = 0;
        }
        forEachSegment(segment -> {
            int fitting = Segment.bucketsFor(Segment.entries(segment));
            if (fitting < Segment.buckets(segment)) {
                resize(segment, fitting);
            }
        });
    }

    /** Copies all entries to an empty index of the same range. If an allocation fails, some of them are there. */
    void copyTo(Index other) {
        other.classes.add(classes, 1);
        forEachSlot(slot -> {
            long value = Memory.getLong(slot);
            long hash = hashOf(record(value));
            // Only the segment's bound covers the fields of hashes too.
            other.insert(hash, record(value), state(value), Segment.earliestExpiryMs(segmentAt(hash)));
        });
    }

    /** Frees all segments but no records, as another index has taken them over. */
    void dispose() {
        forEachSegment(this::free);
    }

    @Nullable IndexCut cut() {
        return cut;
    }

    /** Starts a cut, which marks all entries as still to be saved. Null ends it after all of them were saved. */
    void cut(@Nullable IndexCut to) {
        if (to != null) {
            settled ^= Segment.CUT_SIDE;
        }
        cut = to;
    }

    /**
     * Returns whether a snapshot still has to save the entry with this slot value. Its record must not change until
     * then.
     */
    boolean isOwed(long slotValue) {
        return ((slotValue ^ settled) & Segment.CUT_SIDE) != 0;
    }

    /**
     * Returns whether a snapshot still has to save the entry with this record. The record must not change until then.
     */
    boolean isOwed(long hash, long record) {
        return cut != null && isOwed(Memory.getLong(locateRecord(hash, record)));
    }

    /** Marks the entry in a slot as saved. */
    void settle(long slot) {
        Memory.putLong(slot, Memory.getLong(slot) & ~Segment.CUT_SIDE | settled);
    }

    /** Makes a slot point to a new record of the same key, and releases the old record. */
    void replaceRecord(long slot, long recordAddress) {
        long value = Memory.getLong(slot);
        setRecord(slot, recordAddress);
        settle(slot);
        release(value);
    }

    /**
     * Frees the record of a former slot value. If a snapshot still has to save it, the snapshot frees it afterwards.
     */
    void release(long slotValue) {
        IndexCut c = cut;
        if (c != null && isOwed(slotValue)) {
            c.retire(slotValue);
        } else {
            heap.free(record(slotValue), Heap.RECORDS);
        }
    }

    // ---- look-up

    /**
     * Returns the address of the slot that holds this key, or 0 if the key is absent. Valid until the index changes.
     */
    long locate(long hash, long key, int keyLength) {
        long entry = entryOf(hash);
        int n = Directory.buckets(entry);
        if (n == 0) {
            return 0;
        }
        long segment = PageHeap.BASE + Directory.segmentOffset(entry);
        int tag = Segment.tag(hash, Directory.depth(entry));
        int b = Segment.home(tag, n);
        int probed = 0;
        do {
            long bucket = Segment.bucket(segment, b);
            for (int slots = Segment.slotsWith(bucket, tag); slots != 0; slots &= slots - 1) {
                long slot = bucket + 8L * Integer.numberOfTrailingZeros(slots);
                if (holdsKey(slot, key, keyLength)) {
                    return slot;
                }
            }
            if (!Segment.overflows(segment, b)) {
                return 0;
            }
            b = b + 1 == n ? 0 : b + 1;
        } while (++probed < n);
        return 0;
    }

    /** Returns the record of a key that is known only by its hash, or 0. */
    long recordWithHash(long hash) {
        long segment = segmentAt(hash);
        int n = segment == 0 ? 0 : Segment.buckets(segment);
        for (int probed = 0; probed < n; probed++) {
            int tag = Segment.tag(hash, Segment.depth(segment));
            int b = (Segment.home(tag, n) + probed) % n;
            long bucket = Segment.bucket(segment, b);
            for (int slots = Segment.slotsWith(bucket, tag); slots != 0; slots &= slots - 1) {
                long value = Memory.getLong(bucket + 8L * Integer.numberOfTrailingZeros(slots));
                if (value != 0 && hashOf(record(value)) == hash) {
                    return record(value);
                }
            }
            if (!Segment.overflows(segment, b)) {
                break;
            }
        }
        return 0;
    }

    /** Returns whether a slot of an index has the entry of this key. */
    static boolean holdsKey(long slot, long key, int keyLength) {
        long value = Memory.getLong(slot);
        if (value == 0) {
            return false;
        }
        long record = record(value);
        long layout = Record.layout(record);
        return Record.keyLength(layout) == keyLength && Memory.equal(Record.keyAddress(record, layout), key, keyLength);
    }

    /** Returns the address of the slot that points to this record, or 0 if this index has none. */
    long locateRecord(long hash, long recordAddress) {
        long entry = entryOf(hash);
        int n = Directory.buckets(entry);
        if (n == 0) {
            return 0;
        }
        long segment = PageHeap.BASE + Directory.segmentOffset(entry);
        int b = Segment.home(Segment.tag(hash, Directory.depth(entry)), n);
        int probed = 0;
        do {
            long bucket = Segment.bucket(segment, b);
            for (int i = 0; i < Segment.SLOTS; i++) {
                long slot = Memory.getLong(bucket + 8L * i);
                if (slot != 0 && record(slot) == recordAddress) {
                    return bucket + 8L * i;
                }
            }
            b = b + 1 == n ? 0 : b + 1;
        } while (++probed < n);
        return 0;
    }

    /** Returns the hash of a record's key. */
    long hashOf(long record) {
        return Record.hash(record, hasher);
    }

    /** Returns the directory's entry for this hash. */
    long entryOf(long hash) {
        return root.find(hash);
    }

    /** Returns the address of the home bucket for this hash, or 0 if the range has no segment. */
    long bucketOf(long hash) {
        long entry = entryOf(hash);
        int n = Directory.buckets(entry);
        if (n == 0) {
            return 0;
        }
        long segment = PageHeap.BASE + Directory.segmentOffset(entry);
        return Segment.bucket(segment, Segment.home(Segment.tag(hash, Directory.depth(entry)), n));
    }

    static long record(long slotValue) {
        return PageHeap.BASE + ((slotValue & Segment.ADDRESS_MASK) << 2);
    }

    /** Returns the record of the entry in a slot. */
    static long recordAt(long slot) {
        return record(Memory.getLong(slot));
    }

    static int state(long slotValue) {
        return (int) (slotValue >>> Segment.STATE_SHIFT) & Segment.STATE_MASK;
    }

    static void setState(long slot, long slotValue, int state) {
        Memory.putLong(
                slot,
                slotValue & ~((long) Segment.STATE_MASK << Segment.STATE_SHIFT) | (long) state << Segment.STATE_SHIFT);
    }

    static void setRecord(long slot, long recordAddress) {
        Memory.putLong(slot, Memory.getLong(slot) & ~Segment.ADDRESS_MASK | (recordAddress - PageHeap.BASE) >>> 2);
    }

    // ---- change

    /** Adds a record for a key that is absent. On an allocation failure nothing has changed. */
    void insert(long hash, long recordAddress, int state, long expireAtMs) {
        while (true) {
            long entry = entryOf(hash);
            int n = Directory.buckets(entry);
            int depth = Directory.depth(entry);
            if (n == 0) {
                link(newSegment(firstBuckets, depth, Directory.prefixOf(hash, depth)));
                continue;
            }
            long segment = PageHeap.BASE + Directory.segmentOffset(entry);
            int count = Segment.entries(segment);
            if (count >= Segment.capacity(n)) {
                if (n < Segment.BUCKETS_MAX) {
                    resize(segment, bulk ? Math.min(2 * n + 1, Segment.BUCKETS_MAX) : n + Segment.BUCKETS_STEP);
                    continue;
                }
                if (depth < DEPTH_MAX) {
                    split(segment);
                    continue;
                }
                if (count >= Segment.SLOTS * n) {
                    throw new IllegalStateException(
                            "index segment full at depth " + depth + " (expected: a seeded hash)");
                }
            }
            long tag = hash << depth >>> Segment.TAG_SHIFT;
            Segment.insert(
                    segment,
                    tag << Segment.TAG_SHIFT
                            | (long) state << Segment.STATE_SHIFT
                            | settled
                            | (recordAddress - PageHeap.BASE) >>> 2);
            entries++;
            if (expireAtMs != Record.NEVER) {
                lowerExpiry(segment, expireAtMs);
            }
            return;
        }
    }

    /** Removes the entry in a slot. The caller frees the record. Slot addresses found before are no longer valid. */
    void remove(long hash, long slot) {
        shrinkIfSparse(hash, removeKeepingSize(hash, slot));
    }

    /**
     * Removes the entry in a slot like {@link #remove}, but keeps the segment's size, so that a walk can continue.
     * Returns the segment.
     */
    long removeKeepingSize(long hash, long slot) {
        long segment = PageHeap.BASE + Directory.segmentOffset(entryOf(hash));
        Segment.remove(segment, slot);
        entries--;
        return segment;
    }

    /** Updates the segment's earliest expiry time after a record with this hash got one. */
    void noteExpiry(long hash, long expireAtMs) {
        lowerExpiry(PageHeap.BASE + Directory.segmentOffset(entryOf(hash)), expireAtMs);
    }

    private static void lowerExpiry(long segment, long expireAtMs) {
        if (expireAtMs < Segment.earliestExpiryMs(segment)) {
            Segment.setEarliestExpiryMs(segment, expireAtMs);
        }
    }

    /** Frees surplus buckets of a segment, or the whole segment if it is empty. */
    void shrinkIfSparse(long hash, long segment) {
        int count = Segment.entries(segment);
        int n = Segment.buckets(segment);
        if (count == 0) {
            removeSegment(hash, segment);
        } else if (n > Segment.BUCKETS_MIN && count < Segment.capacity(n) / 2) {
            int fitting = Segment.bucketsFor(count);
            if (fitting < n) {
                try {
                    resize(segment, fitting);
                } catch (MemoryExhaustedException e) {
                    // A removal must work without memory. The next one tries again.
                }
            }
        }
    }

    private void removeSegment(long hash, long segment) {
        int depth = Segment.depth(segment);
        root.put(hash, depth, Directory.entry(0, depth, 0));
        free(segment);
    }

    private long newSegment(int buckets, int depth, long segmentPrefix) {
        long segment = heap.allocate(Segment.bytes(buckets), Heap.INDEX);
        Segment.initialise(segment, buckets, depth, segmentPrefix);
        segments.add(segment);
        return segment;
    }

    private void free(long segment) {
        segments.remove(segment);
        layout.changed();
        heap.free(segment, Heap.INDEX);
    }

    /** Lets the directory lead to a segment. */
    private void link(long segment) {
        int depth = Segment.depth(segment);
        long entry = Directory.entry(segment - PageHeap.BASE, depth, Segment.buckets(segment));
        root.put(Segment.prefix(segment), depth, entry);
    }

    private void resize(long segment, int buckets) {
        long resized = newSegment(buckets, Segment.depth(segment), Segment.prefix(segment));
        Segment.copyInto(segment, resized);
        link(resized);
        free(segment);
    }

    private void split(long segment) {
        int depth = Segment.depth(segment);
        int children = depth + 1;
        long zeroPrefix = Segment.prefix(segment);
        long onePrefix = zeroPrefix | 1L << (63 - depth);
        int ones = ones(segment);
        long zero = newChild(Segment.entries(segment) - ones, children, zeroPrefix);
        long one;
        try {
            one = newChild(ones, children, onePrefix);
        } catch (RuntimeException | Error e) {
            if (zero != 0) {
                free(zero);
            }
            throw e;
        }
        readAhead(segment);
        distribute(segment, children, zero, one);
        long earliest = Segment.earliestExpiryMs(segment);
        root.put(zeroPrefix, children, childEntry(zero, children, earliest));
        root.put(onePrefix, children, childEntry(one, children, earliest));
        free(segment);
    }

    /**
     * Counts the entries of a segment whose next hash bit is 1. That is the top bit of the tag, so no record is read.
     */
    private static int ones(long segment) {
        long end = Segment.end(segment);
        int ones = 0;
        for (long slot = Segment.bucket(segment, 0); slot < end; slot += 8) {
            ones += (int) (Memory.getLong(slot) >>> 63);
        }
        return ones;
    }

    /**
     * Loads the start of the records in adjacent buckets into the processor's cache. The loads overlap. A walk that
     * processes one record after the other would wait for each.
     */
    void readAhead(long bucket, long end) {
        long sum = 0;
        for (long slot = bucket; slot < end; slot += 8) {
            sum += Memory.getByte(recordAt(slot)); // an empty slot gives the first byte of all
        }
        read = sum;
    }

    void readAhead(long segment) {
        readAhead(Segment.bucket(segment, 0), Segment.end(segment));
    }

    private void distribute(long segment, int depth, long zero, long one) {
        long end = Segment.end(segment);
        for (long slot = Segment.bucket(segment, 0); slot < end; slot += 8) {
            long value = Memory.getLong(slot);
            if (value != 0) {
                long tag = hashOf(record(value)) << depth >>> Segment.TAG_SHIFT;
                long moved = tag << Segment.TAG_SHIFT | value & ((1L << Segment.TAG_SHIFT) - 1);
                Segment.insert(value < 0 ? one : zero, moved);
            }
        }
    }

    private long newChild(int count, int depth, long childPrefix) {
        return count == 0 ? 0 : newSegment(bulk ? Segment.BUCKETS_MAX : Segment.bucketsFor(count), depth, childPrefix);
    }

    private static long childEntry(long child, int depth, long earliestExpiryMs) {
        if (child == 0) {
            return Directory.entry(0, depth, 0);
        }
        Segment.setEarliestExpiryMs(child, earliestExpiryMs);
        return Directory.entry(child - PageHeap.BASE, depth, Segment.buckets(child));
    }

    /**
     * Removes the first segment that is left and passes all its records to the visitor. No snapshot may still need the
     * index.
     *
     * @return whether the index is empty now
     */
    boolean clearSegment(LongConsumer each) {
        long hash = clearedTo;
        while (covers(hash) && segmentAt(hash) == 0) {
            hash = segmentEnd(hash);
        }
        long segment = covers(hash) ? segmentAt(hash) : 0;
        if (segment == 0) {
            return true;
        }
        clearedTo = hash;
        readAhead(segment);
        Segment.forEachSlot(segment, slot -> each.accept(recordAt(slot)));
        entries -= Segment.entries(segment);
        removeSegment(hash, segment);
        return entries == 0;
    }

    // ---- walks

    /**
     * Visits the slots of one home bucket: the one that contains this hash. The visitor must not change them.
     *
     * @return lowest hash of the next bucket; after the last bucket, the lowest hash after this index's range (0 after
     *     the last partition)
     */
    long scanBucket(long hash, LongConsumer visitor) {
        long entry = entryOf(hash);
        int depth = Directory.depth(entry);
        int n = Directory.buckets(entry);
        long rangeEnd = Directory.prefixOf(hash, depth) + (1L << (64 - depth));
        if (n == 0) {
            return rangeEnd;
        }
        long segment = PageHeap.BASE + Directory.segmentOffset(entry);
        int fromTag = Segment.tag(hash, depth);
        int home = Segment.home(fromTag, n);
        int b = home;
        int probed = 0;
        do {
            long bucket = Segment.bucket(segment, b);
            for (int i = 0; i < Segment.SLOTS; i++) {
                long value = Memory.getLong(bucket + 8L * i);
                int tag = (int) (value >>> Segment.TAG_SHIFT);
                if (value != 0 && tag >= fromTag && Segment.home(tag, n) == home) {
                    visitor.accept(bucket + 8L * i);
                }
            }
            if (!Segment.overflows(segment, b)) {
                break;
            }
            b = b + 1 == n ? 0 : b + 1;
        } while (++probed < n);
        if (home + 1 == n) {
            return rangeEnd;
        }
        long nextTag = (((long) home + 1 << 16) + n - 1) / n;
        return Directory.prefixOf(hash, depth) | nextTag << (48 - depth);
    }

    /** Returns the lowest hash that belongs to this index. */
    long firstHash() {
        return prefix;
    }

    /**
     * Returns whether a hash belongs to this index. It does not if {@link #scanBucket} returned it for the last bucket.
     */
    boolean covers(long hash) {
        return Directory.prefixOf(hash, prefixBits) == prefix;
    }

    /** Returns the segment that contains this hash, or 0 if the range is empty. */
    long segmentAt(long hash) {
        long entry = entryOf(hash);
        return Directory.buckets(entry) == 0 ? 0 : PageHeap.BASE + Directory.segmentOffset(entry);
    }

    /** Returns the lowest hash after the segment or empty range that contains this one. */
    long segmentEnd(long hash) {
        int depth = Directory.depth(entryOf(hash));
        return Directory.prefixOf(hash, depth) + (1L << (64 - depth));
    }

    /**
     * Returns slot {@code n} of the home bucket for this hash, or 0 if the slot is empty. Serves to pick random
     * entries.
     */
    long slotAt(long hash, int n) {
        long bucket = bucketOf(hash);
        return bucket == 0 || Memory.getLong(bucket + 8L * n) == 0 ? 0 : bucket + 8L * n;
    }

    void forEach(LongConsumer visitor) {
        forEachSlot(slot -> visitor.accept(recordAt(slot)));
    }

    void forEachSlot(LongConsumer visitor) {
        forEachSegment(segment -> Segment.forEachSlot(segment, visitor));
    }

    void forEachSegment(LongConsumer visitor) {
        root.forEachSegment(visitor);
    }

    /**
     * Updates the directory after compaction moved a segment. Returns false if the segment does not belong to this
     * index.
     */
    boolean relocateSegment(long from, long to) {
        long segmentPrefix = Segment.prefix(from);
        if (!covers(segmentPrefix) || segmentAt(segmentPrefix) != from) {
            return false;
        }
        link(to);
        segments.moved(to);
        layout.changed();
        return true;
    }
}
