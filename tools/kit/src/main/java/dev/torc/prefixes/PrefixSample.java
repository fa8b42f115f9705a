package dev.torc.prefixes;

import dev.torc.store.prefixes.Figure;
import dev.torc.store.prefixes.Prefix;
import dev.torc.store.prefixes.PrefixReader;
import dev.torc.store.prefixes.PrefixTotals;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Groups sampled key names by prefix as a server does. It needs no server, so it also serves for Redis. */
public final class PrefixSample {
    private final PrefixReader reader = new PrefixReader();
    private final PrefixTotals totals = new PrefixTotals();

    /**
     * @param bytes the size of this one key
     * @param weight how many keys it stands for
     */
    public void add(int database, byte[] key, long bytes, double weight) {
        totals.of(prefixOf(database, key)).add(Figure.KEYS, weight).add(Figure.BYTES, weight * bytes);
    }

    private Prefix prefixOf(int database, byte[] key) {
        return new Prefix(database, reader.prefixOf(database, key).text());
    }

    /** Returns the rows, the one with most bytes first. They have only keys and bytes. */
    public List<PrefixUsage> rows() {
        return PrefixReport.rowsOf(totals);
    }

    /** Returns a function that gives the prefix of the row in which a key of a database counts. */
    public Function<byte[], String> rowOfKey(int database) {
        Set<Prefix> rows = totals.rows().stream().map(row -> row.getKey()).collect(Collectors.toSet());
        return key -> prefixOf(database, key).within(rows).text();
    }
}
