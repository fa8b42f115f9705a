package dev.torc.commands.feature.stats;

import dev.torc.store.hashing.Slots;

/**
 * Samples one key in {@value #PERIOD} that an event loop's commands use, at random distances. It finds hot keys and
 * large entries, and estimates operations by hash slot and database. Other commands pay a decrement and a comparison.
 *
 * <p>Only the loop calls {@link #isDue}, {@link #used} and {@link #seen}.
 */
public final class KeySampler {
    /** One key in so many is sampled, on average. */
    public static final int PERIOD = 32;

    /** Requests of at least this size are always checked for large values. */
    public static final long LARGE_REQUEST = 4096;

    /** The tables of hot and of large keys are on the Java heap, so they leave out keys with longer names. */
    static final int NAME_BYTES_MAX = 4096;

    private static final long DATABASE_MIX = 0x9E3779B97F4A7C15L;

    private final HotKeys hotKeys = new HotKeys();
    private final BigKeys bigKeys = new BigKeys();
    private final long[] bySlot = new long[Slots.COUNT];
    private final long[] byDatabase;
    private long random;
    private int keysToGo = PERIOD;

    public KeySampler(int databases, long seed) {
        this.byDatabase = new long[databases];
        this.random = seed | 1;
    }

    /**
     * Counts the keys of a command. Returns whether one of them must be sampled. After a command with many keys, this
     * stays true for several samples.
     */
    public boolean isDue(int keys) {
        keysToGo -= keys;
        return keysToGo <= 0;
    }

    /** Returns a random number from 0 to {@code bound} - 1. */
    public int choose(int bound) {
        random ^= random << 13;
        random ^= random >>> 7;
        random ^= random << 17;
        return (int) Math.floorMod(random >>> 16, (long) bound);
    }

    /** Passes over the key that is due. The next one follows in about {@value #PERIOD} keys. */
    public void skip() {
        keysToGo += 1 + choose(2 * PERIOD - 1);
    }

    /** Records the key that is due. */
    public void used(int db, long hash, int slot, long key, int length) {
        skip();
        if (length <= NAME_BYTES_MAX) {
            hotKeys.add(id(db, hash), db, key, length);
        }
        bySlot[slot]++;
        byDatabase[db]++;
    }

    /** Records the size of a key's entry. */
    public void seen(int db, long hash, long key, int length, long bytes) {
        bigKeys.add(id(db, hash), db, key, length, bytes);
    }

    static long id(int db, long hash) {
        return hash ^ db * DATABASE_MIX;
    }

    public HotKeys hotKeys() {
        return hotKeys;
    }

    public BigKeys bigKeys() {
        return bigKeys;
    }

    /** Returns the operations on the keys of a hash slot since the start, estimated from the sample. */
    public long slotOperations(int slot) {
        return bySlot[slot] * PERIOD;
    }

    /** Returns the operations on the keys of a database since the start, estimated from the sample. */
    public long databaseOperations(int db) {
        return byDatabase[db] * PERIOD;
    }
}
