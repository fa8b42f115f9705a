package dev.torc.store;

import dev.torc.store.Change.Cause;
import dev.torc.store.hashing.TagHash;
import dev.torc.store.tags.TagReach;
import dev.torc.values.CollectionCursor;

/**
 * Learns which keys of one partition change, for any reason. It is called with the partition's lock held. Unlike a
 * {@link ChangeSink}, it is installed only while somebody needs it. Without one, a change costs a null check. A
 * partition has room for two: a <em>listener</em> for certain keys and an <em>observer</em> for all keys.
 *
 * <p>Methods must not block, throw or change the store.
 */
public interface KeyListener {
    /** Called when a key is being changed. The address is valid only during the call. */
    void changed(int db, long hash, long key, int keyLength, Cause cause);

    /**
     * Called instead of {@link #changed} when only a stream's groups, producers or counters change. As in Redis, that
     * neither breaks WATCH nor invalidates copies. Only the listener receives this.
     */
    default void detailsChanged(int db, long hash, long key, int keyLength) {}

    /**
     * Called before the first {@code count} fields of a hash are removed because they have expired. {@link #changed}
     * follows. Only observers receive this.
     */
    default void fieldsExpiring(CollectionCursor hash, int count) {}

    /** Called when a key without a record gets one. {@link #changed} follows. Only observers receive this. */
    default void added(int db, long key, int keyLength) {}

    /** Called when a command wants to read a key that does not exist. Only observers receive this. */
    default void missed(int db, long key, int keyLength) {}

    /**
     * Called when values that clients may be loading for a key are out of date, although the key itself does not
     * change: a command deleted a missing key, or a tag of the key was invalidated.
     */
    default void outdated(int db, long hash, long key, int keyLength) {}

    /**
     * Called when a tag was invalidated that keys of this partition may have, so that they count as absent. Each key is
     * reported separately when it is freed. Only observers receive this.
     *
     * @param tag the {@link TagHash} of the tag, or of a family of tags
     */
    default void invalidated(long tag) {}

    /**
     * Called when an invalidation may have ended keys within a {@link TagReach}, in any partition. Only the observer of
     * one partition within the reach receives this.
     */
    default void invalidatedWithin(int reach) {}

    /**
     * Called when INVALIDATE MATCH has outdated the keys of a pattern, with all partitions locked. Each key is reported
     * separately when it is deleted. Only observers receive this.
     */
    default void matched(byte[] pattern) {}

    /**
     * Called before {@code db} is emptied ({@code by} is the same) or swapped with {@code by}. All partitions are
     * locked.
     */
    void replacing(int db, int by);

    /** Called after {@code db} was emptied or swapped with {@code by}. All partitions are locked. */
    void replaced(int db, int by);
}
