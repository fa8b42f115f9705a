package dev.torc.script.interpreter;

import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaState;
import org.jspecify.annotations.Nullable;

/** One call of a function of a script: its variables and arguments. */
final class Frame {
    /** Stands for nil in {@link #other}, where null means that no value is kept. */
    private static final Object NIL = new Object();

    private static final long[] NO_NUMBERS = {};

    final LuaState lua;
    final Closure closure;
    /** The variables by their slots. Variables that inner functions use are in {@link Cell}s. */
    final @Nullable Object[] slots;

    /**
     * The variables that are no objects, by their slots: each {@link Variables.Counter}, and the bits of each
     * {@link Variables.Unboxed} one. NaN means that the value is in {@link #slots}.
     */
    final long[] numbers;

    final @Nullable Object[] varargs;

    /** The value that {@link Node#number} found instead of a number. */
    private @Nullable Object other;

    Frame(LuaState lua, Closure closure, @Nullable Object[] slots, int numberSlots, @Nullable Object[] varargs) {
        this.lua = lua;
        this.closure = closure;
        this.slots = slots;
        this.numbers = numberSlots == 0 ? NO_NUMBERS : new long[numberSlots];
        this.varargs = varargs;
    }

    /** Reads an unboxed variable as {@link Node#number} does. */
    double number(int slot) {
        double number = Double.longBitsToDouble(numbers[slot]);
        return Double.isNaN(number) ? noNumber(slots[slot]) : number;
    }

    /** Sets an unboxed variable to a result of {@link Node#number}. */
    void number(int slot, double number) {
        numbers[slot] = Double.doubleToRawLongBits(number);
        if (Double.isNaN(number)) {
            slots[slot] = behindNaN(number);
        }
    }

    /** Converts a value to a result of {@link Node#number}. */
    double unbox(@Nullable Object value) {
        return value instanceof Double number ? number : noNumber(value);
    }

    /** Converts a result of {@link Node#number} to its value. */
    @Nullable Object box(double number) {
        return Double.isNaN(number) ? behindNaN(number) : LuaNumber.of(number);
    }

    /** Returns whether a result of {@link Node#number} equals a number. */
    boolean isEqual(double result, double number) {
        other = null;
        return result == number;
    }

    /** Keeps a value that is not a number. Returns the NaN that {@link Node#number} returns for it. */
    private double noNumber(@Nullable Object value) {
        other = value == null ? NIL : value;
        return Double.NaN;
    }

    /** The value for which {@link Node#number} returned NaN: a real NaN, or a value that is not a number. */
    @SuppressWarnings("ReferenceEquality")
    @Nullable Object behindNaN(double number) {
        Object value = other;
        if (value == null) {
            return number;
        }
        other = null;
        return value == NIL ? null : value;
    }
}
