package dev.torc.search.request;

import dev.torc.search.request.Step.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Keeps the rows that decide a page, and forgets all others. One thread. */
final class BestRows {
    private final Page page;
    private final ResultBudget.Share share;
    private final PriorityQueue<Row> worstFirst;
    private long bytes;

    BestRows(Page page, ResultBudget.Share share) {
        this.page = page;
        this.share = share;
        this.worstFirst = new PriorityQueue<>(page.reversed());
    }

    /** Returns the row that the next one would push out, or null while there is room. */
    @Nullable Row worst() {
        return worstFirst.size() < page.end() ? null : worstFirst.peek();
    }

    /** Returns whether {@link #add} would keep a row, of which only the key and the sort keys are needed. */
    boolean wants(Row row) {
        Row worst = worst();
        return worst == null ? page.end() > 0 : page.compare(row, worst) < 0;
    }

    void add(Row row) {
        if (wants(row)) {
            long more = row.bytes() - (worst() == null ? 0 : worstFirst.remove().bytes());
            share.add(more);
            bytes += more;
            worstFirst.add(row);
        }
    }

    /** Adds the rows of a part, which is used up. */
    BestRows merge(Part part) {
        share.add(-part.bytes);
        part.rows.forEach(this::add);
        return this;
    }

    Part toPart(long total) {
        List<Row> rows = new ArrayList<>(worstFirst);
        rows.sort(page);
        return new Part(total, rows, bytes);
    }
}
