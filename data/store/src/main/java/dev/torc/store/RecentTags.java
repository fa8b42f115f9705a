package dev.torc.store;

import dev.torc.store.hashing.TagHash;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongUnaryOperator;

/**
 * Invalidations that values on their way must still be checked against: values that clients load under a lease, and
 * values from other regions. While nobody may bring such a value, a tag that no entry has is not remembered at all.
 *
 * <p>The rows take a bounded share of the memory. Beyond it the oldest ones are dropped early. Values that began before
 * them are then refused, but no stored entry ends.
 *
 * <p>Changed under the lock of the first partition. Any thread may read: each part is its own lock.
 */
final class RecentTags {
    static final int PARTS = 1 << 8;

    /** The rows may take one in so many bytes of {@code maxmemory} while there is room. */
    private static final int SHARE = 16;

    /** The rows may take one in so many bytes of {@code maxmemory} even if entries must be evicted for it. */
    private static final int SHARE_WHEN_FULL = 256;

    private static final long BYTES_WITHOUT_LIMIT = 256 << 20;
    private static final int PART_ROWS_MIN = 16;

    private final KeyspaceMemory total;

    /** A row's value is twice the invalidation's number, plus 1 if the tag had entries. */
    private final TagTable[] parts;

    /** For each part, the highest number that it dropped although somebody needed it. */
    private final long[] lost = new long[PARTS];

    private final AtomicLong size = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final LongUnaryOperator needed = value -> isNeeded(value) ? value : 0;

    private volatile long allAbove = Long.MAX_VALUE;

    /** The highest number of an invalidated family. Later values need not look for their families. */
    private volatile long lastOfFamily;

    /** The highest number of an invalidation that has no row here any more, or never had one. */
    private final AtomicLong forgotten = new AtomicLong();

    private long hitsAbove;
    private int nextToTidy;

    RecentTags(TagMemory memory, KeyspaceMemory total) {
        this.parts = TagTable.parts(PARTS, memory);
        this.total = total;
    }

    long size() {
        return size.get();
    }

    /** Returns how many rows were dropped early for lack of memory. */
    long dropped() {
        return dropped.get();
    }

    /**
     * Says which invalidations are needed.
     *
     * @param all those with a higher number
     * @param hits those with a higher number whose tag had entries
     */
    void keepAbove(long all, long hits) {
        allAbove = all;
        hitsAbove = Math.min(all, hits);
    }

    private boolean isNeeded(long value) {
        return value >>> 1 > ((value & 1) == 0 ? allAbove : hitsAbove);
    }

    /** Remembers an invalidation if it is needed. */
    void add(long tag, long number, boolean hadEntries) {
        long value = number << 1 | (hadEntries ? 1 : 0);
        if (!isNeeded(value)) {
            forget(value);
            return;
        }
        if (TagHash.isFamily(tag) && number > lastOfFamily) {
            lastOfFamily = number;
        }
        int index = TagTable.partOf(tag, PARTS);
        TagTable part = parts[index];
        synchronized (part) {
            int before = part.size();
            long known = part.get(tag);
            if (known == 0 && part.isFull()) {
                makeRoom(index);
            }
            part.put(tag, Math.max(value, known) | (value | known) & 1);
            size.addAndGet(part.size() - before);
        }
    }

    private void makeRoom(int index) {
        TagTable part = parts[index];
        int kept = part.count(needed);
        int most = partRowsMax();
        if (kept <= most) {
            rebuild(part, needed);
            return;
        }
        long upTo = lowestLeaving(part, most);
        rebuild(part, value -> value >>> 1 > upTo && isNeeded(value) ? value : 0);
        if (upTo > allAbove) {
            lost[index] = Math.max(lost[index], upTo);
            dropped.addAndGet(kept - part.size());
        }
    }

    /** @param kept returns 0 for the value of a row that leaves, and any other value as it is */
    private void rebuild(TagTable part, LongUnaryOperator kept) {
        part.rebuild(value -> kept.applyAsLong(value) != 0 ? value : forget(value));
    }

    /** Notes that a row with this value is not kept. Returns 0. */
    private long forget(long value) {
        if (value >>> 1 > forgotten.getPlain()) {
            forgotten.setRelease(value >>> 1);
        }
        return 0;
    }

    /** Returns the number above which the rows have all invalidations that this server has seen. */
    long forgotten() {
        return forgotten.get();
    }

    /** Visits the hash and the number of each row of a part. */
    void forEach(int index, TagTable.RowVisitor visitor) {
        synchronized (parts[index]) {
            parts[index].forEach((tag, value) -> visitor.visit(tag, value >>> 1));
        }
    }

    /** Returns how many rows a part may keep when it is rebuilt. It has room for almost twice as many then. */
    private int partRowsMax() {
        long limit = total.maxmemory();
        long bytes =
                limit == 0 ? BYTES_WITHOUT_LIMIT : limit / (total.isShortOf(limit / SHARE) ? SHARE_WHEN_FULL : SHARE);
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
    long numberOf(long tag) {
        TagTable part = parts[TagTable.partOf(tag, PARTS)];
        synchronized (part) {
            return part.get(tag) >>> 1;
        }
    }

    /** Returns whether an invalidation with a higher number than this one is known to concern a tag. */
    boolean hasAfter(long tag, long number) {
        return highest(tag) > number || number < lastOfFamily && highest(TagHash.familyOf(tag)) > number;
    }

    /** Returns the highest number in the rows that concern a hash, or 0. */
    long highest(long tag) {
        TagTable part = parts[TagTable.partOf(tag, PARTS)];
        synchronized (part) {
            return part.highest(tag) >>> 1;
        }
    }

    /** Returns whether an invalidation with a higher number than this one was dropped, and may be needed. */
    boolean mayHaveLost(long tag, long number) {
        return mayHaveLostRow(tag, number) || number < lastOfFamily && mayHaveLostRow(TagHash.ALL_FAMILIES, number);
    }

    private boolean mayHaveLostRow(long tag, long number) {
        int index = TagTable.partOf(tag, PARTS);
        synchronized (parts[index]) {
            return lost[index] > Math.max(number, allAbove);
        }
    }

    /** Frees rows that are not needed any more. Visits about so many rows, and each part once at most. */
    void tidy(int rows) {
        int visited = 0;
        for (int i = 0; i < PARTS && visited < rows && size.get() > 0; i++) {
            TagTable part = parts[nextToTidy++ & PARTS - 1];
            synchronized (part) {
                int before = part.size();
                if (before > 0 && 2 * part.count(needed) <= before) {
                    rebuild(part, needed);
                    size.addAndGet(part.size() - before);
                }
                visited += before;
            }
        }
    }

    /** Forgets everything. */
    void clear() {
        for (int i = 0; i < PARTS; i++) {
            synchronized (parts[i]) {
                rebuild(parts[i], _ -> 0);
                lost[i] = 0;
            }
        }
        size.set(0);
    }
}
