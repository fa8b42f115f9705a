package dev.torc.prefixes;

import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixTotals.Sums;
import dev.torc.terminal.Json;

/**
 * The figures of one prefix in one database. Counters run from each node's start or CONFIG RESETSTAT.
 *
 * @param prefix the literal start of the names followed by a star, or one whole name. It excludes the keys of longer
 *     prefixes that have their own rows, so a lone star is the database's remainder
 */
public record PrefixUsage(
        String prefix,
        int database,
        long keys,
        long bytes,
        long unevictableBytes,
        long hits,
        long misses,
        long evictions,
        long expirations) {
    static PrefixUsage of(Prefix prefix, Sums sums) {
        return new PrefixUsage(
                prefix.text(),
                prefix.db(),
                sums.get(Figure.KEYS),
                sums.get(Figure.BYTES),
                sums.get(Figure.UNEVICTABLE_BYTES),
                sums.get(Figure.HITS),
                sums.get(Figure.MISSES),
                sums.get(Figure.EVICTIONS),
                sums.get(Figure.EXPIRATIONS));
    }

    public long reads() {
        return hits + misses;
    }

    /** Returns a number from 0 to 1, or NaN without reads. */
    public double hitRatio() {
        return (double) hits / reads();
    }

    /** Returns a number from 0 to 1, or NaN without keys. */
    public double unevictableShare() {
        return (double) unevictableBytes / bytes;
    }

    public Json json() {
        return new Json()
                .put("prefix", prefix)
                .put("database", database)
                .put("keys", keys)
                .put("bytes", bytes)
                .put("unevictable_bytes", unevictableBytes)
                .put("hits", hits)
                .put("misses", misses)
                .put("evictions", evictions)
                .put("expirations", expirations);
    }
}
