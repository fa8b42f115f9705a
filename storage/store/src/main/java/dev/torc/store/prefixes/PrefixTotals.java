package dev.torc.store.prefixes;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.IntToDoubleFunction;

/**
 * Sums figures by prefix in bounded memory, and decides which prefixes get a row. A prefix without a row counts under
 * the next shorter one, and finally in its database's remainder, so the totals are always complete. For one thread.
 *
 * <p>Some identifiers look like words, as in {@code user:alice:cart}. They show only by their number, so {@link #rows}
 * merges small prefixes that have many siblings.
 */
public final class PrefixTotals {
    /** Beyond this many prefixes, the smaller half is merged into shorter ones. */
    public static final int MAX_PREFIXES = 2_048;

    /** With more siblings than this, a prefix needs a {@link #LARGE_SHARE} or {@link #MANY_KEYS} for a row. */
    private static final int FEW_SIBLINGS = 12;

    /** With more siblings than this, a prefix needs a {@link #LARGE_SHARE}. */
    private static final int MANY_SIBLINGS = 64;

    private static final int MANY_KEYS = 16;
    private static final double LARGE_SHARE = 0.03;

    /** Replaces {@link #LARGE_SHARE} for the shortest prefixes, because the remainder says nothing about them. */
    private static final double LARGE_TOP_SHARE = 0.005;

    /** Shares refer to at least these totals. One of three expirations does not make a prefix large. */
    private static final double MIN_TOTAL = 500;

    private static final double MIN_TOTAL_BYTES = 1 << 20;

    /** The memory that makes a name public even if few keys share it, as with a queue. */
    private static final long PUBLIC_BYTES = 1 << 20;

    private static final Figure[] FIGURES = Figure.values();

    /** The figures of a prefix. They are fractional while samples are being summed. */
    public static final class Sums {
        private final double[] values = new double[FIGURES.length];
        private long keyBits;
        private long seenBytes;

        public long get(Figure figure) {
            return Math.max(0, Math.round(values[figure.ordinal()]));
        }

        public Sums add(Figure figure, double amount) {
            values[figure.ordinal()] += amount;
            return this;
        }

        /**
         * Records keys that were really seen. Unlike the figures, these are never extrapolated, so they are lower
         * bounds however rarely or often a key is sampled.
         *
         * @param bits the {@link PrefixReader#keyBit} of each key. Different bits prove different keys
         */
        public Sums saw(long bits, long bytes) {
            keyBits |= bits;
            seenBytes += bytes;
            return this;
        }

        private boolean isPublic() {
            return Long.bitCount(keyBits) >= MANY_KEYS || seenBytes >= PUBLIC_BYTES;
        }

        public void add(Sums other, double factor) {
            saw(other.keyBits, other.seenBytes);
            for (int i = 0; i < values.length; i++) {
                values[i] += factor * other.values[i];
            }
        }

        /** Returns the largest share that any figure has of its total. */
        public double shareOf(Sums total) {
            double share = 0;
            for (Figure figure : FIGURES) {
                double least = figure.compareTo(Figure.BYTES) >= 0 ? MIN_TOTAL_BYTES : MIN_TOTAL;
                share = Math.max(share, values[figure.ordinal()] / Math.max(least, total.values[figure.ordinal()]));
            }
            return share;
        }
    }

    /** A prefix in the tree of all prefixes, with the sums of its whole subtree. */
    private record Branch(Prefix prefix, Sums sums, List<Branch> children) {}

    private final Map<Prefix, Sums> byPrefix = new HashMap<>();
    private int limit = MAX_PREFIXES;

    /** Returns a prefix's figures for the caller to add to. They are valid until the next call. */
    public Sums of(Prefix prefix) {
        if (byPrefix.size() >= limit && !byPrefix.containsKey(prefix)) {
            trim();
        }
        return sumsOf(prefix);
    }

    private Sums sumsOf(Prefix prefix) {
        return byPrefix.computeIfAbsent(prefix, _ -> new Sums());
    }

    public void add(Prefix prefix, Sums sums) {
        of(prefix).add(sums, 1);
    }

    /** @param factorByDb multiplies the other figures */
    public void addAll(PrefixTotals other, IntToDoubleFunction factorByDb) {
        other.forEach((prefix, sums) -> of(prefix).add(sums, factorByDb.applyAsDouble(prefix.db())));
    }

    /** Visits all prefixes, including the small ones that {@link #rows} would merge. */
    public void forEach(BiConsumer<Prefix, Sums> visitor) {
        byPrefix.forEach(visitor);
    }

    /** Returns what {@link #forEach} visits. Nodes send these, so that all shards' prefixes are merged alike. */
    public List<Map.Entry<Prefix, Sums>> unmerged() {
        return List.copyOf(byPrefix.entrySet());
    }

    /**
     * Shortens rows to their first word, for readers who may not see keys. Any later word may identify a user, and so
     * may the first. It therefore counts in the remainder unless {@value #MANY_KEYS} different keys or
     * {@value #PUBLIC_BYTES} bytes were seen under it, whatever it looks like.
     *
     * @param published first words that have passed this test before
     */
    public static PrefixTotals publicWords(List<Map.Entry<Prefix, Sums>> rows, Set<Prefix> published) {
        PrefixTotals words = new PrefixTotals();
        rows.forEach(row -> words.add(row.getKey().firstWord(), row.getValue()));
        PrefixTotals shown = new PrefixTotals();
        words.forEach((word, sums) -> shown.add(
                sums.isPublic() || published.contains(word) ? word : new Prefix(word.db(), Prefix.REMAINDER), sums));
        return shown;
    }

    private void trim() {
        Map<Integer, Sums> totals = new HashMap<>();
        forEach((prefix, sums) ->
                totals.computeIfAbsent(prefix.db(), _ -> new Sums()).add(sums, 1));
        while (byPrefix.size() > MAX_PREFIXES / 2 + totals.size()) {
            List<Map.Entry<Prefix, Double>> shares = new ArrayList<>();
            forEach((prefix, sums) -> {
                if (!prefix.isRemainder()) {
                    shares.add(Map.entry(prefix, sums.shareOf(totals.getOrDefault(prefix.db(), sums))));
                }
            });
            shares.sort(Map.Entry.<Prefix, Double>comparingByValue().reversed());
            for (Map.Entry<Prefix, Double> small : shares.subList(MAX_PREFIXES / 4, shares.size())) {
                Sums sums = Objects.requireNonNull(byPrefix.remove(small.getKey()));
                sumsOf(small.getKey().parent()).add(sums, 1);
            }
        }
        limit = MAX_PREFIXES + totals.size();
    }

    /** Returns the rows to show, the one with most bytes first. */
    public List<Map.Entry<Prefix, Sums>> rows() {
        Map<Prefix, Branch> tree = new HashMap<>();
        forEach((prefix, sums) -> {
            for (Prefix at = prefix; ; at = at.parent()) {
                branch(tree, at).sums.add(sums, 1);
                if (at.isRemainder()) {
                    break;
                }
            }
        });
        List<Map.Entry<Prefix, Sums>> rows = new ArrayList<>();
        tree.values().stream()
                .filter(root -> root.prefix.isRemainder())
                .forEach(root -> collect(root, root.sums, rows));
        rows.sort(Comparator.<Map.Entry<Prefix, Sums>>comparingLong(
                        row -> -row.getValue().get(Figure.BYTES))
                .thenComparingInt(row -> row.getKey().db())
                .thenComparing(row -> row.getKey().text()));
        return rows;
    }

    private static Branch branch(Map<Prefix, Branch> tree, Prefix prefix) {
        Branch branch = tree.get(prefix);
        if (branch == null) {
            branch = new Branch(prefix, new Sums(), new ArrayList<>());
            tree.put(prefix, branch);
            if (!prefix.isRemainder()) {
                branch(tree, prefix.parent()).children.add(branch);
            }
        }
        return branch;
    }

    private void collect(Branch branch, Sums total, List<Map.Entry<Prefix, Sums>> rows) {
        Sums own = new Sums();
        if (byPrefix.get(branch.prefix) instanceof Sums direct) {
            own.add(direct, 1);
        }
        for (Branch child : branch.children) {
            if (hasRow(child, branch, total)) {
                collect(child, total, rows);
            } else {
                own.add(child.sums, 1);
            }
        }
        if (own.shareOf(total) > 0) {
            rows.add(Map.entry(branch.prefix, own));
        }
    }

    private static boolean hasRow(Branch child, Branch parent, Sums total) {
        int siblings = parent.children.size();
        if (parent.prefix.isRemainder()) {
            return siblings <= MANY_SIBLINGS || child.sums.shareOf(total) >= LARGE_TOP_SHARE;
        }
        return siblings <= FEW_SIBLINGS
                || siblings <= MANY_SIBLINGS && child.sums.get(Figure.KEYS) >= MANY_KEYS
                || child.sums.shareOf(total) >= LARGE_SHARE;
    }
}
