package dev.torc.values.json.path;

import java.util.List;

/** A part of a filter that has a value. */
sealed interface Operand permits Value, Operand.Query, Operand.Length, Operand.Count, Operand.Only {
    /**
     * A path within a filter.
     *
     * @param rootIndex its position among the path's queries that begin with {@code $}, or {@link #RELATIVE}
     */
    record Query(List<Segment> segments, int rootIndex) implements Operand {
        /** The query begins with {@code @}. */
        static final int RELATIVE = -1;
    }

    record Length(Operand of) implements Operand {}

    record Count(Query of) implements Operand {}

    /** The function {@code value}: the value of a query that selects exactly one node. */
    record Only(Query of) implements Operand {}
}
