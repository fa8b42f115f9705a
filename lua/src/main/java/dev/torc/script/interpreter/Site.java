package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.Expression.Constant;
import dev.torc.script.syntax.Operator;
import dev.torc.script.syntax.Variable;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.Values;
import org.jspecify.annotations.Nullable;

/**
 * A place in a script where an operation may fail. It makes the error texts.
 *
 * @param line line in the script, or 0 for operations outside of scripts
 * @param function {@link dev.torc.script.syntax.FunctionBody#id()} of the function that contains it
 */
record Site(String chunk, int function, int line) {
    LuaError error(String text) {
        return line == 0 ? new LuaError(LuaString.of(text), 0) : LuaError.at(chunk, line, text);
    }

    /**
     * Returns an error like "attempt to index local 'x' (a nil value)". The name is present only if the operand has
     * one.
     */
    LuaError typeError(String action, @Nullable Object value, @Nullable Expression operand) {
        Name name = operand == null ? null : nameOf(operand);
        String type = Values.typeName(value);
        return error(
                name == null
                        ? "attempt to " + action + " a " + type + " value"
                        : "attempt to " + action + " " + name.kind + " '" + name.text + "' (a " + type + " value)");
    }

    /** Returns the error for a call of a value that is not a function. */
    LuaError callError(@Nullable Object value, @Nullable Expression call) {
        if (call instanceof Expression.MethodCall method) {
            return error(
                    "attempt to call method '" + upToNul(method.name()) + "' (a " + Values.typeName(value) + " value)");
        }
        return typeError("call", value, call instanceof Expression.Call plain ? plain.function() : null);
    }

    /** Notes that an error leaves the function that {@code call} has called. Returns the error. */
    LuaError leaving(LuaError error, @Nullable Expression call) {
        if (line == 0) {
            error.leaveTailCalls(1);
        } else if (call instanceof Expression.MethodCall method) {
            error.leave(chunk, line, upToNul(method.name()), true);
        } else {
            Name name = call instanceof Expression.Call plain ? nameOf(plain.function()) : null;
            error.leave(chunk, line, name == null ? null : name.text, false);
        }
        return error;
    }

    private record Name(String kind, String text) {}

    /** Returns the name of a variable or field, or null for other expressions. */
    private @Nullable Name nameOf(Expression operand) {
        return switch (operand) {
            case Expression.Local(Variable variable) ->
                new Name(variable.function() == function ? "local" : "upvalue", upToNul(variable.name()));
            case Expression.Global global -> new Name("global", upToNul(global.name()));
            case Expression.Index index ->
                new Name("field", index.key() instanceof Constant(LuaString key) ? upToNul(key) : "?");
            case Expression.Parentheses parentheses -> nameOf(parentheses.inner());
            // Lua drops constants without effect, as in "false or x".
            case Expression.Binary(Operator operator, Constant(Object value), Expression right, int place)
            when operator == Operator.OR && !Values.isTrue(value) || operator == Operator.AND && Values.isTrue(value) ->
                nameOf(right);
            default -> null;
        };
    }

    private static String upToNul(LuaString name) {
        return name.upToNul().toString();
    }
}
