package dev.torc.store.compression;

import org.jspecify.annotations.Nullable;

/**
 * Finds the values of a partition for which compression does not pay. Not thread-safe.
 *
 * <p>A value is <em>hot</em>, and stays plain, after about 16 uses between two {@linkplain #decay decays}. Two suffice
 * if they are <em>costly</em>: a change discards the work of compressing, and a partial read decompresses far more than
 * it returns. Costly values have a budget of their own, so that many frequently read values cannot displace them. Eight
 * costly uses saturate the count, and entitle a value to whatever room eviction can make.
 *
 * <p>A command uses a value once, even if it compares it and then replaces it. So a cell is stamped with the command
 * that it counted last.
 *
 * <p>The counts are in a four-way set-associative table. A key without a cell decrements the smallest count of its set,
 * as in the Misra-Gries algorithm, so a scan makes nothing hot. The eviction state cannot serve instead, because most
 * policies do not count uses.
 */
public final class HotValues {
    private static final int WAYS = 4;
    private static final int HOT_COUNT = 4;
    private static final int COSTLY_COUNT = HOT_COUNT / 2;
    private static final int MAX_COUNT = 15;
    private static final int COSTLY = 16;
    private static final int BYTES_SHIFT = 5;
    private static final int STAMP_SHIFT = 32;
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    /**
     * Two words per cell: the key's hash, and {@code stamp << 32 | bytes << 5 | COSTLY | count}. Only a hot cell has
     * bytes.
     */
    private final long[] table;

    private final HotBudget frequent;
    private final HotBudget costly;
    private final Listener onCooled;
    private long random = GOLDEN_RATIO;
    private long hotBytes;

    // The command that was announced last, and its number at that time.
    private @Nullable RunningCommand command;
    private long commandNumber;

    /** That command's stamp for an ordinary use. It is even, and one more stands for a costly use. */
    private int commandStamp;

    @FunctionalInterface
    public interface Listener {
        /** Receives the hash of a key that is no longer hot, and the length of its value. */
        void cooled(long hash, long length);
    }

    /** @param cells a power of two */
    public HotValues(int cells, HotBudget frequent, HotBudget costly, Listener onCooled) {
        this.table = new long[2 * cells];
        this.frequent = frequent;
        this.costly = costly;
        this.onCooled = onCooled;
    }

    /** Returns true for a quarter of the ordinary uses, which are all that should be {@linkplain #count counted}. */
    public boolean samples() {
        random = random * GOLDEN_RATIO + 1;
        return random >>> 62 == 0;
    }

    /** Attributes all uses to a command, until that ends. */
    public void announce(RunningCommand running) {
        if (!running.equals(command) || running.number() != commandNumber) {
            command = running;
            commandNumber = running.number();
            commandStamp += 2;
        }
    }

    /** Returns whether the use has extended the time for which a {@linkplain #isCostly costly} value stays hot. */
    public boolean count(long hash, int length, boolean isCostly) {
        if (command != null && command.number() != commandNumber) {
            command = null;
        }
        int cell = cellFor(hash);
        int counted = command != null && table[cell] == hash ? weightOfCommandAt(cell) : 0;
        int weight = isCostly ? COSTLY_COUNT : 1;
        boolean rises = weight > counted && countAt(cell) < MAX_COUNT;
        if (weight > counted) {
            add(cell, hash, length, isCostly, weight, counted);
            if (command != null && table[cell] == hash) {
                long stamp = commandStamp + (isCostly ? 1L : 0L);
                table[cell + 1] = stamp << STAMP_SHIFT | Integer.toUnsignedLong((int) table[cell + 1]);
            }
        }
        return rises && isHotAndCostlyAt(cell, hash);
    }

    /** Returns what the running command has already added to a cell's count. */
    private int weightOfCommandAt(int cell) {
        int stamp = (int) (table[cell + 1] >>> STAMP_SHIFT);
        return stamp == commandStamp ? 1 : stamp == commandStamp + 1 ? COSTLY_COUNT : 0;
    }

    private void add(int cell, long hash, int length, boolean isCostly, int weight, int counted) {
        if (table[cell] == hash) {
            boolean restarts = isCostly && !isCostlyAt(cell) && bytesAt(cell) == 0; // one costly use must not suffice
            int count = restarts ? weight : Math.min(countAt(cell) - counted + weight, MAX_COUNT);
            boolean willBeCostly = isCostly || isCostlyAt(cell);
            long admitted = willBeCostly == isCostlyAt(cell) ? bytesAt(cell) : 0;
            boolean isHot = (count >= HOT_COUNT || bytesAt(cell) > 0)
                    && budget(willBeCostly).admits(length - admitted, admitted > 0 || count == MAX_COUNT);
            set(cell, count, willBeCostly, isHot ? length : 0);
        } else if (countAt(cell) > 1) {
            table[cell + 1]--;
        } else {
            set(cell, weight, isCostly, 0);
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

    /** Whether a value is hot, and has had a costly use since it was last idle. */
    public boolean isCostly(long hash) {
        return hotBytes != 0 && isHotAndCostlyAt(cellFor(hash), hash);
    }

    private boolean isHotAndCostlyAt(int cell, long hash) {
        return table[cell] == hash && isCostlyAt(cell) && bytesAt(cell) > 0;
    }

    /** Halves the counts of the values that are not costly, and optionally of the others too. */
    public void decay(boolean includesCostly) {
        for (int cell = 0; cell < table.length; cell += 2) {
            int count = countAt(cell);
            if (includesCostly || !isCostlyAt(cell)) {
                set(cell, count / 2, isCostlyAt(cell) && count > 1, count > 2 ? bytesAt(cell) : 0);
            }
        }
    }

    /** Makes all values cold. */
    public void clear() {
        for (int cell = 0; cell < table.length; cell += 2) {
            set(cell, 0, false, 0);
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

    private void set(int cell, int count, boolean isCostly, long bytes) {
        long before = bytesAt(cell);
        if (bytes == 0 && before > 0) {
            onCooled.cooled(table[cell], before);
        }
        if (isCostly != isCostlyAt(cell) && before > 0) {
            budget(!isCostly).add(-before);
            budget(isCostly).add(before);
        }
        if (bytes != before) {
            budget(isCostly).add(bytes - before);
            hotBytes += bytes - before;
        }
        table[cell + 1] = bytes << BYTES_SHIFT | (isCostly ? COSTLY : 0) | count;
    }

    private HotBudget budget(boolean isCostly) {
        return isCostly ? costly : frequent;
    }

    private int countAt(int cell) {
        return (int) table[cell + 1] & MAX_COUNT;
    }

    private boolean isCostlyAt(int cell) {
        return (table[cell + 1] & COSTLY) != 0;
    }

    private long bytesAt(int cell) {
        return Integer.toUnsignedLong((int) table[cell + 1]) >>> BYTES_SHIFT;
    }
}
