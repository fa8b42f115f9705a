package dev.torc.store.curve;

import dev.torc.memory.Heap;
import dev.torc.store.eviction.Evictor;
import java.util.function.LongPredicate;

/**
 * The sampled keys that a server of one size would hold. It has no names and no values, only sizes and expiry times.
 * The store's own {@link Evictor} chooses the victims, so every policy is modelled as it is.
 *
 * <p>A real store in its place would hold the values too. All sizes together would then take 13 times the sample's
 * share of {@code maxmemory}.
 */
final class ScaledCache {
    /** The expiry time of a key that has none. */
    static final long NEVER = Long.MAX_VALUE;

    private static final int BYTES = 0;
    private static final int EXPIRY = 1;

    /** What an entry takes beside its record: its part of the index and of the policy's tables. */
    private static final int OVERHEAD_BYTES = 12;

    /** Entries that are offered for one hash, as many as a bucket of the index has on average. */
    private static final int BUCKET_ENTRIES = 6;

    /** One change evicts at most so many entries. The next changes evict the rest. */
    private static final int EVICTIONS_MAX = 64;

    /** An entry counts as at most this part of the budget. It stands for many, and must not empty the cache alone. */
    private static final int ENTRY_SHARE = 4;

    private final KeyTable table = new KeyTable(2);
    private final Evictor evictor;
    private final SampleRate rate;
    private long budget = Long.MAX_VALUE;
    private long usedBytes;
    private int swept;
    private boolean hasEvicted;

    ScaledCache(Heap heap, SampleRate rate, long seed, long nowMs) {
        this.evictor = new Evictor(heap, 1, 0, 0, seed, nowMs);
        this.rate = rate;
    }

    void configure(ModelSettings to, long nowMs) {
        boolean sameBits = evictor.policy().readsBitsLike(to.policy());
        evictor.configure(to.policy(), to.samples(), to.lfuLogFactor(), to.lfuDecayMinutes());
        for (int row = 0; !sameBits && row < table.rows(); row++) {
            if (table.idAt(row) != 0) {
                table.state(row, evictor.neutral(table.state(row), nowMs));
            }
        }
    }

    /** @param bytes {@link Long#MAX_VALUE} for no limit */
    void budget(long bytes) {
        budget = bytes;
        evictor.budget(bytes == Long.MAX_VALUE ? 0 : bytes);
    }

    int keys() {
        return table.size();
    }

    boolean hasEvicted() {
        return hasEvicted;
    }

    long memoryBytes() {
        return table.memoryBytes() + evictor.memoryBytes();
    }

    /** Returns the id in the row at which the search for a key begins. */
    long idAtHome(long id) {
        return table.idAt(table.home(id));
    }

    /** Returns whether a read finds its key. */
    boolean read(long id, boolean isUse, long nowMs) {
        makeRoom(0, nowMs); // the budget may have fallen
        int row = findLiving(id, nowMs);
        if (row != KeyTable.NONE && isUse) {
            table.state(row, evictor.onHit(table.state(row), id, nowMs));
        }
        return row != KeyTable.NONE;
    }

    private int findLiving(long id, long nowMs) {
        int row = table.find(id);
        if (row != KeyTable.NONE && table.get(row, EXPIRY) < nowMs) {
            removeRow(row);
            return KeyTable.NONE;
        }
        return row;
    }

    /** Stores a key that a client has loaded after a miss. If this cache has the key, nobody would have loaded it. */
    void fill(long id, long bytes, long expireAtMs, long nowMs) {
        if (findLiving(id, nowMs) == KeyTable.NONE) {
            add(id, bytes, expireAtMs, nowMs);
        }
    }

    /** @param keepsExpiry whether a key that is here keeps its own expiry time */
    void write(long id, long bytes, long expireAtMs, boolean keepsExpiry, long nowMs) {
        int row = findLiving(id, nowMs);
        if (row == KeyTable.NONE) {
            add(id, bytes, expireAtMs, nowMs);
            return;
        }
        usedBytes += capped(bytes) - table.get(row, BYTES);
        table.set(row, BYTES, capped(bytes));
        if (!keepsExpiry) {
            table.set(row, EXPIRY, expireAtMs);
        }
        int used = evictor.onChange(evictor.onHit(table.state(row), id, nowMs));
        table.state(row, Evictor.withVolatile(used, table.get(row, EXPIRY) != NEVER));
        makeRoom(0, nowMs);
    }

    private long capped(long bytes) {
        return Math.min(bytes, budget / ENTRY_SHARE);
    }

    private void add(long id, long recordBytes, long expireAtMs, long nowMs) {
        long bytes = capped(recordBytes);
        if (makeRoom(bytes + OVERHEAD_BYTES, nowMs)) {
            int row = table.add(id);
            table.state(row, evictor.onInsert(0, KeyTable.hash(id), bytes, nowMs, expireAtMs != NEVER));
            table.set(row, BYTES, bytes);
            table.set(row, EXPIRY, expireAtMs);
            usedBytes += bytes + OVERHEAD_BYTES;
            rate.count(SampleRate.INSERT_WORK);
        }
    }

    /** Returns false if the policy finds nothing to evict, so that a server would refuse the write. */
    private boolean makeRoom(long bytes, long nowMs) {
        for (int i = 0; i < EVICTIONS_MAX && usedBytes > budget - bytes; i++) {
            if (table.size() == 0 || !evictOne(nowMs)) {
                return false;
            }
        }
        return true;
    }

    private boolean evictOne(long nowMs) {
        evictor.begin(nowMs, table.size());
        while (evictor.wantsMore()) {
            rate.count(SampleRate.BUCKET_WORK);
            int row = table.home(evictor.nextHash());
            for (int left = Math.min(BUCKET_ENTRIES, table.size()); left > 0; row = table.next(row)) {
                long id = table.idAt(row);
                if (id == 0) {
                    continue;
                }
                long expireAtMs = table.get(row, EXPIRY);
                if (expireAtMs < nowMs) {
                    removeRow(row);
                    return true;
                }
                left--;
                table.state(row, evictor.offer(row + 1L, id, -1, table.state(row), table.get(row, BYTES), expireAtMs));
            }
        }
        int victim = (int) evictor.victim() - 1;
        if (victim < 0) {
            return false;
        }
        evictor.onEvict(KeyTable.hash(table.idAt(victim)), table.state(victim), table.get(victim, BYTES));
        removeRow(victim);
        hasEvicted = true;
        return true;
    }

    boolean has(long id) {
        return table.find(id) != KeyTable.NONE;
    }

    void remove(long id) {
        int row = table.find(id);
        if (row != KeyTable.NONE) {
            removeRow(row);
        }
    }

    void removeIf(LongPredicate ids) {
        for (int row = 0; row < table.rows(); row++) {
            while (table.idAt(row) != 0 && ids.test(table.idAt(row))) {
                removeRow(row);
            }
        }
        table.trim();
    }

    private void removeRow(int row) {
        usedBytes -= table.get(row, BYTES) + OVERHEAD_BYTES;
        table.remove(row);
    }

    /** Frees expired entries and ages the others, in an eighth of the table. */
    void sweep(long nowMs) {
        table.trim();
        for (int i = table.rows() / 8; i > 0; i--) {
            swept = swept + 1 < table.rows() ? swept + 1 : 0;
            while (table.idAt(swept) != 0 && table.get(swept, EXPIRY) < nowMs) {
                removeRow(swept);
            }
            if (table.idAt(swept) != 0) {
                table.state(swept, evictor.age(table.state(swept), nowMs));
            }
        }
    }

    /** Frees the policy's tables. */
    void close() {
        evictor.clear();
    }
}
