package dev.torc.commands.feature.scripting;

import dev.torc.commands.call.CommandRegistry;
import dev.torc.commands.call.Locking;
import dev.torc.commands.call.spec.CommandSpec;
import dev.torc.script.syntax.Expression;
import dev.torc.script.syntax.FunctionBody;
import dev.torc.script.syntax.Statement;
import dev.torc.script.syntax.Variable;
import dev.torc.script.value.LuaString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a script or function only uses the keys that it is called with. Then only these are locked, otherwise
 * all. The answer is yes if each key in each {@code redis.call} comes from the list of keys, if that list is only read,
 * and if {@code redis} is not used in any other way. The analysis is conservative. Valkey's {@code server} counts as
 * {@code redis}.
 *
 * <p>The list and its keys are followed through variables that are never assigned, through loops over the list, and
 * into the parameters of helper functions. A parameter is a key if every call passes one.
 *
 * <p>A false positive would only cause an error reply, because each command of a script is checked against the held
 * locks.
 */
final class KeyUse {
    private static final LuaString REDIS = LuaString.of("redis");
    private static final LuaString SERVER = LuaString.of(ServerLibrary.NAME);
    private static final LuaString KEYS = LuaString.of("KEYS");

    /** With these names, a script can reach {@code redis} and {@code KEYS} in ways that its text does not show. */
    private static final Set<String> BACK_DOORS =
            Set.of("_G", "load", "loadstring", "getfenv", "setfenv", "getmetatable", "setmetatable");

    /** Helpers may be visited many times. After so many steps in one text, all further answers are no. */
    private static final int STEPS_MAX = 2_000_000;

    /** What a value is known to be. */
    private enum Role {
        LIST,
        KEY,
        OTHER
    }

    private final CommandRegistry commands;
    private final FunctionBody text;
    private final FixedVariables fixed;
    private int stepsLeft = STEPS_MAX;

    /** @param text a whole script or library */
    KeyUse(CommandRegistry commands, FunctionBody text) {
        this.commands = commands;
        this.text = text;
        this.fixed = FixedVariables.of(text);
    }

    boolean scriptKeepsToKeys() {
        return new Walk().keepsFrom(text, List.of());
    }

    /**
     * Also demands that the function leaves its library's variables alone, because all locks are what guards those.
     *
     * @param id the {@link FunctionBody#id} of a registered function
     */
    boolean functionKeepsToKeys(int id) {
        FunctionBody function = fixed.withId(id);
        return function != null && fixed.isStateless(function) && new Walk().keepsFrom(function, List.of(Role.LIST));
    }

    /** Visits all code that one script or function can reach. */
    private final class Walk extends SyntaxWalk {
        private final Map<Variable, Role> roles = new HashMap<>();
        private final List<FunctionBody> reached = new ArrayList<>();
        private final Set<Integer> reachedIds = new HashSet<>();

        /** A variable that counted as a key has got another value, so its uses must be checked again. */
        private boolean repeats = true;

        private boolean keeps = true;

        boolean keepsFrom(FunctionBody entry, List<Role> arguments) {
            enter(entry, arguments);
            while (repeats && keeps) {
                repeats = false;
                for (int i = 0; i < reached.size() && keeps; i++) {
                    function(reached.get(i));
                }
            }
            return keeps;
        }

        private void enter(FunctionBody function, List<Role> arguments) {
            List<Variable> parameters = function.parameters();
            for (int i = 0; i < Math.max(parameters.size(), arguments.size()); i++) {
                Role role = i < arguments.size() ? arguments.get(i) : Role.OTHER;
                if (i < parameters.size()) {
                    give(parameters.get(i), role);
                } else {
                    keeps &= role != Role.LIST || !function.hasVarargs();
                }
            }
            if (reachedIds.add(function.id())) {
                reached.add(function);
            }
        }

        /** Notes that a variable gets a value. The list must not get into a variable that may hold anything else. */
        private void give(Variable variable, Role role) {
            Role before = variable.isAssigned() ? Role.OTHER : roles.putIfAbsent(variable, role);
            if (before != null && before != role) {
                keeps &= before != Role.LIST && role != Role.LIST;
                repeats |= before == Role.KEY;
                roles.put(variable, Role.OTHER);
            }
        }

        /** Visits a value that goes into a variable, and returns its role. */
        private Role pass(@Nullable Expression value) {
            Role role = roleOf(value);
            if (role != Role.LIST) {
                expression(value);
            }
            return role;
        }

        private Role roleOf(@Nullable Expression value) {
            return switch (value) {
                case Expression.Global global when global.name().equals(KEYS) -> Role.LIST;
                case Expression.Local local -> roles.getOrDefault(local.variable(), Role.OTHER);
                case Expression.Index index when isList(index.object()) -> Role.KEY;
                case Expression.Call call when isList(tableOf(call, "unpack")) -> Role.KEY;
                case null, default -> Role.OTHER;
            };
        }

        private boolean isList(@Nullable Expression value) {
            return (value instanceof Expression.Global || value instanceof Expression.Local)
                    && roleOf(value) == Role.LIST;
        }

        @Override
        void declare(Variable variable, @Nullable Expression value) {
            if (fixed.helper(variable) == null) { // a helper is visited when it is used
                give(variable, pass(value));
            }
        }

        @Override
        void loopOver(Expression table, List<Variable> names) {
            if (names.size() > 1) {
                give(names.get(1), isList(table) ? Role.KEY : Role.OTHER);
            }
            readTable(table);
        }

        @Override
        void readTable(Expression table) {
            if (!isList(table)) {
                expression(table);
            }
        }

        @Override
        void statement(Statement statement) {
            if (goesOn()) {
                super.statement(statement);
            }
        }

        @Override
        void expression(@Nullable Expression expression) {
            if (!goesOn()) {
                return;
            }
            keeps &= !isList(expression);
            FunctionBody helper = helperIn(expression);
            if (helper != null) {
                enter(helper, List.of()); // whoever gets it may pass anything
            } else if (expression instanceof Expression.Global global) {
                keeps &= !isRedis(global) && !BACK_DOORS.contains(global.name().toString());
            } else if (expression instanceof Expression.Index index && isRedis(index.object())) {
                keeps &= constantText(index.key()) != null && !isCall(index);
            } else {
                super.expression(expression);
            }
        }

        private boolean goesOn() {
            keeps = keeps && stepsLeft-- > 0;
            return keeps;
        }

        @Override
        void call(Expression.Call call) {
            FunctionBody helper = helperIn(call.function());
            if (helper != null) {
                enter(helper, call.arguments().stream().map(this::pass).toList());
            } else if (isCall(call.function())) {
                expressions(call.arguments());
                keeps &= namesItsKeys(call.arguments());
            } else {
                super.call(call);
            }
        }

        private @Nullable FunctionBody helperIn(@Nullable Expression expression) {
            return expression instanceof Expression.Local local ? fixed.helper(local.variable()) : null;
        }

        /** Returns whether all keys of a command come from the list. */
        private boolean namesItsKeys(List<Expression> words) {
            String name = words.isEmpty() ? null : constantText(words.getFirst());
            if (name == null) {
                return false;
            }
            CommandSpec spec = commands.table().lookup(name);
            if (spec == null) {
                return true; // this command fails whatever is locked
            }
            if (spec.hasSubcommands() || commands.locking(spec) == Locking.ALL || commands.locksAsItGoes(spec)) {
                return false;
            }
            if (spec.hasMovableKeys() || spec.mayTouchUnnamedKeys() || spec.firstKey() == 0) {
                // INFO and similar commands read all partitions.
                return !spec.concernsKeys() && !spec.isReadonly() && spec.isFast();
            }
            int count = words.size();
            boolean open = words.getLast().isMultiple();
            int last = spec.lastKey() >= 0 ? spec.lastKey() : open ? count - 1 : count + spec.lastKey();
            // After a value of unknown length, the meaning of words is unknown.
            int first = open ? Math.min(spec.firstKey(), count - 1) : spec.firstKey();
            int step = open ? 1 : spec.keyStep();
            for (int i = first; i <= Math.min(last, count - 1); i += step) {
                if (roleOf(words.get(i)) != Role.KEY) {
                    return false;
                }
            }
            return true;
        }
    }

    /** {@code redis.call} or {@code redis.pcall} */
    static boolean isCall(Expression function) {
        String name = function instanceof Expression.Index index && isRedis(index.object())
                ? constantText(index.key())
                : null;
        return "call".equals(name) || "pcall".equals(name);
    }

    static @Nullable String constantText(Expression expression) {
        return expression instanceof Expression.Constant constant && constant.value() instanceof LuaString text
                ? text.toString()
                : null;
    }

    static boolean isRedis(Expression expression) {
        return expression instanceof Expression.Global global
                && (global.name().equals(REDIS) || global.name().equals(SERVER));
    }
}
