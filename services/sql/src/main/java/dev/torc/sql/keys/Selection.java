package dev.torc.sql.keys;

import java.io.Serializable;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a query needs, and what it needs of each.
 *
 * @param patterns a key must match all of them
 * @param names the only keys that can match; null if the keys have to be scanned
 * @param types as TYPE names them; null for all
 */
public record Selection(
        List<KeyPattern> patterns,
        @Nullable Set<String> names,
        @Nullable Set<String> types,
        Set<Detail> details) implements Serializable {
    /** A fact about a key that costs a command. */
    public enum Detail {
        TYPE,
        TTL,
        BYTES,
        VALUE
    }

    /** Returns the pattern with the longest prefix, since SCAN takes only one. */
    KeyPattern narrowest() {
        return patterns.stream()
                .max(Comparator.comparingInt(pattern -> pattern.prefix().length()))
                .orElse(KeyPattern.of("*"));
    }

    boolean matches(String key) {
        return patterns.stream().allMatch(pattern -> pattern.matches(key));
    }

    /** Says how the keys are found, for EXPLAIN. */
    @Override
    public String toString() {
        int slot = narrowest().slot();
        String way = names != null
                ? "keys " + names
                : "SCAN MATCH " + narrowest().glob() + (slot < 0 ? "" : " at the shard of slot " + slot);
        return details.isEmpty() ? way : way + " with " + new TreeSet<>(details);
    }
}
