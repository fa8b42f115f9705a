package dev.torc.client;

import dev.torc.client.error.TorcException;
import org.jspecify.annotations.Nullable;

/** What a read of one key has found, or the reason why it has failed. */
record ReadOutcome<V>(@Nullable Fetched<V> found, @Nullable TorcException failure) {
    Fetched<V> get() {
        if (found == null) {
            throw failure == null ? new IllegalStateException() : failure;
        }
        return found;
    }
}
