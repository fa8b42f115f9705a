package dev.torc.search.query;

import dev.torc.search.document.Document;
import dev.torc.search.document.Place;
import dev.torc.search.schema.Field;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A condition on documents. Tags and words have the form that a {@link Document} gives them. */
public sealed interface Query {
    Query ALL = new And(List.of());
    Query NONE = new Or(List.of());

    /** Visits the VECTOR_RANGE clauses that have an alias and are not negated. */
    static void forEachNamedRange(Query query, Consumer<Near> action) {
        switch (query) {
            case And and -> and.parts().forEach(part -> forEachNamedRange(part, action));
            case Or or -> or.parts().forEach(part -> forEachNamedRange(part, action));
            case Near near when near.alias() != null -> action.accept(near);
            default -> {}
        }
    }

    record And(List<Query> parts) implements Query {}

    record Or(List<Query> parts) implements Query {}

    record Not(Query part) implements Query {}

    /** The document lacks a field that has INDEXMISSING. */
    record Missing(Field field) implements Query {}

    record Tag(Field field, String tag, boolean isPrefix) implements Query {}

    /** A number lies in a range. Both ends are included, and neither is NaN or a negative zero. */
    record Range(Field field, double min, double max) implements Query {}

    /** @param centre a {@link Place} */
    record Circle(Field field, long centre, double metres) implements Query {}

    /**
     * One of some text fields has a word.
     *
     * @param stem if not null, words with this stem match too, in the fields without NOSTEM
     */
    record Word(List<Field> fields, String word, @Nullable String stem, boolean isPrefix) implements Query {}

    /**
     * Words stand near each other. An index has no positions, so each document that has all the words is read.
     *
     * @param slop how many other words may stand between them
     */
    record Phrase(List<Word> words, int slop, boolean isInOrder) implements Query {}

    /**
     * A vector lies within a distance of another one: VECTOR_RANGE.
     *
     * @param alias the name under which results have the distance, or null
     */
    record Near(
            Field field,
            float[] vector,
            double radius,
            double epsilon,
            @Nullable String alias) implements Query {}
}
