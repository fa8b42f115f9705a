package dev.torc.search.request;

import dev.torc.search.request.Step.Grouping;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The groups of one GROUPBY while rows are added. They come out in the order of their values. One thread. */
final class Groups {
    private final Grouping grouping;
    private final ResultBudget.Share share;
    private final NavigableMap<List<@Nullable Object>, List<Accumulator>> groups = new TreeMap<>(Cells::compare);
    private long bytes;

    Groups(Grouping grouping, ResultBudget.Share share) {
        this.grouping = grouping;
        this.share = share;
    }

    /** @param place see {@link Accumulator#add} */
    void add(Row row, Object place) {
        List<@Nullable Object> values = new ArrayList<>(grouping.columns().size());
        for (int column : grouping.columns()) {
            values.add(row.cell(column));
        }
        for (Accumulator accumulator : group(values)) {
            grow(accumulator.add(row, place));
        }
    }

    /** Adds the groups of a part, which is used up. */
    Groups merge(Part part) {
        share.add(-part.bytes);
        int width = grouping.columns().size();
        for (Row row : part.rows) {
            int column = width;
            for (Accumulator accumulator : group(new ArrayList<>(row.cells().subList(0, width)))) {
                if (!(row.cell(column++) instanceof List<?> state)) {
                    throw PartFormat.damaged();
                }
                grow(accumulator.merge(state));
            }
        }
        return this;
    }

    private List<Accumulator> group(List<@Nullable Object> values) {
        List<Accumulator> group = groups.get(values);
        if (group == null) {
            grow(Cells.bytes(values) + (grouping.reducers().size() + 1L) * Accumulator.BYTES);
            group = grouping.reducers().stream().map(Reducer::start).toList();
            groups.put(values, group);
        }
        return group;
    }

    private void grow(long more) {
        if (more != 0) {
            share.add(more);
            bytes += more;
        }
    }

    /** Takes the groups out, with the states of their reducers. */
    Part toPart(long total) {
        return new Part(total, takeRows(Accumulator::state), bytes);
    }

    /** Takes the groups out, with the results of their reducers. */
    List<Row> toRows() {
        return takeRows(Accumulator::result);
    }

    private List<Row> takeRows(Function<Accumulator, @Nullable Object> cellOf) {
        List<Row> rows = new ArrayList<>(groups.size());
        while (!groups.isEmpty()) {
            Map.Entry<List<@Nullable Object>, List<Accumulator>> group = groups.pollFirstEntry();
            List<@Nullable Object> cells = group.getKey();
            group.getValue().forEach(accumulator -> cells.add(cellOf.apply(accumulator)));
            rows.add(Row.ofGroup(cells));
        }
        return rows;
    }
}
