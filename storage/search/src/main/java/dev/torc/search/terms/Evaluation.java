package dev.torc.search.terms;

import dev.torc.search.query.Query;
import dev.torc.search.schema.Deadline;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.BitSetUtil;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the documents of one query. The parts of an AND run from the cheapest on, and each gets only the documents that
 * are left. When few are left, reading them is quicker than scanning a common term.
 */
final class Evaluation {
    /** So many leaves are scanned in the time that it takes to read a document's tags or numbers. */
    static final int LEAVES_PER_READ = 4;

    /** So many leaves are scanned in the time that it takes to read, split and stem a document's text. */
    private static final int LEAVES_PER_TEXT = 100;

    /** The cost of what reads vectors or texts, in leaves. It is above that of any scan. */
    private static final long READING = 1L << 40;

    private final PostingSet postings;
    private final TermIndex.Checker checker;
    private final Deadline deadline;
    private final Leaf copy = new Leaf();

    @SuppressWarnings("IdentityHashMapUsage") // a query's own hash would walk all its parts
    private final Map<Query, Long> costs = new IdentityHashMap<>();

    Evaluation(PostingSet postings, TermIndex.Checker checker, Deadline deadline) {
        this.postings = postings;
        this.checker = checker;
        this.deadline = deadline;
    }

    RoaringBitmap find(Query query, RoaringBitmap among) {
        if (among.isEmpty()) {
            return among;
        }
        deadline.spend(among.last() >>> 9); // an operation on bitmaps
        return switch (query) {
            case Query.And(List<Query> parts) -> all(parts, among);
            case Query.Or(List<Query> parts) -> any(parts, among);
            case Query.Not(Query part) -> RoaringBitmap.andNot(among, find(part, among));
            case Query.Phrase phrase -> check(phrase, all(phrase.words(), among));
            case Query.Near _ -> check(query, among);
            case Query.Word word -> scan(word, among, LEAVES_PER_TEXT, word.isPrefix() ? word.word() : "");
            case Query.Tag tag -> scan(tag, among, LEAVES_PER_READ, tag.isPrefix() ? tag.tag() : "");
            case Query.Missing _, Query.Range _, Query.Circle _ -> scan(query, among, LEAVES_PER_READ, "");
        };
    }

    private RoaringBitmap all(List<? extends Query> parts, RoaringBitmap among) {
        RoaringBitmap left = among;
        for (Query part :
                parts.stream().sorted(Comparator.comparingLong(this::cost)).toList()) {
            left = find(part, left);
        }
        return left;
    }

    private RoaringBitmap any(List<Query> parts, RoaringBitmap among) {
        RoaringBitmap found = new RoaringBitmap();
        for (Query part : parts) {
            found.or(find(part, among));
        }
        return found;
    }

    private RoaringBitmap check(Query leaf, RoaringBitmap candidates) {
        return candidates.isEmpty() ? candidates : checker.filter(leaf, candidates);
    }

    private RoaringBitmap scan(Query leaf, RoaringBitmap among, int leavesPerDocument, String prefix) {
        if (among.getLongCardinality() * leavesPerDocument < cost(leaf)) {
            return check(leaf, among);
        }
        Found found = new Found();
        for (Span span : Span.of(leaf)) {
            postings.scan(span, copy, deadline, found);
        }
        RoaringBitmap matching = RoaringBitmap.and(found.toBitmap(), among);
        return prefix.length() > Term.TEXT_MAX ? check(leaf, matching) : matching;
    }

    /** Returns about how many leaves a query scans. */
    private long cost(Query query) {
        Long known = costs.get(query);
        if (known != null) {
            return known;
        }
        long cost = switch (query) {
            case Query.And(List<Query> parts) ->
                parts.stream().mapToLong(this::cost).sum();
            case Query.Or(List<Query> parts) ->
                parts.stream().mapToLong(this::cost).sum();
            case Query.Not(Query part) -> cost(part);
            case Query.Phrase _, Query.Near _ -> READING;
            default -> leavesOf(Span.of(query));
        };
        costs.put(query, cost);
        return cost;
    }

    private long leavesOf(List<Span> spans) {
        deadline.spend(100 * spans.size());
        return spans.stream().mapToLong(postings::leavesOf).sum();
    }

    /** Collects documents in any order: a few in an array, and many as bits. */
    private static final class Found implements IntConsumer {
        private static final int FEW = 2_048;

        private int[] few = new int[16];
        private int count;
        private @Nullable BitSet many;

        @Override
        public void accept(int document) {
            if (many != null) {
                many.set(document);
                return;
            }
            few = count < few.length ? few : Arrays.copyOf(few, 2 * count);
            few[count++] = document;
            if (count == FEW) {
                many = new BitSet();
                Arrays.stream(few).forEach(many::set);
            }
        }

        RoaringBitmap toBitmap() {
            if (many != null) {
                return BitSetUtil.bitmapOf(many);
            }
            Arrays.sort(few, 0, count);
            RoaringBitmap bitmap = new RoaringBitmap();
            bitmap.addN(few, 0, count);
            return bitmap;
        }
    }
}
