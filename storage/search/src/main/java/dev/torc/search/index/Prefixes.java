package dev.torc.search.index;

import dev.torc.memory.Memory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the owners of a key's prefixes by a binary search, without allocating. Every prefix of a key is also a prefix
 * of the last entry that does not sort after the key. Immutable.
 */
final class Prefixes<T> {
    /**
     * @param shorter the longest other prefix with which this one begins
     * @param owners of this prefix and of the shorter ones
     */
    private record Prefix<T>(String text, @Nullable Prefix<T> shorter, List<T> owners) {}

    private final List<Prefix<T>> sorted = new ArrayList<>();

    Prefixes(Collection<T> owners, Function<T, List<String>> prefixesOf) {
        TreeMap<String, Set<T>> byPrefix = new TreeMap<>();
        for (T owner : owners) {
            for (String prefix : prefixesOf.apply(owner)) {
                byPrefix.computeIfAbsent(prefix, _ -> new LinkedHashSet<>()).add(owner);
            }
        }
        byPrefix.forEach((text, its) -> {
            Prefix<T> shorter = sorted.isEmpty() ? null : sorted.getLast();
            while (shorter != null && !text.startsWith(shorter.text)) {
                shorter = shorter.shorter;
            }
            if (shorter != null) {
                its.addAll(shorter.owners);
            }
            sorted.add(new Prefix<>(text, shorter, List.copyOf(its)));
        });
    }

    /** Returns each owner that has a prefix of the key once. */
    List<T> ownersOf(long key, int length) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (compare(sorted.get(middle).text, key, length) <= 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        Prefix<T> prefix = low == 0 ? null : sorted.get(low - 1);
        while (prefix != null && compare(prefix.text, key, length) != 0) {
            prefix = prefix.shorter;
        }
        return prefix == null ? List.of() : prefix.owners;
    }

    /** Returns 0 if the key begins with the text. Otherwise the sign tells how the text sorts against the key. */
    private static int compare(String text, long key, int length) {
        for (int i = 0; i < text.length(); i++) {
            int difference = i == length ? 1 : text.charAt(i) - Memory.getUnsignedByte(key + i);
            if (difference != 0) {
                return difference;
            }
        }
        return 0;
    }
}
