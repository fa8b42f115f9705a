package dev.torc.script.library;

import dev.torc.script.interpreter.Operations;
import dev.torc.script.value.Arguments;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaState;
import dev.torc.script.value.LuaTable;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/**
 * {@code table.sort}: a quicksort that compares the same elements in the same order as Lua's. So equal elements end up
 * in the same order, and inconsistent comparison functions have the same effect.
 */
final class Sort {
    private final LuaState lua;
    private final LuaTable table;
    private final @Nullable Object comparison;

    private Sort(LuaState lua, LuaTable table, @Nullable Object comparison) {
        this.lua = lua;
        this.table = table;
        this.comparison = comparison;
    }

    static Object sort(Arguments args) {
        LuaTable table = args.table(1);
        int length = table.length();
        Object comparison = args.has(2) ? args.function(2) : null;
        new Sort(args.lua(), table, comparison).sort(1, length);
        return LuaFunction.NONE;
    }

    private boolean less(@Nullable Object a, @Nullable Object b) {
        lua.step();
        return comparison == null
                ? Operations.less(lua, a, b)
                : Values.isTrue(LuaFunction.first(lua.call(comparison, a, b)));
    }

    private void put(int i, @Nullable Object a, int j, @Nullable Object b) {
        table.set(i, a);
        table.set(j, b);
    }

    private void sort(int from, int to) {
        int low = from;
        int high = to;
        while (low < high) {
            Object first = table.get(low);
            Object last = table.get(high);
            if (less(last, first)) {
                put(low, last, high, first);
            }
            if (high - low == 1) {
                return;
            }
            int middle = (low + high) >>> 1;
            Object pivot = table.get(middle);
            first = table.get(low);
            if (less(pivot, first)) {
                put(middle, first, low, pivot);
            } else {
                last = table.get(high);
                if (less(last, pivot)) {
                    put(middle, last, high, pivot);
                }
            }
            if (high - low == 2) {
                return;
            }
            pivot = table.get(middle);
            put(middle, table.get(high - 1), high - 1, pivot);
            int border = partition(low, high, pivot);
            // Only the smaller part is sorted by a recursive call, so the depth stays small.
            if (border - low < high - border) {
                sort(low, border - 1);
                low = border + 1;
            } else {
                sort(border + 1, high);
                high = border - 1;
            }
        }
    }

    /** Moves elements that are less than the pivot before it, and others after it. Returns the pivot's new position. */
    private int partition(int low, int high, @Nullable Object pivot) {
        int i = low;
        int j = high - 1;
        while (true) {
            Object left = table.get(++i);
            while (less(left, pivot)) {
                if (i > high) {
                    throw new LuaError("invalid order function for sorting");
                }
                left = table.get(++i);
            }
            Object right = table.get(--j);
            while (less(pivot, right)) {
                if (j < low) {
                    throw new LuaError("invalid order function for sorting");
                }
                right = table.get(--j);
            }
            if (j < i) {
                Object end = table.get(high - 1);
                put(high - 1, table.get(i), i, end);
                return i;
            }
            put(i, right, j, left);
        }
    }
}
