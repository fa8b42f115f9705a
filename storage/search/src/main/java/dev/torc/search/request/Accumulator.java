package dev.torc.search.request;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link Reducer} knows of one group so far. Its state is a list of cells, which another accumulator can merge.
 * The order of rows and merges changes nothing but the rounding of sums.
 */
sealed interface Accumulator {
    /** About how many bytes of the heap an empty accumulator and its state take. */
    int BYTES = 200;

    /**
     * Adds a row, and returns by how many bytes the accumulator has grown.
     *
     * @param place a cell that orders the rows as they would come on one server
     */
    long add(Row row, Object place);

    List<?> state();

    /** Adds the rows that a state stands for, and returns by how many bytes the accumulator has grown. */
    long merge(List<?> state);

    @Nullable Object result();

    private static double number(List<?> state, int at) {
        if (at < state.size() && state.get(at) instanceof Double number) {
            return number;
        }
        throw PartFormat.damaged();
    }

    /** Counts rows, or sums up the cells that are numbers. */
    final class Moments implements Accumulator {
        private final Reducer reducer;
        private double count;
        private double sum;
        private double min = Double.POSITIVE_INFINITY;
        private double max = Double.NEGATIVE_INFINITY;

        /** The sum of the squared differences from the mean. */
        private double squares;

        Moments(Reducer reducer) {
            this.reducer = reducer;
        }

        @Override
        public long add(Row row, Object place) {
            double number = reducer.column() == Reducer.NO_COLUMN ? 0 : Cells.number(row.cell(reducer.column()));
            if (!Double.isNaN(number)) {
                add(1, number, number, number, 0);
            }
            return 0;
        }

        /** Merges variances by the formula of Chan, Golub and LeVeque, which large means do not spoil. */
        private void add(double moreCount, double moreSum, double moreMin, double moreMax, double moreSquares) {
            if (count > 0 && moreCount > 0) {
                double gap = moreSum / moreCount - sum / count;
                squares += gap * gap * count * moreCount / (count + moreCount);
            }
            squares += moreSquares;
            count += moreCount;
            sum += moreSum;
            min = Math.min(min, moreMin);
            max = Math.max(max, moreMax);
        }

        @Override
        public List<?> state() {
            return List.of(count, sum, min, max, squares);
        }

        @Override
        public long merge(List<?> state) {
            add(number(state, 0), number(state, 1), number(state, 2), number(state, 3), number(state, 4));
            return 0;
        }

        @Override
        public Object result() {
            return Cells.of(
                    switch (reducer.function()) {
                        case SUM -> count == 0 ? Double.NaN : sum;
                        case AVG -> sum / count;
                        case MIN -> min;
                        case MAX -> max;
                        case STDDEV -> count < 2 ? 0 : Math.sqrt(squares / (count - 1));
                        default -> count;
                    });
        }
    }

    /** Collects the different cells. */
    final class Distinct implements Accumulator {
        private final Reducer reducer;
        private final NavigableSet<Object> cells = new TreeSet<>((one, other) -> Cells.compare(one, other, true));

        Distinct(Reducer reducer) {
            this.reducer = reducer;
        }

        @Override
        public long add(Row row, Object place) {
            Object cell = row.cell(reducer.column());
            return cell instanceof List<?> list && reducer.function() == Reducer.Function.TOLIST
                    ? merge(list)
                    : add(cell);
        }

        private long add(@Nullable Object cell) {
            return cell != null && cells.add(cell) ? 2 * Cells.OBJECT_BYTES + Cells.bytes(cell) : 0;
        }

        @Override
        public List<?> state() {
            return List.copyOf(cells);
        }

        @Override
        public long merge(List<?> state) {
            return state.stream().mapToLong(this::add).sum();
        }

        @Override
        public Object result() {
            return reducer.function() == Reducer.Function.TOLIST ? state() : Cells.of(cells.size());
        }
    }

    /** Keeps all numbers, so its quantile is exact. */
    final class Quantile implements Accumulator {
        private final Reducer reducer;
        private final List<Double> numbers = new ArrayList<>();

        Quantile(Reducer reducer) {
            this.reducer = reducer;
        }

        @Override
        public long add(Row row, Object place) {
            return add(row.cell(reducer.column()));
        }

        private long add(@Nullable Object cell) {
            double number = Cells.number(cell);
            if (Double.isNaN(number)) {
                return 0;
            }
            numbers.add(Cells.of(number));
            return Cells.OBJECT_BYTES;
        }

        @Override
        public List<?> state() {
            return numbers;
        }

        @Override
        public long merge(List<?> state) {
            return state.stream().mapToLong(this::add).sum();
        }

        @Override
        public Object result() {
            Collections.sort(numbers);
            int rank = (int) Math.ceil(reducer.quantile() * numbers.size());
            return numbers.isEmpty() ? Cells.of(Double.NaN) : numbers.get(Math.max(rank - 1, 0));
        }
    }

    /** Keeps the cell of the first row, by another column or else by the rows' order. */
    final class First implements Accumulator {
        private static final int BY = 0;
        private static final int PLACE = 1;
        private static final int CELL = 2;

        private final Reducer reducer;

        /** The first row's cells at {@link #BY}, {@link #PLACE} and {@link #CELL}; empty before there is one. */
        private List<?> first = List.of();

        First(Reducer reducer) {
            this.reducer = reducer;
        }

        @Override
        public long add(Row row, Object place) {
            Object by = reducer.by() == Reducer.NO_COLUMN ? null : row.cell(reducer.by());
            return merge(Arrays.<@Nullable Object>asList(by, place, row.cell(reducer.column())));
        }

        @Override
        public List<?> state() {
            return first;
        }

        @Override
        public long merge(List<?> state) {
            if (state.size() != CELL + 1) {
                throw PartFormat.damaged();
            }
            if (!first.isEmpty() && !isBefore(state, first)) {
                return 0;
            }
            long grown = Cells.bytes(state) - Cells.bytes(first);
            first = state;
            return grown;
        }

        private boolean isBefore(List<?> one, List<?> other) {
            int order = Cells.compare(one.get(BY), other.get(BY), reducer.isAscending());
            return (order != 0 ? order : Cells.compare(one.get(PLACE), other.get(PLACE), true)) < 0;
        }

        @Override
        public @Nullable Object result() {
            return first.get(CELL);
        }
    }
}
