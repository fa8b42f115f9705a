package dev.torc.store;

import dev.torc.memory.CheckedMode;
import dev.torc.store.hashing.Key;
import org.jspecify.annotations.Nullable;

/** Asserts in the {@link CheckedMode} that a thread may use each key that it looks up, stores or deletes by name. */
public abstract class KeyGuard {
    private static final ThreadLocal<@Nullable KeyGuard> OF_THREAD = new ThreadLocal<>();

    /**
     * Called before the thread uses a key of one of the clients' databases.
     *
     * @throws AssertionError if the thread must not use it
     */
    protected abstract void check(Key key);

    /** Sets the guard of the calling thread, or removes it by null. Returns the guard that the thread had. */
    public static @Nullable KeyGuard replace(@Nullable KeyGuard by) {
        KeyGuard before = OF_THREAD.get();
        OF_THREAD.set(by);
        return before;
    }

    static void ask(Key key) {
        KeyGuard guard = OF_THREAD.get();
        if (guard != null) {
            guard.check(key);
        }
    }
}
