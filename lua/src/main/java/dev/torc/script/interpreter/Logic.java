package dev.torc.script.interpreter;

import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** Constants, {@code and}, {@code or}, {@code not}, and other nodes that work for values of any type. */
final class Logic {
    private Logic() {}

    static final class Constant extends Node {
        private final @Nullable Object value;

        Constant(@Nullable Object value) {
            this.value = value;
        }

        @Nullable Object value() {
            return value;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return value;
        }
    }

    static final class NumberConstant extends Node {
        private final Double boxed;
        private final double value;

        NumberConstant(Double value) {
            this.boxed = value;
            this.value = value;
        }

        double value() {
            return value;
        }

        @Override
        Object compute(Frame frame) {
            return boxed;
        }
    }

    static final class And extends Node {
        private final Node left;
        private final Node right;

        And(Node left, Node right) {
            this.left = left;
            this.right = right;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            Object value = left.eval(frame);
            return Values.isTrue(value) ? right.eval(frame) : value;
        }

        @Override
        boolean test(Frame frame) {
            return left.test(frame) && right.test(frame);
        }
    }

    static final class Or extends Node {
        private final Node left;
        private final Node right;

        Or(Node left, Node right) {
            this.left = left;
            this.right = right;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            Object value = left.eval(frame);
            return Values.isTrue(value) ? value : right.eval(frame);
        }

        @Override
        boolean test(Frame frame) {
            return left.test(frame) || right.test(frame);
        }
    }

    static final class Not extends Node {
        private final Node operand;

        Not(Node operand) {
            this.operand = operand;
        }

        @Override
        Object compute(Frame frame) {
            return test(frame);
        }

        @Override
        boolean test(Frame frame) {
            return !operand.test(frame);
        }
    }

    /** {@code ...} */
    static final class Varargs extends Node {
        @Override
        @Nullable Object compute(Frame frame) {
            return LuaFunction.first(frame.varargs);
        }

        @Override
        Object evalAll(Frame frame) {
            return frame.varargs;
        }
    }

    /** Keeps only the first of several values. */
    static final class First extends Node {
        private final Node inner;

        First(Node inner) {
            this.inner = inner;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return inner.eval(frame);
        }
    }

    /**
     * A variable that the other operand may change. Lua reads a variable when it needs the value, so this node reads it
     * after the other operand has run. The slot has the other operand's value.
     */
    static final class ReadLate extends Node {
        private final Node variable;
        private final Node other;
        private final int slot;

        ReadLate(Node variable, Node other, int slot) {
            this.variable = variable;
            this.other = other;
            this.slot = slot;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            frame.slots[slot] = other.eval(frame);
            return variable.eval(frame);
        }
    }
}
