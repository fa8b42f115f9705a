package dev.torc.search.index;

import dev.torc.search.schema.Deadline;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Which entries one search may find, and for how long it may look.
 *
 * @param keys accepts the keys that the user may read; null for all
 * @param slots accepts the keys whose slots this shard has; null for all
 */
public record Scope(
        @Nullable Predicate<String> keys, @Nullable Owned slots, Deadline deadline) {
    /** Tests a key by its hash slot, or by its name if placement rules apply. */
    @FunctionalInterface
    public interface Owned {
        boolean test(int hashSlot, Supplier<String> name);
    }
}
