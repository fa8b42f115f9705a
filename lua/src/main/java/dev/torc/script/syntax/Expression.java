package dev.torc.script.syntax;

import dev.torc.script.value.LuaString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An expression of a script. {@code line} is the line that error texts show. */
public sealed interface Expression {
    /** nil, true, false, a number or a string. */
    record Constant(@Nullable Object value) implements Expression {}

    /** {@code ...} */
    record Varargs() implements Expression {}

    record Function(FunctionBody body) implements Expression {}

    record Local(Variable variable) implements Expression {}

    record Global(LuaString name, int line) implements Expression {}

    /** {@code object[key]} and {@code object.key} */
    record Index(Expression object, Expression key, int line) implements Expression {}

    record Call(Expression function, List<Expression> arguments, int line) implements Expression {}

    /** {@code object:name(arguments)} */
    record MethodCall(Expression object, LuaString name, List<Expression> arguments, int line) implements Expression {}

    record Binary(Operator operator, Expression left, Expression right, int line) implements Expression {
        /** Of a chain such as {@code a + b + c}, at most this many operators are nested while it runs. */
        public static final int NESTED_MAX = 32;
    }

    record Unary(Operator operator, Expression operand, int line) implements Expression {}

    /** An expression in parentheses. It has exactly one value. */
    record Parentheses(Expression inner) implements Expression {}

    /** {@code {item, [key] = value}} */
    record Table(List<Field> fields, int line) implements Expression {}

    /** A field of a table constructor; a list item has no key. */
    record Field(@Nullable Expression key, Expression value) {}

    /** Returns whether the expression can have any number of values. */
    default boolean isMultiple() {
        return this instanceof Call || this instanceof MethodCall || this instanceof Varargs;
    }
}
