package dev.torc.search.terms;

import dev.torc.search.schema.Deadline;
import java.util.NoSuchElementException;
import java.util.PrimitiveIterator;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;

/** Some documents in the order of their postings in a span, read leaf by leaf. Those without one come last. */
final class SortedDocuments implements PrimitiveIterator.OfInt {
    private final PostingSet postings;
    private final Span span;
    private final boolean isAscending;
    private final Deadline deadline;
    private final Leaf copy = new Leaf();
    private final int lastPlace;

    /** The documents that no leaf has had so far. */
    private final RoaringBitmap unseen;

    private final int[] ofLeaf = new int[Leaf.BYTES];
    private int count;
    private int taken;
    private int nextPlace;
    private @Nullable IntIterator rest;

    SortedDocuments(PostingSet postings, Span span, boolean isAscending, RoaringBitmap among, Deadline deadline) {
        this.postings = postings;
        this.span = span;
        this.isAscending = isAscending;
        this.deadline = deadline;
        this.unseen = among.clone();
        this.nextPlace = isAscending ? postings.first(span) : postings.last(span);
        this.lastPlace = isAscending ? postings.last(span) : postings.first(span);
    }

    @Override
    public boolean hasNext() {
        while (taken == count && nextPlace != LeafList.NONE && !unseen.isEmpty()) {
            taken = 0;
            count = 0;
            postings.scanLeaf(nextPlace, span, copy, deadline, document -> {
                if (unseen.checkedRemove(document)) {
                    ofLeaf[count++] = document;
                }
            });
            nextPlace = nextPlace == lastPlace ? LeafList.NONE : postings.beside(nextPlace, isAscending);
        }
        return taken < count || rest().hasNext();
    }

    @Override
    public int nextInt() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        if (taken == count) {
            return rest().next();
        }
        taken++;
        return ofLeaf[isAscending ? taken - 1 : count - taken];
    }

    private IntIterator rest() {
        if (rest == null) {
            rest = unseen.getIntIterator();
        }
        return rest;
    }
}
