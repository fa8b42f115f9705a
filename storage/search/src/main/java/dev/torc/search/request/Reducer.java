package dev.torc.search.request;

/**
 * One REDUCE of a GROUPBY.
 *
 * @param column what it reduces, or {@link #NO_COLUMN}
 * @param by the column after FIRST_VALUE's BY, or {@link #NO_COLUMN}
 * @param quantile QUANTILE's argument, from 0 to 1
 */
record Reducer(Function function, int column, int by, boolean isAscending, double quantile) {
    static final int NO_COLUMN = -1;

    enum Function {
        COUNT,
        COUNT_DISTINCT,
        COUNT_DISTINCTISH,
        SUM,
        MIN,
        MAX,
        AVG,
        STDDEV,
        QUANTILE,
        TOLIST,
        FIRST_VALUE
    }

    Accumulator start() {
        return switch (function) {
            case COUNT, SUM, MIN, MAX, AVG, STDDEV -> new Accumulator.Moments(this);
            case COUNT_DISTINCT, COUNT_DISTINCTISH, TOLIST -> new Accumulator.Distinct(this);
            case QUANTILE -> new Accumulator.Quantile(this);
            case FIRST_VALUE -> new Accumulator.First(this);
        };
    }
}
