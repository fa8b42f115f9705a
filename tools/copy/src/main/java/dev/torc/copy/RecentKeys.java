package dev.torc.copy;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys that were written recently. If a target's primary fails, its replica may lack writes that were just
 * acknowledged.
 */
final class RecentKeys {
    private static final int COUNT = 100_000;

    private final @Nullable DatabaseKey[] ring = new @Nullable DatabaseKey[COUNT];
    private int next;

    void add(DatabaseKey key) {
        ring[next] = key;
        next = (next + 1) % COUNT;
    }

    /** Returns the keys and forgets them. */
    List<DatabaseKey> take() {
        List<DatabaseKey> keys = new ArrayList<>();
        for (int i = 0; i < COUNT; i++) {
            DatabaseKey key = ring[i];
            if (key != null) {
                keys.add(key);
                ring[i] = null;
            }
        }
        return keys;
    }
}
