package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.Expression.Constant;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Statement;
import dev.torc.script.syntax.Variable;
import dev.torc.script.value.LuaString;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Compiles a function to a prototype, statement by statement. */
final class FunctionCompiler extends ExpressionCompiler {
    private static final Node NIL = new Logic.Constant(null);

    private FunctionCompiler(String chunk, FunctionBody function) {
        super(chunk, function);
    }

    static Prototype compile(String chunk, FunctionBody function) {
        FunctionCompiler compiler = new FunctionCompiler(chunk, function);
        Step body = compiler.block(function.block());
        return new Prototype(function, compiler.slots(), compiler.numberSlots(), body);
    }

    private Step block(Statement.Block block) {
        return sequence(block.statements().stream().map(this::step).toArray(Step[]::new));
    }

    private static Step sequence(Step[] steps) {
        return steps.length == 1 ? steps[0] : new Blocks.Block(steps);
    }

    private Step step(Statement statement) {
        return switch (statement) {
            case Statement.Block block -> block(block);
            case Statement.Declaration declaration -> declaration(declaration);
            case Statement.LocalFunction(Variable name, FunctionBody body) -> localFunction(name, closure(body));
            case Statement.Assignment assignment -> assignment(assignment);
            case Statement.CallStatement(Expression call) -> new Blocks.Call(compile(call));
            case Statement.If condition -> condition(condition);
            case Statement.While(Expression condition, Statement.Block body) ->
                new Loops.While(compile(condition), block(body));
            case Statement.Repeat(Statement.Block body, Expression condition) ->
                new Loops.Repeat(block(body), compile(condition));
            case Statement.NumericFor loop -> numericFor(loop);
            case Statement.GenericFor loop -> genericFor(loop);
            case Statement.Return(List<Expression> values) -> returnValues(values);
            case Statement.Break end -> new Blocks.Break();
        };
    }

    private Step declaration(Statement.Declaration declaration) {
        List<Variable> names = declaration.names();
        List<Expression> values = declaration.values();
        if (values.isEmpty() || values.size() == names.size()) {
            // No value can see the new variables, so each is set at once.
            Step[] steps = new Step[names.size()];
            for (int i = 0; i < steps.length; i++) {
                steps[i] = declare(names.get(i), values.isEmpty() ? NIL : compile(values.get(i)));
            }
            return sequence(steps);
        }
        Assignments.Target[] targets = names.stream()
                .map(name -> (Assignments.Target) declare(name, NIL))
                .toArray(Assignments.Target[]::new);
        return new Assignments.Multiple(targets, compileAll(values), endsMultiple(values));
    }

    /** Declares the variable before the function is made, if the function may call itself. */
    private Step localFunction(Variable name, Node function) {
        return name.isCaptured()
                ? new Blocks.Block(new Step[] {declare(name, NIL), new Assignments.SetCaptured(name.slot(), function)})
                : declare(name, function);
    }

    private Step declare(Variable variable, Node value) {
        if (value instanceof Logic.NumberConstant || value instanceof Arithmetic) {
            expectNumbers(variable);
        }
        return variable.isCaptured() ? new Assignments.DeclareCell(variable.slot(), value) : set(variable, value);
    }

    /** Sets a variable that no inner function uses. */
    private Step set(Variable variable, Node value) {
        return isUnboxed(variable)
                ? new Assignments.SetUnboxed(variable.slot(), value)
                : new Assignments.SetLocal(variable.slot(), value);
    }

    private Step assignment(Statement.Assignment assignment) {
        List<Expression> targets = assignment.targets();
        List<Expression> values = assignment.values();
        int line = assignment.line();
        if (targets.size() == 1 && values.size() == 1) {
            return target(targets.getFirst(), compile(values.getFirst()), line);
        }
        Assignments.Target[] all = targets.stream()
                .map(target -> (Assignments.Target) target(target, NIL, line))
                .toArray(Assignments.Target[]::new);
        return new Assignments.Multiple(all, compileAll(values), endsMultiple(values));
    }

    private Step target(Expression target, Node value, int line) {
        return switch (target) {
            case Expression.Global global -> new Assignments.SetGlobal(global.name(), value, site(line));
            case Expression.Index(Expression object, Expression key, int keyLine) ->
                key instanceof Constant(LuaString name)
                        ? new Assignments.SetField(compile(object), name, value, site(line), object)
                        : new Assignments.SetElement(compile(object), compile(key), value, site(line), object);
            case Expression.Local(Variable variable) -> {
                if (!isOwn(variable)) {
                    yield new Assignments.SetUpvalue(upvalue(variable), value);
                }
                yield variable.isCaptured()
                        ? new Assignments.SetCaptured(variable.slot(), value)
                        : set(variable, value);
            }
            default -> throw new IllegalArgumentException("no target: " + target);
        };
    }

    private Step condition(Statement.If condition) {
        Node[] conditions = condition.branches().stream()
                .map(branch -> compile(branch.condition()))
                .toArray(Node[]::new);
        Step[] bodies = condition.branches().stream()
                .map(branch -> block(branch.body()))
                .toArray(Step[]::new);
        Statement.@Nullable Block otherwise = condition.otherwise();
        return new Blocks.If(conditions, bodies, otherwise == null ? null : block(otherwise));
    }

    private Step numericFor(Statement.NumericFor loop) {
        Variable variable = loop.variable();
        Node start = compile(loop.start());
        Node limit = compile(loop.limit());
        Node step = loop.step() == null ? ONE : compile(loop.step());
        Site site = site(loop.line());
        if (!variable.isCaptured()
                && !variable.isAssigned()
                && start instanceof Logic.NumberConstant from
                && Loops.Counting.allows(from.value())
                && step instanceof Logic.NumberConstant by
                && Loops.Counting.allows(by.value())) {
            keepInNumbers(variable, new Variables.Counter(variable.slot()));
            return new Loops.Counting(
                    variable.slot(), (int) from.value(), limit, (int) by.value(), block(loop.body()), site);
        }
        expectNumbers(variable);
        return new Loops.Numeric(variable.slot(), variable.isCaptured(), start, limit, step, block(loop.body()), site);
    }

    private Step genericFor(Statement.GenericFor loop) {
        List<Variable> names = loop.names();
        int[] slots = names.stream().mapToInt(Variable::slot).toArray();
        boolean[] captured = new boolean[slots.length];
        for (int i = 0; i < slots.length; i++) {
            captured[i] = names.get(i).isCaptured();
        }
        return new Loops.Generic(
                slots,
                captured,
                compileAll(loop.values()),
                endsMultiple(loop.values()),
                block(loop.body()),
                site(loop.line()));
    }

    private Step returnValues(List<Expression> values) {
        if (values.size() != 1 || values.getFirst() instanceof Expression.Varargs) {
            return new Blocks.ReturnMany(compileAll(values), endsMultiple(values));
        }
        Node value = compile(values.getFirst());
        return value instanceof Calls call ? new Blocks.ReturnCall(call) : new Blocks.Return(value);
    }
}
