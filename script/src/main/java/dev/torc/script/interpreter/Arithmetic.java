package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.Operator;
import dev.torc.script.value.LuaNumber;
import dev.torc.script.value.LuaString;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Operations on two numbers. Each frequent operation has its own class, so that the JVM compiles it for its own
 * operands.
 */
abstract class Arithmetic extends Operands {
    private static final Map<Operator, LuaString> EVENTS = new EnumMap<>(Map.of(
            Operator.ADD, LuaString.of("__add"),
            Operator.SUBTRACT, LuaString.of("__sub"),
            Operator.MULTIPLY, LuaString.of("__mul"),
            Operator.DIVIDE, LuaString.of("__div"),
            Operator.MODULO, LuaString.of("__mod"),
            Operator.POWER, LuaString.of("__pow"),
            Operator.NEGATE, LuaString.of("__unm")));

    /** An operation and its place in the script. */
    record Operation(Operator operator, Site site, Expression left, Expression right) {
        /** Returns the result for operands of any type. If it is not a number, {@link Frame#behindNaN} has it. */
        double general(Frame frame, @Nullable Object a, @Nullable Object b) {
            Object result = Metamethods.arithmetic(operator, frame.lua, a, b, site, left, right);
            return result instanceof Double number ? number : frame.noNumber(result);
        }
    }

    final Operation operation;

    Arithmetic(Operation operation, Node left, Node right) {
        super(left, right);
        this.operation = operation;
    }

    static Arithmetic of(Operation operation, Node left, Node right) {
        return switch (operation.operator) {
            case ADD -> new Add(operation, left, right);
            case SUBTRACT -> new Subtract(operation, left, right);
            case MULTIPLY -> new Multiply(operation, left, right);
            case DIVIDE -> new Divide(operation, left, right);
            default -> new Other(operation, left, right);
        };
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
    final @Nullable Object eval(Frame frame) {
        double result = number(frame);
        return Double.isNaN(result) ? frame.behindNaN(result) : LuaNumber.of(result);
    }

    /** Returns the result for a left operand {@code a} that is not a number, or is NaN. */
    final double withLeft(Frame frame, double a) {
        Object first = frame.behindNaN(a);
        return operation.general(frame, first, right.eval(frame));
    }

    private static final class Add extends Arithmetic {
        Add(Operation operation, Node left, Node right) {
            super(operation, left, right);
        }

        @Override
        double number(Frame frame) {
            double a = left(frame);
            if (Double.isNaN(a)) {
                return withLeft(frame, a);
            }
            double b = right(frame);
            return Double.isNaN(b) ? operation.general(frame, a, frame.behindNaN(b)) : a + b;
        }
    }

    private static final class Subtract extends Arithmetic {
        Subtract(Operation operation, Node left, Node right) {
            super(operation, left, right);
        }

        @Override
        double number(Frame frame) {
            double a = left(frame);
            if (Double.isNaN(a)) {
                return withLeft(frame, a);
            }
            double b = right(frame);
            return Double.isNaN(b) ? operation.general(frame, a, frame.behindNaN(b)) : a - b;
        }
    }

    private static final class Multiply extends Arithmetic {
        Multiply(Operation operation, Node left, Node right) {
            super(operation, left, right);
        }

        @Override
        double number(Frame frame) {
            double a = left(frame);
            if (Double.isNaN(a)) {
                return withLeft(frame, a);
            }
            double b = right(frame);
            return Double.isNaN(b) ? operation.general(frame, a, frame.behindNaN(b)) : a * b;
        }
    }

    private static final class Divide extends Arithmetic {
        Divide(Operation operation, Node left, Node right) {
            super(operation, left, right);
        }

        @Override
        double number(Frame frame) {
            double a = left(frame);
            if (Double.isNaN(a)) {
                return withLeft(frame, a);
            }
            double b = right(frame);
            return Double.isNaN(b) ? operation.general(frame, a, frame.behindNaN(b)) : a / b;
        }
    }

    private static final class Other extends Arithmetic {
        Other(Operation operation, Node left, Node right) {
            super(operation, left, right);
        }

        @Override
        double number(Frame frame) {
            double a = left(frame);
            if (Double.isNaN(a)) {
                return withLeft(frame, a);
            }
            double b = right(frame);
            return Double.isNaN(b)
                    ? operation.general(frame, a, frame.behindNaN(b))
                    : compute(operation.operator, a, b);
        }
    }
}
