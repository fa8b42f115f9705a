package dev.torc.sync;

import dev.torc.copy.DatabaseKey;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects the keys that the copy writes while the sides are compared. Safe for use by several threads. */
final class ChangedKeys {
    private static final int KEYS_MAX =
            (int) Math.min(1_000_000, Runtime.getRuntime().maxMemory() / 1_000);

    /** Null while any key may have changed. */
    private @Nullable Set<DatabaseKey> keys;

    synchronized void add(DatabaseKey key) {
        if (keys != null && keys.add(key) && keys.size() > KEYS_MAX) {
            keys = null;
        }
    }

    /** Notes that any key may have changed. */
    synchronized void addAll() {
        keys = null;
    }

    /** Returns the keys that have changed since the last call, or null if any may have. The first call returns null. */
    synchronized @Nullable Set<DatabaseKey> take() {
        Set<DatabaseKey> taken = keys;
        keys = new HashSet<>();
        return taken;
    }
}
