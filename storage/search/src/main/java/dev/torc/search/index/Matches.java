package dev.torc.search.index;

import dev.torc.search.document.Value;
import dev.torc.search.schema.Field;
import dev.torc.search.schema.SearchException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A cursor over the live entries that a search has selected. Those of a KNN clause come nearest first. Each method
 * throws {@link SearchException} when the time is over.
 */
public interface Matches {
    /** Moves to the next entry. Returns false if there is none. */
    boolean next();

    String key();

    /** Returns the entry's distance under an alias of the query, or NaN if it has none. */
    float distance(String alias);

    /**
     * Reads the entry under its partition's lock.
     *
     * @return null if the entry has just ended, or no longer matches. It then does not count, and a KNN clause gets
     *     another entry in its place
     */
    <T> @Nullable T read(Function<Value, T> reader);

    /** Skips the entries that {@link #next} has not reached, and returns their number. */
    long skipRest();

    /**
     * Asks for the entries in the order of a field, those without it last. Call it before {@link #next}.
     *
     * @return false if the index does not know that order, so that the caller must sort
     */
    boolean orderBy(Field field, boolean isAscending);
}
