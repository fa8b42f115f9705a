package dev.torc.search.schema;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An index's definition.
 *
 * @param prefixes a key belongs to the index if it begins with one of these; at least one, which may be empty
 * @param language of the stems, in lower case
 * @param stopWords words that are not indexed, in lower case
 * @param words the arguments of FT.CREATE from the index's name on, which give this schema again
 */
public record Schema(
        String name,
        Source source,
        List<String> prefixes,
        List<Field> fields,
        String language,
        Set<String> stopWords,
        List<String> words) {
    /** The type of the values that an index has. */
    public enum Source {
        HASH,
        JSON
    }

    /** Returns the field with a {@link Field#name}, or null. */
    public @Nullable Field field(String named) {
        for (Field field : fields) {
            if (field.name().equals(named)) {
                return field;
            }
        }
        return null;
    }
}
