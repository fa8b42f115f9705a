package dev.torc.search.index;

import dev.torc.search.schema.Deadline;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which entries one search may find, and for how long it may look.
 *
 * @param keys accepts the keys that the user may read; null for all
 * @param slots accepts the hash slots that this shard has; null for all
 */
public record Scope(
        @Nullable Predicate<String> keys, @Nullable IntPredicate slots, Deadline deadline) {}
