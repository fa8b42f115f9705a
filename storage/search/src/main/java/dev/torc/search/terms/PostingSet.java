package dev.torc.search.terms;

import dev.torc.search.schema.Deadline;
import dev.torc.store.CountedHeap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A sorted set of postings outside the Java heap. A posting is a {@link Term} and then the number of a document that
 * has it. Many threads may read, or one may write.
 */
final class PostingSet {
    /** A sweep fills leaves this far, so that the next postings split few of them. */
    private static final int PACKED_BYTES = Leaf.BYTES * 3 / 4;

    /** How many leaves one step of a sweep visits. */
    private static final int LEAVES_AT_ONCE = 64;

    /** The work of reading a leaf, in the steps of a {@link Deadline}. */
    private static final int LEAF_STEPS = 100;

    private final LeafList leaves;
    private final Leaf edited = new Leaf();
    private final Leaf upper = new Leaf();
    private final byte[] added = new byte[Leaf.POSTING_MAX];
    private volatile long size;
    private volatile long bytes;

    PostingSet(CountedHeap heap) {
        this.leaves = new LeafList(heap);
    }

    long size() {
        return size;
    }

    long bytes() {
        return bytes;
    }

    /** Adds a posting for each of a document's terms. */
    void add(List<byte[]> terms, int document) {
        long count = size;
        for (byte[] term : terms) {
            System.arraycopy(term, 0, added, 0, term.length);
            for (int i = 0; i < Integer.BYTES; i++) {
                added[term.length + i] = (byte) (document >>> (24 - 8 * i));
            }
            count += insert(term.length + Integer.BYTES) ? 1 : 0;
        }
        size = count;
        bytes = leaves.bytes();
    }

    private boolean insert(int length) {
        int place = leaves.floor(added, length);
        Leaf leaf = place == LeafList.NONE ? edited.clear() : edited.load(leaves.leaf(place));
        if (!leaf.insert(added, length)) {
            return false;
        }
        long address = leaves.leaf(place == LeafList.NONE ? leaves.addAfter(place) : place);
        if (leaf.overflows()) {
            leaf.split(upper);
            upper.store(leaves.leaf(leaves.addAfter(place)));
        }
        leaf.store(address);
        return true;
    }

    /** Returns about how many leaves a span covers. */
    int leavesOf(Span span) {
        return 1 + last(span) - first(span);
    }

    /** Returns the place of the first leaf that may have postings of a span. */
    int first(Span span) {
        return leaves.floor(span.low(), span.low().length);
    }

    /** Returns the place of the last leaf that may have postings of a span. */
    int last(Span span) {
        byte[] behind = Arrays.copyOf(span.high(), Leaf.POSTING_MAX);
        Arrays.fill(behind, span.high().length, behind.length, (byte) 0xFF);
        return leaves.floor(behind, behind.length);
    }

    /** Returns the place of the next or the previous leaf. */
    int beside(int place, boolean isNext) {
        return isNext ? leaves.next(place) : leaves.previous(place);
    }

    /** Passes on the documents of a span's postings, in the order of these. */
    void scan(Span span, Leaf copy, Deadline deadline, IntConsumer documents) {
        int place = first(span);
        while (place != LeafList.NONE && scanLeaf(place, span, copy, deadline, documents)) {
            place = leaves.next(place);
        }
    }

    /** Scans one leaf. Returns false if the span ends in it. */
    boolean scanLeaf(int place, Span span, Leaf copy, Deadline deadline, IntConsumer documents) {
        deadline.spend(LEAF_STEPS);
        copy.load(leaves.leaf(place));
        int side = 0;
        while (copy.advance()) {
            if (copy.shared < span.low().length) {
                side = span.sideOf(copy.posting, copy.length);
            }
            if (side > 0) {
                return false;
            }
            if (side == 0 && span.filter().accepts(copy.posting, copy.length - Integer.BYTES)) {
                documents.accept(copy.document());
            }
        }
        return true;
    }

    /**
     * Removes the postings of dead documents from some leaves, and packs the others.
     *
     * @param from empty at first, and then what the last call has returned
     * @return null if all leaves were visited
     */
    byte @Nullable [] sweep(byte[] from, IntPredicate isDead) {
        int start = leaves.floor(from, from.length);
        List<Leaf> packed = new ArrayList<>();
        int visited = 0;
        int removed = 0;
        int behind = start;
        for (; behind != LeafList.NONE && visited < LEAVES_AT_ONCE; behind = leaves.next(behind), visited++) {
            edited.load(leaves.leaf(behind));
            while (edited.advance()) {
                if (isDead.test(edited.document())) {
                    removed++;
                } else {
                    if (packed.isEmpty() || packed.getLast().usedBytes() >= PACKED_BYTES) {
                        packed.add(new Leaf());
                    }
                    packed.getLast().append(edited);
                }
            }
        }
        byte[] next = behind == LeafList.NONE ? null : Leaf.first(leaves.leaf(behind));
        if (removed > 0 || packed.size() < visited) {
            replace(start, visited, packed);
            size = size() - removed;
            bytes = leaves.bytes();
            if (next != null && !packed.isEmpty()) {
                Leaf last = packed.getLast(); // it has room, so the next step begins with it
                return Arrays.copyOf(last.posting, last.length);
            }
        }
        return next;
    }

    private void replace(int start, int count, List<Leaf> by) {
        int place = start;
        for (int i = 0; i < by.size(); i++) {
            place = i == 0 ? start : i < count ? leaves.next(place) : leaves.addAfter(place);
            by.get(i).store(leaves.leaf(place));
        }
        if (by.size() < count) {
            leaves.remove(by.isEmpty() ? start : leaves.next(place), count - by.size());
        }
    }
}
