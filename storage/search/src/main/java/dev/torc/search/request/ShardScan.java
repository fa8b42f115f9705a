package dev.torc.search.request;

import dev.torc.search.document.Value;
import dev.torc.search.index.Matches;
import dev.torc.search.request.Step.Grouping;
import dev.torc.search.request.Step.Page;
import dev.torc.search.request.Step.SortKey;
import dev.torc.search.schema.Deadline;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Does a plan's first step on the entries that one shard has selected. */
final class ShardScan {
    /** The work for each cell of a row, and for so many of its bytes, in the steps of {@link Deadline#spend}. */
    private static final int CELL_WORK = 10;

    private static final int BYTES_A_STEP = 8;

    private final Plan plan;
    private final Matches matches;
    private final Deadline deadline;
    private final ResultBudget.Share share;
    private final boolean needsValue;

    /** Which columns decide whether a row is kept. The others are loaded only then. */
    private final boolean[] isSortKey;

    private boolean sortsByValue;

    /** Whether the current row sorts by an array's first number, while the index may have placed it by another. */
    private boolean sortsByArray;

    ShardScan(Plan plan, Matches matches, Deadline deadline, ResultBudget.Share share) {
        this.plan = plan;
        this.matches = matches;
        this.deadline = deadline;
        this.share = share;
        this.needsValue = plan.loadsContent() || plan.columns().stream().anyMatch(Column::needsValue);
        this.isSortKey = new boolean[plan.columns().size()];
    }

    Part run() {
        return switch (plan.first()) {
            case Page page -> page.end() == 0 ? new Part(matches.skipRest(), List.of(), 0) : keepBest(page);
            case Grouping grouping -> group(grouping);
        };
    }

    private Part group(Grouping grouping) {
        Groups groups = new Groups(grouping, share);
        long total = 0;
        while (matches.next()) {
            Row row = needsValue ? read(begin(), _ -> true) : begin();
            if (row != null) {
                groups.add(row, row.key());
                deadline.spend(CELL_WORK
                        * (grouping.columns().size() + grouping.reducers().size()));
                total++;
            }
        }
        return groups.toPart(total);
    }

    private Part keepBest(Page page) {
        for (SortKey key : page.keys()) {
            isSortKey[key.column()] = true;
            sortsByValue |= plan.columns().get(key.column()).needsValue();
        }
        boolean comeInOrder = plan.selection().nearest() != null
                || (plan.orderedField() != null
                        && matches.orderBy(
                                plan.orderedField(), page.keys().getFirst().isAscending()));
        BestRows best = new BestRows(page, share);
        long total = 0;
        while (matches.next()) {
            Row row = begin();
            sortsByArray = false;
            // A row that may be kept is always read, as that is the last check that its entry lives.
            row = sortsByValue || best.wants(row) ? read(row, best::wants) : row;
            if (row == null) {
                continue;
            }
            total++;
            if (comeInOrder
                    && !sortsByArray
                    && isBehind(row, best.worst(), page.keys().getFirst())) {
                total += matches.skipRest();
                break;
            }
            best.add(row);
        }
        return best.toPart(total);
    }

    /** Returns whether no row from this one on can be kept. A text in a numeric column tells nothing of the order. */
    private static boolean isBehind(Row row, @Nullable Row worst, SortKey key) {
        Object cell = row.cell(key.column());
        return worst != null
                && !(cell instanceof String)
                && Cells.compare(cell, worst.cell(key.column()), key.isAscending()) > 0;
    }

    /** Returns the current entry's row with the cells that need no value. */
    private Row begin() {
        String key = matches.key();
        List<@Nullable Object> cells = Arrays.asList(new Object[isSortKey.length]);
        for (int i = 0; i < cells.size(); i++) {
            Column column = plan.columns().get(i);
            if (!column.needsValue()) {
                cells.set(i, column.read(matches, key));
            }
        }
        deadline.spend(CELL_WORK + cells.size());
        return new Row(key, cells, List.of());
    }

    /** Loads a row's sort keys, and the rest if it is wanted. Returns null if the entry has just ended. */
    private @Nullable Row read(Row row, Predicate<Row> isWanted) {
        return matches.read(value -> {
            load(value, row, true);
            if (!isWanted.test(row)) {
                return row;
            }
            load(value, row, false);
            if (!plan.loadsContent()) {
                return row;
            }
            List<String> content = value.loadAll(plan.dialect());
            spend(Cells.bytes(content));
            return new Row(row.key(), row.cells(), content);
        });
    }

    private void load(Value value, Row row, boolean sortKeys) {
        long bytes = 0;
        for (int i = 0; i < isSortKey.length; i++) {
            Column column = plan.columns().get(i);
            if (isSortKey[i] == sortKeys && column.needsValue()) {
                Object cell = column.read(value);
                if (column.kind() == Column.Kind.NUMBER
                        && plan.dialect() >= Column.ARRAYS_DIALECT
                        && Column.firstNumber(cell) instanceof Double first) {
                    cell = first;
                    sortsByArray |= sortKeys;
                }
                row.cells().set(i, cell);
                long cellBytes = Cells.bytes(cell);
                spend(cellBytes);
                bytes += cellBytes;
                share.requireRoom(bytes); // many paths may each find the same large value
            }
        }
    }

    private void spend(long loadedBytes) {
        deadline.spend(CELL_WORK + (int) (loadedBytes / BYTES_A_STEP));
    }
}
