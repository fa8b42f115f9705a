package dev.torc.search.request;

import dev.torc.search.schema.Numbers;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values in rows. A cell is a {@code Double}, a {@code String}, a {@code List} of cells, or null for a missing
 * value. No cell is a negative zero, so cells that compare as equal are equal.
 */
final class Cells {
    /** About what an object and the reference to it take on the heap. */
    static final int OBJECT_BYTES = 24;

    private Cells() {}

    static Double of(double number) {
        return number + 0.0;
    }

    /** Compares two cells. In both directions numbers come before texts, then lists, and missing values last. */
    static int compare(@Nullable Object one, @Nullable Object other, boolean isAscending) {
        int order;
        if (one instanceof Double a && other instanceof Double b) {
            order = a.compareTo(b);
        } else if (one instanceof String a && other instanceof String b) {
            order = a.compareTo(b);
        } else if (one instanceof List<?> a && other instanceof List<?> b) {
            order = compare(a, b);
        } else {
            return rank(one) - rank(other);
        }
        return isAscending ? order : -order;
    }

    static int compare(List<?> one, List<?> other) {
        for (int i = 0; i < one.size() && i < other.size(); i++) {
            int order = compare(one.get(i), other.get(i), true);
            if (order != 0) {
                return order;
            }
        }
        return one.size() - other.size();
    }

    private static int rank(@Nullable Object cell) {
        return switch (cell) {
            case Double _ -> 0;
            case String _ -> 1;
            case null -> 3;
            default -> 2;
        };
    }

    /** Returns a cell's number, also if it is a text, or else NaN. */
    static double number(@Nullable Object cell) {
        return switch (cell) {
            case Double number -> number;
            case String text -> Numbers.parse(text);
            case null, default -> Double.NaN;
        };
    }

    /** Returns a cell as replies have it, with texts in place of numbers. */
    static @Nullable Object shown(@Nullable Object cell) {
        return switch (cell) {
            case Double number -> NumberText.brief(number);
            case List<?> list -> list.stream().map(Cells::shown).toList();
            case null, default -> cell;
        };
    }

    /** Returns about how many bytes of the heap a cell takes. */
    static long bytes(@Nullable Object cell) {
        return switch (cell) {
            case String text -> 2 * OBJECT_BYTES + (long) text.length();
            case List<?> list -> {
                long sum = 2 * OBJECT_BYTES;
                for (Object each : list) {
                    sum += bytes(each);
                }
                yield sum;
            }
            case null -> Integer.BYTES;
            default -> 3 * OBJECT_BYTES; // a number, and later its text
        };
    }
}
