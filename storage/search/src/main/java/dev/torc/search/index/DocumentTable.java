package dev.torc.search.index;

import dev.torc.memory.Memory;
import dev.torc.search.schema.Deadline;
import dev.torc.store.CountedHeap;
import dev.torc.store.Keyspace;
import dev.torc.store.hashing.Key;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.function.IntToLongFunction;
import org.roaringbitmap.IntConsumer;
import org.roaringbitmap.RoaringBitmap;

/**
 * Gives documents the lowest free numbers, and knows their keys. Each number has a row, in pages outside the Java heap:
 *
 * <pre>
 *   address of the key 8 │ its hash 8 │ earliest expiry time 8 │ key's length and flags 4 │ scan 4 │ digests, 8 each
 * </pre>
 *
 * <p>A page without a document is freed. Guarded by the generation's read-write lock.
 */
final class DocumentTable {
    static final int NONE = -1;

    private static final int KEY = 0;
    private static final int HASH = 8;
    private static final int EXPIRY = 16;
    private static final int LENGTH = 24;
    private static final int SCAN = 28;
    private static final int DIGESTS = 32;

    private static final int HAS_TAGS = 1 << 30;
    private static final int HAS_EXPIRING_FIELDS = 1 << 29;
    private static final int LENGTH_BITS = HAS_EXPIRING_FIELDS - 1;

    private static final int PAGE_SHIFT = 7;
    private static final int PAGE_ROWS = 1 << PAGE_SHIFT;

    private final Keyspace keyspace;
    private final CountedHeap heap;
    private final int rowBytes;
    private final NumberTable[] byPartition;
    private final RoaringBitmap live = new RoaringBitmap();

    /** The numbers of documents, and the dead ones that are not swept yet. */
    private final BitSet taken = new BitSet();

    private long[] pages = {};

    /** For each page, the earliest expiry time of its documents with expiring fields. */
    private long[] fieldsExpireAtMs = {};

    private int withExpiringFields;
    private int lowestFree;
    private volatile int size;

    DocumentTable(Keyspace keyspace, CountedHeap heap, int digests) {
        this.keyspace = keyspace;
        this.heap = heap;
        this.rowBytes = DIGESTS + Long.BYTES * digests;
        this.byPartition = new NumberTable[keyspace.partitions()];
        IntToLongFunction hashes = this::hash;
        Arrays.setAll(byPartition, _ -> new NumberTable(heap, hashes));
    }

    /** Needs no lock. */
    int size() {
        return size;
    }

    /** Returns the numbers of all documents. The caller must not change them. */
    RoaringBitmap live() {
        return live;
    }

    // ---- rows

    private long row(int number) {
        return pages[number >>> PAGE_SHIFT] + (long) (number & PAGE_ROWS - 1) * rowBytes;
    }

    long hash(int number) {
        return Memory.getLong(row(number) + HASH);
    }

    /** Points an object at a document's key, and returns it. */
    Key key(int number, Key into) {
        long row = row(number);
        return into.set(Memory.getLong(row + KEY), Memory.getInt(row + LENGTH) & LENGTH_BITS, hash(number));
    }

    String name(int number) {
        long row = row(number);
        return Memory.toLatin1(Memory.getLong(row + KEY), Memory.getInt(row + LENGTH) & LENGTH_BITS);
    }

    /** Returns when the entry or its first field expires, in Unix milliseconds, or {@link Long#MAX_VALUE}. */
    long expireAtMs(int number) {
        return Memory.getLong(row(number) + EXPIRY);
    }

    boolean hasTags(int number) {
        return (Memory.getInt(row(number) + LENGTH) & HAS_TAGS) != 0;
    }

    boolean hasExpiringFields(int number) {
        return (Memory.getInt(row(number) + LENGTH) & HAS_EXPIRING_FIELDS) != 0;
    }

    long digest(int number, int place) {
        return Memory.getLong(row(number) + DIGESTS + (long) Long.BYTES * place);
    }

    /** Returns the number of a key's document, or {@link #NONE}. */
    int find(String key, long hash) {
        return tableOf(hash).find(hash, number -> name(number).equals(key));
    }

    private NumberTable tableOf(long hash) {
        return byPartition[keyspace.partitionOf(hash).number()];
    }

    /** Returns a partition's documents that were last described before a scan began. */
    int[] unseen(int partition, int scan) {
        return byPartition[partition]
                .numbers()
                .filter(number -> Memory.getInt(row(number) + SCAN) != scan)
                .toArray();
    }

    /** Returns the documents of which a field may have expired. */
    RoaringBitmap withExpiredFields(long nowMs, Deadline deadline) {
        RoaringBitmap found = new RoaringBitmap();
        for (int page = 0; withExpiringFields > 0 && page < pages.length; page++) {
            if (fieldsExpireAtMs[page] < nowMs) {
                deadline.spend(PAGE_ROWS);
                for (int number = page << PAGE_SHIFT; number >>> PAGE_SHIFT == page; number++) {
                    if (hasExpiringFields(number) && expireAtMs(number) < nowMs) {
                        found.add(number);
                    }
                }
            }
        }
        return found;
    }

    // ---- changes

    /** Returns a new document's number. If the key has another one, the caller removes that next. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the write lock writes
    int add(String key, long hash) {
        int number = lowestFree;
        int page = number >>> PAGE_SHIFT;
        if (page >= pages.length) {
            int before = pages.length;
            pages = Arrays.copyOf(pages, 2 * page + 1);
            fieldsExpireAtMs = Arrays.copyOf(fieldsExpireAtMs, pages.length);
            Arrays.fill(fieldsExpireAtMs, before, pages.length, Long.MAX_VALUE);
        }
        if (pages[page] == 0) {
            pages[page] = heap.allocate((long) PAGE_ROWS * rowBytes);
        }
        long name = heap.allocate(Math.max(1, key.length()));
        Memory.copy(key.getBytes(StandardCharsets.ISO_8859_1), 0, name, key.length());
        long row = row(number);
        Memory.putLong(row + KEY, name);
        Memory.putLong(row + HASH, hash);
        Memory.putInt(row + LENGTH, key.length());
        tableOf(hash).add(number);
        live.add(number);
        taken.set(number);
        lowestFree = taken.nextClearBit(number);
        size = size + 1;
        return number;
    }

    /** Writes the expiry time, flags, scan and digests of a document. */
    void describe(int number, Update from) {
        long row = row(number);
        Memory.putLong(row + EXPIRY, from.expireAtMs);
        Memory.putInt(row + SCAN, from.scan);
        for (int i = 0; i < from.digests.length; i++) {
            Memory.putLong(row + DIGESTS + (long) Long.BYTES * i, from.digests[i]);
        }
        setFlags(number, (from.hasTags ? HAS_TAGS : 0) | (from.hasExpiringFields ? HAS_EXPIRING_FIELDS : 0));
    }

    private void setFlags(int number, int flags) {
        boolean had = hasExpiringFields(number);
        Memory.putInt(row(number) + LENGTH, Memory.getInt(row(number) + LENGTH) & LENGTH_BITS | flags);
        boolean has = hasExpiringFields(number);
        if (had || has) {
            withExpiringFields += (has ? 1 : 0) - (had ? 1 : 0);
            int page = number >>> PAGE_SHIFT;
            long earliest = Long.MAX_VALUE;
            for (int each = page << PAGE_SHIFT; each >>> PAGE_SHIFT == page; each++) {
                earliest = hasExpiringFields(each) ? Math.min(earliest, expireAtMs(each)) : earliest;
            }
            fieldsExpireAtMs[page] = earliest;
        }
    }

    /** Removes a document. Its number stays taken until {@link #release}. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the write lock writes
    void remove(int number) {
        setFlags(number, 0);
        tableOf(hash(number)).remove(number);
        heap.free(Memory.getLong(row(number) + KEY));
        live.remove(number);
        size = size - 1;
        int page = number >>> PAGE_SHIFT;
        if (live.nextValue(page << PAGE_SHIFT) >> PAGE_SHIFT != page) {
            heap.free(pages[page]);
            pages[page] = 0;
        }
    }

    /** Lets the numbers of removed documents be used again. */
    void release(RoaringBitmap numbers) {
        numbers.forEach((IntConsumer) taken::clear);
        lowestFree = taken.nextClearBit(0);
    }

    /** Returns whether a document should get a lower number, because the table has become sparse. */
    boolean isTooHigh(int number) {
        long limit = size + size / 2L + PAGE_ROWS;
        return number >= limit && lowestFree < limit;
    }
}
