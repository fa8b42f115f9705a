package dev.torc.sql.process;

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
        implements Serializable {}
