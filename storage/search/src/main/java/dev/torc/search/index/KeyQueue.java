package dev.torc.search.index;

import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;
import dev.torc.search.schema.Schema;
import dev.torc.store.CountedHeap;
import dev.torc.store.IndexedRecords;
import dev.torc.store.Keyspace;
import dev.torc.store.Partition;
import dev.torc.store.Record;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;

/**
 * What one index has yet to learn of one partition: the keys that have changed, each behind its length. If keys are not
 * known, the partition needs a scan. It does at first, and when a key finds no room. Changes before a scan begins need
 * no note. A scan that has begun always ends, so searches make progress under any load.
 *
 * <p>The partition's lock guards the fields. Only the thread that has the {@link #turn} takes keys out.
 */
final class KeyQueue {
    /** The smallest buffer. An empty queue keeps one of this size, and frees a larger one. */
    private static final int BYTES_MIN = 512;

    /** The number of buckets, of about six keys each, that a scan visits under one lock. */
    private static final int BUCKETS_AT_ONCE = 64;

    /**
     * Keys to be indexed. They stay in the queue until {@link #finish}.
     *
     * @param notes how many of the queue's notes they cover, in {@code bytes} bytes
     * @param scan the number of the partition's latest scan
     * @param buckets how many buckets the scan has visited for them
     * @param cursor where the scan goes on
     */
    record Portion(
            KeyQueue queue,
            Set<String> keys,
            int notes,
            int bytes,
            int scan,
            int buckets,
            long cursor,
            boolean endsScan) {}

    private final Keyspace keyspace;
    private final Partition partition;
    private final Prefixes<Schema> prefixes;
    private final CountedHeap heap;
    private final Pace pace;
    private final Lock turn = new ReentrantLock(true);

    /** The number of changes so far. What the partition had at first counts as one. */
    private volatile long changes = 1;

    /** The index has all changes up to this number. */
    private volatile long indexed;

    private volatile double builtShare;
    private volatile boolean isClosed;

    private long buffer;
    private int capacity;
    private int head;
    private int tail;
    private int notes;

    /** What the {@link #pace} knows of the {@link #notes}. */
    private int reportedNotes;

    private boolean needsScan = true;
    private boolean isScanning;
    private int scan;
    private long cursor;
    private long changesBeforeScan;

    KeyQueue(Keyspace keyspace, Partition partition, Prefixes<Schema> prefixes, CountedHeap heap, Pace pace) {
        this.keyspace = keyspace;
        this.partition = partition;
        this.prefixes = prefixes;
        this.heap = heap;
        this.pace = pace;
    }

    int number() {
        return partition.number();
    }

    /** Returns the lock of the one thread that may index this partition's keys. */
    Lock turn() {
        return turn;
    }

    // ---- figures, which need no lock

    long changes() {
        return changes;
    }

    boolean hasIndexed(long change) {
        return indexed >= change;
    }

    /** Returns whether an entry of the partition may differ from what the index has. */
    boolean hasWork() {
        return !hasIndexed(changes) || isClosed;
    }

    long waitingKeys() {
        long done = Math.max(1, indexed);
        return changes - done;
    }

    /** Returns how far the first scan has come, from 0 to 1. */
    double builtShare() {
        return builtShare;
    }

    void close() {
        isClosed = true;
    }

    // ---- keys come

    /** Counts a change, and returns whether its key was noted. The caller holds the partition's lock. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the partition's lock writes
    boolean add(long key, int length) {
        changes = changes + 1;
        if (needsScan || isClosed) {
            return false;
        }
        int bytes = Integer.BYTES + length;
        if (bytes > capacity - tail && !makeRoom(bytes)) {
            needsScan = true;
            remove(notes, tail - head);
            return false;
        }
        Memory.putInt(buffer + tail, length);
        Memory.copy(key, buffer + tail + Integer.BYTES, length);
        tail += bytes;
        if (++notes - reportedNotes > pace.step()) {
            report();
        }
        return true;
    }

    /**
     * Moves the notes to the start of a new buffer with room for so many more bytes. Returns false if there is none.
     */
    private boolean makeRoom(int bytes) {
        int used = tail - head;
        long size = Math.max(BYTES_MIN, 2L * used + bytes);
        if (!pace.mayQueue(size - capacity)) {
            return false;
        }
        long next;
        try {
            next = heap.allocate(size);
        } catch (MemoryExhaustedException e) {
            return false;
        }
        if (used > 0) {
            Memory.copy(buffer + head, next, used);
        }
        report(); // the pace must know of the keys that take the memory
        replaceBuffer(next, (int) size);
        head = 0;
        tail = used;
        return true;
    }

    private void replaceBuffer(long next, int size) {
        if (buffer != 0) {
            heap.free(buffer);
        }
        pace.resized(size - capacity);
        buffer = next;
        capacity = size;
    }

    private void report() {
        if (notes != reportedNotes) {
            pace.queued(notes - reportedNotes);
            reportedNotes = notes;
        }
    }

    // ---- keys go

    /** Returns up to {@code max} noted keys, and about as many of the scan. The caller has the turn. */
    Portion peek(int max, boolean mayScan) {
        Set<String> keys = new LinkedHashSet<>();
        return partition.callLocked(() -> {
            int count = isClosed ? 0 : Math.min(notes, max);
            int at = head;
            for (int i = 0; i < count; i++) {
                int length = Memory.getInt(buffer + at);
                keys.add(Memory.toLatin1(buffer + at + Integer.BYTES, length));
                at += Integer.BYTES + length;
            }
            if (mayScan && needsScan && !isScanning) {
                beginScan();
            }
            LongConsumer collector = record -> collect(record, keys);
            long next = cursor;
            int buckets = 0;
            boolean endsScan = false;
            while (mayScan && isScanning && !endsScan && buckets < BUCKETS_AT_ONCE && keys.size() < count + max) {
                next = IndexedRecords.visitBucket(partition, next, collector);
                endsScan = keyspace.partitionOf(next).number() != number();
                buckets++;
            }
            return new Portion(this, keys, count, at - head, scan, buckets, next, endsScan);
        });
    }

    private void beginScan() {
        needsScan = false;
        isScanning = true;
        scan++;
        cursor = IndexedRecords.firstHash(partition);
        changesBeforeScan = changes;
    }

    private void collect(long record, Set<String> keys) {
        long layout = Record.layout(record);
        long key = Record.keyAddress(record, layout);
        if (!prefixes.ownersOf(key, Record.keyLength(layout)).isEmpty()) {
            keys.add(Memory.toLatin1(key, Record.keyLength(layout)));
        }
    }

    /** Takes a portion out, now that the index has it. The caller still has the turn. */
    void finish(Portion portion) {
        partition.runLocked(() -> {
            if (isClosed) {
                return;
            }
            if (!needsScan) { // otherwise the notes are gone already
                remove(portion.notes, portion.bytes);
            }
            cursor = portion.cursor;
            if (portion.endsScan) {
                isScanning = false;
                indexed = changesBeforeScan;
                builtShare = 1;
            } else if (isScanning && builtShare < 1) {
                builtShare = ((cursor - IndexedRecords.firstHash(partition)) >>> 11) * 0x1p-53 * keyspace.partitions();
            }
            if (!needsScan && !isScanning) {
                indexed = changes - notes;
            }
        });
    }

    private void remove(int count, int bytes) {
        notes -= count;
        head += bytes;
        report();
        if (notes == 0) {
            head = 0;
            tail = 0;
            if (capacity > BYTES_MIN) {
                replaceBuffer(0, 0);
            }
        }
    }
}
