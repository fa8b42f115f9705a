package dev.torc.store;

import dev.torc.store.ssd.Place;
import dev.torc.store.ssd.ReadOnceValues;
import dev.torc.store.ssd.SsdReader;
import dev.torc.tier.ValueLog;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * A keyspace's SSD tier. When eviction chooses a string or an opaque value, the value may be offloaded there
 * ({@link OffloadedValues}). The key stays in memory and keeps its expiry time, extension and eviction state.
 *
 * <p>A value that cannot be read counts as evicted. Its key is then deleted, or counts as missing while a
 * {@link Keyspace.Hold} forbids that, so a change that builds on a lost value is never applied to another one.
 *
 * <p>Thread-safe.
 */
public final class SsdTier extends SsdReader {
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
    private final LongSupplier nowMs;
    private final LongSupplier random;
    final LongAdder blockingReads = new LongAdder();
    private final ReadOnceValues readOnce;
    final SsdOverdraft overdraft;
    private final Consumer<SsdOverdraft.Loan> repayment = this::keepOrOffloadAgain;

    private final ValueLog.Owner owner = new ValueLog.Owner() {
        @Override
        public boolean leaving(long position, long hash, long value, int length) {
            Place place = new Place(0, hash, position, length);
            return locked(place, values -> values.overwriting(SsdTier.this, place, value));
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
        super(log, readers);
        this.keyspace = keyspace;
        this.nowMs = nowMs;
        this.random = random;
        this.overdraft = new SsdOverdraft(nowMs);
        this.readOnce = new ReadOnceValues(keyspace.memory()::maxmemory);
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
                && length <= log().valueMax()
                && !Record.isOffloaded(record);
    }

    boolean isMostlyDead() {
        return valueBytes() < log().capacityBytes() * MOSTLY_DEAD;
    }

    boolean isCrowded() {
        return ValueLog.bytesOf(keys(), valueBytes()) > log().capacityBytes() * CROWDED;
    }

    // ---- figures

    /** Returns the number of keys whose value is on the SSD only. */
    public long keys() {
        return keyspace.sum(partition -> partition.offloaded().keys());
    }

    /** Returns the length of all values that are on the SSD only. */
    public long valueBytes() {
        return keyspace.sum(partition -> partition.offloaded().valueBytes());
    }

    /** Returns the memory of the records whose value is on the SSD only. */
    public long recordBytes() {
        return keyspace.sum(partition -> partition.offloaded().recordBytes());
    }

    private long partialWrites() {
        return keyspace.sum(partition -> partition.stats().partialWrites);
    }

    /** Returns the number of calls of {@link Partition#fetch} that waited for the SSD. */
    public long blockingReads() {
        return blockingReads.sum();
    }

    // ---- reading

    /** Returns the place of a record's {@linkplain Record#isOffloaded offloaded} value. */
    public static Place place(int db, long hash, long record) {
        return new Place(db, hash, Record.ssdPosition(record), Record.stringLength(record));
    }

    /** Returns the place of a record's {@linkplain Record#isOffloaded offloaded} value. */
    public static Place place(Partition partition, int db, long record) {
        return place(db, partition.hashOf(record), record);
    }

    /** A key must not be left out if the journal may change a part of its value. */
    @Override
    public boolean drop(Place lost) {
        return locked(lost, values -> {
            int db = values.databaseOf(lost);
            if (db >= 0) {
                values.arrived(db, lost, 0, 0);
            }
            return mayLeaveOut() && (db >= 0 || partialWrites() == partialWritesAtHold);
        });
    }

    private boolean locked(Place place, Predicate<OffloadedValues> action) {
        Partition partition = keyspace.partitionOf(place.hash());
        return partition.callLocked(() -> action.test(partition.offloaded()));
    }

    /** Returns whether this server decides that a key is gone. During a load it does, as no command runs then. */
    private boolean mayLeaveOut() {
        return Arrays.stream(Keyspace.Hold.values())
                .noneMatch(hold -> hold != Keyspace.Hold.LOADING && keyspace.isHeld(hold));
    }

    /**
     * Returns whether the values of a command may be offloaded again soon after they came ({@link ReadOnceValues}). If
     * they are too many, the first would leave before the last has come.
     */
    public boolean mayOffloadSoon(List<Place> places) {
        return readOnce.haveRoomFor(places);
    }

    @Override
    protected void arrived(Place from, long value, boolean mayOffloadSoon, int waiters) {
        Place staying = null;
        if (value != 0) {
            offloadReadOnce(from.length());
            if (keyspace.compression() == null) {
                keyspace.memory().makeRoom(from.length(), nowMs.getAsLong(), random);
            } else {
                // One plain value may displace hundreds of compressed ones, so none of them is evicted for it.
                repayOverdraft();
                keyspace.memory().offloadFor(from.length(), nowMs.getAsLong(), random);
            }
            staying = mayOffloadSoon ? readOnce.add(from) : from;
        }
        Partition partition = keyspace.partitionOf(from.hash());
        partition.runLocked(() -> partition.offloaded().arrived(keyspace.inner(from.db()), from, value, waiters));
        if (staying != null
                && keyspace.compression() != null
                && !keyspace.memory().isShortOf(0)) {
            offerForCompression(staying);
        }
    }

    /** Returns the memory that fetched values have borrowed, and for which nothing may be evicted. */
    long overdraftBytes() {
        return overdraft.bytes();
    }

    /** Whether a record's value was fetched for a command that has yet to read it. */
    boolean isAwaited(long record) {
        return overdraft.bytes() > 0 && Record.isOnSsd(record) && overdraft.isAwaited(Record.ssdPosition(record));
    }

    /** Frees the memory that fetched values took beyond the limit, without evicting a key. No lock may be held. */
    void repayOverdraft() {
        overdraft.repay(repayment);
    }

    private void keepOrOffloadAgain(SsdOverdraft.Loan loan) {
        Place place = loan.place;
        boolean stays = keyspace.memory().offloadFor(0, nowMs.getAsLong(), random)
                || !locked(place, values -> values.sendBack(this, place));
        if (stays && loan.isOverLimit) {
            offerForCompression(place);
        }
    }

    /** A compressed value forgets its place on the SSD, so those that will leave again soon are not offered. */
    private void offerForCompression(Place place) {
        Partition partition = keyspace.partitionOf(place.hash());
        partition.runLocked(() -> partition.offloaded().offerForCompression(place));
    }

    /** Sends the oldest {@link ReadOnceValues} back to the SSD while memory lacks so many bytes. */
    private void offloadReadOnce(int bytes) {
        long freed = 0;
        while (freed < bytes
                && keyspace.memory().isShortOf(bytes)
                && readOnce.nextToOffload() instanceof Place oldest) {
            freed += locked(oldest, values -> values.offloadAgain(this, oldest)) ? oldest.length() : 0;
        }
    }

    @Override
    protected boolean isOffloaded(Place from) {
        return locked(from, values -> values.isOffloaded(from));
    }

    /**
     * Makes an entry count as missing, even if a later read of its value would succeed. The caller holds the
     * partition's lock.
     */
    public static void lose(long record) {
        Record.lose(record);
    }

    /** Returns whether a record's value was lost, so that its entry counts as missing. */
    public boolean isLost(long record) {
        return Record.isOffloaded(record) && log().isOver(Record.ssdPosition(record));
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
            return log().awaitRoom(WAIT_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Keeps all values where they are until {@link #release}, so that a snapshot can read them at leisure. */
    public void hold() {
        partialWritesAtHold = partialWrites();
        log().hold();
    }

    /** Ends {@link #hold}. */
    public void release() {
        log().release();
    }

    /**
     * Does a piece of the SSD's work. One thread calls this again and again. Returns whether there is more to do now.
     */
    public boolean work() {
        return log().work(owner);
    }
}
