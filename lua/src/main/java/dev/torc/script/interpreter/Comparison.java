package dev.torc.script.interpreter;

import dev.torc.script.syntax.Operator;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/** Comparisons and the other operators whose results are true or false. */
abstract class Comparison extends Node {
    final Node left;
    final Node right;
    final Site site;

    Comparison(Node left, Node right, Site site) {
        this.left = left;
        this.right = right;
        this.site = site;
    }

    @Override
    final @Nullable Object compute(Frame frame) {
        return test(frame);
    }

    /** {@code a < b}, {@code a <= b}, {@code a > b} and {@code a >= b} */
    static final class Order extends Comparison {
        private final boolean descends;
        private final boolean allowsEqual;

        Order(Operator operator, Node left, Node right, Site site) {
            super(left, right, site);
            descends = operator == Operator.GREATER || operator == Operator.AT_LEAST;
            allowsEqual = operator == Operator.AT_MOST || operator == Operator.AT_LEAST;
        }

        @Override
        boolean test(Frame frame) {
            double a = left.number(frame);
            if (Double.isNaN(a)) {
                return general(frame, frame.behindNaN(a), right.eval(frame));
            }
            double b = right.number(frame);
            if (Double.isNaN(b)) {
                return general(frame, a, frame.behindNaN(b));
            }
            return a == b ? allowsEqual : (a > b) == descends;
        }

        /** Compares operands of any type. */
        private boolean general(Frame frame, @Nullable Object a, @Nullable Object b) {
            Object low = descends ? b : a;
            Object high = descends ? a : b;
            return allowsEqual
                    ? Metamethods.atMost(frame.lua, low, high, site)
                    : Metamethods.less(frame.lua, low, high, site);
        }
    }

    /** {@code a == b} */
    static final class Equal extends Comparison {
        Equal(Node left, Node right, Site site) {
            super(left, right, site);
        }

        @Override
        boolean test(Frame frame) {
            double a = left.number(frame);
            if (Double.isNaN(a)) {
                return Metamethods.equal(frame.lua, frame.behindNaN(a), right.eval(frame), site);
            }
            return frame.isEqual(right.number(frame), a);
        }
    }

    /** {@code a == 3} */
    static final class EqualsNumber extends Node {
        private final Node operand;
        private final double number;

        EqualsNumber(Node operand, double number) {
            this.operand = operand;
            this.number = number;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return test(frame);
        }

        @Override
        boolean test(Frame frame) {
            return frame.isEqual(operand.number(frame), number);
        }
    }

    /** {@code a == "text"}, {@code a == nil}, {@code a == true} */
    static final class EqualsConstant extends Node {
        private final Node operand;
        private final @Nullable Object constant;

        EqualsConstant(Node operand, @Nullable Object constant) {
            this.operand = operand;
            this.constant = constant;
        }

        @Override
        @Nullable Object compute(Frame frame) {
            return test(frame);
        }

        @Override
        boolean test(Frame frame) {
            Object value = operand.eval(frame);
            return constant instanceof LuaString text ? text.equals(value) : Values.rawEquals(constant, value);
        }
    }
}
