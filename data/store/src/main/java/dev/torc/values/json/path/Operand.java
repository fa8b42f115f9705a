package dev.torc.values.json.path;

import java.util.List;

/** A part of a filter that has a value. */
sealed interface Operand permits Value, Operand.Query, Operand.Length, Operand.Count {
    /**
     * A path within a filter. It has a value if it selects exactly one node.
     *
     * @param rootIndex its position among the path's queries that begin with {@code $}, or {@link #RELATIVE}
     */
    record Query(List<Segment> segments, int rootIndex) implements Operand {
        /** The query begins with {@code @}. */
        static final int RELATIVE = -1;
    }

    record Length(Operand of) implements Operand {}

    record Count(Query of) implements Operand {}
}
