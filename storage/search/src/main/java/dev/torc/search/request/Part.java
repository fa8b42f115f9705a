package dev.torc.search.request;

import java.util.List;

/** What one shard has found for a {@link Request}, or several shards together. Only that request can use it. */
public final class Part {
    /** How many entries match. */
    final long total;

    /** The best rows in their order, or the groups with the states of their reducers. */
    final List<Row> rows;

    /** What the rows count for in the request's share of the {@link ResultBudget}. */
    final long bytes;

    Part(long total, List<Row> rows, long bytes) {
        this.total = total;
        this.rows = rows;
        this.bytes = bytes;
    }
}
