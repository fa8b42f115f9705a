package dev.torc.search.vector;

import dev.torc.search.schema.Deadline;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.RoaringBitmap;

/**
 * The vectors of one field, by the numbers of their documents. It keeps only a short code of each, and proposes
 * candidates. A {@link Judge} reads their true vectors in the store.
 *
 * <p>It takes no lock. Its owner has a read-write lock, and each method says which side it needs.
 */
public interface VectorIndex {
    /** Tells the true distance of a candidate. That costs a lock and a look-up in the store, about a microsecond. */
    @FunctionalInterface
    interface Judge {
        /** Returns NaN if the document has ended, or the search must not find it. */
        float distance(int document);
    }

    /** @param distance as the {@link Judge} has told it */
    record Neighbour(int document, float distance) {}

    /** Adds a vector in a few microseconds. Searches find it at once. Needs the write lock. */
    void add(int document, float[] vector);

    /** Removes a document's vector, if it has one. The number may be used again at once. Needs the write lock. */
    void remove(int document);

    /** Gives a document's vector to another document, which has none. Needs the write lock. */
    void move(int from, int to);

    /**
     * Returns the nearest documents, the nearest first. They are fewer than {@code count} only if the judge accepts no
     * more. Needs the read lock.
     *
     * @param among the documents that pass the filter, or null for all
     */
    List<Neighbour> nearest(
            float[] vector, int count, int breadth, @Nullable RoaringBitmap among, Judge judge, Deadline deadline);

    /** Returns the documents within a distance, in any order. Otherwise like {@link #nearest}. */
    List<Neighbour> within(
            float[] vector,
            double radius,
            double epsilon,
            @Nullable RoaringBitmap among,
            Judge judge,
            Deadline deadline);

    /**
     * Prepares a few milliseconds of upkeep: links new vectors, or unlinks and frees removed ones. Needs the read lock.
     * Several threads may do this at a time, and each gets other work.
     *
     * @return the short rest, which must be run once under the write lock, whatever has changed meanwhile. Null if
     *     there is nothing to do
     */
    @Nullable Runnable prepareUpkeep();

    /** Returns how many vectors wait for upkeep, and are scanned by each search meanwhile. Needs no lock. */
    int unlinked();

    /** Returns the number of vectors. Needs no lock. */
    int size();

    /** Returns the bytes that it has allocated. Needs no lock. */
    long bytes();
}
