package dev.torc.store.lock;

/**
 * Fills a cache line in front of a {@link PartitionLock}. Otherwise each use of the lock would take the object before
 * it out of the other cores' caches. The JVM lays the fields of a superclass out first.
 */
abstract class LockPadding {
    long before1;
    long before2;
    long before3;
    long before4;
    long before5;
    long before6;
    long before7;
    long before8;

    /** Takes the gap behind a header of 12 bytes, which the JVM would give to the lock. */
    int gap;
}
