package dev.torc.store.tags;

import dev.torc.store.hashing.TagHash;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

/**
 * Invalidations that values on their way must still be checked against: values that clients load under a lease, and
 * values from other regions. While nobody may bring such a value, a tag that no entry has is not remembered at all.
 *
 * <p>The rows take a bounded share of the memory. Beyond it the oldest ones are dropped early. Values that began before
 * them are then refused, but no stored entry ends.
 *
 * <p>Thread-safe: each part is its own lock.
 */
public final class RecentTags {
    public static final int PARTS = 1 << 8;

    /** How long a tag that had entries is remembered, so that RESTORE does not bring one of them back. */
    public static final long KEPT_MS = 60_000;

    /** The rows may take one in so many bytes of {@code maxmemory} while there is room. */
    private static final int SHARE = 16;

    /** The rows may take one in so many bytes of {@code maxmemory} even if entries must be evicted for it. */
    private static final int SHARE_WHEN_FULL = 256;

    private static final long BYTES_WITHOUT_LIMIT = 256 << 20;
    private static final int PART_ROWS_MIN = 16;

    private final LongSupplier maxmemory;
    private final LongPredicate isShortOf;
    private final OldestLease oldestLease;

    /** Returns for a Unix time the number above which all invalidations are needed. */
    private final LongUnaryOperator neededAbove;

    /** A row's value is twice the invalidation's number, plus 1 if the tag had entries. */
    private final TagTable[] parts;

    /** For each part, the highest number that it dropped although somebody needed it. */
    private final long[] lost = new long[PARTS];

    private final LongAdder size = new LongAdder();
    private final AtomicLong dropped = new AtomicLong();

    /** The highest number of an invalidated family. Later values need not look for their families. */
    private final AtomicLong lastOfFamily = new AtomicLong();

    /** The highest number of an invalidation that has no row here any more. */
    private final AtomicLong forgotten = new AtomicLong();

    /** The Unix time at which rows were last looked through. */
    private volatile long tidiedMs;

    private final AtomicInteger nextToTidy = new AtomicInteger();

    public RecentTags(
            TableMemory memory,
            LongSupplier maxmemory,
            LongPredicate isShortOf,
            OldestLease oldestLease,
            LongUnaryOperator neededAbove) {
        this.parts = TagTable.parts(PARTS, memory);
        this.maxmemory = maxmemory;
        this.isShortOf = isShortOf;
        this.oldestLease = oldestLease;
        this.neededAbove = neededAbove;
    }

    public long size() {
        return size.sum();
    }

    /** Returns how many rows were dropped early for lack of memory. */
    public long dropped() {
        return dropped.get();
    }

    /** @param allAbove result of {@link #neededAbove}. Tags that had entries are kept for a while in any case */
    private static boolean isNeeded(long value, long allAbove, long nowMs) {
        return value >>> 1 > allAbove
                || (value & 1) != 0 && value >>> 1 > nowMs - KEPT_MS << InvalidationCounter.COUNT_BITS;
    }

    /**
     * Returns a function that gives 0 for the value of a row that nobody needs. Call it with the part locked: a lease
     * that begins later needs no row that is there now.
     */
    private LongUnaryOperator needed(long nowMs) {
        long allAbove = neededAbove.applyAsLong(nowMs);
        return value -> isNeeded(value, allAbove, nowMs) ? value : 0;
    }

    /** Remembers an invalidation if it is needed, and returns whether it is. If not, nothing is written. */
    public boolean add(long tag, long number, boolean hadEntries, long nowMs) {
        long value = number << 1 | (hadEntries ? 1 : 0);
        if (!isNeeded(value, neededAbove.applyAsLong(nowMs), nowMs)) {
            return false;
        }
        if (TagHash.isFamily(tag)) {
            lastOfFamily.accumulateAndGet(number, Math::max);
        }
        int index = TagTable.partOf(tag, PARTS);
        TagTable part = parts[index];
        synchronized (part) {
            long known = part.get(tag);
            if (known == 0 && part.isFull()) {
                makeRoom(index, nowMs);
            }
            if (part.put(tag, Math.max(value, known) | (value | known) & 1)) {
                size.increment();
            }
        }
        return true;
    }

    private void makeRoom(int index, long nowMs) {
        TagTable part = parts[index];
        int most = partRowsMax();
        if (part.size() > most) {
            oldestLease.recount(); // no row that is needed must leave for those of a lease that has ended
        }
        LongUnaryOperator needed = needed(nowMs);
        int kept = part.count(needed);
        if (kept <= most) {
            rebuild(part, needed);
            return;
        }
        long upTo = lowestLeaving(part, most);
        rebuild(part, value -> value >>> 1 > upTo ? needed.applyAsLong(value) : 0);
        if (upTo > neededAbove.applyAsLong(nowMs)) {
            tidiedMs = nowMs;
            lost[index] = Math.max(lost[index], upTo);
            dropped.addAndGet(kept - part.size());
        }
    }

    /** @param kept returns 0 for the value of a row that leaves, and any other value as it is */
    private void rebuild(TagTable part, LongUnaryOperator kept) {
        int before = part.size();
        part.rebuild(value -> kept.applyAsLong(value) != 0 ? value : forget(value));
        size.add(part.size() - before);
    }

    /** Notes that a row with this value is not kept. Returns 0. */
    private long forget(long value) {
        if (value >>> 1 > forgotten.get()) {
            forgotten.accumulateAndGet(value >>> 1, Math::max);
        }
        return 0;
    }

    /** Returns the highest number of a row that was dropped. */
    public long forgotten() {
        return forgotten.get();
    }

    /** Returns the hash and the number of each row of a part, in pairs. Marked hashes are left out. */
    public long[] unmarkedRows(int index) {
        LongStream.Builder pairs = LongStream.builder();
        synchronized (parts[index]) {
            parts[index].forEach((tag, value) -> {
                if (tag == TagHash.unmarked(tag)) {
                    pairs.add(tag).add(value >>> 1);
                }
            });
        }
        return pairs.build().toArray();
    }

    /** Returns how many rows a part may keep when it is rebuilt. It has room for almost twice as many then. */
    private int partRowsMax() {
        long limit = maxmemory.getAsLong();
        long bytes =
                limit == 0 ? BYTES_WITHOUT_LIMIT : limit / (isShortOf.test(limit / SHARE) ? SHARE_WHEN_FULL : SHARE);
        return (int) Math.max(PART_ROWS_MIN, bytes / PARTS / TagTable.ROW_BYTES / 2);
    }

    /** Returns a number above which at most so many rows lie. It is the lowest one, or leaves nearly as many. */
    private static long lowestLeaving(TagTable part, int most) {
        long[] range = {Long.MAX_VALUE, 0};
        part.count(value -> {
            range[0] = Math.min(range[0], value >>> 1);
            range[1] = Math.max(range[1], value >>> 1);
            return 0;
        });
        while (range[0] < range[1]) {
            long middle = range[0] + range[1] >>> 1;
            int above = part.count(value -> value >>> 1 > middle ? value : 0);
            if (above > most) {
                range[0] = middle + 1;
            } else if (above < most - most / 4) {
                range[1] = middle;
            } else {
                return middle;
            }
        }
        return range[1];
    }

    /** Returns the number in the row with exactly this hash, or 0. */
    public long numberOf(long tag) {
        TagTable part = parts[TagTable.partOf(tag, PARTS)];
        synchronized (part) {
            return part.get(tag) >>> 1;
        }
    }

    /** Returns whether an invalidation with a higher number than this one is known to concern a tag. */
    public boolean hasAfter(long tag, long number) {
        return highest(tag) > number || number < lastOfFamily.get() && highest(TagHash.familyOf(tag)) > number;
    }

    /** Returns the highest number in the rows that concern a hash, or 0. */
    public long highest(long tag) {
        TagTable part = parts[TagTable.partOf(tag, PARTS)];
        synchronized (part) {
            return part.highest(tag) >>> 1;
        }
    }

    /** Returns whether an invalidation with a higher number than this one was dropped, and may be needed. */
    public boolean mayHaveLost(long tag, long number) {
        return mayHaveLostRow(tag, number)
                || number < lastOfFamily.get() && mayHaveLostRow(TagHash.ALL_FAMILIES, number);
    }

    private boolean mayHaveLostRow(long tag, long number) {
        int index = TagTable.partOf(tag, PARTS);
        synchronized (parts[index]) {
            return lost[index] > number && lost[index] > neededAbove.applyAsLong(tidiedMs);
        }
    }

    /** Frees rows that are not needed any more. Visits about so many rows, and each part once at most. */
    public void tidy(int rows, long nowMs) {
        tidiedMs = nowMs;
        if (size() == 0) {
            return;
        }
        int visited = 0;
        for (int i = 0; i < PARTS && visited < rows; i++) {
            TagTable part = parts[nextToTidy.getAndIncrement() & PARTS - 1];
            synchronized (part) {
                int before = part.size();
                if (before > 0) {
                    LongUnaryOperator needed = needed(nowMs);
                    if (2 * part.count(needed) <= before) {
                        rebuild(part, needed);
                    }
                }
                visited += before;
            }
        }
    }

    /** Forgets everything. */
    public void clear() {
        for (int i = 0; i < PARTS; i++) {
            synchronized (parts[i]) {
                rebuild(parts[i], _ -> 0);
                lost[i] = 0;
            }
        }
    }
}
