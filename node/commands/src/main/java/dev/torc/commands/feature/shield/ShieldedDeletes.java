package dev.torc.commands.feature.shield;

/**
 * Counts one thread's deletes of shielded keys, by whatever command. The reply to such a command waits for replicas as
 * that of INVALIDATE does. Otherwise a failover would bring the deleted value back.
 */
public final class ShieldedDeletes {
    private static final ThreadLocal<ShieldedDeletes> OF_THREAD = ThreadLocal.withInitial(ShieldedDeletes::new);

    private long count;

    private ShieldedDeletes() {}

    static void add() {
        OF_THREAD.get().count++;
    }

    /** Returns how many the calling thread has made so far. */
    public static long count() {
        return OF_THREAD.get().count;
    }
}
