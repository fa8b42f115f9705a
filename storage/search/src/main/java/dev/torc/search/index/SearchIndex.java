package dev.torc.search.index;

import dev.torc.search.query.Selection;
import dev.torc.search.schema.Deadline;
import dev.torc.search.schema.Schema;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One index of this server. Any thread. */
public interface SearchIndex {
    /**
     * The figures of FT.INFO.
     *
     * @param bytes all that the index has allocated, including {@code termBytes} and {@code vectorBytes}
     * @param terms the number of pairs of a term and a document
     * @param builtShare how much of the existing keys has been indexed, from 0 to 1
     * @param waitingKeys changes that are still to be indexed
     * @param failures how often an entry was left out because of a wrong value
     * @param lastFailure why the last one was left out, or null
     */
    record Figures(
            long documents,
            long terms,
            long bytes,
            long termBytes,
            long vectorBytes,
            double builtShare,
            long waitingKeys,
            long unlinkedVectors,
            long searches,
            long failures,
            @Nullable String lastFailure,
            @Nullable String lastFailedKey) {}

    Schema schema();

    /**
     * Lets a function read the entries that a selection finds. These include all writes that were made before this
     * call. It may take until the deadline, so the caller must hold no partition's lock.
     *
     * @throws SearchException if the index was dropped, or is not complete in time, or the time is over
     */
    <T> T search(Selection selection, Scope scope, Function<Matches, T> reader);

    /** Returns the figures at once, even during a long search. */
    Figures figures();

    /**
     * Returns the figures after the writes so far are indexed, or else when the time is over. In the first case,
     * entries that have ended do not count as documents.
     */
    default Figures figures(Deadline deadline) {
        return figures(new Scope(null, null, deadline));
    }

    /** Returns the figures like {@link #figures(Deadline)}, and counts only the documents in a scope. */
    Figures figures(Scope scope);
}
