package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.commands.call.spec.CommandTable;
import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Operator;
import dev.torc.script.syntax.Statement;
import dev.torc.script.syntax.Variable;
import dev.torc.script.value.LuaString;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a script only uses the keys that it is called with. Then only these are locked, otherwise all. The
 * answer is yes if each key in each {@code redis.call} is {@code KEYS[n]}, or a variable that always has this value,
 * and if {@code KEYS} and {@code redis} are not used in any other way. In doubt the answer is no. Valkey's
 * {@code server} counts as {@code redis}.
 */
final class KeyUse {
    private static final LuaString REDIS = LuaString.of("redis");
    private static final LuaString SERVER = LuaString.of(ServerLibrary.NAME);
    private static final LuaString KEYS = LuaString.of("KEYS");

    /** With these names, a script can reach {@code redis} and {@code KEYS} in ways that its text does not show. */
    private static final Set<String> BACK_DOORS =
            Set.of("_G", "load", "loadstring", "getfenv", "setfenv", "getmetatable", "setmetatable");

    private static final Set<String> READING_KEYS = Set.of("unpack", "ipairs", "pairs", "next");

    private final CommandTable<?> commands;

    KeyUse(CommandTable<?> commands) {
        this.commands = commands;
    }

    boolean keepsToKeys(FunctionBody script) {
        Walk walk = new Walk();
        walk.block(script.block());
        return walk.keeps;
    }

    private final class Walk {
        /** Variables that always contain an element of {@code KEYS}. */
        private final Set<Variable> keys = Collections.newSetFromMap(new IdentityHashMap<>());

        boolean keeps = true;

        void block(Statement.@Nullable Block block) {
            if (block != null) {
                block.statements().forEach(this::statement);
            }
        }

        private void statement(Statement statement) {
            switch (statement) {
                case Statement.Block block -> block(block);
                case Statement.Declaration declaration -> {
                    expressions(declaration.values());
                    noteKeys(declaration.names(), declaration.values());
                }
                case Statement.LocalFunction function -> block(function.body().block());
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
                    expressions(loop.values());
                    block(loop.body());
                }
                case Statement.Return end -> expressions(end.values());
                case Statement.Break end -> {}
            }
        }

        private void noteKeys(List<Variable> names, List<Expression> values) {
            for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
                if (!names.get(i).isAssigned() && isKey(values.get(i))) {
                    keys.add(names.get(i));
                }
            }
        }

        private void target(Expression target) {
            if (target instanceof Expression.Index index && isGlobal(index.object(), KEYS)) {
                keeps = false;
            }
            expression(target);
        }

        private void expressions(List<Expression> all) {
            all.forEach(this::expression);
        }

        private void expression(@Nullable Expression expression) {
            switch (expression) {
                case null -> {}
                case Expression.Constant constant -> {}
                case Expression.Varargs varargs -> {}
                case Expression.Local local -> {}
                case Expression.Function function -> block(function.body().block());
                case Expression.Global global ->
                    keeps &= !isRedis(global)
                            && !global.name().equals(KEYS)
                            && !BACK_DOORS.contains(global.name().toString());
                case Expression.Index index -> {
                    if (isRedis(index.object())) {
                        keeps &= index.key() instanceof Expression.Constant name
                                && name.value() instanceof LuaString
                                && !isCall(index);
                    } else if (!isGlobal(index.object(), KEYS)) {
                        expression(index.object());
                    }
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
                case Expression.Unary unary -> {
                    if (unary.operator() != Operator.LENGTH || !isGlobal(unary.operand(), KEYS)) {
                        expression(unary.operand());
                    }
                }
                case Expression.Parentheses parentheses -> expression(parentheses.inner());
                case Expression.Table table ->
                    table.fields().forEach(field -> {
                        expression(field.key());
                        expression(field.value());
                    });
            }
        }

        private void call(Expression.Call call) {
            boolean readsKeys = call.function() instanceof Expression.Global function
                    && READING_KEYS.contains(function.name().toString());
            for (Expression argument : call.arguments()) {
                if (!readsKeys || !isGlobal(argument, KEYS)) {
                    expression(argument);
                }
            }
            if (isCall(call.function())) {
                keeps &= namesItsKeys(call.arguments());
            } else {
                expression(call.function());
            }
        }

        /** Returns whether all keys of a command are elements of {@code KEYS}. */
        private boolean namesItsKeys(List<Expression> words) {
            if (words.isEmpty()
                    || !(words.getFirst() instanceof Expression.Constant name)
                    || !(name.value() instanceof LuaString text)) {
                return false;
            }
            CommandSpec spec = commands.lookup(text.toString());
            if (spec == null) {
                return true; // this command fails whatever is locked
            }
            if (spec.hasSubcommands() || spec.hasMovableKeys() || spec.mayTouchUnnamedKeys() || spec.firstKey() == 0) {
                // INFO and similar commands read all partitions.
                return !spec.hasSubcommands() && !spec.concernsKeys() && !spec.isReadonly() && spec.isFast();
            }
            int count = words.size();
            boolean open = words.getLast().isMultiple();
            int last = spec.lastKey() >= 0 ? spec.lastKey() : open ? count - 1 : count + spec.lastKey();
            // After a value of unknown length, the meaning of words is unknown.
            int step = open ? 1 : spec.keyStep();
            for (int i = spec.firstKey(); i <= Math.min(last, count - 1); i += step) {
                if (!isKey(words.get(i)) && !isAllKeys(words.get(i))) {
                    return false;
                }
            }
            return true;
        }

        private boolean isKey(Expression value) {
            return value instanceof Expression.Index index && isGlobal(index.object(), KEYS)
                    || value instanceof Expression.Local local && keys.contains(local.variable());
        }

        /** {@code unpack(KEYS)} */
        private boolean isAllKeys(Expression value) {
            return value instanceof Expression.Call call
                    && call.function() instanceof Expression.Global function
                    && function.name().toString().equals("unpack")
                    && call.arguments().size() == 1
                    && isGlobal(call.arguments().getFirst(), KEYS);
        }
    }

    /** {@code redis.call} or {@code redis.pcall} */
    private static boolean isCall(Expression function) {
        return function instanceof Expression.Index index
                && isRedis(index.object())
                && index.key() instanceof Expression.Constant name
                && name.value() instanceof LuaString text
                && (text.toString().equals("call") || text.toString().equals("pcall"));
    }

    private static boolean isRedis(Expression expression) {
        return isGlobal(expression, REDIS) || isGlobal(expression, SERVER);
    }

    private static boolean isGlobal(Expression expression, LuaString name) {
        return expression instanceof Expression.Global global && global.name().equals(name);
    }
}
