package dev.torc.store;

/**
 * The search indexes over database 0, as the store and its writers see them. A keyspace has this object only while it
 * has an index. Any thread may call it, also with partitions locked. No method waits, throws or changes the store.
 */
public interface SecondaryIndexes {
    /** The only database that has indexes. */
    int DB = 0;

    /**
     * Called for every change of a key's value, expiry time or tags, and when its record is freed. The key's partition
     * is locked, and the change may not be complete yet.
     */
    void changed(Partition partition, long key, int keyLength, boolean isEvicted);

    /** Called when the database is emptied or swapped. All partitions are locked. */
    void replaced();

    /** Returns about how many bytes the indexes need for an entry with this key. */
    long bytesFor(long key, int keyLength);

    /** Returns whether an index has yet to free its part of many evicted entries. More evictions might be too many. */
    boolean willShrink();

    /** Returns whether an index is so far behind that it {@link #delays} writes. */
    boolean areBehind();

    /** Returns whether a command that writes this key should wait. */
    boolean delays(long key, int keyLength);

    /**
     * Sets the task that is run whenever an index stops delaying writes. It must not wait.
     *
     * @return false if no index is behind any more, so that the task may not be run
     */
    boolean whenCaughtUp(Runnable task);
}
