package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.Trait;
import dev.torc.commands.feature.caching.ScriptInvalidations;
import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Operator;
import dev.torc.script.syntax.Statement;
import dev.torc.script.syntax.Variable;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keyless commands that a script must be able to run before it may write anything:
 *
 * <ul>
 *   <li>those that are certain to follow a write, such as KEYS. One in a branch does not count, because the script
 *       works wherever it does not take that branch;
 *   <li>those for all shards, such as INVALIDATE, wherever they are. A write without its invalidation would leave stale
 *       values.
 * </ul>
 *
 * <p>A command that this analysis misses is still checked when the script calls it.
 */
final class ForeseenCommands {
    /** Helpers are visited for each function that uses them. After so many steps in one text, nothing more is found. */
    private static final int STEPS_MAX = 2_000_000;

    private static final int NESTED_HELPERS_MAX = 8;

    private final CommandRegistry commands;
    private final FunctionBody text;
    private final FixedVariables fixed;
    private int stepsLeft = STEPS_MAX;

    /** @param text a whole script or library */
    ForeseenCommands(CommandRegistry commands, FunctionBody text) {
        this.commands = commands;
        this.text = text;
        this.fixed = FixedVariables.of(text);
    }

    List<CommandSpec> ofScript() {
        return new Walk().from(text);
    }

    /** @param id the {@link FunctionBody#id} of a registered function */
    List<CommandSpec> ofFunction(int id) {
        return fixed.withId(id) instanceof FunctionBody function ? new Walk().from(function) : List.of();
    }

    private record Visit(int function, boolean isCertain, boolean mayHaveWritten) {}

    private final class Walk extends SyntaxWalk {
        private final Set<CommandSpec> found = new LinkedHashSet<>();
        private final Set<Visit> visits = new HashSet<>();

        /** Variables that always hold {@code redis.call} or {@code redis.pcall}. */
        private final Set<Variable> aliases = new HashSet<>();

        // How many of each enclose the current code.
        private int branches;
        private int loops;
        private int functions;

        private boolean mayHaveWritten;
        private boolean mayHaveReturned;
        private boolean mayHaveLeftLoop;

        List<CommandSpec> from(FunctionBody entry) {
            block(entry.block());
            return List.copyOf(found);
        }

        private boolean isCertain() {
            return branches == 0 && !mayHaveReturned && !mayHaveLeftLoop;
        }

        private void inBranch(Runnable visit) {
            branches++;
            visit.run();
            branches--;
        }

        private void inLoop(boolean runsAtLeastOnce, Runnable visit) {
            boolean before = mayHaveLeftLoop;
            loops++;
            if (runsAtLeastOnce) {
                visit.run();
            } else {
                inBranch(visit);
            }
            loops--;
            mayHaveLeftLoop = before;
        }

        private void enter(FunctionBody function) {
            if (functions < NESTED_HELPERS_MAX && visits.add(new Visit(function.id(), isCertain(), mayHaveWritten))) {
                boolean before = mayHaveReturned;
                functions++;
                block(function.block());
                functions--;
                mayHaveReturned = before;
            }
        }

        /** Visits a function that is passed on, and so may never run. */
        @Override
        void function(FunctionBody body) {
            inBranch(() -> enter(body));
        }

        @Override
        void declare(Variable variable, @Nullable Expression value) {
            if (value != null && KeyUse.isCall(value) && !variable.isAssigned()) {
                aliases.add(variable);
            } else if (fixed.helper(variable) == null) { // a helper is visited when it is used
                expression(value);
            }
        }

        @Override
        void statement(Statement statement) {
            if (stepsLeft <= 0) {
                return;
            }
            stepsLeft--;
            switch (statement) {
                case Statement.If choice -> {
                    expression(choice.branches().getFirst().condition());
                    inBranch(() -> super.statement(choice));
                }
                case Statement.While loop -> {
                    expression(loop.condition());
                    boolean isEndless = loop.condition() instanceof Expression.Constant constant
                            && Boolean.TRUE.equals(constant.value());
                    inLoop(isEndless, () -> block(loop.body()));
                }
                case Statement.Repeat loop -> inLoop(true, () -> super.statement(loop));
                case Statement.NumericFor loop -> {
                    expression(loop.start());
                    expression(loop.limit());
                    inLoop(false, () -> block(loop.body()));
                }
                case Statement.GenericFor loop -> {
                    expressions(loop.values());
                    inLoop(false, () -> block(loop.body()));
                }
                case Statement.Return end -> {
                    expressions(end.values());
                    // A script that ends here has not written, so no write of it was refused.
                    mayHaveReturned |= mayHaveWritten || loops > 0 || functions > 0;
                }
                case Statement.Break _ -> mayHaveLeftLoop = true;
                default -> super.statement(statement);
            }
        }

        @Override
        void expression(@Nullable Expression expression) {
            if (stepsLeft <= 0) {
                return;
            }
            stepsLeft--;
            Expression rest = expression;
            for (; rest instanceof Expression.Binary link; rest = link.left()) { // too long for recursion
                if (link.operator() == Operator.AND || link.operator() == Operator.OR) {
                    inBranch(() -> expression(link.right()));
                } else {
                    expression(link.right());
                }
            }
            if (helperIn(rest) instanceof FunctionBody helper) {
                function(helper);
            } else {
                super.expression(rest);
            }
        }

        @Override
        void call(Expression.Call call) {
            expressions(call.arguments());
            Expression callee = call.function();
            if (helperIn(callee) instanceof FunctionBody helper) {
                enter(helper);
            } else if (KeyUse.isCall(callee)
                    || callee instanceof Expression.Local local && aliases.contains(local.variable())) {
                note(commandOf(call.arguments()));
            } else {
                expression(callee);
            }
        }

        private @Nullable FunctionBody helperIn(@Nullable Expression expression) {
            return expression instanceof Expression.Local local ? fixed.helper(local.variable()) : null;
        }

        /** @param spec null if the text does not show the command */
        private void note(@Nullable CommandSpec spec) {
            if (spec != null
                    && (commands.isForAllShards(spec) || spec.keySpecs().isEmpty() && mayHaveWritten && isCertain())) {
                found.add(spec);
            }
            mayHaveWritten |= spec == null || spec.isWrite() || spec.has(Trait.MAY_REPLICATE);
        }

        private @Nullable CommandSpec commandOf(List<Expression> words) {
            if (words.isEmpty()
                    || !(KeyUse.constantText(words.getFirst()) instanceof String name)
                    || !(commands.table().lookup(name) instanceof CommandSpec spec)) {
                return null;
            }
            if (!spec.hasSubcommands() || words.size() == 1) {
                return spec;
            }
            return KeyUse.constantText(words.get(1)) instanceof String subcommand
                    ? spec.subcommand(subcommand)
                    : spec.subcommands().stream()
                            .filter(ScriptInvalidations::covers) // the least that it may need
                            .findFirst()
                            .orElse(null);
        }
    }
}
