package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.Operator;
import dev.torc.script.value.LuaString;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An operation on two numbers, or a negation, which ignores its right operand. */
final class Arithmetic extends Node {
    private static final Map<Operator, LuaString> EVENTS = new EnumMap<>(Map.of(
            Operator.ADD, LuaString.of("__add"),
            Operator.SUBTRACT, LuaString.of("__sub"),
            Operator.MULTIPLY, LuaString.of("__mul"),
            Operator.DIVIDE, LuaString.of("__div"),
            Operator.MODULO, LuaString.of("__mod"),
            Operator.POWER, LuaString.of("__pow"),
            Operator.NEGATE, LuaString.of("__unm")));

    private final Operator operator;
    private final Node left;
    private final Node right;
    private final Site site;
    private final Expression leftName;
    private final Expression rightName;

    Arithmetic(Operator operator, Node left, Node right, Site site, Expression leftName, Expression rightName) {
        this.operator = operator;
        this.left = left;
        this.right = right;
        this.site = site;
        this.leftName = leftName;
        this.rightName = rightName;
    }

    static LuaString event(Operator operator) {
        return Objects.requireNonNull(EVENTS.get(operator));
    }

    static double compute(Operator operator, double a, double b) {
        return switch (operator) {
            case ADD -> a + b;
            case SUBTRACT -> a - b;
            case MULTIPLY -> a * b;
            case DIVIDE -> a / b;
            case MODULO -> a - Math.floor(a / b) * b;
            case POWER -> power(a, b);
            case NEGATE -> -a;
            default -> throw new IllegalArgumentException(operator + " is no arithmetic");
        };
    }

    /** Computes a power as C does. In some cases C returns 1 where Java returns NaN. */
    static double power(double a, double b) {
        return a == 1 || a == -1 && Double.isInfinite(b) ? 1 : Math.pow(a, b);
    }

    @Override
    @Nullable Object compute(Frame frame) {
        return frame.box(result(frame));
    }

    /** Does the work of {@link #number}. */
    double result(Frame frame) {
        double a = left.number(frame);
        if (Double.isNaN(a)) {
            Object first = frame.behindNaN(a);
            return general(frame, first, operator == Operator.NEGATE ? first : right.eval(frame));
        }
        double b = right.number(frame);
        if (Double.isNaN(b)) {
            return general(frame, a, frame.behindNaN(b));
        }
        return operator == Operator.ADD ? a + b : operator == Operator.SUBTRACT ? a - b : compute(operator, a, b);
    }

    /** Returns the result for operands of any type, as {@link #number} does. */
    private double general(Frame frame, @Nullable Object a, @Nullable Object b) {
        return frame.unbox(Metamethods.arithmetic(operator, frame.lua, a, b, site, leftName, rightName));
    }
}
