package dev.torc.store;

/**
 * Learns when clients or other regions declare values of one partition out of date, whether the keys exist or not.
 * Expiry and eviction declare nothing. It is called with the partition's lock held, and must not change the store.
 */
public interface DeleteListener {
    /** Called for a key that is deleted. The address is valid only during the call. */
    void deleted(int db, long hash, long key, int keyLength);

    /** Called when a key is found to have a tag that was invalidated earlier. A read may find that. */
    void endedByTag(int db, long hash, long key, int keyLength);

    /** Called for all keys that match a glob pattern. */
    void deletedMatching(int db, byte[] pattern);

    /** Called for all keys in a range of hash slots. */
    void deletedSlots(int db, int firstSlot, int lastSlot);
}
