package dev.torc.store;

import dev.torc.store.hashing.Key;
import dev.torc.store.notes.Notes;

/**
 * The patterns of INVALIDATE MATCH whose keys are not all deleted yet. The store asks only while
 * {@link Notes#hasPatterns} holds, and with the key's partition locked.
 */
public interface WaitingPatterns {
    /** Returns whether a key's value is older than a pattern that matches it. Changes nothing. */
    boolean outdates(Partition partition, int db, Key key, long nowMs);

    /** Called on a replica when its primary has found a key missing. All later values of the key are new. */
    void wasMissing(int db, Key key);
}
