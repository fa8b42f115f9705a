package dev.torc.sql.process;

import dev.torc.terminal.Json;
import java.io.Serializable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a query.
 *
 * @param rows their cells are strings, numbers, booleans or null
 * @param isTruncated whether further rows were left out
 */
public record Result(List<String> columns, List<List<@Nullable Object>> rows, boolean isTruncated)
        implements Serializable {
    public Json toJson() {
        return new Json().put("columns", columns).put("rows", rows).put("truncated", isTruncated);
    }
}
