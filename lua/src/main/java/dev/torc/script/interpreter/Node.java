package dev.torc.script.interpreter;

import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/**
 * A compiled expression.
 *
 * <p>A server runs many scripts, so the JVM cannot guess the class of a node. A virtual call then costs more than most
 * nodes' work. So {@link #eval} and {@link #number} test for the most frequent classes first.
 */
abstract class Node {
    /** Returns the value. If there are several, returns the first one. */
    final @Nullable Object eval(Frame frame) {
        if (this instanceof Variables.Local local) {
            return frame.slots[local.slot];
        }
        return this instanceof Logic.Constant constant ? constant.value() : compute(frame);
    }

    /** Does the work of {@link #eval}. */
    abstract @Nullable Object compute(Frame frame);

    /** Returns all values in the form of a function's result. */
    @Nullable Object evalAll(Frame frame) {
        return compute(frame);
    }

    /**
     * Returns the value if it is a number, without creating an object. Otherwise returns NaN, and
     * {@link Frame#behindNaN} has the value.
     */
    final double number(Frame frame) {
        if (this instanceof Variables.Counter counter) {
            return (double) frame.numbers[counter.slot];
        }
        if (this instanceof Variables.Unboxed variable) {
            return frame.number(variable.slot);
        }
        if (this instanceof Logic.NumberConstant constant) {
            return constant.value();
        }
        return this instanceof Arithmetic arithmetic ? arithmetic.result(frame) : frame.unbox(eval(frame));
    }

    /** Returns whether the value is neither nil nor false. */
    boolean test(Frame frame) {
        return Values.isTrue(eval(frame));
    }
}
