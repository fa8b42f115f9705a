package dev.torc.store;

/**
 * Receives every change to the data, whether a command, an expiry or an eviction made it. The partition's lock is held,
 * so the changes of a key arrive in order. They describe effects, not causes: INCRBYFLOAT arrives as its result, EXPIRE
 * as a point in time, an expired key as a deletion. Applying all changes in order to an empty store
 * ({@link ChangeReplay#apply}) gives the same data.
 *
 * <p>An invalidation of tags that no entry has arrives under no partition's lock. {@link Keyspace#lockAll} waits for
 * it.
 */
public interface ChangeSink {
    /**
     * Receives one change. The object and the memory that it refers to are valid only during the call. The method must
     * not block, throw or call the store.
     */
    void changed(Change change);

    /** Called when a key turns out to be absent because of an earlier {@link Change.Effect#INVALIDATE}. */
    default void foundInvalidated(long hash) {}
}
