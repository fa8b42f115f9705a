package dev.torc.search.request;

import dev.torc.search.index.Scope;
import dev.torc.search.index.SearchIndex;
import dev.torc.search.query.Selection;
import dev.torc.search.request.Result.Hit;
import dev.torc.search.request.Step.Grouping;
import dev.torc.search.request.Step.Page;
import dev.torc.search.schema.SearchException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One parsed {@link RawRequest}. Each shard {@linkplain #run runs} it, and one node {@linkplain #merge merges} the
 * parts and {@linkplain #finish finishes} it. Its arguments, parts and result count against a {@link ResultBudget}
 * until it is closed. Any thread. Each method may throw {@link SearchException}.
 */
public final class Request implements AutoCloseable {
    /** A sort key has all digits of its number. */
    private static final int SORT_KEY_DIGITS = 17;

    private final Plan plan;
    private final Result.Shape shape;
    private final long timeoutMs;
    private final ResultBudget.Share share;

    Request(Plan plan, Result.Shape shape, long timeoutMs, ResultBudget.Share share) {
        this.plan = plan;
        this.shape = shape;
        this.timeoutMs = timeoutMs;
        this.share = share;
    }

    /** Returns the argument of TIMEOUT, or -1. */
    public long timeoutMs() {
        return timeoutMs;
    }

    /** Finds this server's part. It counts as no use of any entry. */
    public Part run(SearchIndex index, Scope scope) {
        share.add(0); // the client may have left while the request was parsed
        return index.search(
                plan.selection(),
                narrowed(scope),
                matches -> new ShardScan(plan, matches, scope.deadline(), share).run());
    }

    private Scope narrowed(Scope scope) {
        Set<String> keys = plan.keys();
        if (keys == null) {
            return scope;
        }
        Predicate<String> isNamed = keys::contains;
        return new Scope(scope.keys() == null ? isNamed : isNamed.and(scope.keys()), scope.slots(), scope.deadline());
    }

    /** Returns the part of the shards of two parts, which are used up. Their order does not matter. */
    public Part merge(Part one, Part other) {
        long total = one.total + other.total;
        return switch (plan.first()) {
            case Page page -> new BestRows(page, share).merge(one).merge(other).toPart(total);
            case Grouping grouping ->
                new Groups(grouping, share).merge(one).merge(other).toPart(total);
        };
    }

    /** Returns a part as bytes for another node. The part is used up, and the bytes count in its place. */
    public byte[] encode(Part part) {
        share.requireRoom(part.bytes);
        return PartFormat.encode(part);
    }

    public Part decode(byte[] encoded) {
        return PartFormat.decode(encoded, plan.partWidth(), share);
    }

    /** Returns the result, given the part of all shards. */
    public Result finish(Part part) {
        List<Row> rows = part.rows;
        Selection.Nearest nearest = plan.selection().nearest();
        long total = nearest == null ? part.total : Math.min(part.total, nearest.count());
        boolean areGroups = false;
        if (plan.first() instanceof Grouping grouping) {
            rows = new Groups(grouping, share).merge(part).toRows();
            total = rows.size();
            areGroups = true;
        }
        for (Step step : plan.steps()) {
            switch (step) {
                case Page page -> rows = page.of(rows);
                case Grouping grouping -> {
                    rows = group(grouping, rows);
                    total = rows.size();
                    areGroups = true;
                }
            }
        }
        return result(rows, total, areGroups);
    }

    private List<Row> group(Grouping grouping, List<Row> rows) {
        Groups groups = new Groups(grouping, share);
        for (int i = 0; i < rows.size(); i++) {
            groups.add(rows.get(i), Cells.of(i));
        }
        return groups.toRows();
    }

    private Result result(List<Row> rows, long total, boolean areGroups) {
        Page page = !plan.steps().isEmpty() && plan.steps().getLast() instanceof Page last ? last : Page.ALL;
        List<Hit> hits = new ArrayList<>(rows.size());
        List<String> usedKeys = new ArrayList<>();
        long bytes = 0;
        for (Row row : rows) {
            Hit hit = new Hit(row.key(), shape.hasSortKeys() ? sortKey(row, page) : null, fields(row, areGroups));
            share.add((long) Integer.BYTES * hit.fields().size());
            bytes += Cells.bytes(hit.key()) + Cells.bytes(hit.sortKey()) + Cells.bytes(hit.fields());
            hits.add(hit);
            if (!areGroups) {
                usedKeys.add(row.key());
            }
        }
        boolean isStreamed = !shape.hasKeys() && !areGroups && page.keys().isEmpty() && page.count() > 0;
        return new Result(
                shape, total, isStreamed ? Math.min(total, page.offset() + 1L) : total, hits, bytes, usedKeys);
    }

    private static @Nullable String sortKey(Row row, Page page) {
        return switch (page.keys().isEmpty()
                ? null
                : row.cell(page.keys().getFirst().column())) {
            case Double number -> "#" + NumberText.significant(number, SORT_KEY_DIGITS);
            case String text -> "$" + text;
            case null, default -> null;
        };
    }

    /** An entry leaves out what it lacks, and a group shows null. */
    private List<@Nullable Object> fields(Row row, boolean isGroup) {
        List<String> content = row.content();
        List<@Nullable Object> fields = new ArrayList<>(2 * plan.shown().size() + content.size());
        plan.shown().forEach((name, column) -> {
            if (isGroup || row.cell(column) != null) {
                fields.add(name);
                fields.add(Cells.shown(row.cell(column)));
            }
        });
        for (int i = 0; i < content.size(); i += 2) {
            Integer column = plan.shown().get(content.get(i));
            if (column == null || row.cell(column) == null) {
                fields.add(content.get(i));
                fields.add(content.get(i + 1));
            }
        }
        return fields;
    }

    /** Gives the request's memory back to the budget, and ends its work at the next row that it would keep. */
    @Override
    public void close() {
        share.close();
    }
}
