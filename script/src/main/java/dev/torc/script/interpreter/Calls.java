package dev.torc.script.interpreter;

import dev.torc.script.syntax.Expression;
import dev.torc.script.value.LuaError;
import dev.torc.script.value.LuaFunction;
import dev.torc.script.value.LuaString;
import dev.torc.script.value.LuaTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Calls of functions and methods. Calls with up to three arguments need no array for them. */
abstract class Calls extends Node {
    final Site site;
    /** The called expression. Errors show its name. */
    final Expression called;

    Calls(Site site, Expression called) {
        this.site = site;
        this.called = called;
    }

    @Override
    final @Nullable Object eval(Frame frame) {
        return LuaFunction.first(evalAll(frame));
    }

    /** Evaluates the call in {@code return f()}. Returns all values, or a {@link Closure.TailCall}. */
    abstract @Nullable Object evalLast(Frame frame);

    static Calls of(Node function, Node[] args, boolean lastIsMultiple, Site site, Expression called) {
        if (lastIsMultiple) {
            return new Many(function, args, true, site, called);
        }
        return switch (args.length) {
            case 1 -> new One(function, args[0], site, called);
            case 2 -> new Two(function, args[0], args[1], site, called);
            case 3 -> new Three(function, args[0], args[1], args[2], site, called);
            default -> new Many(function, args, false, site, called);
        };
    }

    /** Returns the values of some expressions. The last expression may have several values. */
    static @Nullable Object[] evalAll(Frame frame, Node[] nodes, int before, boolean lastIsMultiple) {
        int fixed = lastIsMultiple ? nodes.length - 1 : nodes.length;
        @Nullable Object[] values = before + fixed == 0 ? LuaFunction.NONE : new Object[before + fixed];
        for (int i = 0; i < fixed; i++) {
            values[before + i] = nodes[i].eval(frame);
        }
        if (!lastIsMultiple) {
            return values;
        }
        Object rest = nodes[fixed].evalAll(frame);
        if (rest instanceof Object[] several) {
            if (values.length == 0) {
                return several;
            }
            frame.lua.allocate(4L * several.length);
            @Nullable Object[] all = Arrays.copyOf(values, values.length + several.length);
            System.arraycopy(several, 0, all, values.length, several.length);
            return all;
        }
        @Nullable Object[] all = Arrays.copyOf(values, values.length + 1);
        all[values.length] = rest;
        return all;
    }

    /** Calls a value that is not a function. */
    final @Nullable Object callOther(Frame frame, @Nullable Object value, @Nullable Object... args) {
        LuaFunction function = Metamethods.callable(frame.lua, value, site, called);
        return call(frame, function, LuaFunction.prepend(value, args));
    }

    final @Nullable Object call(Frame frame, LuaFunction function, @Nullable Object[] args) {
        try {
            return function.invoke(frame.lua, args);
        } catch (LuaError error) {
            throw site.leaving(error, called);
        }
    }

    final @Nullable Object callLast(Frame frame, @Nullable Object value, @Nullable Object... args) {
        if (value instanceof Closure closure) {
            return new Closure.TailCall(closure, args);
        }
        return value instanceof LuaFunction function ? call(frame, function, args) : callOther(frame, value, args);
    }

    private static final class One extends Calls {
        private final Node function;
        private final Node first;

        One(Node function, Node first, Site site, Expression called) {
            super(site, called);
            this.function = function;
            this.first = first;
        }

        @Override
        @Nullable Object evalAll(Frame frame) {
            Object value = function.eval(frame);
            Object a = first.eval(frame);
            if (!(value instanceof LuaFunction callable)) {
                return callOther(frame, value, a);
            }
            try {
                return callable.call(frame.lua, a);
            } catch (LuaError error) {
                throw site.leaving(error, called);
            }
        }

        @Override
        @Nullable Object evalLast(Frame frame) {
            Object value = function.eval(frame);
            return callLast(frame, value, new Object[] {first.eval(frame)});
        }
    }

    private static final class Two extends Calls {
        private final Node function;
        private final Node first;
        private final Node second;

        Two(Node function, Node first, Node second, Site site, Expression called) {
            super(site, called);
            this.function = function;
            this.first = first;
            this.second = second;
        }

        @Override
        @Nullable Object evalAll(Frame frame) {
            Object value = function.eval(frame);
            Object a = first.eval(frame);
            Object b = second.eval(frame);
            if (!(value instanceof LuaFunction callable)) {
                return callOther(frame, value, a, b);
            }
            try {
                return callable.call(frame.lua, a, b);
            } catch (LuaError error) {
                throw site.leaving(error, called);
            }
        }

        @Override
        @Nullable Object evalLast(Frame frame) {
            Object value = function.eval(frame);
            Object a = first.eval(frame);
            return callLast(frame, value, a, second.eval(frame));
        }
    }

    private static final class Three extends Calls {
        private final Node function;
        private final Node first;
        private final Node second;
        private final Node third;

        Three(Node function, Node first, Node second, Node third, Site site, Expression called) {
            super(site, called);
            this.function = function;
            this.first = first;
            this.second = second;
            this.third = third;
        }

        @Override
        @Nullable Object evalAll(Frame frame) {
            Object value = function.eval(frame);
            Object a = first.eval(frame);
            Object b = second.eval(frame);
            Object c = third.eval(frame);
            if (!(value instanceof LuaFunction callable)) {
                return callOther(frame, value, a, b, c);
            }
            try {
                return callable.call(frame.lua, a, b, c);
            } catch (LuaError error) {
                throw site.leaving(error, called);
            }
        }

        @Override
        @Nullable Object evalLast(Frame frame) {
            Object value = function.eval(frame);
            Object a = first.eval(frame);
            Object b = second.eval(frame);
            return callLast(frame, value, a, b, third.eval(frame));
        }
    }

    private static final class Many extends Calls {
        private final Node function;
        private final Node[] args;
        private final boolean lastIsMultiple;

        Many(Node function, Node[] args, boolean lastIsMultiple, Site site, Expression called) {
            super(site, called);
            this.function = function;
            this.args = args;
            this.lastIsMultiple = lastIsMultiple;
        }

        @Override
        @Nullable Object evalAll(Frame frame) {
            Object value = function.eval(frame);
            @Nullable Object[] values = evalAll(frame, args, 0, lastIsMultiple);
            return value instanceof LuaFunction callable
                    ? call(frame, callable, values)
                    : callOther(frame, value, values);
        }

        @Override
        @Nullable Object evalLast(Frame frame) {
            Object value = function.eval(frame);
            return callLast(frame, value, evalAll(frame, args, 0, lastIsMultiple));
        }
    }

    /** {@code object:name(args)} */
    static final class Method extends Calls {
        private final Node object;
        private final LuaString name;
        private final Node[] args;
        private final boolean lastIsMultiple;
        private final Expression objectName;

        Method(
                Node object,
                LuaString name,
                Node[] args,
                boolean lastIsMultiple,
                Site site,
                Expression.MethodCall called) {
            super(site, called);
            this.object = object;
            this.name = name;
            this.args = args;
            this.lastIsMultiple = lastIsMultiple;
            this.objectName = called.object();
        }

        private @Nullable Object find(Frame frame, @Nullable Object self) {
            Object holder = self instanceof LuaString ? frame.lua.stringMethods() : self;
            if (holder instanceof LuaTable table) {
                Object value = table.get(name);
                if (value != null) {
                    return value;
                }
            }
            return Metamethods.index(frame.lua, self, name, site, objectName);
        }

        @Override
        @Nullable Object evalAll(Frame frame) {
            Object self = object.eval(frame);
            Object value = find(frame, self);
            @Nullable Object[] values = evalAll(frame, args, 1, lastIsMultiple);
            values[0] = self;
            return value instanceof LuaFunction callable
                    ? call(frame, callable, values)
                    : callOther(frame, value, values);
        }

        @Override
        @Nullable Object evalLast(Frame frame) {
            Object self = object.eval(frame);
            Object value = find(frame, self);
            @Nullable Object[] values = evalAll(frame, args, 1, lastIsMultiple);
            values[0] = self;
            return callLast(frame, value, values);
        }
    }
}
