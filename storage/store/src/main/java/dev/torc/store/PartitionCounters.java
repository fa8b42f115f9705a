package dev.torc.store;

import dev.torc.store.lock.PartitionLock;

/**
 * The counters that nearly every command writes. They lie right behind the partition's lock, whose cache line the
 * command has just written anyway. Padding keeps the partition's other fields, which all cores read, out of that line.
 *
 * <p>Written under the lock. {@link PartitionStats} reads them.
 */
abstract class PartitionCounters extends PartitionLock {
    long hits;
    long changes;
    long misses;
    long lockWaits;

    long after1;
    long after2;
    long after3;
    long after4;
    long after5;
    long after6;
    long after7;

    /** Takes a gap among the lock's fields, which the JVM would give to a field of the partition. */
    int gapAtLock;

    @Override
    protected final void waited() {
        lockWaits++;
    }
}
