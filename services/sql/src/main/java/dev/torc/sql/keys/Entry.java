package dev.torc.sql.keys;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A key with its details. Details that were not selected may be null.
 *
 * @param ttlSeconds null if the key does not expire
 * @param value a string's text, or a collection as JSON
 */
public record Entry(
        String key,
        @Nullable String type,
        @Nullable Long ttlSeconds,
        @Nullable Long bytes,
        @Nullable String value) implements Serializable {}
