package dev.torc.commands.feature.scripting;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Operator;
import dev.torc.script.syntax.Statement;
import dev.torc.script.syntax.Variable;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Visits all of a script's syntax in the order of its text. Subclasses override the parts that they look for. */
abstract class SyntaxWalk {
    /**
     * Visits a table that is only read here, and is not passed on: {@code t[k]}, {@code #t}, {@code unpack(t)},
     * {@code next(t)}, or a loop over it.
     */
    void readTable(Expression table) {
        expression(table);
    }

    /** @param value null if the variable has no expression of its own */
    void declare(Variable variable, @Nullable Expression value) {
        expression(value);
    }

    void function(FunctionBody body) {
        block(body.block());
    }

    /** Visits the head of a loop with {@code pairs(table)} or {@code ipairs(table)}. */
    void loopOver(Expression table, List<Variable> names) {
        readTable(table);
    }

    void call(Expression.Call call) {
        expression(call.function());
        List<Expression> arguments = call.arguments();
        if (tableOf(call, "unpack") != null || tableOf(call, "next") != null) {
            readTable(arguments.getFirst());
            arguments = arguments.subList(1, arguments.size());
        }
        expressions(arguments);
    }

    /** Returns the first argument if the expression calls the global function of this name, otherwise null. */
    static @Nullable Expression tableOf(Expression expression, String function) {
        return expression instanceof Expression.Call call
                        && call.function() instanceof Expression.Global global
                        && global.name().toString().equals(function)
                        && !call.arguments().isEmpty()
                ? call.arguments().getFirst()
                : null;
    }

    final void block(Statement.@Nullable Block block) {
        if (block != null) {
            block.statements().forEach(this::statement);
        }
    }

    void statement(Statement statement) {
        switch (statement) {
            case Statement.Block block -> block(block);
            case Statement.Declaration declaration -> declaration(declaration.names(), declaration.values());
            case Statement.LocalFunction local -> declare(local.name(), new Expression.Function(local.body()));
            case Statement.Assignment assignment -> {
                expressions(assignment.values());
                assignment.targets().forEach(this::target);
            }
            case Statement.CallStatement call -> expression(call.call());
            case Statement.If choice -> {
                choice.branches().forEach(branch -> {
                    expression(branch.condition());
                    block(branch.body());
                });
                block(choice.otherwise());
            }
            case Statement.While loop -> {
                expression(loop.condition());
                block(loop.body());
            }
            case Statement.Repeat loop -> {
                block(loop.body());
                expression(loop.condition());
            }
            case Statement.NumericFor loop -> {
                expression(loop.start());
                expression(loop.limit());
                expression(loop.step());
                block(loop.body());
            }
            case Statement.GenericFor loop -> {
                head(loop);
                block(loop.body());
            }
            case Statement.Return end -> expressions(end.values());
            case Statement.Break _ -> {}
        }
    }

    private void declaration(List<Variable> names, List<Expression> values) {
        for (int i = 0; i < names.size(); i++) {
            declare(names.get(i), i < values.size() ? values.get(i) : null);
        }
        expressions(values.subList(Math.min(names.size(), values.size()), values.size()));
    }

    private void target(Expression target) {
        if (target instanceof Expression.Index index) {
            expression(index.object());
            expression(index.key());
        } else {
            expression(target);
        }
    }

    private void head(Statement.GenericFor loop) {
        if (loop.values().size() == 1
                && loop.values().getFirst() instanceof Expression.Call call
                && call.arguments().size() == 1
                && (tableOf(call, "ipairs") != null || tableOf(call, "pairs") != null)) {
            loopOver(call.arguments().getFirst(), loop.names());
        } else {
            expressions(loop.values());
        }
    }

    final void expressions(List<Expression> all) {
        all.forEach(this::expression);
    }

    void expression(@Nullable Expression expression) {
        switch (expression) {
            case null -> {}
            case Expression.Constant _, Expression.Varargs _, Expression.Local _, Expression.Global _ -> {}
            case Expression.Function function -> function(function.body());
            case Expression.Index index -> {
                readTable(index.object());
                expression(index.key());
            }
            case Expression.Call call -> call(call);
            case Expression.MethodCall call -> {
                expression(call.object());
                expressions(call.arguments());
            }
            case Expression.Binary binary -> {
                Expression rest = binary;
                for (; rest instanceof Expression.Binary link; rest = link.left()) { // too long for recursion
                    expression(link.right());
                }
                expression(rest);
            }
            case Expression.Unary unary when unary.operator() == Operator.LENGTH -> readTable(unary.operand());
            case Expression.Unary unary -> expression(unary.operand());
            case Expression.Parentheses parentheses -> expression(parentheses.inner());
            case Expression.Table table ->
                table.fields().forEach(field -> {
                    expression(field.key());
                    expression(field.value());
                });
        }
    }
}
