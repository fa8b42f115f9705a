package dev.torc.store;

import java.util.Arrays;

/**
 * Remembers a partition's largest keys, because sampling would miss one backlog among a million small keys. The sizes
 * only decide which keys are remembered, so readers must look each key up.
 *
 * <p>Guarded by the partition's lock.
 */
final class LargestKeys {
    static final int COUNT = 8;
    static final long MIN_BYTES = 16 << 10;

    private final int[] dbs = new int[COUNT];
    private final long[] hashes = new long[COUNT];

    /** 0 marks an unused row. */
    private final long[] sizes = new long[COUNT];

    /** Records a key's size, in place of the smallest key if necessary. A size of 0 forgets the key. */
    void note(int db, long hash, long bytes) {
        int smallest = 0;
        for (int row = 0; row < COUNT; row++) {
            if (hashes[row] == hash && dbs[row] == db) {
                sizes[row] = bytes;
                return;
            }
            smallest = sizes[row] < sizes[smallest] ? row : smallest;
        }
        if (bytes > sizes[smallest]) {
            dbs[smallest] = db;
            hashes[smallest] = hash;
            sizes[smallest] = bytes;
        }
    }

    /** Returns the hashes of a database's keys. */
    long[] hashes(int db) {
        long[] found = new long[COUNT];
        int count = 0;
        for (int row = 0; row < COUNT; row++) {
            if (sizes[row] != 0 && dbs[row] == db) {
                found[count++] = hashes[row];
            }
        }
        return Arrays.copyOf(found, count);
    }

    void swap(int a, int b) {
        Arrays.setAll(dbs, row -> dbs[row] == a ? b : dbs[row] == b ? a : dbs[row]);
    }

    void discard(int db) {
        Arrays.setAll(sizes, row -> dbs[row] == db ? 0 : sizes[row]);
    }
}
