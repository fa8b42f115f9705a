package dev.torc.search.query;

import dev.torc.search.schema.Field;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The options of a command that change what its query means.
 *
 * @param params the values of {@code $name}
 * @param isVerbatim whether words match without their stems
 * @param inFields the text fields of words that name none, or null for all
 * @param slop how many other words may stand between the query's words, or -1 for any number
 * @param language of the query's stems, or null for that of the index
 */
public record QueryOptions(
        Map<String, String> params,
        int dialect,
        boolean isVerbatim,
        boolean keepsStopWords,
        @Nullable List<Field> inFields,
        int slop,
        boolean isInOrder,
        @Nullable String language) {}
