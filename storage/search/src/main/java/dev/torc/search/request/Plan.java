package dev.torc.search.request;

import dev.torc.search.query.Selection;
import dev.torc.search.schema.Field;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a search does, with all names resolved.
 *
 * @param keys the keys of INKEYS, or null
 * @param columns the cells of an entry's row
 * @param loadsContent whether rows have all fields of their entries too
 * @param first what each shard does with its rows. A page is not cut at its offset yet
 * @param orderedField a numeric field that is the first step's first sort key, if an index may know its order
 * @param steps what is done with the merged rows or groups
 * @param shown the names in a result, with their columns after the last step
 */
record Plan(
        Selection selection,
        @Nullable Set<String> keys,
        int dialect,
        List<Column> columns,
        boolean loadsContent,
        Step first,
        @Nullable Field orderedField,
        List<Step> steps,
        Map<String, Integer> shown) {
    /** Returns the number of cells in the rows of a {@link Part}. */
    int partWidth() {
        return first instanceof Step.Grouping grouping
                ? grouping.columns().size() + grouping.reducers().size()
                : columns.size();
    }
}
