package dev.torc.search.terms;

import dev.torc.search.query.Query;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.FieldType;
import dev.torc.search.schema.Schema;
import dev.torc.store.CountedHeap;
import java.util.BitSet;
import java.util.PrimitiveIterator;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.BitSetUtil;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds documents by their tags, words, numbers and places. All of these are terms in one sorted set, so a value, a
 * prefix and a range are each a scan of neighbouring postings.
 *
 * <p>It does not know which terms a document has. So a dead document's postings stay until a {@link Sweep} removes
 * those of many at once, and its number must not be used again before that.
 *
 * <p>It takes no lock. Its owner has a read-write lock, and each method says which side it needs. Its memory is freed
 * with its heap.
 */
public final class TermIndex {
    /** Decides a condition by reading documents, where terms cannot tell or a scan of them would take longer. */
    @FunctionalInterface
    public interface Checker {
        /** Returns the candidates that match a condition without AND, OR or NOT. It must not change them. */
        RoaringBitmap filter(Query leaf, RoaringBitmap candidates);
    }

    /** The removal of dead documents' postings. */
    public interface Sweep {
        /**
         * Works for less than a millisecond. Needs the write lock.
         *
         * @return false if the sweep has ended, so that the documents' numbers are free
         */
        boolean step();
    }

    private final Schema schema;
    private final PostingSet postings;

    /** The numeric fields in which a document has had more than one number. */
    private final BitSet fieldsWithSeveral = new BitSet();

    public TermIndex(Schema schema, CountedHeap heap) {
        this.schema = schema;
        this.postings = new PostingSet(heap);
    }

    /** Returns the number of postings, with those that wait for a sweep. Needs no lock. */
    public long size() {
        return postings.size();
    }

    /** Returns the bytes that it has allocated. Needs no lock. */
    public long bytes() {
        return postings.bytes();
    }

    /** Adds a document under a number that has no postings. Needs the write lock. */
    public void add(int document, Terms terms) {
        postings.add(terms.all, document);
        fieldsWithSeveral.or(terms.fieldsWithSeveral);
    }

    /**
     * Returns the documents that match. Needs the read lock.
     *
     * @param among the documents to choose from. They are not changed, and may be the result itself
     */
    public RoaringBitmap find(Query query, RoaringBitmap among, Checker checker, Deadline deadline) {
        return new Evaluation(postings, checker, deadline).find(query, among);
    }

    /**
     * Returns documents in the order of a field, those without it last. Needs the read lock until the iteration ends.
     *
     * @return null if the terms do not tell that order, or if it is quicker to read and sort the documents
     */
    public PrimitiveIterator.@Nullable OfInt inOrder(
            Field field, boolean isAscending, RoaringBitmap among, Deadline deadline) {
        if (!(field.type() instanceof FieldType.Numeric)
                || !field.equals(schema.field(field.name()))
                || field.has(Field.Flag.NOINDEX)
                || fieldsWithSeveral.get(field.number())) {
            return null;
        }
        Span all = Span.numbers(field, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
        return among.getLongCardinality() * Evaluation.LEAVES_PER_READ < postings.leavesOf(all)
                ? null
                : new SortedDocuments(postings, all, isAscending, among, deadline);
    }

    /** Begins a sweep. It takes time in proportion to all postings, so it should wait for many dead documents. */
    public Sweep sweep(RoaringBitmap dead) {
        BitSet isDead = BitSetUtil.bitsetOf(dead);
        return new Sweep() {
            private byte @Nullable [] from = new byte[0];

            @Override
            public boolean step() {
                from = from == null ? null : postings.sweep(from, isDead::get);
                return from != null;
            }
        };
    }
}
