package dev.torc.store;

import dev.torc.store.eviction.EvictionPolicy;
import dev.torc.store.eviction.Evictor;
import dev.torc.store.hashing.Key;

/**
 * What files keep of an entry's uses, as one number: its idle time or its frequency. The eviction policy decides which,
 * as in Redis.
 */
public final class AccessHistory {
    public static final int NONE = 0;

    private AccessHistory() {}

    public static int ofIdleSeconds(long seconds) {
        return (int) Math.min(seconds, Integer.MAX_VALUE - 1) + 1;
    }

    /** @param frequency an LFU counter, 0 to 255 */
    public static int ofFrequency(int frequency) {
        return -1 - frequency;
    }

    /** Returns the history of an entry with an eviction state. The caller holds the partition's lock. */
    public static int of(Partition partition, int state, long nowMs) {
        Evictor evictor = partition.evictor();
        EvictionPolicy policy = evictor.policy();
        if (policy.evictsByIdleTime()) {
            return ofIdleSeconds(evictor.idleMs(state, nowMs) / 1000);
        }
        return policy.countsFrequency() ? ofFrequency(evictor.frequency(state, nowMs)) : NONE;
    }

    /** Returns the idle time in seconds, or a negative number if the history has none. */
    public static int idleSeconds(int history) {
        return history > 0 ? history - 1 : -1;
    }

    /** Returns the frequency, or a negative number if the history has none. */
    public static int frequency(int history) {
        return history < 0 ? Math.min(-1 - history, 255) : -1;
    }

    /** Gives a key a history, as far as the eviction policy uses it. The caller holds the partition's lock. */
    public static void restore(Partition partition, int db, Key key, int history, long nowMs) {
        int state = history == NONE ? -1 : partition.evictionState(db, key);
        if (state >= 0) {
            Evictor evictor = partition.evictor();
            partition.evictionState(
                    db,
                    key,
                    history > 0
                            ? evictor.withIdle(state, 1000L * idleSeconds(history), nowMs)
                            : evictor.withFrequency(state, frequency(history), nowMs));
        }
    }
}
