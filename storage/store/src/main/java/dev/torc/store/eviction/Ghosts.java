package dev.torc.store.eviction;

import dev.torc.memory.Heap;
import dev.torc.memory.Memory;
import dev.torc.memory.MemoryExhaustedException;

/**
 * Fingerprints of recently evicted entries, called ghosts. Each takes two bytes of memory, which counts as data.
 *
 * <p>A row is one word of 8 bytes with four ghosts, selected by the hash. A new ghost takes a free place, or replaces
 * the one whose last use was longest ago. So a look-up costs one cache miss, and only inserts and evictions need one.
 * One unknown key in 128 is mistaken for a ghost, which does little harm.
 *
 * <pre>
 * ghost   bits 0-8    fingerprint
 *         bit  9      evicted from: 0 probation, 1 main
 *         bits 10-15  tick of the last use: 1 .. 63; 0: no ghost
 * </pre>
 */
final class Ghosts {
    static final int TICKS = 63;

    /** Returned by {@link #take} if there is no ghost. */
    static final int NONE = -1;

    private static final int PER_ROW = 4;
    private static final int ROW_BYTES = 8;
    private static final int GHOST_BITS = 16;
    private static final int GHOST_MASK = (1 << GHOST_BITS) - 1;
    private static final int FINGERPRINT_MASK = (1 << 9) - 1;
    private static final int MAIN_SHIFT = 9;
    private static final int TICK_SHIFT = 10;

    private final Heap heap;
    private long address;
    private long rows;
    private int fromProbation;
    private int fromMain;

    Ghosts(Heap heap) {
        this.heap = heap;
    }

    /** Creates an empty table for about this many ghosts. If there is no memory for it, there are no ghosts. */
    void rebuild(long capacity) {
        release();
        long wanted = Math.max(1, capacity / PER_ROW);
        try {
            address = heap.allocate(wanted * ROW_BYTES, Heap.OTHER);
        } catch (MemoryExhaustedException e) {
            return; // a cache works without ghosts, and this code runs when memory is short
        }
        rows = wanted;
        Memory.fill(address, rows * ROW_BYTES, 0);
    }

    void release() {
        if (address != 0) {
            heap.free(address, Heap.OTHER);
        }
        address = 0;
        rows = 0;
        fromProbation = 0;
        fromMain = 0;
    }

    boolean relocate(long from, long to) {
        if (address != from) {
            return false;
        }
        address = to;
        return true;
    }

    /** Returns the number of ghosts that were evicted from main, or from probation. */
    int count(boolean main) {
        return main ? fromMain : fromProbation;
    }

    private long row(long hash) {
        return address + ((hash & 0xFFFF_FFFFL) * rows >>> 32) * ROW_BYTES;
    }

    private static int fingerprint(long hash) {
        return (int) (hash >>> 32) & FINGERPRINT_MASK;
    }

    /**
     * Removes and returns the ghost for this hash.
     *
     * @return {@code age << 1 | main}, with the age in ticks since its last use; {@link #NONE} if there is no ghost
     */
    int take(long hash, int tick) {
        if (rows == 0) {
            return NONE;
        }
        long at = row(hash);
        long row = Memory.getLong(at);
        int fingerprint = fingerprint(hash);
        for (int shift = 0; shift < PER_ROW * GHOST_BITS; shift += GHOST_BITS) {
            int ghost = (int) (row >>> shift) & GHOST_MASK;
            if (ghost != 0 && (ghost & FINGERPRINT_MASK) == fingerprint) {
                Memory.putLong(at, row & ~((long) GHOST_MASK << shift));
                int main = ghost >>> MAIN_SHIFT & 1;
                count(main, -1);
                return age(ghost, tick) << 1 | main;
            }
        }
        return NONE;
    }

    /**
     * Adds an evicted entry that was last used {@code age} ticks ago. Entries older than ticks can express are ignored.
     */
    void add(long hash, boolean main, int age, int tick) {
        if (rows == 0 || age >= TICKS - 1) {
            return;
        }
        long at = row(hash);
        long row = Memory.getLong(at);
        int oldest = -1;
        int target = 0;
        for (int shift = 0; shift < PER_ROW * GHOST_BITS; shift += GHOST_BITS) {
            int ghost = (int) (row >>> shift) & GHOST_MASK;
            int ghostAge = ghost == 0 ? TICKS : age(ghost, tick);
            if (ghostAge > oldest) {
                oldest = ghostAge;
                target = shift;
            }
        }
        int replaced = (int) (row >>> target) & GHOST_MASK;
        if (replaced != 0) {
            count(replaced >>> MAIN_SHIFT & 1, -1);
        }
        int from = main ? 1 : 0;
        count(from, 1);
        int stamp = tick - age;
        int ghost = (stamp < 1 ? stamp + TICKS : stamp) << TICK_SHIFT | from << MAIN_SHIFT | fingerprint(hash);
        Memory.putLong(at, row & ~((long) GHOST_MASK << target) | (long) ghost << target);
    }

    private void count(int main, int change) {
        if (main == 0) {
            fromProbation += change;
        } else {
            fromMain += change;
        }
    }

    private static int age(int ghost, int tick) {
        int age = tick - (ghost >>> TICK_SHIFT);
        return age < 0 ? age + TICKS : age;
    }
}
