package dev.torc.store;

import dev.torc.store.hashing.Key;

/** Learns of large values, whatever has stored them: a command, a script, a load, a primary or a slot's old owner. */
@FunctionalInterface
public interface LargeValueListener {
    /** Shorter strings are not reported. Collections that do not fit into one record are reported as they grow. */
    int BYTES_MIN = 64 << 10;

    /** Called with the partition's lock held. The key's address is valid only during the call. */
    void stored(int db, Key key, long bytes);
}
