package dev.torc.sql.keys;

import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * A key with its details. Details that were not selected may be null.
 *
 * @param ttlSeconds null if the key does not expire
 * @param value the text of a string or a document, or a collection as JSON; null for any other type
 */
public record Entry(
        String key,
        @Nullable String type,
        @Nullable Long ttlSeconds,
        @Nullable Long bytes,
        @Nullable String value) implements Serializable {}
