package dev.torc.script.syntax;

import org.jspecify.annotations.Nullable;

/** Operators and their priorities. An operator with a higher priority binds more tightly. */
public enum Operator {
    OR(1, 1),
    AND(2, 2),
    LESS(3, 3),
    GREATER(3, 3),
    AT_MOST(3, 3),
    AT_LEAST(3, 3),
    NOT_EQUAL(3, 3),
    EQUAL(3, 3),
    CONCAT(5, 4),
    ADD(6, 6),
    SUBTRACT(6, 6),
    MULTIPLY(7, 7),
    DIVIDE(7, 7),
    MODULO(7, 7),
    NEGATE(8, 8),
    NOT(8, 8),
    LENGTH(8, 8),
    POWER(10, 9);

    final int left;
    /**
     * Priority towards the right operand. It is lower than the left one if {@code a op b op c} means {@code a op (b op
     * c)}.
     */
    final int right;

    Operator(int left, int right) {
        this.left = left;
        this.right = right;
    }

    static @Nullable Operator binary(int token) {
        return switch (token) {
            case Token.OR -> OR;
            case Token.AND -> AND;
            case '<' -> LESS;
            case '>' -> GREATER;
            case Token.AT_MOST -> AT_MOST;
            case Token.AT_LEAST -> AT_LEAST;
            case Token.NOT_EQUAL -> NOT_EQUAL;
            case Token.EQUAL -> EQUAL;
            case Token.CONCAT -> CONCAT;
            case '+' -> ADD;
            case '-' -> SUBTRACT;
            case '*' -> MULTIPLY;
            case '/' -> DIVIDE;
            case '%' -> MODULO;
            case '^' -> POWER;
            default -> null;
        };
    }

    static @Nullable Operator unary(int token) {
        return switch (token) {
            case Token.NOT -> NOT;
            case '-' -> NEGATE;
            case '#' -> LENGTH;
            default -> null;
        };
    }
}
