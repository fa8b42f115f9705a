package dev.torc.search.request;

import java.util.Comparator;
import java.util.List;

/** One step from rows to rows. */
sealed interface Step {
    record SortKey(int column, boolean isAscending) {}

    /**
     * SORTBY and LIMIT.
     *
     * @param keys empty if the rows keep their order
     */
    record Page(List<SortKey> keys, int offset, int count) implements Step, Comparator<Row> {
        /** How many rows FT.SEARCH and any SORTBY give without LIMIT. */
        static final int DEFAULT_COUNT = 10;

        static final Page ALL = new Page(List.of(), 0, Integer.MAX_VALUE);

        /** Returns how many of the first rows decide the page. */
        int end() {
            return count == 0 ? 0 : (int) Math.min(Integer.MAX_VALUE, (long) offset + count);
        }

        /** Orders rows by the sort keys. Ties go by the entries' keys, in the direction of the last sort key. */
        @Override
        public int compare(Row one, Row other) {
            boolean isAscending = true;
            for (SortKey key : keys) {
                isAscending = key.isAscending;
                int order = Cells.compare(one.cell(key.column), other.cell(key.column), isAscending);
                if (order != 0) {
                    return order;
                }
            }
            return isAscending ? one.key().compareTo(other.key()) : other.key().compareTo(one.key());
        }

        List<Row> of(List<Row> rows) {
            List<Row> sorted =
                    keys.isEmpty() ? rows : rows.stream().sorted(this).toList();
            int end = Math.min(end(), rows.size());
            return sorted.subList(Math.min(offset, end), end);
        }
    }

    /** GROUPBY. A group's row has the cells of the columns, and then one for each reducer. */
    record Grouping(List<Integer> columns, List<Reducer> reducers) implements Step {}
}
