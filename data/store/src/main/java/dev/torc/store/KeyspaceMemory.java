package dev.torc.store;

import dev.torc.store.eviction.EvictionPolicy;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What the data of all partitions takes, and eviction.
 *
 * <p>{@code maxmemory} bounds what counts as data: chunks of records and index and the eviction policy's own
 * structures, summed over the partitions, and the tables of tags. Partitions add their changes to the total in steps so
 * small that all of them together stay under 0.25 % of the limit. Room is made before a command runs
 * ({@link #makeRoom}), for what it is about to bring.
 *
 * <p>Any thread may ask; what evicts or changes a setting locks partitions as it goes.
 */
public final class KeyspaceMemory {
    private static final long PUBLISH_STEP_MAX = 256 << 10;

    /**
     * Entries that a command evicts at most beyond what it needs itself, after the limit was lowered: about a
     * millisecond's work.
     */
    private static final int EVICTIONS_EXTRA = 1_000;

    /** Partitions have not added at most this part of the limit to the total, one in so many bytes. */
    private static final long UNPUBLISHED_SHARE = 400;

    /** A command that brings more than this fraction of the limit, 2^-12, reserves its room. */
    private static final int RESERVED_SHIFT = 12;

    /** Part of the limit from which on eviction is prepared. */
    private static final double NEARLY_FULL = 0.9;

    /** Time after which values are looked for again that can be offloaded, in milliseconds. */
    private static final long REST_MS = 50;

    private final Keyspace keyspace;
    private final Partition[] partitions;
    private final AtomicLong used = new AtomicLong();
    private final AtomicLong reserved = new AtomicLong();
    private volatile long tagBytes;
    private volatile long tagBytesHeld;
    private volatile long maxmemory;
    private volatile @Nullable KeyFilter spared;
    private volatile EvictionPolicy evictionPolicy = EvictionPolicy.NOEVICTION;
    private volatile long publishStep = PUBLISH_STEP_MAX;

    /** Until then no value is looked for that can be offloaded, if nothing may be deleted. */
    private volatile long nothingToMoveUntilMs;

    /** Some of all keys. */
    @FunctionalInterface
    public interface KeyFilter {
        /** Whether a key is one of them. Asked with its partition locked, so it must be quick. */
        boolean has(long key, int length);
    }

    /** @param partitions the keyspace's, which it fills in later */
    KeyspaceMemory(Keyspace keyspace, Partition[] partitions) {
        this.keyspace = keyspace;
        this.partitions = partitions;
    }

    // ---- figures

    /** Bytes that count as data, exact to 0.25 % of maxmemory. */
    public long usedBytes() {
        return used.get();
    }

    /**
     * Bytes that count as data just now: asks each partition, so it is for reports, where {@link #usedBytes} is for
     * limits.
     */
    public long usedBytesNow() {
        return bytesOfPartitions() + tagBytes;
    }

    private long bytesOfPartitions() {
        long bytes = 0;
        for (Partition partition : partitions) {
            bytes += partition.memory().usedBytes();
        }
        return bytes;
    }

    /** Bytes of the pages that data lies in. */
    public long heldBytes() {
        return tagBytesHeld + keyspace.sum(partition -> partition.memory().heldBytes());
    }

    /** Sum over the partitions of one of {@link dev.torc.memory.Heap}'s kinds, in bytes. */
    public long usedBytes(int kind) {
        return keyspace.sum(partition -> partition.memory().usedBytes(kind));
    }

    /** A partition adds what has changed to the total once it is at least so much. */
    long publishStep() {
        return publishStep;
    }

    void addUsed(long bytes) {
        used.addAndGet(bytes);
    }

    /**
     * Returns how much a partition that uses so many bytes will hold at the limit, or 0 without a limit. That is at
     * least an even share, and up to all memory if the keys have one hash tag.
     */
    long budgetFor(long partitionBytes) {
        double share = (double) partitionBytes / Math.max(1, used.get());
        return (long) (maxmemory * Math.clamp(share, 1.0 / partitions.length, 1));
    }

    long tagBytes() {
        return tagBytes;
    }

    /** Sets what the tables of tags use and hold. One thread at a time calls this. */
    void tagBytes(long bytes, long held) {
        used.addAndGet(bytes - tagBytes);
        tagBytes = bytes;
        tagBytesHeld = held;
    }

    // ---- settings

    public long maxmemory() {
        return maxmemory;
    }

    /** Changes the limit, 0 for none. What is over it goes with the next calls of {@link #makeRoom}. */
    public void maxmemory(long bytes) {
        publishStep = bytes == 0
                ? PUBLISH_STEP_MAX
                : Math.min(PUBLISH_STEP_MAX, bytes / (UNPUBLISHED_SHARE * partitions.length));
        maxmemory = bytes;
        keyspace.forEachPartition(partition -> partition.memory().publishNow());
        keyspace.forEachPartition(partition -> partition.memory().updateBudget()); // the total is exact only now
        keyspace.curve().settingsChanged();
    }

    /**
     * Changes the eviction policy, locking as it goes.
     *
     * @param samples {@code maxmemory-samples}
     * @param lfuLogFactor {@code lfu-log-factor}
     * @param lfuDecayMinutes {@code lfu-decay-time}
     */
    public void evictionPolicy(EvictionPolicy policy, int samples, int lfuLogFactor, int lfuDecayMinutes, long nowMs) {
        keyspace.forEachPartition(partition -> {
            boolean sameBits = partition.evictor().policy().readsBitsLike(policy);
            partition.evictor().configure(policy, samples, lfuLogFactor, lfuDecayMinutes);
            if (!sameBits) {
                partition.sweeper.neutralise(nowMs);
            }
        });
        evictionPolicy = policy;
        keyspace.curve().policy(policy, samples, lfuLogFactor, lfuDecayMinutes);
    }

    public EvictionPolicy evictionPolicy() {
        return evictionPolicy;
    }

    /** Says which keys are never evicted; null: none is safe. */
    public void spare(@Nullable KeyFilter keys) {
        spared = keys;
    }

    boolean sparesSome() {
        return spared != null;
    }

    boolean isSpared(long record) {
        KeyFilter keys = spared;
        if (keys == null) {
            return false;
        }
        long layout = Record.layout(record);
        return keys.has(Record.keyAddress(record, layout), Record.keyLength(layout));
    }

    /** Whether the policy may choose an entry, to evict it or to move its value to the SSD. */
    boolean mayChoose(long record) {
        EvictionPolicy policy = evictionPolicy;
        return policy.evicts() && (!policy.volatileOnly() || Record.hasExpiry(record)) && !isSpared(record);
    }

    /** Whether the policy allows to evict an entry now. */
    boolean mayEvict(int db, long record) {
        return mayChoose(record) && keyspace.mayDelete() && keyspace.mayDelete(db, record);
    }

    // ---- eviction

    /**
     * Lets the policy build its tables for a locked partition when memory is nearly full. Otherwise the first eviction
     * would build those of all partitions, and then have to make room for them.
     *
     * @return whether tables were built
     */
    public boolean prepareEviction(Partition partition) {
        double full = (double) used.get() / Math.max(1, maxmemory);
        if (full < NEARLY_FULL
                || full >= 1
                || !partition.evictor().prepare((long) (partition.databases.size() / full))) {
            return false;
        }
        partition.memory().publishNow();
        return true;
    }

    /** Whether this many more bytes of data would go over the limit. */
    public boolean isShortOf(long bytes) {
        long limit = maxmemory;
        return limit != 0 && used.get() + reserved.get() + bytes > limit;
    }

    /** Whether so many bytes may be stored without evicting or reserving. */
    public boolean hasRoomAtHand(long bytes) {
        return maxmemory == 0 || !isReservable(bytes) && !isShortOf(bytes);
    }

    /**
     * Evicts until there is room for this many more bytes, or nothing more can be evicted; locks as it goes, so no lock
     * may be held. What was over the limit before is not all this call's: of that it evicts a bounded number of entries
     * and leaves the rest to {@link #evictSome}.
     *
     * @return whether there is room, or will be soon: false is out of memory
     */
    public boolean makeRoom(long bytes, long nowMs, LongSupplier random) {
        return !isShortOf(bytes) || evict(bytes, bytes, extraEvictions(), nowMs, random);
    }

    /**
     * Returns how many entries a command evicts at least while memory is short. The total jumps whenever a partition
     * adds its step. That excess is left to {@link #evictSome}, or one command would pay for thousands.
     */
    private int extraEvictions() {
        long limit = maxmemory;
        boolean isJump = used.get() - limit < limit / UNPUBLISHED_SHARE;
        return isJump ? 1 : EVICTIONS_EXTRA;
    }

    /** Whether a command that is about to bring so many bytes has to {@link #reserveRoom reserve} them. */
    public boolean isReservable(long bytes) {
        return bytes > maxmemory >>> RESERVED_SHIFT;
    }

    /**
     * As {@link #makeRoom}, but the bytes count as used until {@link #releaseRoom}: otherwise several threads that
     * store large values would be given the same room.
     */
    public boolean reserveRoom(long bytes, long nowMs, LongSupplier random) {
        reserved.addAndGet(bytes);
        return evict(0, bytes, extraEvictions(), nowMs, random);
    }

    /** The bytes are stored, or will not be. */
    public void releaseRoom(long bytes) {
        reserved.addAndGet(-bytes);
    }

    /**
     * A slice of bringing memory back under its limit; locks as it goes.
     *
     * @return whether more is to be evicted
     */
    public boolean evictSome(int entries, long nowMs, LongSupplier random) {
        if (!isShortOf(0) || !keyspace.mayDelete() && keyspace.ssd() == null) {
            return false;
        }
        long before = used.get();
        return evict(0, 0, entries, nowMs, random) && isShortOf(0) && (keyspace.mayDelete() || used.get() < before);
    }

    /**
     * Evicts while there is no room for {@code bytes}: until so many bytes are freed as are {@code owed} and so many
     * entries gone as {@code entriesMin}, if it takes that.
     */
    private boolean evict(long bytes, long owed, int entriesMin, long nowMs, LongSupplier random) {
        if (!keyspace.mayDelete() && (keyspace.ssd() == null || nowMs < nothingToMoveUntilMs)) {
            return mayExceed(bytes);
        }
        int entries = entriesMin;
        long freed = 0;
        int barren = 0;
        boolean someAreOffloadable = keyspace.ssd() != null;
        for (int i = 0; isShortOf(bytes) && (i < entries || freed < owed || barren > 0); i++) {
            if (barren > 2 * partitions.length || !evictionPolicy.evicts()) {
                nothingToMoveUntilMs = nowMs + REST_MS;
                return !keyspace.mayDelete() && mayExceed(bytes);
            }
            someAreOffloadable &= barren <= partitions.length;
            boolean onlyOffload = !keyspace.mayDelete() || someAreOffloadable && !isNonOffloadableShareFull();
            Partition partition = weightedByBytes(random.getAsLong(), barren);
            partition.lock();
            try {
                long before = partition.memory().usedBytes();
                long bytesOfOne = partition.victims.evictOne(nowMs, onlyOffload);
                partition.memory().publishNow();
                if (owed > 0 && partition.memory().usedBytes() > before - bytesOfOne) {
                    entries = EVICTIONS_EXTRA; // the policy has built tables, which need room too
                }
                freed += bytesOfOne;
                barren = bytesOfOne == 0 ? barren + 1 : 0;
            } finally {
                partition.unlock();
            }
        }
        return true;
    }

    /** Whether the data that cannot be offloaded has filled its share of the memory. */
    private boolean isNonOffloadableShareFull() {
        long bytes = 0;
        for (Partition partition : partitions) {
            bytes += partition.victims.nonOffloadable().bytes();
        }
        return bytes > maxmemory * SsdTier.NON_OFFLOADABLE_SHARE;
    }

    /** Whether so many more bytes may be stored although nothing can be deleted now. */
    private boolean mayExceed(long bytes) {
        return !keyspace.isHeld(Keyspace.Hold.JOURNAL) || !isShortOf(bytes);
    }

    /** A partition at random, the fuller the likelier; one after the other when random ones had nothing to evict. */
    private Partition weightedByBytes(long random, int barren) {
        if (barren > 0) {
            return partitions[barren % partitions.length];
        }
        long total = bytesOfPartitions();
        long at = total <= 0 ? 0 : Long.remainderUnsigned(random, total);
        for (Partition partition : partitions) {
            at -= partition.memory().usedBytes();
            if (at < 0) {
                return partition;
            }
        }
        return partitions[partitions.length - 1];
    }

    /** Throws AssertionError if the total is not what the partitions hold, all of which are locked. */
    void check() {
        for (Partition partition : partitions) {
            partition.memory().publishNow();
        }
        if (used.get() != usedBytesNow()) {
            throw new AssertionError("used bytes: published " + used.get() + ", found " + usedBytesNow());
        }
    }
}
