package dev.torc.store.compression;

import java.util.function.LongConsumer;

/**
 * Finds the values of a partition that are used so often that they should stay plain. Not thread-safe.
 *
 * <p>It counts every fourth use in a four-way set-associative table. A key without a cell decrements the smallest count
 * of its set, as in the Misra-Gries algorithm, so a scan makes nothing hot. The eviction state cannot serve instead,
 * because most policies do not count uses.
 */
public final class HotValues {
    private static final int WAYS = 4;
    private static final int HOT_COUNT = 4;
    private static final int MAX_COUNT = 15;
    private static final int BYTES_SHIFT = 4;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /** Two words per cell: the key's hash, and {@code bytes << 4 | count}. Only a hot cell has bytes. */
    private final long[] table;

    private final HotBudget budget;
    private final LongConsumer onCooled;
    private long random = GOLDEN_RATIO;
    private long hotBytes;

    /**
     * @param cells a power of two
     * @param onCooled receives the hash of each key that is no longer hot
     */
    public HotValues(int cells, HotBudget budget, LongConsumer onCooled) {
        this.table = new long[2 * cells];
        this.budget = budget;
        this.onCooled = onCooled;
    }

    /** Returns whether to {@link #count} this use. */
    public boolean samples() {
        random = random * GOLDEN_RATIO + 1;
        return random >>> 62 == 0;
    }

    public void count(long hash, int length) {
        int cell = cellFor(hash);
        int count = countAt(cell);
        if (table[cell] == hash) {
            boolean deserves = count + 1 >= HOT_COUNT || bytesAt(cell) > 0;
            set(cell, Math.min(count + 1, MAX_COUNT), deserves && budget.admits(length - bytesAt(cell)) ? length : 0);
        } else if (count > 1) {
            table[cell + 1]--;
        } else {
            set(cell, 1, 0);
            table[cell] = hash;
        }
    }

    public boolean isHot(long hash) {
        if (hotBytes == 0) {
            return false;
        }
        int cell = cellFor(hash);
        return table[cell] == hash && bytesAt(cell) > 0;
    }

    /** Halves all counts. */
    public void decay() {
        for (int cell = 0; cell < table.length; cell += 2) {
            set(cell, countAt(cell) / 2, countAt(cell) > 2 ? bytesAt(cell) : 0);
        }
    }

    /** Makes all values cold. */
    public void clear() {
        for (int cell = 0; cell < table.length; cell += 2) {
            set(cell, 0, 0);
        }
    }

    /** Returns the key's cell, or else the one with the smallest count in its set. */
    private int cellFor(long hash) {
        int first = (int) hash * 2 * WAYS & table.length - 1;
        int coldest = first;
        for (int cell = first; cell < first + 2 * WAYS; cell += 2) {
            if (table[cell] == hash) {
                return cell;
            }
            coldest = countAt(cell) < countAt(coldest) ? cell : coldest;
        }
        return coldest;
    }

    private void set(int cell, int count, long bytes) {
        if (bytes == 0 && bytesAt(cell) > 0) {
            onCooled.accept(table[cell]);
        }
        if (bytes != bytesAt(cell)) {
            budget.add(bytes - bytesAt(cell));
            hotBytes += bytes - bytesAt(cell);
        }
        table[cell + 1] = bytes << BYTES_SHIFT | count;
    }

    private int countAt(int cell) {
        return (int) table[cell + 1] & MAX_COUNT;
    }

    private long bytesAt(int cell) {
        return table[cell + 1] >>> BYTES_SHIFT;
    }
}
