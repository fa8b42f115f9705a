package dev.torc.store;

import dev.torc.memory.Memory;
import dev.torc.store.hashing.Key;
import dev.torc.tier.ReadBuffer;
import dev.torc.tier.ReadQueue;
import dev.torc.tier.ValueLog;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A keyspace's SSD tier. When eviction chooses a string or an opaque value, the value may be offloaded there
 * ({@link OffloadedValues}). The key stays in memory and keeps its expiry time, extension and eviction state.
 *
 * <p>A value that cannot be read counts as evicted. Its key is then deleted, or counts as missing while a
 * {@link Keyspace.Hold} forbids that, so a change that builds on a lost value is never applied to another one.
 *
 * <p>Thread-safe.
 */
public final class SsdTier {
    /** Time after which a thread that loads data no longer waits for a slow SSD, in milliseconds. */
    private static final long WAIT_MS = 1_000;

    private static final int MOVED_TOGETHER = 16;

    /** Default of {@link #lengthMin}. A shorter string would free little more than its record needs. */
    public static final int LENGTH_MIN = 512;

    /** Part of the memory limit for data that cannot be offloaded. Until it is full, none of that data is evicted. */
    static final double NON_OFFLOADABLE_SHARE = 0.75;

    /** While live values take less than this part of the SSD, it also admits and keeps values that nobody has read. */
    private static final double MOSTLY_DEAD = 0.5;

    /** If live values take more than this part of the SSD, writing them again gains too little room. */
    private static final double CROWDED = 0.9;

    private final Keyspace keyspace;
    private final ValueLog log;
    private final Executor readers;
    private final LongSupplier nowMs;
    private final LongSupplier random;
    private final ConcurrentLinkedQueue<ReadBuffer> buffers = new ConcurrentLinkedQueue<>();
    private final LongAdder blockingReads = new LongAdder();
    private final ReadOnceValues readOnce;
    private final ThreadFetcher threads;
    private final ConcurrentLinkedQueue<LoopFetcher> loops = new ConcurrentLinkedQueue<>();

    private final ValueLog.Owner owner = new ValueLog.Owner() {
        @Override
        public boolean leaving(long position, long hash, long value, int length) {
            return overwriting(position, hash, value, length);
        }

        @Override
        public boolean mayDrop() {
            return keyspace.mayDelete();
        }
    };

    /** The result of {@link #partialWrites} when the last snapshot began. */
    private volatile long partialWritesAtHold;

    private volatile int lengthMin = LENGTH_MIN;

    /** @param readers threads that read from the SSD */
    public SsdTier(Keyspace keyspace, ValueLog log, Executor readers, LongSupplier nowMs, LongSupplier random) {
        this.keyspace = keyspace;
        this.log = log;
        this.readers = readers;
        this.nowMs = nowMs;
        this.random = random;
        this.readOnce = new ReadOnceValues(this, keyspace);
        this.threads = new ThreadFetcher(this, readers);
    }

    /** Sets the minimum length of a string that leaves memory. */
    public void lengthMin(int bytes) {
        lengthMin = bytes;
    }

    /** Returns whether a record has a string or an opaque value in memory whose length suits the SSD. */
    boolean takes(long record) {
        int length = Record.stringLength(record);
        return !Record.hasCollection(record)
                && length >= lengthMin
                && length <= log.valueMax()
                && !Record.isOffloaded(record);
    }

    boolean isMostlyDead() {
        return valueBytes() < log.capacityBytes() * MOSTLY_DEAD;
    }

    boolean isCrowded() {
        return ValueLog.bytesOf(keys(), valueBytes()) > log.capacityBytes() * CROWDED;
    }

    public ValueLog log() {
        return log;
    }

    // ---- figures

    /** Returns the number of keys whose value is on the SSD only. */
    public long keys() {
        return keyspace.sum(partition -> partition.offloaded.keys());
    }

    /** Returns the length of all values that are on the SSD only. */
    public long valueBytes() {
        return keyspace.sum(partition -> partition.offloaded.valueBytes());
    }

    /** Returns the memory of the records whose value is on the SSD only. */
    public long recordBytes() {
        return keyspace.sum(partition -> partition.offloaded.recordBytes());
    }

    private long partialWrites() {
        return keyspace.sum(partition -> partition.stats().partialWrites);
    }

    /** Returns the number of calls of {@link #fetchNow}. */
    public long blockingReads() {
        return blockingReads.sum();
    }

    /** Returns the number of values that other threads than the event loops have read for clients. */
    public long threadReads() {
        return threads.reads();
    }

    // ---- reading

    /** Where a value is that is on the SSD only. */
    public record Place(int db, long hash, long position, int length) {}

    /** Returns the place of a record's {@linkplain Record#isOffloaded offloaded} value. */
    public static Place place(int db, long hash, long record) {
        return new Place(db, hash, Record.ssdPosition(record), Record.stringLength(record));
    }

    /** Returns the place of a record's {@linkplain Record#isOffloaded offloaded} value. */
    public static Place place(Partition partition, int db, long record) {
        return place(db, Record.hash(record, partition.keyspace.hasher()), record);
    }

    /**
     * Deletes a key whose value a snapshot could not read.
     *
     * @return whether the snapshot may leave the key out. It must not if the journal may change a part of that value
     */
    public boolean drop(Place lost) {
        Partition partition = keyspace.partitionOf(lost.hash);
        partition.lock();
        try {
            // SWAPDB may have moved the key to another database.
            for (int db = 0; db < partition.databases.count(); db++) {
                long slot = partition.offloaded.find(db, lost.hash, lost.position);
                if (slot != 0) {
                    partition.offloaded.endRead(db, slot, lost.hash, 0);
                    return mayLeaveOut();
                }
            }
            return mayLeaveOut() && partialWrites() == partialWritesAtHold;
        } finally {
            partition.unlock();
        }
    }

    /** Returns whether this server decides that a key is gone. During a load it does, as no command runs then. */
    private boolean mayLeaveOut() {
        return Arrays.stream(Keyspace.Hold.values())
                .noneMatch(hold -> hold != Keyspace.Hold.LOADING && keyspace.isHeld(hold));
    }

    /**
     * Returns a fetcher that needs no other thread than an event loop's, or null if the drive does not allow that.
     *
     * @param signal event descriptor whose signal makes the loop call {@link LoopFetcher#collect}
     * @param later runs a task on the loop, after the turns of its connections and with no lock held
     */
    public @Nullable LoopFetcher onLoop(int signal, Executor later) {
        ReadQueue queue = log.openQueue(signal);
        if (queue == null) {
            return null;
        }
        LoopFetcher fetcher = new LoopFetcher(this, queue, later);
        loops.add(fetcher);
        return fetcher;
    }

    /** Lets the threads that read close the fetchers of {@link #onLoop}, which waits for the drive. No loop runs. */
    public void endLoops() {
        for (LoopFetcher each = loops.poll(); each != null; each = loops.poll()) {
            readers.execute(each::close);
        }
    }

    /** Returns the fetcher that lets other threads wait for the drive. */
    public Fetcher threads() {
        return threads;
    }

    /**
     * Returns whether the values of a command may be offloaded again soon after they came ({@link ReadOnceValues}). If
     * they are too many, the first would leave before the last has come.
     */
    public boolean mayOffloadSoon(List<Place> places) {
        return readOnce.haveRoomFor(places);
    }

    /**
     * Makes room for a value that was read, and stores it if its key still needs it. No lock may be held.
     *
     * @param value its address, or 0 if it is lost
     */
    void arrived(Place from, long value, boolean mayOffloadSoon) {
        if (value != 0) {
            readOnce.makeRoom(from.length);
            keyspace.memory().makeRoom(from.length, nowMs.getAsLong(), random);
            if (mayOffloadSoon) {
                readOnce.add(from);
            }
        }
        Partition partition = keyspace.partitionOf(from.hash);
        partition.lock();
        try {
            long slot = partition.offloaded.find(keyspace.inner(from.db), from.hash, from.position);
            if (slot != 0) {
                partition.offloaded.endRead(keyspace.inner(from.db), slot, from.hash, value);
            }
        } finally {
            partition.unlock();
        }
    }

    /** Returns whether a key still has its value in this place only. */
    boolean isOffloaded(Place from) {
        Partition partition = keyspace.partitionOf(from.hash);
        partition.lock();
        try {
            return partition.offloaded.find(keyspace.inner(from.db), from.hash, from.position) != 0;
        } finally {
            partition.unlock();
        }
    }

    /**
     * Brings a value back to memory, and waits for the SSD. The caller holds the partition's lock.
     *
     * @param record record of the key, which is {@linkplain Record#isOffloaded offloaded}
     * @return the key's new record, or 0 if the value is lost
     */
    public long fetchNow(Partition partition, int db, Key key, long record) {
        blockingReads.increment();
        long slot = partition.databases.indexForWriting(db).locateRecord(key.hash(), record);
        ReadBuffer buffer = take();
        try {
            return partition.offloaded.endRead(db, slot, key.hash(), read(place(db, key.hash(), record), buffer));
        } finally {
            give(buffer);
        }
    }

    /**
     * Reads a value without bringing it back, and waits for the SSD.
     *
     * @return its address in the buffer, or 0 if it is lost
     */
    public long read(Place from, ReadBuffer buffer) {
        return log.read(from.position, from.hash, from.length, buffer);
    }

    /**
     * Reads values for a copy of the data, several at a time, and waits for them.
     *
     * @return the values by their positions; lost ones are missing
     */
    public Map<Long, byte[]> readAll(List<Place> places) {
        Map<Long, byte[]> found = new ConcurrentHashMap<>();
        CountDownLatch left = new CountDownLatch(places.size());
        for (Place place : places) {
            readers.execute(() -> {
                try {
                    readTo(found, place);
                } finally {
                    left.countDown();
                }
            });
        }
        try {
            left.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // the caller reads the others itself
        }
        return found;
    }

    private void readTo(Map<Long, byte[]> found, Place place) {
        ReadBuffer buffer = take();
        try {
            long value = read(place, buffer);
            if (value != 0) {
                found.put(place.position, Memory.toArray(value, place.length));
            }
        } finally {
            give(buffer);
        }
    }

    /** Returns a buffer for {@link #read}. */
    public ReadBuffer take() {
        ReadBuffer free = buffers.poll();
        return free == null ? new ReadBuffer(log.valueMax()) : free;
    }

    /** Takes back a buffer of {@link #take}. */
    public void give(ReadBuffer buffer) {
        buffers.add(buffer);
    }

    /**
     * Makes an entry count as missing, even if a later read of its value would succeed. The caller holds the
     * partition's lock.
     */
    public static void lose(long record) {
        Record.lose(record);
    }

    /** Returns whether a record's value was lost, so that its entry counts as missing. */
    boolean isLost(long record) {
        return Record.isOffloaded(record) && log.isOver(Record.ssdPosition(record));
    }

    // ---- upkeep

    /**
     * Moves values to the SSD while memory is over its limit and nothing may be deleted. For threads that load or
     * replicate data, as they bring more than memory can take. Waits for the SSD, so no lock may be held.
     */
    void moveSurplus() {
        KeyspaceMemory memory = keyspace.memory();
        while (memory.isShortOf(0) && !keyspace.mayDelete() && awaitRoom()) {
            if (!memory.evictSome(MOVED_TOGETHER, nowMs.getAsLong(), random)) {
                return;
            }
        }
    }

    /**
     * Lets a slow SSD catch up. For threads that bring data in bulk; no lock may be held.
     *
     * @return whether the SSD is ready for more values
     */
    public boolean awaitRoom() {
        try {
            return log.awaitRoom(WAIT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Keeps all values where they are until {@link #release}, so that a snapshot can read them at leisure. */
    public void hold() {
        partialWritesAtHold = partialWrites();
        log.hold();
    }

    /** Ends {@link #hold}. */
    public void release() {
        log.release();
    }

    /**
     * Does a piece of the SSD's work. One thread calls this again and again. Returns whether there is more to do now.
     */
    public boolean work() {
        return log.work(owner);
    }

    private boolean overwriting(long position, long hash, long value, int length) {
        Partition partition = keyspace.partitionOf(hash);
        partition.lock();
        try {
            for (int db = 0; db < partition.databases.count(); db++) {
                long slot = partition.offloaded.find(db, hash, position);
                if (slot != 0) {
                    return partition.offloaded.overwriting(this, db, slot, hash, value, length);
                }
            }
            return true;
        } finally {
            partition.unlock();
        }
    }

    /** Frees all memory. The caller has ended all threads that use the tier. */
    public void close() {
        for (ReadBuffer each = buffers.poll(); each != null; each = buffers.poll()) {
            each.close();
        }
        log.close();
    }
}
