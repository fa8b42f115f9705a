package dev.torc.sync;

import dev.torc.protocol.text.Glob;
import org.jspecify.annotations.Nullable;

/**
 * Selects the keys to copy.
 *
 * @param database null for all databases
 * @param pattern a pattern like SCAN's in Latin-1, or an empty string for all keys
 */
record Filter(@Nullable Integer database, String pattern) {
    boolean has(DatabaseKey key) {
        return hasDatabase(key.database()) && (pattern.isEmpty() || Glob.matches(pattern, key.name(), false));
    }

    boolean hasDatabase(int number) {
        return database == null || database == number;
    }

    boolean isAll() {
        return database == null && pattern.isEmpty();
    }
}
