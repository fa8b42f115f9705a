package dev.torc.follow.rules;

import org.jspecify.annotations.Nullable;

/** The values of a row, before or after a change. It has all {@linkplain Rule#columns columns of its rule}. */
@FunctionalInterface
public interface Row {
    /** Returns a column's value as text, or null for SQL's NULL. */
    @Nullable String text(String column);
}
