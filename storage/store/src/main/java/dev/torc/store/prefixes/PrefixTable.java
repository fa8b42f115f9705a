package dev.torc.store.prefixes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts events for the most frequent prefixes, in fixed memory and without allocation. The caller synchronizes.
 *
 * <p>It is a set-associative Space-Saving table. A new prefix replaces the row of its set with the lowest rank and
 * inherits that rank, so a frequent prefix gets a row however late it comes. It does not inherit the counts, which move
 * to the replaced prefix's parent.
 */
final class PrefixTable {
    private static final int WAYS = 8;
    private static final int SET_BITS = 7;

    static final class Row {
        /** By {@link Figure#ordinal}: the events that are certain. */
        final long[] counts = new long[Figure.COUNTERS.size()];

        /** By {@link Figure#ordinal}: the weight of the samples that {@link #counts} does not include yet. */
        final long[] sampled = new long[Figure.COUNTERS.size()];

        /** See {@link PrefixTotals.Sums#saw}. */
        long keyBits;

        private final byte[] text;
        private int length;
        private int db;
        private boolean isSerialized;

        private Row(int capacity) {
            text = new byte[capacity];
        }

        private static Row remainder(int db) {
            Row row = new Row(1);
            row.text[row.length++] = '*';
            row.db = db;
            return row;
        }

        Prefix prefix() {
            return new Prefix(db, new String(text, 0, length, StandardCharsets.UTF_8), isSerialized);
        }

        private boolean hasPrefixOf(Row other) {
            return db == other.db
                    && isSerialized == other.isSerialized
                    && Arrays.equals(text, 0, length, other.text, 0, other.length);
        }

        private void moveCountsTo(Row other) {
            for (int i = 0; i < counts.length; i++) {
                other.counts[i] += counts[i];
                other.sampled[i] += sampled[i];
                counts[i] = 0;
                sampled[i] = 0;
            }
            other.keyBits |= keyBits;
            keyBits = 0;
        }
    }

    private final PrefixReader reader = new PrefixReader();
    private final Row[] rows = new Row[WAYS << SET_BITS];
    private final int[] hashes = new int[rows.length];

    /** 0 marks an unused row. */
    private final long[] ranks = new long[rows.length];

    private final Row[] remainders;
    private final long seed;

    /** Carries counts to their row. */
    private Row spare = new Row(PrefixReader.MAX_BYTES);

    PrefixTable(int databases, long seed) {
        this.seed = seed;
        this.remainders = IntStream.range(0, databases).mapToObj(Row::remainder).toArray(Row[]::new);
        Arrays.setAll(rows, _ -> new Row(PrefixReader.MAX_BYTES));
    }

    /** @param weight how many events this one stands for; negative to take them back */
    void add(Figure figure, int db, long key, int keyLength, int weight) {
        reader.read(key, keyLength);
        System.arraycopy(reader.text, 0, spare.text, 0, reader.length);
        spare.length = reader.length;
        spare.isSerialized = reader.isSerialized;
        spare.db = db;
        spare.keyBits = reader.keyBit();
        (Math.abs(weight) == 1 ? spare.counts : spare.sampled)[figure.ordinal()] = weight;
        while (displaces()) {
            spare.length = PrefixReader.shorten(spare.text, spare.length);
        }
    }

    /** Stores the spare row's counts. Returns true if that has displaced another row, which is now the spare one. */
    private boolean displaces() {
        if (spare.length == 1 && spare.text[0] == '*') {
            spare.moveCountsTo(remainders[spare.db]);
            return false;
        }
        int hash = hashOf(spare);
        int first = (hash >>> Integer.SIZE - SET_BITS) * WAYS;
        int lowest = first;
        for (int at = first; at < first + WAYS; at++) {
            if (hashes[at] == hash && ranks[at] != 0 && rows[at].hasPrefixOf(spare)) {
                spare.moveCountsTo(rows[at]);
                ranks[at]++;
                return false;
            }
            lowest = ranks[at] < ranks[lowest] ? at : lowest;
        }
        Row displaced = rows[lowest];
        rows[lowest] = spare;
        hashes[lowest] = hash;
        spare = displaced;
        return ranks[lowest]++ != 0;
    }

    private int hashOf(Row row) {
        long hash = seed + row.db;
        for (int i = 0; i < row.length; i++) {
            hash = (Long.rotateLeft(hash, 23) ^ row.text[i]) * 0x9E3779B97F4A7C15L;
        }
        return (int) (hash >>> Integer.SIZE);
    }

    /** Returns the rows in use. */
    List<Row> rows() {
        Stream<Row> used =
                IntStream.range(0, rows.length).filter(at -> ranks[at] != 0).mapToObj(at -> rows[at]);
        return Stream.concat(used, Stream.of(remainders)).toList();
    }

    void clear() {
        for (Row row : rows()) {
            Arrays.fill(row.counts, 0);
            Arrays.fill(row.sampled, 0);
            row.keyBits = 0;
        }
        Arrays.fill(ranks, 0);
    }
}
