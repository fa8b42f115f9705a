package dev.torc.search.request;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a search has loaded from one entry, or one group of such rows.
 *
 * @param key the entry's key; empty for a group
 * @param cells see {@link Cells}
 * @param content all of the entry's names and values in turn, if they were asked for
 */
record Row(String key, List<@Nullable Object> cells, List<String> content) {
    static Row ofGroup(List<@Nullable Object> cells) {
        return new Row("", cells, List.of());
    }

    @Nullable Object cell(int column) {
        return cells.get(column);
    }

    /** Returns about how many bytes of the heap the row takes, together with its place in a result. */
    long bytes() {
        return 4L * Cells.OBJECT_BYTES + key.length() + Cells.bytes(cells) + Cells.bytes(content);
    }
}
