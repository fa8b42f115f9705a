package dev.torc.app.growth;

import dev.torc.commands.feature.combinations.NamePattern;
import dev.torc.commands.feature.combinations.NamePattern.Kind;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Estimates the memory of key patterns.
 *
 * @param rows a census, in which each key counts under its own prefix
 * @param keyBytes the sizes of the keys that patterns name
 */
record MemoryUse(List<Row> rows, Map<Name, Long> keyBytes) {
    /**
     * @param start how the names begin, one character for each byte; empty for names that have no prefix
     * @param cacheBytes the part of {@code bytes} that may be evicted
     */
    record Row(int db, String start, long bytes, long cacheBytes) {}

    record Name(int db, String key) {}

    /** Java's serialization puts this and two bytes of length before a string. A census omits them. */
    private static final String SERIALIZED = "\u00AC\u00ED\0\5t";

    long totalBytes() {
        return rows.stream().mapToLong(Row::bytes).sum();
    }

    long bytes(int db, List<NamePattern> keys) {
        long named = keys.stream()
                .filter(key -> key.kind() == Kind.KEY)
                .mapToLong(key -> keyBytes.getOrDefault(new Name(db, key.text()), 0L))
                .sum();
        return named + sum(db, keys, Row::bytes);
    }

    long cacheBytes(int db, List<NamePattern> keys) {
        return sum(db, keys, Row::cacheBytes);
    }

    private long sum(int db, List<NamePattern> keys, ToLongFunction<Row> figure) {
        return rows.stream()
                .filter(row -> row.db == db && keys.stream().anyMatch(key -> includes(key, row)))
                .mapToLong(figure)
                .sum();
    }

    private static boolean includes(NamePattern key, Row row) {
        if (key.kind() == Kind.UNPREFIXED) {
            return true;
        }
        if (row.start.isEmpty()) {
            return key.equals(NamePattern.ALL) || (key.kind() != Kind.KEY && NamePattern.IDENTIFIERS.includes(key));
        }
        String text = key.text();
        int header = text.startsWith(SERIALIZED) ? Math.min(text.length(), SERIALIZED.length() + Short.BYTES) : 0;
        return key.kind() == Kind.PREFIX && row.start.startsWith(text.substring(header));
    }
}
