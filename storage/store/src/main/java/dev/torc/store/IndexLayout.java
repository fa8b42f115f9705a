package dev.torc.store;

/**
 * Tells whether the segments of a partition's indexes still lie where {@link ReadAhead} saw them without the lock. If
 * so, a slot that it found belongs to the index, and a look-up may try that slot first.
 *
 * <p>A reader takes a {@link #stamp} before it reads a directory. A writer, who holds the lock, calls {@link #changed}
 * after it has unlinked a segment. So a stamp that is still the same under the lock was taken before no such change.
 */
final class IndexLayout {
    private static final int DATABASE_BITS = 17;
    private static final int PARTITION_SHIFT = 54;

    /** The partition's number, then a count of changes that starts at 1, then zeros in place of a database. */
    private volatile long version;

    IndexLayout(int partition) {
        version = (long) partition << PARTITION_SHIFT | 1L << DATABASE_BITS;
    }

    /** Returns a number that no other partition or database has, and that is never 0. */
    long stamp(int db) {
        return version + db;
    }

    /** Notes that a segment was freed or moved, or that a database has got another index. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // only the holder of the partition's lock writes
    void changed() {
        version = version + (1L << DATABASE_BITS);
    }
}
