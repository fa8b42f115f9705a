package dev.torc.client;

import org.jspecify.annotations.Nullable;

/**
 * Observes every call to a server, for traces and timers. The methods run on the calling thread, so they must be fast
 * and must not throw.
 */
@FunctionalInterface
public interface CallObserver {
    /**
     * Called when a call begins.
     *
     * @param cache the cache's name, or an empty string for calls that concern all caches
     * @param command the server's command for one key, for example {@code FETCH}
     * @param keys number of keys in the call
     * @return an object that is told of the call's end
     */
    Call begin(String cache, String command, int keys);

    /** One call to a server. */
    @FunctionalInterface
    interface Call {
        /**
         * Called when the call has ended, on the thread that began it.
         *
         * @param failure null after a success; the cache handles a failure or throws it to the caller
         */
        void end(@Nullable Throwable failure);
    }
}
