package dev.torc.script.syntax;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement of a script. {@code line} is the line that error texts show. */
public sealed interface Statement {
    /** {@code do ... end} */
    record Block(List<Statement> statements) implements Statement {}

    /** {@code local names = values} */
    record Declaration(List<Variable> names, List<Expression> values) implements Statement {}

    /** {@code local function name() ... end}. The function can call itself. */
    record LocalFunction(Variable name, FunctionBody body) implements Statement {}

    /** @param targets locals, globals or indexes */
    record Assignment(List<Expression> targets, List<Expression> values, int line) implements Statement {}

    /** A call whose results are not used. */
    record CallStatement(Expression call) implements Statement {}

    /** @param branches branches in the order in which they are tried */
    record If(List<Branch> branches, @Nullable Block otherwise) implements Statement {}

    record Branch(Expression condition, Block body) {}

    record While(Expression condition, Block body) implements Statement {}

    /** @param condition condition that ends the loop; it sees the variables of the body */
    record Repeat(Block body, Expression condition) implements Statement {}

    /** {@code for variable = start, limit, step do ... end} */
    record NumericFor(
            Variable variable,
            Expression start,
            Expression limit,
            @Nullable Expression step,
            Block body,
            int line) implements Statement {}

    /** {@code for names in values do ... end} */
    record GenericFor(List<Variable> names, List<Expression> values, Block body, int line) implements Statement {}

    record Return(List<Expression> values) implements Statement {}

    record Break() implements Statement {}
}
