package dev.torc.store;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Knows which tags were invalidated. All entries with such a tag miss at once, however many there are. Each tagged
 * entry stores the number of the last invalidation at the time when it got its tags ({@link Extension}). This class
 * stores for each tag the number of its own last invalidation. An entry with a lower number is <em>dead</em>: no
 * look-up finds it.
 *
 * <p><b>Numbers</b> always grow, even after a restart and between servers. Their upper bits are Unix milliseconds, and
 * {@link #saw} learns the numbers of entries from elsewhere. So invalidations need not be saved or copied: dead entries
 * are left out of every copy, and live ones get higher numbers than all invalidations before. A snapshot asks
 * {@link #frozen} invalidations, because it must have the entries that die after its moment.
 *
 * <p><b>Bounds.</b> {@link DeadEntrySweeper}s free dead entries. There are two tables of tags. After the older one was
 * closed, all partitions are swept. Then no entry needs it any more: it is dropped, and the younger one is closed. If a
 * table is full nevertheless, every tagged entry is dead ({@link #floor}), because a miss is better for a cache than a
 * stale value. The journal records that. A server that only repeats invalidations sweeps instead.
 *
 * <p>Change it with all partitions locked. Read it with any of them locked.
 */
public final class Invalidations {
    /**
     * Minimum time for which a tag is remembered. A client that loads a value meanwhile learns that the value is stale.
     */
    static final long KEPT_MS = 60_000;

    /** Number of low bits in an invalidation's number, after its milliseconds. */
    private static final int COUNT_BITS = 16;

    private final AtomicLong last = new AtomicLong();
    private TagTable young = new TagTable();
    private TagTable old = new TagTable();

    /** Number of an invalidation. All tagged entries with lower numbers are dead, whatever their tags. */
    private long floor;

    private final AtomicInteger swept = new AtomicInteger();

    /** Highest number of an invalidation that was dropped. */
    private long forgotten;

    private final AtomicInteger round = new AtomicInteger();

    /** Counts invalidations, so that a sweep can tell which it covers. It begins at 1, so that 0 names no sweep. */
    private final AtomicLong count = new AtomicLong(1);

    /** The {@link #count} that somebody waits to be swept. */
    private final AtomicLong wanted = new AtomicLong();

    /** The {@link #count} when the current sweep began. */
    private volatile long sweeping;

    /** The {@link #count} when the last complete sweep began. */
    private volatile long sweptUpTo;

    /** Returns the number of the last invalidation. Without a lock, it does not tell the order of two events. */
    public long last() {
        return last.get();
    }

    /** Learns the number of an entry from elsewhere. The next invalidation gets a higher one. */
    void saw(long number) {
        if (number > last.getPlain()) {
            last.accumulateAndGet(number, Math::max);
        }
    }

    /** Returns the number for an invalidation at this time. */
    public long next(long nowMs) {
        return Math.max(last.get() + 1, nowMs << COUNT_BITS);
    }

    /** Invalidates a tag. Returns false if there is no room for it. The caller holds the locks of all partitions. */
    boolean add(int tag, long number) {
        saw(number);
        count.incrementAndGet();
        return young.put(tag, number) || number <= floor;
    }

    /** Invalidates all tags. The caller holds the locks of all partitions. */
    void addAll(long number) {
        saw(number);
        count.incrementAndGet();
        floor = Math.max(floor, number);
    }

    /** Forgets all invalidations, because no entry is left. The caller holds the locks of all partitions. */
    void clear() {
        forgotten = last.get();
        floor = 0;
        young = new TagTable();
        old = new TagTable();
    }

    /**
     * Returns invalidations that always cover the entries that are dead now, and no others. The caller holds the locks
     * of all partitions.
     */
    Invalidations frozen() {
        Invalidations frozen = new Invalidations();
        frozen.young = young.frozen();
        frozen.old = old;
        frozen.floor = floor;
        return frozen;
    }

    /** Returns the highest number of an invalidation that ends an entry with this extension, or 0 if it lives. */
    long covering(long extension) {
        if (!covers(extension)) {
            return 0;
        }
        long highest = floor;
        for (int i = 0; i < Extension.tagCount(extension); i++) {
            int tag = Extension.tag(extension, i);
            highest = Math.max(highest, Math.max(young.get(tag), old.get(tag)));
        }
        return highest;
    }

    /** Returns whether a record's entry is dead. */
    boolean coversRecord(long record) {
        return Record.isExtended(record) && covers(Record.extension(record, Record.layout(record)));
    }

    /** Returns whether an entry with this extension is dead. */
    boolean covers(long extension) {
        boolean any = young.size() + old.size() > 0 || floor != 0;
        int tags = any ? Extension.tagCount(extension) : 0;
        if (tags == 0) {
            return false;
        }
        long tagged = Extension.tagged(extension);
        boolean covered = tagged < floor;
        for (int i = 0; i < tags && !covered; i++) {
            covered = covers(Extension.tag(extension, i), tagged);
        }
        return covered;
    }

    private boolean covers(int tag, long tagged) {
        return young.get(tag) > tagged || old.get(tag) > tagged;
    }

    /**
     * Returns whether one of an entry's tags may have been invalidated since a number.
     *
     * @param number result of {@link #last} when the loading of the value began
     */
    public boolean isStale(Extension loaded, long number) {
        boolean stale = loaded.tagCount() > 0 && (number < floor || number < forgotten);
        for (int i = 0; i < loaded.tagCount() && !stale; i++) {
            stale = covers(loaded.tag(i), number);
        }
        return stale;
    }

    // ---- sweeps

    /**
     * Returns the number of the current sweep, in which all partitions take part, or 0 before the first one. Needs no
     * lock.
     */
    int round() {
        return round.get();
    }

    /** Counts a partition that has finished the current sweep. */
    void swept(int partitions) {
        long covered = sweeping;
        if (swept.incrementAndGet() == partitions) {
            sweptUpTo = covered;
        }
    }

    /** Asks that the entries that are dead now are freed soon. Returns a number for {@link #isSwept}. Needs no lock. */
    public long sweepSoon() {
        return wanted.accumulateAndGet(count.get(), Math::max);
    }

    /** Returns whether all entries are freed that were dead when {@link #sweepSoon} returned this number. */
    public boolean isSwept(long sweep) {
        return sweptUpTo >= sweep;
    }

    private boolean isBetweenSweeps(int partitions) {
        return round.get() == 0 || swept.get() == partitions;
    }

    /** Returns whether {@link #sweepSoon} needs another sweep, and it can begin. Needs no lock. */
    boolean isSweepWanted(int partitions) {
        return sweeping < wanted.get() && isBetweenSweeps(partitions);
    }

    /** Starts the next sweep. The caller holds the locks of all partitions. */
    void beginSweep() {
        sweeping = count.get();
        swept.set(0);
        round.incrementAndGet();
    }

    /** Returns whether {@link #turn} may have something to do. Needs no lock. */
    boolean isDue(int partitions, long nowMs) {
        boolean isKept = old.size() > 0 && old.newest() >>> COUNT_BITS > nowMs - KEPT_MS;
        return isBetweenSweeps(partitions) && !isKept && young.size() + old.size() > 0;
    }

    /**
     * Drops the older table after all partitions were swept, and starts the next sweep if tags are left. The caller
     * holds the locks of all partitions.
     */
    void turn() {
        forgotten = Math.max(forgotten, old.newest());
        old = young;
        young = new TagTable();
        if (old.size() > 0) {
            beginSweep();
        }
    }

    /** Returns the number of invalidated tags that are remembered. Needs no lock, so it may be slightly out of date. */
    public int tags() {
        return young.size() + old.size();
    }
}
