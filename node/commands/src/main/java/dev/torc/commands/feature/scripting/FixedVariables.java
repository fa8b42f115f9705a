package dev.torc.commands.feature.scripting;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Variable;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the variables of a script or library whose values no code can change. Such a variable is never assigned, and is
 * one of these:
 *
 * <ul>
 *   <li>a constant, such as {@code 60 * 60};
 *   <li>a table of constants that is only read, and never passed on;
 *   <li>a helper function whose own upvalues are all fixed.
 * </ul>
 *
 * <p>Globals are read-only, so a function whose upvalues are all fixed can change nothing that another call sees, and
 * several threads may run it concurrently.
 */
final class FixedVariables extends SyntaxWalk {
    private final Set<Variable> constants = new HashSet<>();
    private final Set<Variable> tables = new HashSet<>();

    /** In the order of the text, so each comes after the helpers that it can see. */
    private final Map<Variable, FunctionBody> helpers = new LinkedHashMap<>();

    private final Set<Variable> statelessHelpers = new HashSet<>();
    private final Map<Integer, FunctionBody> functionsById = new HashMap<>();

    private FixedVariables() {}

    static FixedVariables of(FunctionBody text) {
        FixedVariables found = new FixedVariables();
        found.function(text);
        found.helpers.forEach((variable, body) -> {
            found.statelessHelpers.add(variable); // it may call itself
            if (!found.isStateless(body)) {
                found.statelessHelpers.remove(variable);
            }
        });
        return found;
    }

    /** Returns whether all upvalues of a function are fixed. */
    boolean isStateless(FunctionBody function) {
        return function.upvalues().stream()
                .allMatch(each -> constants.contains(each) || tables.contains(each) || statelessHelpers.contains(each));
    }

    /** Returns the function that a variable always holds, or null. It may have upvalues that are not fixed. */
    @Nullable FunctionBody helper(Variable variable) {
        return helpers.get(variable);
    }

    /** Returns the function with this {@link FunctionBody#id}, or null. */
    @Nullable FunctionBody withId(int id) {
        return functionsById.get(id);
    }

    @Override
    void function(FunctionBody body) {
        functionsById.put(body.id(), body);
        super.function(body);
    }

    @Override
    void declare(Variable variable, @Nullable Expression value) {
        if (value != null && !variable.isAssigned()) {
            if (value instanceof Expression.Function function) {
                helpers.put(variable, function.body());
            } else if (isConstant(value)) {
                constants.add(variable);
            } else if (value instanceof Expression.Table table
                    && table.fields().stream().allMatch(this::isConstant)) {
                tables.add(variable);
            }
        }
        super.declare(variable, value);
    }

    @Override
    void readTable(Expression table) {
        if (!(table instanceof Expression.Local)) {
            expression(table);
        }
    }

    @Override
    void expression(@Nullable Expression expression) {
        if (expression instanceof Expression.Local local) {
            tables.remove(local.variable());
        }
        super.expression(expression);
    }

    private boolean isConstant(Expression.Field field) {
        Expression key = field.key();
        return (key == null || isConstant(key)) && isConstant(field.value());
    }

    private boolean isConstant(Expression value) {
        Expression rest = value;
        for (; rest instanceof Expression.Binary link; rest = link.left()) { // too long for recursion
            if (!isConstant(link.right())) {
                return false;
            }
        }
        return switch (rest) {
            case Expression.Constant _ -> true;
            case Expression.Local local -> constants.contains(local.variable());
            case Expression.Unary unary -> isConstant(unary.operand());
            case Expression.Parentheses parentheses -> isConstant(parentheses.inner());
            default -> false;
        };
    }
}
