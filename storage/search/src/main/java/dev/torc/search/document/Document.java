package dev.torc.search.document;

import dev.torc.search.schema.Field;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A copy of what one entry has in the fields of a schema. It needs no lock. Tags and words are split when they are
 * asked for. A field has several values if its path finds several, or an array. Each method takes fields of its own
 * type.
 */
public interface Document {
    /** Returns whether the entry has a field, of any type. */
    boolean has(Field field);

    /** Returns a field's tags as queries name them: trimmed, and in lower case unless the field is CASESENSITIVE. */
    List<String> tags(Field field);

    /** Returns a field's numbers. None is NaN or a negative zero. */
    double[] numbers(Field field);

    /** Returns a field's points, each a {@link Place}. */
    long[] places(Field field);

    /** Returns a field's words in their order, in lower case and without stop words. */
    List<String> words(Field field);

    /** Returns the {@link #words} of each of a field's values. A phrase must lie within one of them. */
    default List<List<String>> passages(Field field) {
        return List.of(words(field));
    }

    /** Returns a field's vector, or null if it has none. */
    float @Nullable [] vector(Field field);

    /** Returns a hash of a field's values, by which an index tells whether they have changed. */
    long digest(Field field, long seed);
}
