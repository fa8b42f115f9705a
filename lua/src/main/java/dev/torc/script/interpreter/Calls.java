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
    @Nullable Object compute(Frame frame) {
        return LuaFunction.first(evalAll(frame));
    }

    /** Evaluates the call in {@code return f()}. Returns all values, or a {@link Closure.TailCall}. */
    abstract @Nullable Object evalLast(Frame frame);

    static Calls of(Node function, Node[] args, boolean lastIsMultiple, Site site, Expression called) {
        return lastIsMultiple || args.length < 1 || args.length > 3
                ? new Many(function, args, lastIsMultiple, site, called)
                : new Few(function, args, site, called);
    }

    /** Returns the values of some expressions. The last expression may have several values. */
    static @Nullable Object[] evalAll(Frame frame, Node[] nodes, int before, boolean lastIsMultiple) {
        // Most often the last expression has one value, so the array gets room for one.
        int count = before + nodes.length;
        int fixed = lastIsMultiple ? nodes.length - 1 : nodes.length;
        @Nullable Object[] values = count == 0 ? LuaFunction.NONE : new Object[count];
        for (int i = 0; i < fixed; i++) {
            values[before + i] = nodes[i].eval(frame);
        }
        return lastIsMultiple ? withLast(frame, values, nodes[fixed].evalAll(frame)) : values;
    }

    /** Puts all values of a result in the place of the array's last element. */
    private static @Nullable Object[] withLast(Frame frame, @Nullable Object[] values, @Nullable Object result) {
        int last = values.length - 1;
        if (!(result instanceof Object[] several)) {
            values[last] = result;
            return values;
        }
        if (last == 0) {
            return several;
        }
        frame.lua.allocate(4L * several.length);
        @Nullable Object[] all = Arrays.copyOf(values, last + several.length);
        System.arraycopy(several, 0, all, last, several.length);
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

    /** A call with one to three arguments. */
    private static final class Few extends Calls {
        private final Node function;
        private final Node first;
        private final @Nullable Node second;
        private final @Nullable Node third;

        Few(Node function, Node[] args, Site site, Expression called) {
            super(site, called);
            this.function = function;
            first = args[0];
            second = args.length > 1 ? args[1] : null;
            third = args.length > 2 ? args[2] : null;
        }

        /** Does the same as the inherited method, but the JVM knows here which {@code evalAll} is called. */
        @Override
        @Nullable Object compute(Frame frame) {
            return LuaFunction.first(evalAll(frame));
        }

        @Override
        @Nullable Object evalAll(Frame frame) {
            Object value = function.eval(frame);
            if (!(value instanceof LuaFunction callable)) {
                return callOther(frame, value, arguments(frame));
            }
            Object a = first.eval(frame);
            Object b = second == null ? null : second.eval(frame);
            Object c = third == null ? null : third.eval(frame);
            try {
                if (second == null) {
                    return callable.call(frame.lua, a);
                }
                return third == null ? callable.call(frame.lua, a, b) : callable.call(frame.lua, a, b, c);
            } catch (LuaError error) {
                throw site.leaving(error, called);
            }
        }

        @Override
        @Nullable Object evalLast(Frame frame) {
            Object value = function.eval(frame);
            return callLast(frame, value, arguments(frame));
        }

        private @Nullable Object[] arguments(Frame frame) {
            Object a = first.eval(frame);
            if (second == null) {
                return new Object[] {a};
            }
            Object b = second.eval(frame);
            return third == null ? new Object[] {a, b} : new Object[] {a, b, third.eval(frame)};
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
                Object value = table.field(name, frame.lua);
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
